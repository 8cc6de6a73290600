package io.hadron.core.fields;

import static io.hadron.core.fields.ValueType.DURATION;

import io.hadron.core.model.Backoff;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** The section {@code backoff} of a group or a stage. */
record BackoffFields(FieldTable<Backoff> section, Field<Duration> from, Field<Duration> to) {
    static <S> BackoffFields in(FieldTable<S> table, FieldTable.Getter<S, Backoff> getter) {
        FieldTable<Backoff> section =
                table.section("backoff", getter)
                        .doc("The delay after a failed attempt. It doubles each time.");
        return new BackoffFields(
                section,
                section.defaulted("from", DURATION, Backoff::from, Backoff.DEFAULT.from())
                        .doc("The first delay."),
                section.defaulted("to", DURATION, Backoff::to, Backoff.DEFAULT.to())
                        .doc("The longest delay. At most 7d."));
    }

    /** If only one end is set, the default of the other gives way to it. */
    Backoff read(FieldSource parent) {
        FieldSource fields = parent.section(section);
        Optional<Duration> low = fields.find(from);
        Optional<Duration> high = fields.find(to);
        fields.finish();
        Backoff usual = Backoff.DEFAULT;
        Duration first =
                low.orElse(Collections.min(List.of(usual.from(), high.orElse(usual.to()))));
        Duration last = high.orElse(Collections.max(List.of(usual.to(), first)));
        return parent.valid(section, () -> new Backoff(first, last)).orElse(usual);
    }
}
