package io.hadron.control.node;

import io.hadron.control.schedule.PastDecisions;
import io.hadron.control.schedule.ScheduleDriver;
import io.hadron.control.schedule.ScheduleEvents;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.SchemaObject.ScheduleInfo;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;

/** The drivers of the schedules whose partitions this node leads. Thread-safe. */
public final class LedSchedules {
    private final Map<ObjectId, ScheduleDriver> drivers = new TreeMap<>();
    private boolean closed;

    /** Starts, updates and stops drivers as the metadata demand. */
    synchronized void reconcile(
            MetadataView view, NodeId self, Function<ControlGroup, ScheduleDriver> open) {
        Map<ObjectId, ScheduleDriver> former = new TreeMap<>(drivers);
        drivers.clear();
        for (ScheduleInfo schedule : view.schedules()) {
            ControlGroup partition = ScheduleEvents.partition(view, schedule);
            if (!closed && partition.leader().equals(self)) {
                ScheduleDriver driver =
                        Objects.requireNonNullElseGet(
                                former.remove(schedule.id()), () -> open.apply(partition));
                drivers.put(schedule.id(), driver);
                driver.follow(schedule);
            }
        }
        former.values().forEach(driver -> driver.follow(null));
    }

    synchronized void clockJumped() {
        drivers.values().forEach(ScheduleDriver::wake);
    }

    /** Returns why the schedule's last attempt on this node has failed, or an empty text. */
    public synchronized String problem(ObjectId schedule) {
        ScheduleDriver driver = drivers.get(schedule);
        return driver == null ? "" : driver.problem();
    }

    public synchronized PastDecisions past(ObjectId schedule) {
        ScheduleDriver driver = drivers.get(schedule);
        return driver == null ? new PastDecisions() : driver.past();
    }

    synchronized void close() {
        closed = true;
        drivers.values().forEach(driver -> driver.follow(null));
    }
}
