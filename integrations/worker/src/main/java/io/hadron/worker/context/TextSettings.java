package io.hadron.worker.context;

import io.hadron.core.model.DurationText;
import io.hadron.plugin.Settings;
import io.hadron.plugin.Unusable;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;

/**
 * A map of a document, with typed access.
 *
 * @param place the name of the map in messages, such as {@code spec.config}
 */
public record TextSettings(String place, Map<String, String> all) implements Settings {
    public TextSettings {
        all = Collections.unmodifiableMap(new LinkedHashMap<>(all));
    }

    @Override
    public String text(String name) {
        String value = all.get(name);
        if (value == null) {
            throw new Unusable("The setting " + name + " is missing. Add it to " + place + ".");
        }
        return value;
    }

    @Override
    public long number(String name, long fallback) {
        return parsed(name, fallback, Long::valueOf, "a whole number");
    }

    @Override
    public Duration duration(String name, Duration fallback) {
        return parsed(name, fallback, DurationText::parse, "a duration such as 10s");
    }

    private <T> T parsed(String name, T fallback, Function<String, T> parser, String wanted) {
        String value = all.get(name);
        try {
            return value == null ? fallback : parser.apply(value.strip());
        } catch (IllegalArgumentException e) {
            throw new Unusable(
                    "The setting "
                            + name
                            + " in "
                            + place
                            + " is \""
                            + value
                            + "\". Write "
                            + wanted
                            + ".");
        }
    }
}
