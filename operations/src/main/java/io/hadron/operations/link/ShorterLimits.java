package io.hadron.operations.link;

import io.hadron.core.fields.FieldPath;
import io.hadron.core.fields.StreamFields;
import io.hadron.core.model.DataSize;
import io.hadron.core.model.DurationText;
import io.hadron.ddl.SpecView;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;

/** Finds the limits by which a mirror forgets earlier than its source. */
final class ShorterLimits {
    private record Limit(FieldPath field, ToLongFunction<String> value) {}

    private static final List<Limit> LIMITS =
            List.of(
                    new Limit(StreamFields.RETENTION_TIME, ShorterLimits::millis),
                    new Limit(StreamFields.RETENTION_SIZE, text -> DataSize.parse(text).bytes()),
                    new Limit(StreamFields.TOMBSTONE_TIME, ShorterLimits::millis),
                    new Limit(StreamFields.HORIZON, ShorterLimits::millis),
                    new Limit(StreamFields.MAX_IDS, Long::parseLong));

    private ShorterLimits() {}

    /** Compares the specs of two streams. */
    static List<String> of(SpecView original, SpecView mirror) {
        List<String> found = new ArrayList<>();
        for (Limit limit : LIMITS) {
            String here = mirror.text(limit.field);
            String there = original.text(limit.field);
            if (!here.isEmpty()
                    && (there.isEmpty()
                            || limit.value.applyAsLong(here) < limit.value.applyAsLong(there))) {
                found.add(
                        String.join(".", limit.field.path())
                                + " is only "
                                + here
                                + " here, but "
                                + (there.isEmpty() ? "unset" : there)
                                + " at the source");
            }
        }
        return found;
    }

    private static long millis(String text) {
        return DurationText.parse(text).toMillis();
    }
}
