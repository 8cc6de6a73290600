package io.hadron.server.api.access;

import io.hadron.core.model.Kind;
import io.hadron.core.model.NamingText;
import io.hadron.core.model.NamingText.Mention;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Hides the objects in a text that a caller may not view. It fails closed: a reference counts
 * whether its author has marked it or not, and an object that cannot be judged is hidden.
 */
record NameFilter(Guard guard) {
    static final String QUALIFIED_NAME = "[\\w-]+/[\\w.~-]+";

    private static final String OTHER = "another object";
    private static final Pattern REFERENCE =
            Pattern.compile(
                    Stream.of(Kind.values())
                            .filter(Kind::inNamespace)
                            .map(Kind::text)
                            .collect(Collectors.joining("|", "\\b(?:", ")/" + QUALIFIED_NAME)));

    boolean hidesAny(NamingText text) {
        return !hidden(text).isEmpty();
    }

    String shown(NamingText text) {
        StringBuilder shown = new StringBuilder();
        int next = 0;
        for (Mention mention : hidden(text)) {
            if (mention.start() >= next) {
                shown.append(text.text(), next, mention.start()).append(OTHER);
            }
            next = Math.max(next, mention.end());
        }
        return shown.append(text.text().substring(next)).toString();
    }

    private List<Mention> hidden(NamingText text) {
        List<Mention> references =
                REFERENCE
                        .matcher(text.text())
                        .results()
                        .map(found -> new Mention(found.group(), found.start(), found.end()))
                        .toList();
        return Stream.of(text.mentions(), references, UnmarkedNames.in(text.text()))
                .flatMap(List::stream)
                .filter(mention -> !isVisible(mention.object()))
                .sorted(Comparator.comparingInt(Mention::start))
                .toList();
    }

    /**
     * Only the name decides. A look-up would tell whether a name in the caller's own text exists.
     */
    private boolean isVisible(String object) {
        String[] parts = object.split("/", -1);
        Kind kind = Kind.of(parts[0]).orElse(null);
        return kind != null
                && parts.length == 3
                && guard.allows(Right.VIEW, new Target.Named(kind, parts[1], parts[2]));
    }
}
