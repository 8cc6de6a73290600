package io.hadron.server.api.access;

import io.hadron.core.model.NamespaceName;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Names, and prefixes that end in {@code *}. */
final class NamePatterns {
    private final Set<String> names = new HashSet<>();
    private final List<String> prefixes = new ArrayList<>();

    NamePatterns(List<String> patterns) {
        for (String pattern : patterns) {
            if (pattern.endsWith("*")) {
                prefixes.add(pattern.substring(0, pattern.length() - 1));
            } else {
                names.add(pattern);
            }
        }
    }

    boolean matches(String name) {
        for (int i = 0; i < prefixes.size(); i++) {
            if (name.startsWith(prefixes.get(i))) {
                return true;
            }
        }
        return names.contains(name);
    }

    /** No prefix matches the broker's own namespace. */
    boolean matchesNamespace(String name) {
        return name.equals(NamespaceName.SYSTEM.value()) ? names.contains(name) : matches(name);
    }
}
