package io.hadron.simulation.mirror;

import io.hadron.control.session.Reply;
import io.hadron.core.backup.Cut;
import io.hadron.core.backup.PartitionEnd;
import io.hadron.core.backup.Survey;
import io.hadron.core.cluster.planner.TransactionStream;
import io.hadron.core.model.SchemaObject;
import io.hadron.proto.wire.ProgressEntry;
import io.hadron.proto.wire.ProgressPage;
import io.hadron.simulation.broker.CopyDoor;
import io.hadron.simulation.controller.MirrorObjects;
import io.hadron.simulation.sabotage.PlantedBug;
import io.hadron.simulation.world.Situation;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Carries out the steps of one {@link Cut}, with pauses in which the cluster goes on. */
final class SimCut {
    private final Scene scene;
    private final SortedMap<Long, SavedLog> logs;
    private final Supplier<Survey> survey;
    private final int number;
    private final Consumer<@Nullable Point> then;
    private final Cut cut;
    private final long holder;
    private final Map<Long, Set<Long>> owed = new HashMap<>();
    private final Map<Long, PartitionEnd> lastEnds = new HashMap<>();
    private @Nullable ProgressEntry progress;
    private int awaited;
    private boolean failed;

    /**
     * @param then gets the point, or null if the cut must be repeated
     */
    SimCut(
            Scene scene,
            SortedMap<Long, SavedLog> logs,
            Supplier<Survey> survey,
            int number,
            Consumer<@Nullable Point> then) {
        this.scene = scene;
        this.logs = logs;
        this.survey = survey;
        this.number = number;
        this.then = then;
        this.cut = new Cut(survey.get());
        this.holder = scene.scheduler.now();
        logs.keySet()
                .forEach(partition ->
                        owed.put(partition, Set.copyOf(scene.log(partition).visible().keySet())));
    }

    /** Begins the present step. The answers lead to the next one. */
    void perform() {
        scene.trace("backup", () -> cut.step() + " " + lastEnds);
        boolean late = scene.bug == PlantedBug.BACKUP_PROGRESS_LAST;
        awaited++;
        switch (cut.step()) {
            case HOLD -> hold(true);
            case READ_PROGRESS -> readProgress();
            case READ_ENDS, READ_PASSES -> logs.keySet().forEach(this::readEnd);
            case RELEASE -> {
                if (late) {
                    readProgress();
                }
                hold(false);
            }
            case COPY -> {
                cut.confirm(survey.get());
                if (cut.flaw() == null) {
                    logs.forEach(this::copy);
                }
            }
            case CHECK -> {
                end(cut.check(survey.get()));
                return;
            }
        }
        answered(true);
    }

    /** A late copy lets key compaction pass the cut. */
    private void copy(long partition, SavedLog log) {
        int lateMs =
                scene.isFaulty() && scene.controller().isCompacted(partition)
                        ? scene.dice.pick(List.of(0, 600))
                        : 0;
        afterPause(() ->
                scene.scheduler.after(lateMs, () -> log.copy(cut.end(partition), this::answered)));
    }

    private void hold(boolean begins) {
        if (scene.plan.hasController() && scene.bug != PlantedBug.BACKUP_WITHOUT_HOLD) {
            long controller = scene.partition(TransactionStream.NAME);
            this.<Long>ask(
                    controller,
                    (door, reply) -> door.hold(holder, begins, reply),
                    term -> cut.answered(controller, term));
        }
    }

    private void readProgress() {
        SchemaObject reader = scene.reader();
        if (reader != null) {
            this.<ProgressPage>ask(
                    scene.partition(MirrorObjects.SOURCE),
                    (door, reply) -> door.progress(reader, reply),
                    page -> {
                        cut.answered(page.getGroup(), page.getTerm());
                        cut.answered(page.getConsumerLog(), page.getConsumerTerm());
                        progress = page.getEntries(0);
                    });
        }
    }

    private void readEnd(long partition) {
        ask(
                partition,
                CopyDoor::end,
                end -> {
                    lastEnds.put(partition, end);
                    cut.ended(partition, end);
                });
    }

    private <T> void ask(long group, BiConsumer<CopyDoor, Reply<T>> request, Consumer<T> taken) {
        afterPause(() ->
                scene.call(
                        group,
                        request,
                        answer -> {
                            if (answer != null) {
                                taken.accept(answer);
                            }
                            answered(answer != null);
                        }));
    }

    /** The longest pause outlasts a hold. */
    private void afterPause(Runnable request) {
        awaited++;
        int mostMs =
                scene.isFaulty() && scene.dice.chance(0.01)
                        ? 3_000
                        : scene.dice.pick(List.of(0, 0, 20, 120));
        scene.scheduler.after(scene.dice.between(0, mostMs), request);
    }

    private void answered(boolean good) {
        failed |= !good;
        if (--awaited > 0) {
            return;
        }
        if (failed || cut.flaw() != null) {
            end(cut.flaw());
        } else {
            cut.advance();
            perform();
        }
    }

    private void end(Cut.@Nullable Flaw flaw) {
        if (flaw == null && !failed) {
            then.accept(point());
            return;
        }
        if (flaw instanceof Cut.Flaw.TermChanged) {
            scene.reached(Situation.CUT_REPEATED_FOR_TERM);
        } else if (flaw instanceof Cut.Flaw.CompactedBeyond) {
            scene.reached(Situation.CUT_REPEATED_FOR_PASS);
        }
        if (scene.plan.hasController()) {
            scene.<Long>call(
                    scene.partition(TransactionStream.NAME),
                    (door, reply) -> door.hold(holder, false, reply),
                    _ -> {});
        }
        then.accept(null);
    }

    private Point point() {
        SortedMap<Long, Point.Part> parts = new TreeMap<>();
        logs.forEach((partition, log) -> {
            PartitionEnd end = cut.end(partition);
            List<ByteBuffer> batches =
                    log.save(end, Objects.requireNonNull(lastEnds.get(partition)).lowMark());
            parts.put(
                    partition,
                    new Point.Part(
                            end,
                            batches,
                            log.lineage(),
                            Objects.requireNonNull(owed.get(partition))));
        });
        return new Point(number, parts, progress);
    }
}
