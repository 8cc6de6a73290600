package io.hadron.kafka.topic;

import io.hadron.core.model.Names;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.jspecify.annotations.Nullable;

/**
 * The changes that a request asks of the configs of one resource.
 *
 * @param replaces whether the configs that it does not name go back to their defaults
 */
record ConfigChange(byte type, String resource, List<Step> steps, boolean replaces) {
    /** The operation is null if its number is unknown. */
    record Step(String name, @Nullable OpType operation, @Nullable String value) {}

    /** Returns the explicit configs after the steps. Refuses with an {@code ApiException}. */
    SortedMap<String, String> applyTo(Map<String, String> explicit, ConfigKeys keys) {
        return applyTo(explicit, Map.of(), keys);
    }

    /** As above. A list that is not set grows or shrinks from its inherited value. */
    SortedMap<String, String> applyTo(
            Map<String, String> explicit, Map<String, String> inherited, ConfigKeys keys) {
        if (!Refusals.repeated(steps, Step::name).isEmpty()) {
            throw new InvalidRequestException("the request names a config twice");
        }
        SortedMap<String, String> next = new TreeMap<>(replaces ? Map.of() : explicit);
        for (Step step : steps) {
            String name = step.name();
            String value = step.value();
            if (step.operation() == OpType.DELETE) {
                next.remove(name);
            } else if (step.operation() == null || value == null) {
                throw new InvalidRequestException(
                        Names.quoted(name) + " needs a known operation and a value");
            } else if (step.operation() == OpType.SET) {
                next.put(name, keys.checked(name, value));
            } else if (keys.key(name).type == ConfigDef.Type.LIST) {
                String unset = inherited.getOrDefault(name, keys.defaults().getOrDefault(name, ""));
                Set<String> items = new LinkedHashSet<>(items(next.getOrDefault(name, unset)));
                items(value)
                        .forEach(step.operation() == OpType.APPEND ? items::add : items::remove);
                next.put(name, keys.checked(name, String.join(",", items)));
            } else {
                throw new InvalidConfigurationException(
                        step.operation() + " needs a list, and " + name + " is a single value");
            }
        }
        return next;
    }

    private static List<String> items(String list) {
        return Arrays.stream(list.split(",", -1))
                .map(String::strip)
                .filter(item -> !item.isEmpty())
                .toList();
    }
}
