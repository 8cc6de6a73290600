package io.hadron.server.api.access;

import io.hadron.core.model.Kind;
import io.hadron.core.model.NamingText.Mention;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the names in the texts of older nodes, which mark none. Such a node may lead the cluster
 * controller. These are a node's only patterns on Hadron's own sentences, and they can only hide
 * more.
 */
final class UnmarkedNames {
    private static final String NAME = "(" + NameFilter.QUALIFIED_NAME + ")";
    private static final Pattern GROUP = Pattern.compile("\\bthe group " + NAME);
    private static final Pattern PIPELINE = Pattern.compile("\\bthe pipeline " + NAME);
    private static final Pattern STREAM_IN_RING = Pattern.compile("(?<= )" + NAME + "(?= ->|$)");

    private UnmarkedNames() {}

    static List<Mention> in(String text) {
        return Stream.concat(find(GROUP, Kind.GROUP, text), find(PIPELINE, Kind.PIPELINE, text))
                .toList();
    }

    /** A ring of pipelines names its streams without their kind. */
    static List<Mention> ofRing(String text) {
        return find(STREAM_IN_RING, Kind.STREAM, text).toList();
    }

    private static Stream<Mention> find(Pattern pattern, Kind kind, String text) {
        return pattern.matcher(text)
                .results()
                .map(found -> new Mention(kind + "/" + found.group(1), found.start(), found.end()));
    }
}
