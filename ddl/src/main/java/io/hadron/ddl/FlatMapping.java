package io.hadron.ddl;

import io.hadron.core.model.Names;
import io.hadron.core.model.Place;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Joins the names of nested fields with dots, and the items of lists with commas. */
final class FlatMapping {
    private FlatMapping() {}

    static YamlNode.Mapping of(Collection<YamlNode.Entry> entries, Place place) {
        List<YamlNode.Entry> flat = new ArrayList<>();
        add("", entries, flat);
        return new YamlNode.Mapping(flat, place);
    }

    private static void add(
            String prefix, Collection<YamlNode.Entry> entries, List<YamlNode.Entry> flat) {
        for (YamlNode.Entry entry : entries) {
            String name = prefix + entry.key().text();
            // A name that is too long is refused once, and is not copied for each field below it.
            if (entry.value() instanceof YamlNode.Mapping nested
                    && name.length() < Names.MAX_LONG) {
                add(name + ".", nested.entries(), flat);
            } else {
                flat.add(
                        new YamlNode.Entry(
                                new YamlNode.Scalar(name, false, entry.key().place()),
                                entry.value() instanceof YamlNode.Items items
                                        ? joined(items)
                                        : entry.value()));
            }
        }
    }

    /** Keeps a list that could not be split again, so that its reader refuses it. */
    private static YamlNode joined(YamlNode.Items items) {
        List<String> texts = new ArrayList<>();
        for (YamlNode item : items.values()) {
            if (!(item instanceof YamlNode.Scalar scalar) || scalar.text().contains(",")) {
                return items;
            }
            texts.add(scalar.text());
        }
        return new YamlNode.Scalar(String.join(",", texts), false, items.place());
    }
}
