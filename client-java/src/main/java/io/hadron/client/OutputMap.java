package io.hadron.client;

import java.util.AbstractMap;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The single outputs of a stage as a map, with its lists beside them. A third component of {@link
 * StageOutcome.Done} would break the record patterns of released programs. Immutable.
 */
final class OutputMap extends AbstractMap<String, Event> {
    private static final OutputMap EMPTY = new OutputMap(Map.of(), Map.of());

    private final Map<String, Event> singles;
    private final Map<String, List<Event>> lists;

    private OutputMap(Map<String, Event> singles, Map<String, List<Event>> lists) {
        this.singles = singles;
        this.lists = lists;
    }

    static OutputMap of(Map<String, Event> outputs) {
        if (outputs instanceof OutputMap same) {
            return same;
        }
        return outputs.isEmpty()
                ? EMPTY
                : new OutputMap(
                        Collections.unmodifiableMap(new LinkedHashMap<>(outputs)), Map.of());
    }

    OutputMap with(String name, Event event) {
        return new OutputMap(added(singles, name, event), lists);
    }

    OutputMap with(String name, List<Event> events) {
        return new OutputMap(singles, added(lists, name, List.copyOf(events)));
    }

    private <T> Map<String, T> added(Map<String, T> map, String name, T value) {
        if (singles.containsKey(name) || lists.containsKey(name)) {
            throw new IllegalArgumentException("the output " + name + " is there already");
        }
        Map<String, T> more = new LinkedHashMap<>(map);
        more.put(name, value);
        return Collections.unmodifiableMap(more);
    }

    Map<String, List<Event>> lists() {
        return lists;
    }

    @Override
    public Set<Entry<String, Event>> entrySet() {
        return singles.entrySet();
    }

    @Override
    public @Nullable Event get(Object name) {
        return singles.get(name);
    }
}
