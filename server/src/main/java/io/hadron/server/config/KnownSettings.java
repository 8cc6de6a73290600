package io.hadron.server.config;

import io.hadron.core.model.Spelling;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The names of all settings, and suggestions for unknown names. */
final class KnownSettings {
    private final Set<String> sections = new LinkedHashSet<>();
    private final Set<String> names = new LinkedHashSet<>();
    private final Map<String, String> nameByVariable = new LinkedHashMap<>();

    KnownSettings() {
        for (ConfigReference.Group group : ConfigReference.groups()) {
            sections.add(group.name());
            for (ConfigReference.Row row : group.rows()) {
                names.add(row.name());
                nameByVariable.put(row.variable(), row.name());
            }
        }
    }

    boolean isSection(String name) {
        return sections.contains(name);
    }

    boolean isSetting(String name) {
        return names.contains(name);
    }

    @Nullable String nameOf(String variable) {
        return nameByVariable.get(variable);
    }

    /** Whether a variable looks like a misspelled setting. */
    boolean looksLikeSetting(String variable) {
        for (String section : sections) {
            if (variable.startsWith(ConfigReference.variable(section) + "_")) {
                return true;
            }
        }
        return false;
    }

    String unknownSection(String given) {
        return "unknown section " + Quoted.of(given) + hint(given, sections);
    }

    String unknownSetting(String given) {
        return "unknown setting " + Quoted.of(given) + hint(given, names);
    }

    String unknownVariable(String given) {
        return "unknown variable" + hint(given, nameByVariable.keySet());
    }

    private static String hint(String given, Set<String> candidates) {
        List<String> best = Spelling.bestWithin(Math.max(2, given.length() / 3), given, candidates);
        return best.isEmpty()
                ? "; there are " + String.join(", ", candidates)
                : "; did you mean " + String.join(" or ", best.stream().limit(2).toList()) + "?";
    }
}
