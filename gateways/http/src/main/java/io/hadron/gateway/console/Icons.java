package io.hadron.gateway.console;

import static java.util.stream.Collectors.joining;

import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;

/** Picks the console's icons from Lucide's sprite, which has about 1,500. */
final class Icons {
    /** Scripts also choose icons from tables and by conditions, so every quoted word counts. */
    private static final Pattern WORD = Pattern.compile("['\"]([a-z][a-z0-9-]*)['\"]");

    private static final Pattern SYMBOL =
            Pattern.compile("(?s)<symbol id=\"([^\"]+)\"[^>]*>(.*?)</symbol>");

    private final Set<String> words = new HashSet<>();

    void collect(String script) {
        WORD.matcher(script).results().forEach(word -> words.add(word.group(1)));
    }

    /** Returns an SVG element with a symbol {@code icon-NAME} for each collected name. */
    String pickFrom(String sprite) {
        return SYMBOL.matcher(sprite)
                .results()
                .filter(symbol -> words.contains(symbol.group(1)))
                .map(symbol ->
                        "<symbol id=\"icon-%s\" viewBox=\"0 0 24 24\">%s</symbol>"
                                .formatted(symbol.group(1), symbol.group(2)))
                .collect(joining("\n", "<svg><!-- Lucide, ISC licence -->\n", "</svg>"));
    }
}
