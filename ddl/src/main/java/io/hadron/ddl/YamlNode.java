package io.hadron.ddl;

import io.hadron.core.model.Place;
import java.util.List;

/** A node of a YAML document with its place. It has no tags, anchors or aliases. */
public sealed interface YamlNode {
    Place place();

    /**
     * @param plain whether the text is unquoted, so that it may be a number or null
     */
    record Scalar(String text, boolean plain, Place place) implements YamlNode {
        /** Whether the field has no value. */
        boolean isNothing() {
            return plain && (text.isEmpty() || text.equals("~") || text.equals("null"));
        }
    }

    record Mapping(List<Entry> entries, Place place) implements YamlNode {}

    record Items(List<YamlNode> values, Place place) implements YamlNode {}

    record Entry(Scalar key, YamlNode value) {}
}
