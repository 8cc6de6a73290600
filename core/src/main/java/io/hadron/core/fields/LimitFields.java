package io.hadron.core.fields;

import static io.hadron.core.fields.ValueType.duration;
import static io.hadron.core.fields.ValueType.number;

import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.StartLimit;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The section {@code limit} of a stage or a group. */
public record LimitFields(
        FieldTable<StartLimit> section,
        Field<Integer> rate,
        Field<Duration> per,
        Field<Integer> inFlight) {
    static <S> LimitFields in(
            FieldTable<S> table, FieldTable.Getter<S, StartLimit> getter, String things) {
        FieldTable<StartLimit> limit =
                table.section("limit", getter)
                        .since(FeatureLevel.HANDLERS, "limit")
                        .doc("Limits the " + things + " of all partitions together.");
        return new LimitFields(
                limit,
                limit.sparse("rate", number(1, StartLimit.MOST), StartLimit::rate, 0)
                        .doc(
                                "The most "
                                        + things
                                        + " that start in a second, or in the time of per."),
                limit.sparse(
                                "per",
                                duration(StartLimit.SECOND, StartLimit.LONGEST, "1s to 1d"),
                                StartLimit::per,
                                StartLimit.SECOND)
                        .doc("The time over which rate is spread evenly. By default 1s."),
                limit.sparse("inFlight", number(1, StartLimit.MOST), StartLimit::inFlight, 0)
                        .doc("The most " + things + " that are handled at a time."));
    }

    @Nullable StartLimit read(FieldSource owner) {
        FieldSource fields = owner.section(section);
        int starts = fields.get(rate);
        Duration time = fields.get(per);
        int most = fields.get(inFlight);
        fields.finish();
        if (fields.has(per) && !fields.has(rate)) {
            fields.problem(per, "has no effect without 'rate'", "add 'rate', or remove 'per'");
        } else if (owner.has(section) && !owner.isWrong(section) && fields.count() == 0) {
            owner.problem(section, "is empty", "add 'rate', 'inFlight' or both");
        }
        return starts == 0 && most == 0 ? null : new StartLimit(starts, time, most);
    }
}
