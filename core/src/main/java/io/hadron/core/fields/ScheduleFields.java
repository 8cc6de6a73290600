package io.hadron.core.fields;

import static io.hadron.core.fields.ValueType.STREAM_NAME;
import static io.hadron.core.fields.ValueType.TEXT;
import static io.hadron.core.fields.ValueType.text;

import io.hadron.core.model.Cron;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.ScheduleSpec;
import io.hadron.core.model.TypePattern;
import java.util.Optional;

/** The definition of a Schedule. */
public final class ScheduleFields {
    private static final int MAX_TYPE = 255;

    static final FieldTable<ScheduleSpec> SPEC = new FieldTable<>();

    public static final Field<String> CRON =
            SPEC.required("cron", TEXT.suchAs("*/15 * * * *", "@daily"), spec -> spec.cron().text())
                    .doc("The times, as in crontab: minute, hour, day, month and weekday.");
    public static final Field<String> ZONE =
            SPEC.defaulted("zone", ValueType.ZONE, ScheduleSpec::zone, "UTC")
                    .doc("The time zone of the times, or an offset.");
    public static final Field<ObjectName> STREAM =
            SPEC.required("stream", STREAM_NAME, ScheduleSpec::stream)
                    .doc("The stream that gets the events. A change replaces the schedule.");
    public static final Field<String> TYPE =
            SPEC.defaulted("type", text(ScheduleFields::type), ScheduleSpec::type, "schedule.due")
                    .doc("The type of the events.");
    public static final Field<Boolean> MIRROR =
            SPEC.flag("mirror", ScheduleSpec::mirror)
                    .doc("Appends nothing until the stream is promoted.");

    private ScheduleFields() {}

    static Optional<ScheduleSpec> read(FieldSource spec, ObjectRef self) {
        Optional<Cron> cron = spec.cron(CRON);
        String zone = spec.get(ZONE);
        Optional<ObjectName> stream = spec.find(STREAM);
        String type = spec.get(TYPE);
        boolean mirror = spec.get(MIRROR);
        return cron.flatMap(
                times -> stream.map(name -> new ScheduleSpec(times, zone, name, type, mirror)));
    }

    private static String type(String text) {
        if (text.length() > MAX_TYPE || !text.matches("[!-~&&[^*>]]+")) {
            throw new IllegalArgumentException(
                    "must be 1 to "
                            + MAX_TYPE
                            + " characters of ASCII without spaces, * and >, such as report.due");
        }
        // A trigger must be able to name the type.
        var _ = TypePattern.parse(text);
        return text;
    }
}
