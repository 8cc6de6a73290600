package io.hadron.control.pipeline;

import io.hadron.control.session.Failures;
import io.hadron.control.session.Reply;
import io.hadron.control.stream.ReadablePartition;
import io.hadron.core.machine.MalformedConsumerDataException;
import io.hadron.core.model.MirrorSpec;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.model.TargetPartition;
import io.hadron.core.pipeline.PipelineMachine;
import io.hadron.core.pipeline.copy.CopyPage;
import io.hadron.core.pipeline.copy.StateImport;
import io.hadron.core.pipeline.decide.PipelineInput;
import io.hadron.core.pipeline.view.PipelineView;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.StateInstall;
import io.hadron.proto.wire.StateInstalled;
import io.hadron.storage.SpaceState;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Installs copied states in the following pipelines of one term, and lets them run after their
 * promotion. Shard thread only.
 */
public final class StateImports {
    private static final Logger LOG = LoggerFactory.getLogger(StateImports.class);
    private static final int MERGED_PER_TURN = 1_024;

    /** Such a round is taken whatever the heap, since it may be the one that frees it. */
    private static final long SMALL_ROUND_BYTES = 256 << 10;

    /** Other pipelines wait for the memory of a large payload, so its sender has less time. */
    private static final long LEASE_IDLE_MS = 30_000;

    private final PipelineWriter writer;
    private final PipelineMachine machine;
    private final Map<ObjectId, Session> sessions = new TreeMap<>();
    private boolean mergeCommitting;

    private final class Session {
        final ObjectId pipeline;
        final long id;
        final StateImport pages;
        final CopySession<StateInstalled> calls = new CopySession<>(writer);
        LargePayloads.@Nullable Lease lease;

        /**
         * The answer to a page waits for a due checkpoint, and at the end of a round for the merge.
         */
        boolean unanswered;

        boolean ending;
        boolean committing;

        Session(ObjectId pipeline, long id) {
            this.pipeline = pipeline;
            this.id = id;
            this.pages = machine.startImport(pipeline);
        }
    }

    StateImports(PipelineWriter writer, PipelineMachine machine) {
        this.writer = writer;
        this.machine = machine;
    }

    /** Tells whether the pipeline gets its state from a link or a restore, and so must not run. */
    public static boolean follows(
            ReadablePartition partition, SchemaObject.@Nullable PipelineInfo pipeline) {
        return partition.spec().mirror() instanceof MirrorSpec.Restored
                || (pipeline != null && pipeline.mirror());
    }

    /** Takes a page. Call it within {@link PipelineTerm#serve}. */
    public void take(
            ObjectId pipeline,
            StateInstall install,
            Predicate<QualifiedName> writable,
            Reply<StateInstalled> reply) {
        Session session = sessions.get(pipeline);
        if (session == null || session.id != install.getSession()) {
            if (install.getCall() != 0) {
                reply.fail(CopySession.unknown(writer));
                return;
            }
            close(pipeline, CopySession.unknown(writer));
            session = new Session(pipeline, install.getSession());
            sessions.put(pipeline, session);
            watch(session);
        }
        PipelineView view = Objects.requireNonNull(writer.view.pipeline(pipeline));
        if (session.unanswered && view.isMerging()) {
            session.calls.touch();
            reply.fail(
                    failure(
                            ErrorCode.UNAVAILABLE,
                            view,
                            "has arrived, and its instances are being installed"));
            return;
        }
        if (!session.calls.begin(install.getCall(), reply)) {
            return;
        }
        CopyPage page;
        try {
            page = CopyPage.decode(install.getData().asReadOnlyByteBuffer());
        } catch (MalformedConsumerDataException e) {
            close(
                    pipeline,
                    failure(ErrorCode.INVALID_REQUEST, view, "is refused: " + e.getMessage()));
            return;
        }
        Failure obstacle = obstacle(session, view, page);
        if (obstacle != null && obstacle.getCode() == ErrorCode.LIMIT_EXCEEDED.number()) {
            close(pipeline, obstacle);
            return;
        }
        if (obstacle != null) {
            session.calls.fail(obstacle);
            return;
        }
        session.unanswered = true;
        session.ending = page.endsRound();
        taken(session, view, session.pages.take(page, writable));
    }

    /** Follows each piece of a page. */
    private void taken(Session session, PipelineView view, @Nullable String problem) {
        if (problem != null) {
            close(
                    session.pipeline,
                    failure(ErrorCode.INVALID_REQUEST, view, "is refused: " + problem));
            return;
        }
        if (session.pages.isBusy()) {
            session.committing = true;
            goOnAfterCommit(() -> session.committing = false);
        } else if (session.lease != null && !session.pages.holdsLarge()) {
            writer.afterWritten(session.lease::close);
            session.lease = null;
        }
        writer.limit();
    }

    /** Waiting for each commit keeps the other replicas from replaying all pieces at once. */
    private void goOnAfterCommit(Runnable committed) {
        writer.afterCommit(
                () -> {
                    committed.run();
                    writer.shard.execute(writer::queueFlush);
                },
                () -> {});
    }

    private void advance(Session session, PipelineView view) {
        if (session.pages.isBusy()) {
            taken(session, view, session.pages.goOn());
            writer.shard.execute(writer::queueFlush);
        } else {
            session.unanswered = false;
            answer(
                    session,
                    StateInstalled.newBuilder()
                            .setComplete(session.ending)
                            .setOpen(session.ending ? view.counts().open() : 0)
                            .build());
        }
    }

    /** Returns why the page cannot be taken now, or null. */
    private @Nullable Failure obstacle(Session session, PipelineView view, CopyPage page) {
        if (view.isMerging()) {
            return failure(ErrorCode.UNAVAILABLE, view, "waits for the previous one");
        }
        if (page.inputEnd() > writer.partition.log().committedEnd()) {
            return failure(
                    ErrorCode.UNAVAILABLE,
                    view,
                    "waits for the records below offset " + page.inputEnd());
        }
        if (!page.endsRound()
                && view.stagedBytes() > 0
                && writer.shard.store().health().space() == SpaceState.FULL) {
            return failure(
                    ErrorCode.UNAVAILABLE,
                    view,
                    "waits, because the disk of node " + writer.log.node() + " is full");
        }
        String lack = page.largeBytes() > 0 ? writer.large.lackOfHeap(page.largeBytes()) : null;
        if (lack != null || !fits(view, page)) {
            return failure(
                    ErrorCode.LIMIT_EXCEEDED,
                    view,
                    "does not fit: "
                            + Objects.requireNonNullElse(
                                    lack, "its open instances need more heap; raise HADRON_HEAP"));
        }
        if (page.largeBytes() > 0 && session.lease == null) {
            session.lease = writer.large.toWrite(page.largeBytes(), _ -> {});
        }
        return session.lease == null || session.lease.isGranted()
                ? null
                : failure(ErrorCode.UNAVAILABLE, view, "waits for memory for a large event");
    }

    private boolean fits(PipelineView view, CopyPage page) {
        long room = writer.partition.heap().copyRoom();
        return page.endsRound()
                ? page.heapBytes() <= view.heldBytes() - view.stagedBytes()
                        || page.heapBytes() <= view.heldBytes() + room
                : room > 0 || view.stagedBytes() <= SMALL_ROUND_BYTES;
    }

    /** Advances the copy of a pipeline. Returns true while the pipeline must not run. */
    boolean run(ObjectId pipeline) {
        PipelineView view = Objects.requireNonNull(writer.view.pipeline(pipeline));
        SchemaObject.PipelineInfo info = writer.metadata().pipeline(pipeline);
        boolean follows = follows(writer.partition, info);
        if (view.isMerging() && !mergeCommitting && !writer.pace.waits()) {
            mergeCommitting = true;
            writer.step(new PipelineInput.MergeCopy(pipeline, MERGED_PER_TURN));
            goOnAfterCommit(() -> mergeCommitting = false);
        }
        Session session = view.isMerging() ? null : sessions.get(pipeline);
        if (session != null && session.unanswered && !session.committing && !writer.pace.waits()) {
            advance(session, view);
        }
        if (info != null && info.mirror() && !view.isFollowing() && view.counts().started() == 0) {
            writer.step(new PipelineInput.Follow(pipeline));
        }
        if (info != null && !follows && view.isFollowing() && !view.isMerging()) {
            takeOver(info, view);
        }
        return follows || view.isFollowing();
    }

    private void takeOver(SchemaObject.PipelineInfo info, PipelineView view) {
        ObjectId pipeline = info.id();
        close(pipeline, failure(ErrorCode.IMPORT_REFUSED, view, "has ended with the promotion"));
        if (!view.hasCopy()) {
            LOG.warn(
                    "{}: the pipeline {} is paused, because its state was never copied. hadron pipeline resume runs it for all records",
                    writer.partition.place(),
                    view.name());
            writer.step(new PipelineInput.SetPaused(pipeline, true));
        }
        writer.step(new PipelineInput.TakeOverCopy(pipeline, this::place));
        SchemaObject.StreamInfo input = writer.metadata().stream(info.streamId());
        if (input != null && input.copy().lossAtMs() > 0) {
            writer.step(new PipelineInput.Hold(pipeline));
        }
    }

    private Optional<TargetPartition> place(QualifiedName name, int partition) {
        SchemaObject.StreamInfo stream = writer.metadata().stream(name);
        if (stream == null) {
            LOG.warn(
                    "{}: a copied output is dropped, because there is no stream {}",
                    writer.partition.place(),
                    name);
            return Optional.empty();
        }
        return Optional.of(
                new TargetPartition(stream.id(), partition % stream.spec().partitions()));
    }

    private void answer(Session session, StateInstalled answer) {
        writer.afterCommit(() -> session.calls.answer(answer), () -> {});
    }

    private Failure failure(ErrorCode code, PipelineView view, String what) {
        return Failures.of(
                code,
                "the copy of the pipeline "
                        + view.name()
                        + " on "
                        + writer.partition.place()
                        + " "
                        + what);
    }

    private void watch(Session session) {
        if (!session.equals(sessions.get(session.pipeline))) {
            return;
        }
        if (session.calls.idleMs()
                >= (session.lease == null ? CopySession.IDLE_MS : LEASE_IDLE_MS)) {
            close(session.pipeline, CopySession.unknown(writer));
        } else {
            writer.later(CopySession.SWEEP_MS, () -> watch(session));
        }
    }

    /** Ends the session, and frees the heap of an unfinished round, also of an earlier leader's. */
    void close(ObjectId pipeline, Failure why) {
        PipelineView view = writer.isEnded() ? null : writer.view.pipeline(pipeline);
        if (view != null && view.stagedBytes() > 0 && !view.isMerging()) {
            writer.step(new PipelineInput.Follow(pipeline));
            writer.countHeap();
        }
        Session session = sessions.remove(pipeline);
        if (session != null) {
            if (session.lease != null) {
                session.lease.close();
            }
            session.calls.fail(why);
        }
    }

    void end() {
        List.copyOf(sessions.keySet())
                .forEach(pipeline -> close(pipeline, PipelineTerm.lost(writer)));
    }
}
