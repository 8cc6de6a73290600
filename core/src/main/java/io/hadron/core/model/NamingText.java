package io.hadron.core.model;

import java.util.List;
import java.util.stream.Stream;

/**
 * A text that knows which objects it names, so that a node can hide those that its caller may not
 * see. A reference such as {@code Stream/shop/orders} identifies itself. Any other form of a name
 * that the caller did not write must be added with {@link #naming}.
 */
public record NamingText(String text, List<Mention> mentions) {
    /**
     * The characters from {@code start} up to {@code end} name an object.
     *
     * @param object as {@code Kind/namespace/name}; the kind may be one of a newer version
     */
    public record Mention(String object, int start, int end) {}

    public NamingText {
        mentions = List.copyOf(mentions);
    }

    public static NamingText of(String text) {
        return new NamingText(text, List.of());
    }

    public NamingText then(String more) {
        return new NamingText(text + more, mentions);
    }

    /**
     * Appends the name of an object.
     *
     * @param lead the words before the name that are hidden with it, such as {@code "the group "}
     * @param name as {@code namespace/name}
     */
    public NamingText naming(Kind kind, String lead, String name) {
        String longer = text + lead + name;
        Mention added = new Mention(kind + "/" + name, text.length(), longer.length());
        return new NamingText(longer, Stream.concat(mentions.stream(), Stream.of(added)).toList());
    }
}
