package io.hadron.operations.schema;

import io.hadron.client.HadronException;
import io.hadron.client.admin.ObjectRef;
import io.hadron.client.admin.ScheduleAdmin;
import io.hadron.operations.Call;
import io.hadron.operations.Suggestions;
import java.util.function.Function;

/** Pauses, resumes and triggers schedules. */
public final class ScheduleOperations {
    private ScheduleOperations() {}

    /** Returns the schedule with its status, and whether the order has {@code changed} it. */
    public static ScheduleChange pause(Call call, ObjectRef ref) {
        boolean changed = order(call, ref, call.admin().schedules()::pause);
        return described(call, ref, changed);
    }

    /** Answers as {@link #pause} does. */
    public static ScheduleChange resume(Call call, ObjectRef ref) {
        boolean changed = order(call, ref, call.admin().schedules()::resume);
        return described(call, ref, changed);
    }

    /** Returns the id and the place of the event. */
    public static TriggeredEvent trigger(Call call, ObjectRef ref) {
        ScheduleAdmin.Triggered event = order(call, ref, call.admin().schedules()::trigger);
        return new TriggeredEvent(
                event.id(),
                event.receipt().stream(),
                event.receipt().partition(),
                event.receipt().offset());
    }

    private static <T> T order(Call call, ObjectRef ref, Function<String, T> order) {
        try {
            return order.apply(ref.namespace() + "/" + ref.name());
        } catch (HadronException.NotFound e) {
            throw Suggestions.missing(call, ref);
        }
    }

    private static ScheduleChange described(Call call, ObjectRef ref, boolean changed) {
        ObjectDetails now = ObjectOperations.describe(call, ref);
        return new ScheduleChange(now.object(), (ZonedScheduleStatus) now.status(), changed);
    }
}
