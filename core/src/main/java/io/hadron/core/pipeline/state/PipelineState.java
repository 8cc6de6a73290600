package io.hadron.core.pipeline.state;

import io.hadron.core.machine.Invariant;
import io.hadron.core.machine.InvariantViolation;
import io.hadron.core.model.ObjectId;
import io.hadron.core.pipeline.model.CallEntry;
import io.hadron.core.pipeline.model.CallVerdict;
import io.hadron.core.pipeline.model.CopyEntry;
import io.hadron.core.pipeline.model.EventRoutingEntry;
import io.hadron.core.pipeline.model.InputEvent;
import io.hadron.core.pipeline.model.PipelineEntry;
import io.hadron.core.pipeline.model.PipelineEntry.Begun;
import io.hadron.core.pipeline.model.PipelineEntry.Completed;
import io.hadron.core.pipeline.model.PipelineEntry.Defined;
import io.hadron.core.pipeline.model.PipelineEntry.Failed;
import io.hadron.core.pipeline.model.PipelineEntry.Forgotten;
import io.hadron.core.pipeline.model.PipelineEntry.GivenUp;
import io.hadron.core.pipeline.model.PipelineEntry.Moved;
import io.hadron.core.pipeline.model.PipelineEntry.Ordered;
import io.hadron.core.pipeline.model.PipelineEntry.PauseChanged;
import io.hadron.core.pipeline.model.PipelineEntry.Placed;
import io.hadron.core.pipeline.model.PipelineEntry.Removed;
import io.hadron.core.pipeline.model.PipelineEntry.Started;
import io.hadron.core.pipeline.model.PipelineEntry.Taken;
import io.hadron.core.pipeline.model.PipelineEntry.Unmatched;
import io.hadron.core.pipeline.model.PipelineEntry.Upgraded;
import io.hadron.core.pipeline.model.PipelineEntry.Woken;
import io.hadron.core.pipeline.model.PipelineLogCodec;
import io.hadron.core.pipeline.model.PipelineRules;
import io.hadron.core.rows.RowStore;
import io.hadron.core.rows.Rows;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The stored state of all pipelines of a partition, built by applying the entries of the log.
 *
 * <p>A violated invariant stops the partition, so each one must hold for the logs of all released
 * versions.
 */
public final class PipelineState {
    /** Payloads are skipped by a replay, so they count less for the next snapshot. */
    private static final int PAYLOAD_WEIGHT = 8;

    private static final int MOST_FORMER_HEADS = 1_000;

    final SortedMap<ObjectId, PartitionPipeline> pipelines = new TreeMap<>();
    public final PayloadRefCounts payloads = new PayloadRefCounts();
    public final OutputLanes outputs = new OutputLanes(payloads);

    /**
     * The term of the last leader that has written an entry; 0 = the partition never had a
     * pipeline.
     */
    long term;

    /** The latest time in any entry. */
    long lastMs;

    PipelineRules rules = PipelineRules.FIRST;

    /** The partition has had a workflow. */
    boolean workflows;

    /** An instance has had an {@code EventIdentity}, or a pipeline has been a copy. */
    boolean identified;

    final Rows rows;
    public final SpillPolicy spillPolicy = new SpillPolicy(this);

    /** See {@code PipelineMachine.weightSinceSnapshot}. It is not stored. */
    long weightSinceSnapshot;

    /**
     * How far deleted pipelines have read, by name, the latest last. See {@link
     * IdempotencyKeyForms#renew}.
     */
    final SequencedMap<String, Long> formerHeads = new LinkedHashMap<>();

    private final InstanceStartApplier starts = new InstanceStartApplier(payloads);
    private final AttemptApplier attempts = new AttemptApplier(payloads, outputs);

    public PipelineState(Rows rows) {
        this.rows = rows;
    }

    public SortedMap<ObjectId, PartitionPipeline> pipelines() {
        return Collections.unmodifiableSortedMap(pipelines);
    }

    public long lastMs() {
        return lastMs;
    }

    public PipelineRules rules() {
        return rules;
    }

    public boolean hasWorkflows() {
        return workflows;
    }

    public long weightSinceSnapshot() {
        return weightSinceSnapshot;
    }

    public boolean isUsed() {
        return term > 0;
    }

    public InputEvent storable(InputEvent event) {
        return rules.routesEvents() ? event : event.withoutId();
    }

    void apply(PipelineEntry entry) {
        switch (entry) {
            case Begun e -> begun(e);
            case Upgraded e -> upgraded(e);
            case PipelineEntry.Safeguarded _ -> safeguarded();
            case PipelineEntry.RowsBegun _ -> rowsBegun();
            case PipelineEntry.HandlerRulesBegun _ ->
                    raiseRules(PipelineRules.ROWS, PipelineRules.HANDLERS);
            case PipelineEntry.OfDefaults e -> defaults(e);
            case PipelineEntry.Postponed e ->
                    change(e.ref().pipeline(), e.atMs(), p -> attempts.postponed(p, e));
            case PipelineEntry.OutputsDropped e ->
                    change(e.ref().pipeline(), e.atMs(), p -> attempts.dropped(p, e));
            case PipelineEntry.Paced e -> {
                requireRules(PipelineRules.ROWS, "a pace");
                require(e.pipeline()).mostRunning = e.mostRunning();
            }
            case Defined e -> defined(e);
            case Removed e -> removed(e);
            case PauseChanged e -> pauseChanged(e);
            case Started e -> {
                identified =
                        identified
                                || e.events().stream().anyMatch(event -> event.identity() != null);
                workflows =
                        workflows || e.events().stream().anyMatch(event -> event.context() != null);
                change(e.pipeline(), e.atMs(), p -> starts.started(p, e));
            }
            case PipelineEntry.KeysChosen e -> {
                identified = true;
                require(e.pipeline()).keyForms.chosen(e, require(e.pipeline()).instances);
            }
            case Unmatched e -> unmatched(e);
            case Woken e -> change(e.pipeline(), e.atMs(), p -> starts.woken(p, e));
            case Taken e -> change(e.ref().pipeline(), e.atMs(), p -> attempts.taken(p, e));
            case Completed e -> change(e.ref().pipeline(), e.atMs(), p -> attempts.completed(p, e));
            case Failed e -> change(e.ref().pipeline(), e.atMs(), p -> attempts.failed(p, e));
            case GivenUp e -> change(e.ref().pipeline(), e.atMs(), p -> attempts.givenUp(p, e));
            case Ordered e -> change(e.pipeline(), e.atMs(), p -> new OrderApplier(p, e).apply());
            case PipelineEntry.Produced e ->
                    change(e.ref().pipeline(), e.atMs(), p -> attempts.produced(p, e));
            case PipelineEntry.Received e ->
                    change(e.pipeline(), e.atMs(), p -> p.waits.received(e));
            case EventRoutingEntry e -> event(e);
            case CallEntry e -> call(e);
            case PipelineEntry.HistoryExpired e -> expired(e);
            case CopyEntry e -> copied(require(e.pipeline()), e);
            case PipelineEntry.TimedOut e ->
                    change(e.pipeline(), e.atMs(), p -> p.waits.timedOut(e));
            case PipelineEntry.Unclaimed e ->
                    require(e.pipeline()).count(PartitionPipeline.Count.UNCLAIMED, 1);
            case PipelineEntry.ClockSet e ->
                    require(e.pipeline()).waits.wallAheadMs = e.wallAheadMs();
            case PipelineEntry.Reread e -> require(e.pipeline()).input.rereadFrom = -1;
            case PipelineEntry.Admitted e ->
                    change(e.pipeline(), e.atMs(), p -> p.admission.admit(e.atMs()));
            case PipelineEntry.Doubled e -> require(e.pipeline()).input.markDuplicate(e.offset());
            case PipelineEntry.Marked e ->
                    change(e.ref().pipeline(), e.atMs(), p -> attempts.marked(p, e));
            case PipelineEntry.Extended e ->
                    change(e.ref().pipeline(), lastMs, p -> attempts.extended(p, e));
            case PipelineEntry.Reopened e ->
                    change(e.ref().pipeline(), e.atMs(), p -> attempts.reopened(p, e));
            case PipelineEntry.IdsClosed e -> require(e.pipeline()).triggerIds.closeNewest();
            case PipelineEntry.IdsForgotten e ->
                    require(e.pipeline()).triggerIds.forgetOldest(e.early());
            case PipelineEntry.Identified e -> require(e.pipeline()).waits.identified(e);
            case Placed e -> placed(e);
            case Moved e -> require(e.pipeline()).moved(e.offset());
            case Forgotten e -> forgotten(e);
            case PipelineEntry.Restored e -> restored(e);
        }
    }

    /** Applies a record that {@link OpenLogRecord#seal} has written. */
    public void replay(ByteBuffer record, long logOffset) {
        PipelineLogCodec.entries(record).forEach(this::apply);
        int payloadBytes = PipelineLogCodec.payloads(record).remaining();
        Invariant.check(
                payloads.openBytes() == payloadBytes,
                "entries name %d bytes of payloads, the record has %d",
                payloads.openBytes(),
                payloadBytes);
        seal(logOffset, record.remaining());
    }

    /** Counts a record of another machine in the same log. */
    public void passed(int bytes) {
        if (isUsed()) {
            payloads.passed(bytes);
        }
    }

    /** Spills resting instances if that is due, and returns the stored state in parts. */
    public List<byte[]> snapshot(Runnable onChunk) {
        weightSinceSnapshot = 0;
        spillPolicy.run(onChunk);
        payloads.snapshotTaken();
        return PipelineSnapshotWriter.encode(this, onChunk);
    }

    public static List<byte[]> flatten(ByteBuffer snapshot, RowStore rows) {
        PipelineState whole = PipelineSnapshotReader.decode(snapshot, new Rows(rows), _ -> {});
        whole.pipelines.values().forEach(pipeline -> pipeline.spiller.fetchAll());
        return PipelineSnapshotWriter.encode(whole, () -> {});
    }

    public long takeDecoded() {
        long count = 0;
        for (PartitionPipeline pipeline : pipelines.values()) {
            count += pipeline.instances.rows.decoded;
            pipeline.instances.rows.decoded = 0;
        }
        return count;
    }

    /** Closes the record that holds the entries since the last call. */
    void seal(long logOffset, int recordBytes) {
        int payloadBytes = payloads.openBytes();
        weightSinceSnapshot += recordBytes - payloadBytes + payloadBytes / PAYLOAD_WEIGHT;
        payloads.seal(logOffset, recordBytes);
        outputs.seal(logOffset);
    }

    private void change(ObjectId id, long atMs, Consumer<PartitionPipeline> change) {
        lastMs = Math.max(lastMs, atMs);
        PartitionPipeline pipeline = require(id);
        boolean behind = pipeline.admission.canAdmit();
        change.accept(pipeline);
        if (!behind) {
            pipeline.admission.admit(atMs);
        }
        pipeline.settle();
    }

    private void event(EventRoutingEntry entry) {
        requireRules(PipelineRules.OUTCOMES, "an entry of events");
        Consumer<PartitionPipeline> apply = pipeline -> pipeline.strays.apply(entry);
        if (entry instanceof EventRoutingEntry.Forwarded e) {
            change(e.pipeline(), e.received().atMs(), apply);
        } else {
            apply.andThen(PartitionPipeline::settle).accept(require(entry.pipeline()));
        }
    }

    private void call(CallEntry entry) {
        requireRules(PipelineRules.HANDLERS, "an entry of calls");
        PartitionPipeline pipeline = require(entry.pipeline());
        switch (entry) {
            case CallEntry.NoticeSent e -> pipeline.calls.sent(e);
            case CallEntry.Answered e -> change(pipeline.id, e.atMs(), p -> p.calls.answered(e));
            case CallEntry.Reminded e -> pipeline.calls.reminded(e);
            case CallEntry.CalleeSeen e -> pipeline.calls.seen(e);
            case CallEntry.Disowned e -> pipeline.calls.disowned(e);
            case CallEntry.Recalled e -> {
                if (!pipeline.ends.answerAgain(e.caller(), true)) {
                    pipeline.ends.refuse(
                            e.caller(), CallVerdict.FAILED, "has no instance for this call");
                }
            }
        }
        pipeline.settle();
    }

    private void expired(PipelineEntry.HistoryExpired entry) {
        requireRules(PipelineRules.HANDLERS, "an expiry of the history");
        require(entry.pipeline()).history.expired(entry.kept());
    }

    private void defaults(PipelineEntry.OfDefaults entry) {
        switch (entry) {
            case PipelineEntry.SafeDefaultsBegun e -> {
                raiseRules(PipelineRules.HANDLERS, PipelineRules.SAFE_DEFAULTS);
                lastMs = Math.max(lastMs, e.atMs());
                pipelines.values().forEach(p -> p.clock.restart(p.paused, e.atMs()));
            }
            case PipelineEntry.PauseTimed e ->
                    change(e.pipeline(), e.atMs(), p -> p.clock.note(p.paused, e.atMs()));
            case PipelineEntry.HoldChanged e ->
                    change(e.pipeline(), e.atMs(), p -> p.clock.hold(e, p.waits.wallAheadMs));
            case PipelineEntry.HistoryAged e -> require(e.pipeline()).history.aged(e.endedByMs());
        }
    }

    private void copied(PartitionPipeline pipeline, CopyEntry entry) {
        if (pipeline.following == null) {
            Invariant.check(
                    rules.isAtLeast(PipelineRules.OUTCOMES) && pipeline.instances.isEmpty(),
                    "%s is copied over instances",
                    pipeline.name);
            pipeline.following = new PipelineMirrorState(pipeline);
            identified = true;
        }
        switch (entry) {
            case CopyEntry.Staged e -> pipeline.following.stage(e.item());
            case CopyEntry.Merged e -> {
                workflows |=
                        pipeline.graphs.values().stream()
                                .anyMatch(graph -> graph.spec().isWorkflow());
                pipeline.following.merge(e.most());
                workflows |= pipeline.instances.hasChildren();
            }
            case CopyEntry.TakenOver e -> {
                pipeline.following.takeOver(e.targets(), outputs);
                pipeline.following = null;
                pipeline.calls.takenOver();
                pipeline.clock.restart(pipeline.paused, e.atMs());
                // The document here may let more instances run than that of the source.
                change(pipeline.id, e.atMs(), p -> p.admission.admit(e.atMs()));
            }
        }
    }

    private void begun(Begun entry) {
        Invariant.check(entry.term() >= term, "term went back: %d is below %d", entry.term(), term);
        term = entry.term();
        lastMs = Math.max(lastMs, entry.atMs());
        outputs.begin(entry.term(), entry.batchBytes());
    }

    private void upgraded(Upgraded entry) {
        Invariant.check(isUsed(), "an upgrade before the first term");
        Invariant.check(rules == PipelineRules.FIRST, "a second upgrade");
        raiseRules(PipelineRules.FIRST, PipelineRules.DELAYS);
        for (ObjectId id : pipelines.keySet()) {
            change(id, entry.atMs(), pipeline -> pipeline.instances.freeKeys(entry.dueMs()));
        }
    }

    private void safeguarded() {
        raiseRules(PipelineRules.DELAYS, PipelineRules.OUTCOMES);
        for (PartitionPipeline pipeline : pipelines.values()) {
            // Events that were scouted before have no ids and no marks.
            pipeline.waits.lacksIds = pipeline.input.receivedTo > 0;
            pipeline.strays.offers.blurredTo = pipeline.input.receivedTo;
        }
    }

    private void rowsBegun() {
        raiseRules(PipelineRules.OUTCOMES, PipelineRules.ROWS);
        pipelines.values().forEach(pipeline -> pipeline.triggerIds.mark());
        spillPolicy.mark();
    }

    private void raiseRules(PipelineRules from, PipelineRules next) {
        Invariant.check(rules == from, "the rules %s begin out of order", next);
        rules = next;
        pipelines.values().forEach(pipeline -> pipeline.follow(next));
    }

    private void requireRules(PipelineRules needed, String entry) {
        if (!rules.isAtLeast(needed)) {
            throw new InvariantViolation(entry + " before the upgrade to its rules");
        }
    }

    private void defined(Defined entry) {
        Invariant.check(isUsed(), "a pipeline before the first term");
        Invariant.check(
                isNewer(entry.pipeline(), entry.revision()),
                "revision %d is not newer than the last one",
                entry.revision());
        workflows |= entry.spec().isWorkflow();
        Invariant.check(
                rules.isAtLeast(PipelineRules.DELAYS) || !workflows,
                "a workflow before the upgrade");
        pipelines.computeIfAbsent(entry.pipeline(), _ -> created(entry));
        change(
                entry.pipeline(),
                entry.atMs(),
                pipeline -> {
                    if (rules.routesEvents()) {
                        pipeline.strays.keepTypes();
                    }
                    pipeline.define(new RevisionGraph(entry.revision(), entry.spec()));
                    pipeline.deadLetter = entry.deadLetter();
                    pipeline.dropUnusedGraphs();
                });
    }

    private PartitionPipeline created(Defined entry) {
        PartitionPipeline pipeline =
                new PartitionPipeline(
                        entry.pipeline(), entry.name(), entry.start(), payloads, outputs, rows);
        pipeline.rules = rules;
        Long formerHead = formerHeads.get(entry.name());
        if (formerHead != null) {
            pipeline.keyForms.renew(formerHead, entry.atMs() + pipeline.id.value());
        }
        return pipeline;
    }

    /** Tells whether the pipeline is unknown, or has only older revisions. */
    public boolean isNewer(ObjectId id, long revision) {
        PartitionPipeline known = pipelines.get(id);
        return known == null || known.graph().revision() < revision;
    }

    private void removed(Removed entry) {
        PartitionPipeline pipeline = require(entry.pipeline());
        pipeline.releaseAll();
        payloads.releasedAnywhere();
        // A follower has done no work of its own.
        if (identified && pipeline.following == null) {
            formerHeads.putLast(
                    pipeline.name,
                    Math.max(pipeline.input.head, formerHeads.getOrDefault(pipeline.name, 0L)));
            if (formerHeads.size() > MOST_FORMER_HEADS) {
                formerHeads.pollFirstEntry();
            }
        }
        pipelines.remove(entry.pipeline());
    }

    private void pauseChanged(PauseChanged entry) {
        PartitionPipeline pipeline = require(entry.pipeline());
        Invariant.check(
                pipeline.paused != entry.paused(),
                "the pause of %s does not change",
                pipeline.name);
        pipeline.paused = entry.paused();
    }

    private void unmatched(Unmatched entry) {
        // A snapshot of the older version would lose the count.
        requireRules(PipelineRules.DELAYS, "a count of unmatched events");
        Invariant.check(entry.count() > 0, "a count of %d unmatched events", entry.count());
        require(entry.pipeline()).unmatched += entry.count();
    }

    private void forgotten(Forgotten entry) {
        PartitionPipeline pipeline = require(entry.pipeline());
        int ended = pipeline.instances.history.size();
        requireRules(PipelineRules.DELAYS, "a cut of the history");
        Invariant.check(entry.kept() < ended, "a history of %d is cut to %d", ended, entry.kept());
        pipeline.history.shorten(entry.kept());
    }

    private void restored(PipelineEntry.Restored entry) {
        PartitionPipeline pipeline = require(entry.pipeline());
        requireRules(PipelineRules.DELAYS, "a restore");
        Invariant.check(
                pipeline.instances.isEmpty(), "%s is restored over instances", pipeline.name);
        pipeline.input.head = entry.progress().head();
        pipeline.input.undecided.clear();
        pipeline.input.undecided.putAll(entry.progress().unfinished());
        pipeline.keyIds = new TreeMap<>(entry.progress().keyIds());
        pipeline.counts[SnapshotEnums.COUNTS.indexOf(PartitionPipeline.Count.LOST)] = entry.lost();
    }

    private void placed(Placed entry) {
        OptionalLong base = entry.baseOffset();
        List<PendingOutput> batch = outputs.placed(entry.target()).outputs;
        for (int i = 0; i < batch.size(); i++) {
            PartitionPipeline pipeline = pipelines.get(batch.get(i).ref().pipeline());
            if (pipeline != null) {
                pipeline.placed(
                        batch.get(i),
                        base.isPresent() ? base.getAsLong() + i : StageRun.Result.UNKNOWN);
            }
        }
        if (workflows) {
            pipelines.values().forEach(pipeline -> pipeline.packing.close());
        }
    }

    public PartitionPipeline require(ObjectId id) {
        PartitionPipeline pipeline = pipelines.get(id);
        if (pipeline == null) {
            throw new InvariantViolation("an entry names the unknown pipeline " + id);
        }
        return pipeline;
    }
}
