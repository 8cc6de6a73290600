package io.hadron.control.pipeline;

import io.hadron.core.model.StageSpec;
import io.hadron.core.pipeline.model.InstancePhase;
import io.hadron.core.pipeline.model.TimelineNote;
import io.hadron.core.pipeline.view.InstanceView;
import io.hadron.core.pipeline.view.PipelineView;
import io.hadron.proto.batch.RecordView;
import io.hadron.proto.batch.ReservedHeaders;
import io.hadron.proto.wire.InstanceNote;
import io.hadron.proto.wire.InstanceRow;
import io.hadron.proto.wire.InstanceStage;
import io.hadron.proto.wire.OutputPlace;
import io.hadron.proto.wire.PipelineFigures;
import io.hadron.proto.wire.StageFigures;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Converts views of pipelines to the headers of answers. */
final class PipelineWire {
    private static final int TEXT_LENGTH = 256;

    private PipelineWire() {}

    static PipelineFigures.Builder figures(PipelineView view, long nowMs) {
        PipelineView.Counts counts = view.counts();
        PipelineView.FlowCounts flow = view.flowCounts();
        PipelineFigures.Builder figures =
                PipelineFigures.newBuilder()
                        .setRevision(view.graph().revision())
                        .setPaused(view.isPaused())
                        .setHeld(view.isPaused() && view.pipeline.clock.isHeld())
                        .setOpen(counts.open())
                        .setRunning(counts.running())
                        .setParked(counts.parked())
                        .setStarted(counts.started())
                        .setDone(counts.done())
                        .setCancelled(counts.cancelled())
                        .setDeadLettered(counts.deadLettered())
                        .setLost(counts.lost())
                        .setAwaiting(flow.waiting())
                        .setCompensated(flow.compensated())
                        .setDuplicates(flow.duplicates())
                        .setUnclaimed(flow.unclaimed())
                        .setKeyedOpen(view.findsByKey() ? counts.open() : 0)
                        .setRows(view.rows())
                        .setUnmatched(view.unmatched())
                        .setUnplaced(view.unplaced());
        for (PipelineView.Stage stage : view.stages()) {
            figures.addStages(
                    StageFigures.newBuilder()
                            .setName(stage.name())
                            .setWaiting(stage.waiting())
                            .setWait(stage.isWait())
                            .setAwaiting(stage.awaiting())
                            .setSkipped(stage.skipped())
                            .setPostponed(stage.postponed())
                            .setHeldBack(
                                    view.limitThatHolds(stage.name()) == null
                                            ? 0
                                            : stage.waiting() - stage.backingOff())
                            .setCall(isCall(view, stage.name()))
                            .setUncertain(view.uncertain(stage.name()))
                            .setBackingOff(stage.backingOff())
                            .setInFlight(stage.inFlight())
                            .setParked(stage.parked())
                            .setDone(stage.done())
                            .setFailed(stage.failed())
                            .setOldestAgeMs(
                                    stage.oldestMs() == 0
                                            ? 0
                                            : Math.max(0, nowMs - stage.oldestMs()))
                            .addAllWorkers(stage.workers()));
        }
        StrayFigures.addTo(figures, view);
        return figures;
    }

    /**
     * @param whole false leaves out the outputs, and all lines of the timeline except the last
     *     reason
     */
    static InstanceRow.Builder row(InstanceView instance, boolean whole) {
        boolean compensated = instance.phase() == InstancePhase.COMPENSATED;
        InstanceRow.Builder row =
                InstanceRow.newBuilder()
                        .setOffset(instance.offset())
                        .setRun(instance.run())
                        .setPhase((compensated ? InstancePhase.CANCELLED : instance.phase()).name())
                        .setCompensated(compensated)
                        .setRevision(instance.graph().revision())
                        .setCancelling(instance.isCancelling())
                        .setStartedMs(instance.startedMs())
                        .setTimeMs(instance.timeMs());
        if (instance.behind() >= 0) {
            row.setBehind(instance.behind());
        }
        for (InstanceView.Stage stage : instance.stages()) {
            InstanceStage.Builder out =
                    row.addStagesBuilder()
                            .setName(stage.name())
                            .setState(stage.state().name())
                            .setAttempts(stage.attempts())
                            .setAtMs(stage.atMs())
                            .setRound(instance.round(row.getStagesCount() - 1))
                            .setWorker(stage.worker());
            if (whole) {
                out.addAllWaitsFor(stage.waitsFor());
                out.setDetail(stage.detail());
                stage.outputs().forEach(place -> out.addOutputs(place(place)));
            }
            StageSpec.Await await = instance.graph().stage(row.getStagesCount() - 1).await();
            if (await != null) {
                out.addAllAwaits(await.types());
            }
            InstanceView.Items items = stage.items();
            if (items != null) {
                out.setItems(items.all())
                        .setItemsDone(items.done())
                        .setItemsGivenUp(items.givenUp());
            }
        }
        List<TimelineNote> notes = whole ? instance.notes() : lastReasons(instance);
        for (TimelineNote note : notes) {
            InstanceNote.Builder line =
                    row.addNotesBuilder()
                            .setAtMs(note.atMs())
                            .setKind(note.kind().name())
                            .setStage(
                                    note.stage() < 0
                                            ? ""
                                            : instance.graph().stage(note.stage()).name())
                            .setAttempt(note.attempt())
                            .setTookMs(note.tookMs())
                            .setWho(note.who())
                            .setText(note.text());
            if (note.item() >= 0) {
                line.setIndex(note.item());
            }
        }
        return row;
    }

    private static boolean isCall(PipelineView view, String stage) {
        int index = view.graph().spec().stageIndex(stage);
        return index >= 0 && view.graph().stage(index).call() != null;
    }

    private static OutputPlace.Builder place(InstanceView.Place place) {
        OutputPlace.Builder out =
                OutputPlace.newBuilder()
                        .setName(place.name())
                        .setStream(Objects.toString(place.stream(), ""))
                        .setPartition(place.partition())
                        .setOffset(place.offset());
        place.count().ifPresent(out::setCount);
        return out;
    }

    /** Returns the last reason of each parked stage, or else of the instance; the oldest first. */
    private static List<TimelineNote> lastReasons(InstanceView instance) {
        List<TimelineNote> reasons =
                instance.notes().reversed().stream()
                        .filter(note ->
                                !note.text().isEmpty()
                                        && note.stage() >= 0
                                        && note.kind() != TimelineNote.Kind.DEAD_LETTERED
                                        && note.kind() != TimelineNote.Kind.DROPPED
                                        && note.kind() != TimelineNote.Kind.IGNORED)
                        .toList();
        Map<Integer, TimelineNote> parked = new LinkedHashMap<>();
        for (TimelineNote note : reasons) {
            // A failure of an item may have been overcome since.
            if ((note.item() < 0 || note.kind() == TimelineNote.Kind.PARKED)
                    && instance.isAt(instance.graph().stage(note.stage()).name(), true)) {
                parked.putIfAbsent(note.stage(), note);
            }
        }
        return parked.isEmpty()
                ? reasons.stream().limit(1).toList()
                : List.copyOf(parked.values()).reversed();
    }

    /** Adds key, type and id of the instance's event. */
    static void describe(InstanceRow.Builder row, RecordView event) {
        row.setEventMs(event.timestamp());
        text(event.key()).ifPresent(row::setKey);
        text(event.header(ReservedHeaders.TYPE)).ifPresent(row::setType);
        text(event.header(ReservedHeaders.ID)).ifPresent(row::setEventId);
    }

    private static Optional<String> text(@Nullable ByteBuffer bytes) {
        return Optional.ofNullable(bytes)
                .map(all ->
                        StandardCharsets.UTF_8
                                .decode(
                                        all.slice(
                                                all.position(),
                                                Math.min(all.remaining(), TEXT_LENGTH)))
                                .toString());
    }
}
