package io.hadron.bench.cost;

import io.hadron.bench.cost.work.Protocol;
import io.hadron.bench.cost.work.Unit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The subject of one row. */
record Case(Unit unit, Protocol protocol, boolean tls) {
    static List<Case> all() {
        List<Case> all = new ArrayList<>();
        for (Unit unit : Unit.values()) {
            for (Protocol protocol : Protocol.values()) {
                all.add(new Case(unit, protocol, false));
                all.add(new Case(unit, protocol, true));
            }
        }
        all.removeIf(each ->
                List.of(Unit.TRIGGER, Unit.ROUND, Unit.BULK).contains(each.unit)
                        && each.protocol != Protocol.NATIVE);
        return all;
    }

    /**
     * Returns the cases that match any filter. A filter such as {@code batch-tls} matches the names
     * that have all its words.
     *
     * @throws IllegalArgumentException if a filter matches nothing
     */
    static List<Case> matching(List<String> filters) {
        for (String filter : filters) {
            if (all().stream().noneMatch(each -> each.matches(filter))) {
                throw new IllegalArgumentException("no row matches '" + filter + "'");
            }
        }
        return all().stream().filter(each -> filters.stream().anyMatch(each::matches)).toList();
    }

    private boolean matches(String filter) {
        return List.of(name().split("-"))
                .containsAll(List.of(filter.toLowerCase(Locale.ROOT).split("-", -1)));
    }

    String name() {
        return (unit + "-" + protocol + (tls ? "-tls" : "-plain")).toLowerCase(Locale.ROOT);
    }

    /**
     * A partition saves its state every few MiB, in a further commit. Each second of large units
     * would have some.
     */
    int unitsOfSlice() {
        return unit == Unit.BULK ? 1 : rate();
    }

    /** Returns the reason why this combination does not exist, or null. */
    @Nullable String absence() {
        return unit == Unit.STAGE && protocol == Protocol.KAFKA
                ? "Kafka's protocol has no stages"
                : null;
    }

    /**
     * Returns the units in a second. A unit, with the writes that it defers, ends before the next.
     */
    int rate() {
        return switch (unit) {
            case RECORD -> protocol == Protocol.NATIVE ? 100 : 50;
            case HANDLED -> protocol == Protocol.NATIVE ? 100 : 25;
            case BATCH -> 25;
            case TRANSACTION, STAGE, TRIGGER, ROUND, BULK -> 10;
            case IDLE -> 0;
        };
    }
}
