package io.hadron.kafka.topic;

import io.hadron.core.model.Labels;
import io.hadron.core.model.Names;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.ConfigKey;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.jspecify.annotations.Nullable;

/** The known configs of one type of resource, with the types and ranges of Kafka's libraries. */
record ConfigKeys(Map<String, ConfigKey> keys) {
    ConfigKey key(String name) {
        ConfigKey key = keys.get(name);
        if (key == null) {
            throw new InvalidConfigurationException("unknown config " + Names.quoted(name));
        }
        return key;
    }

    /** Returns the usual form of a value, or throws an {@code InvalidConfigurationException}. */
    String checked(String name, @Nullable String text) {
        ConfigKey key = key(name);
        if (text == null) {
            throw new InvalidConfigurationException(name + " has no value");
        }
        try {
            Object value = ConfigDef.parseType(name, text, key.type);
            if (value instanceof List<?> items) {
                value = items.stream().distinct().toList();
            }
            if (key.validator != null) {
                key.validator.ensureValid(name, value);
            }
            String usual = ConfigDef.convertToString(value, key.type);
            String problem = Labels.problem(name, usual);
            if (problem != null) {
                throw new InvalidConfigurationException(
                        name + " is kept as a label, and " + problem);
            }
            return usual;
        } catch (ConfigException e) {
            throw new InvalidConfigurationException(e.getMessage(), e);
        }
    }

    boolean accepts(String name, String text) {
        try {
            return checked(name, text).equals(text);
        } catch (InvalidConfigurationException e) {
            return false;
        }
    }

    SortedMap<String, String> defaults() {
        SortedMap<String, String> values = new TreeMap<>();
        keys.forEach((name, key) -> {
            if (key.hasDefault() && key.defaultValue != null) {
                values.put(name, ConfigDef.convertToString(key.defaultValue, key.type));
            }
        });
        return values;
    }
}
