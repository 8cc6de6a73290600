package io.hadron.core.model;

import java.util.List;

/**
 * The fields of a schedule.
 *
 * @param zone a name, since the JDK of some node may lack the zone
 * @param stream a stream in the schedule's namespace
 * @param type the type of the events
 * @param mirror whether the schedule is stopped until its stream is promoted
 */
public record ScheduleSpec(Cron cron, String zone, ObjectName stream, String type, boolean mirror)
        implements Spec {
    public static final int MAX_SCHEDULES = 2_000;

    /** No event of a schedule is larger. */
    public static final DataSize EVENT_SIZE = new DataSize(2 << 10);

    /**
     * The times of a schedule between two changes.
     *
     * @param sinceMs only later times are due
     * @param paused no time of this period is due
     */
    public record Period(Cron cron, String zone, long sinceMs, boolean paused) {
        public Period(Cron cron, String zone, long sinceMs) {
            this(cron, zone, sinceMs, false);
        }
    }

    public Period since(long timeMs) {
        return new Period(cron, zone, timeMs);
    }

    public ScheduleSpec withMirror(boolean follows) {
        return new ScheduleSpec(cron, zone, stream, type, follows);
    }

    /** Leaves out an absent mirror, so that older builds compute the same fingerprint. */
    @Override
    public String fingerprint() {
        return ", spec=ScheduleSpec[cron=%s, zone=%s, stream=%s, type=%s%s]"
                .formatted(cron, zone, stream, type, mirror ? ", mirror" : "");
    }

    @Override
    public Kind kind() {
        return Kind.SCHEDULE;
    }

    @Override
    public boolean follows() {
        return mirror;
    }

    @Override
    public List<SpecReference> references(ObjectRef self) {
        return List.of(SpecReference.writes("stream", self, stream));
    }
}
