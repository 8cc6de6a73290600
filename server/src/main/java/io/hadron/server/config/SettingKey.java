package io.hadron.server.config;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A key of the config file. The tree of keys follows from the config records and their annotations.
 */
sealed interface SettingKey {
    /** The path from the top, such as {@code storage.sync}. An entry of a list adds {@code []}. */
    String name();

    /** A setting with one value, or with a list of values of the type. */
    record Value(String name, Class<?> type, boolean isList, Setting setting)
            implements SettingKey {}

    /** A section: a record, with a key for each component. */
    record Group(String name, Class<?> type, String doc, List<SettingKey> keys)
            implements SettingKey {}

    /** A map of texts with any keys; empty by default. */
    record TextMap(String name, String doc) implements SettingKey {}

    /** A list of records; empty by default. */
    record GroupList(String name, Group entry) implements SettingKey {}

    /** Returns the keys of a whole file. The root has an empty name. */
    static Group root(Class<? extends Record> type) {
        return group("", type, "");
    }

    static String path(String parent, String word) {
        return parent.isEmpty() ? word : parent + "." + word;
    }

    /** Returns the environment variable. Empty for a key in a list, which is set as a whole. */
    default String variable() {
        String words = name().replaceAll("([A-Z])", "_$1").replace('.', '_');
        return words.contains("[]") ? "" : "HADRON_" + words.toUpperCase(Locale.ROOT);
    }

    /** Returns this key and all keys below it, in the order of the file. */
    default Stream<SettingKey> tree() {
        List<SettingKey> below =
                switch (this) {
                    case Value _, TextMap _ -> List.of();
                    case Group group -> group.keys();
                    case GroupList list -> List.of(list.entry());
                };
        return Stream.concat(Stream.of(this), below.stream().flatMap(SettingKey::tree));
    }

    private static Group group(String name, Class<?> type, String doc) {
        List<SettingKey> keys = new ArrayList<>();
        for (RecordComponent component : type.getRecordComponents()) {
            keys.add(of(path(name, component.getName()), component));
        }
        return new Group(name, type, doc, List.copyOf(keys));
    }

    private static SettingKey of(String name, RecordComponent component) {
        boolean isList = component.getType() == List.class;
        Class<?> type = isList ? elementType(component) : component.getType();
        Setting setting = component.getAnnotation(Setting.class);
        if (setting != null) {
            return new Value(name, type, isList, setting);
        }
        String doc = component.getAnnotation(Section.class).value();
        if (type == Map.class) {
            return new TextMap(name, doc);
        }
        return isList ? new GroupList(name, group(name + "[]", type, doc)) : group(name, type, doc);
    }

    private static Class<?> elementType(RecordComponent list) {
        return (Class<?>) ((ParameterizedType) list.getGenericType()).getActualTypeArguments()[0];
    }
}
