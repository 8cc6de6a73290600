package io.hadron.simulation.ledger;

import com.google.protobuf.ByteString;
import io.hadron.core.backup.PartitionEnd;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.wire.ImportResponse;
import io.hadron.proto.wire.StateInstall;
import io.hadron.proto.wire.StateInstalled;
import io.hadron.proto.wire.StatePage;
import io.hadron.proto.wire.StateQuestion;
import io.hadron.proto.wire.StateStep;
import io.hadron.proto.wire.StateSummary;
import io.hadron.simulation.broker.CopyDoor;
import io.hadron.simulation.cluster.RunScene;
import io.hadron.simulation.controller.WorkflowPlan;
import io.hadron.simulation.mirror.SavedLog;
import io.hadron.simulation.sabotage.PlantedBug;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Copies one partition of the shop, with the state of its pipeline. Each step reports once whether
 * it has worked.
 */
final class PartitionMove {
    private static final String NAME = WorkflowPlan.PIPELINE.name().value();

    StateSummary summary = StateSummary.getDefaultInstance();

    private final RunScene scene;
    private final long source;
    private final long target;
    private final SavedLog log;
    private final List<ByteString> pages = new ArrayList<>();
    private List<ByteBuffer> batches = List.of();
    private @Nullable PartitionEnd end;
    private long exportSession;
    private long calls;
    private long importSession;
    private int installed;
    private long imported;

    PartitionMove(RunScene scene, long source, long target) {
        this.scene = scene;
        this.source = source;
        this.target = target;
        this.log = new SavedLog(scene, source);
    }

    long end() {
        return end == null ? 0 : end.end();
    }

    /** Begins new sessions on both sides. */
    void restart() {
        StateQuestion close = question(StateStep.STATE_CLOSE);
        scene.<StatePage>call(source, (door, reply) -> door.export(close, reply), _ -> {});
        exportSession++;
        calls = 0;
        pages.clear();
        importSession++;
        installed = 0;
    }

    private StateQuestion question(StateStep step) {
        return StateQuestion.newBuilder()
                .setName(NAME)
                .setSession(exportSession)
                .setCall(calls)
                .setStep(step)
                .build();
    }

    /** Takes a step of the export. A read goes on to the last page. */
    void export(StateStep step, Consumer<Boolean> then) {
        StateQuestion question = question(step);
        scene.<StatePage>call(
                source,
                (door, reply) -> door.export(question, reply),
                page -> {
                    if (page == null && scene.dice.chance(0.5)) {
                        export(step, then);
                        return;
                    }
                    if (page == null
                            || !isNewest(source, page.getTerm())
                            || !isNewest(page.getConsumerLog(), page.getConsumerTerm())) {
                        then.accept(false);
                        return;
                    }
                    calls++;
                    if (!page.getData().isEmpty()) {
                        pages.add(page.getData());
                    }
                    if (step == StateStep.STATE_FREEZE) {
                        summary = page.getSummary();
                    }
                    if (step == StateStep.STATE_READ && page.getMore()) {
                        export(step, then);
                    } else {
                        then.accept(true);
                    }
                });
    }

    private boolean isNewest(long group, long term) {
        return scene.controller().group(group).term() == term;
    }

    void readEnd(Consumer<Boolean> then) {
        scene.call(
                source,
                CopyDoor::end,
                found -> {
                    end = found;
                    then.accept(found != null && isNewest(source, found.term()));
                });
    }

    void readRecords(Consumer<Boolean> then) {
        PartitionEnd cut = Objects.requireNonNull(end);
        log.copy(
                cut,
                copied -> {
                    if (copied) {
                        batches = log.save(cut, 0);
                    }
                    then.accept(copied);
                });
    }

    void importRecords(Consumer<Boolean> then) {
        List<ByteBuffer> next =
                batches.stream()
                        .filter(batch -> BatchView.of(batch, 0).nextOffset() > imported)
                        .limit(scene.dice.between(4, 12))
                        .toList();
        if (next.isEmpty()) {
            then.accept(true);
            return;
        }
        scene.<ImportResponse>call(
                target,
                (door, reply) -> door.append(0, next, log.lineage(), false, reply),
                answer -> {
                    if (answer == null) {
                        then.accept(false);
                    } else {
                        imported = answer.getEnd();
                        importRecords(then);
                    }
                });
    }

    /** Returns the end of the records that the target is known to have. */
    long imported() {
        return imported;
    }

    void importState(Consumer<Boolean> then) {
        if (installed == pages.size() || scene.bug == PlantedBug.DISASTER_COPY_WITHOUT_STATE) {
            then.accept(true);
            return;
        }
        StateInstall install =
                StateInstall.newBuilder()
                        .setName(NAME)
                        .setSession(importSession)
                        .setCall(installed)
                        .setData(pages.get(installed))
                        .build();
        scene.<StateInstalled>call(
                target,
                (door, reply) -> door.installState(install, reply),
                answer -> {
                    if (answer == null && scene.dice.chance(0.5)) {
                        importSession++;
                        installed = 0;
                        then.accept(false);
                    } else {
                        installed += answer == null ? 0 : 1;
                        importState(then);
                    }
                });
    }
}
