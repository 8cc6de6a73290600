package io.hadron.simulation.schedule;

import io.hadron.control.stream.StreamController;
import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.machine.Invariant;
import io.hadron.history.Rule;
import io.hadron.proto.batch.BatchView;
import io.hadron.simulation.broker.Broker;
import io.hadron.simulation.broker.SimRecords;
import io.hadron.simulation.cluster.RunPart;
import io.hadron.simulation.cluster.RunScene;
import io.hadron.simulation.controller.SchedulePlan;
import io.hadron.simulation.world.Life;
import io.hadron.simulation.world.ScheduleSituation;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Creates and changes schedules, trims their stream, and checks each committed event. */
public final class ScheduleRun implements RunPart {
    private static final int MOST_SCHEDULES = 3;

    /** A schedule keeps eight timings. */
    private static final int MOST_CHANGES = 7;

    private final RunScene scene;
    private final SchedulePlan plan;
    private final long partition;
    private final SimRecords records = new SimRecords();
    private final List<ModelSchedule> schedules = new ArrayList<>();
    private int changes;
    private long lastTerm;
    private long healedMs;

    public ScheduleRun(RunScene scene, SchedulePlan plan) {
        this.scene = scene;
        this.plan = plan;
        this.partition = scene.partition(SchedulePlan.STREAM);
        scene.cluster.audit().watch(partition, this::committed);
        create();
        scene.repeat(
                4_000, () -> scene.isFaulty() && schedules.size() < MOST_SCHEDULES, this::create);
        scene.repeat(2_000, () -> scene.isFaulty() && changes < MOST_CHANGES, this::change);
        scene.repeat(1_500, scene::isFaulty, this::trim);
        scene.repeat(8_000, scene::isFaulty, () -> scene.isolateLeader(partition));
    }

    private long nowMs() {
        return plan.fastMs(Life.EPOCH_MS + scene.scheduler.now());
    }

    private void create() {
        schedules.add(new ModelSchedule("s" + schedules.size(), scene.dice.between(1, 4), nowMs()));
        apply(schedules.getLast());
    }

    private void change() {
        changes++;
        apply(scene.dice.pick(schedules));
    }

    /**
     * All these zones give the same times, so the model need not know when a node sees a change.
     */
    private void apply(ModelSchedule schedule) {
        ChangeSet set =
                ChangeSet.apply(
                        "", List.of(schedule.document("UTC+" + changes)), ChangeSet.Options.NONE);
        Invariant.check(
                scene.apply(MetadataCommand.ApplyChangeSet.of(set, nowMs())),
                "a schedule was refused");
    }

    private void trim() {
        Broker leader = scene.cluster.leader(partition);
        StreamController stream = leader == null ? null : leader.partitions().partition(partition);
        if (leader != null && stream != null) {
            leader.inTurn(() -> stream.trim(stream.log().committedEnd(), _ -> {}));
        }
    }

    private void committed(ByteBuffer batch) {
        long appendedMs = BatchView.of(batch, batch.position()).maxTimestamp();
        for (SimRecords.Fetched event : records.decode(batch)) {
            schedules.stream()
                    .filter(schedule -> schedule.owns(event))
                    .findFirst()
                    .orElseThrow()
                    .take(event, appendedMs)
                    .ifPresent(problem ->
                            scene.broken(Rule.Y1_DUE_TIMES_ONCE, problem + ": " + event));
            noteSituations(event);
        }
    }

    private void noteSituations(SimRecords.Fetched event) {
        if (scene.isFaulty()) {
            scene.reached(ScheduleSituation.EVENT_UNDER_FAULTS);
        }
        if (changes > 0) {
            scene.reached(ScheduleSituation.EVENT_AFTER_CHANGE);
        }
        if (lastTerm > 0 && event.term() > lastTerm) {
            scene.reached(ScheduleSituation.EVENT_IN_LATER_TERM);
        }
        if (!event.value().contains("\"skipped\":0")) {
            scene.reached(ScheduleSituation.TIMES_SKIPPED);
        }
        lastTerm = event.term();
    }

    @Override
    public void heal() {
        scene.heal();
        healedMs = nowMs();
    }

    @Override
    public List<String> unfinished() {
        return schedules.stream()
                .filter(schedule -> !schedule.hasPassed(healedMs))
                .map(schedule -> "Y1: " + schedule.name + " has had no event since the faults")
                .toList();
    }

    /** Each event was checked at its commit. */
    @Override
    public void finish() {}
}
