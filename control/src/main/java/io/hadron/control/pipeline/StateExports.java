package io.hadron.control.pipeline;

import com.google.protobuf.UnsafeByteOperations;
import io.hadron.control.session.Failures;
import io.hadron.control.session.Reply;
import io.hadron.control.share.Shares;
import io.hadron.control.share.Team;
import io.hadron.control.stream.ReadablePartition;
import io.hadron.core.backup.NoticeStreams;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.pipeline.PipelineMachine;
import io.hadron.core.pipeline.copy.CopyPage;
import io.hadron.core.pipeline.copy.CopyPageQueue;
import io.hadron.core.pipeline.copy.StateExport;
import io.hadron.core.pipeline.view.PipelineView;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.StatePage;
import io.hadron.proto.wire.StateQuestion;
import io.hadron.proto.wire.StateStep;
import io.hadron.proto.wire.StateSummary;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The sessions in which links and backups read the pipelines of one term. Shard thread only. */
public final class StateExports {
    /** A further session of a pipeline replaces the idlest one of the team that has the most. */
    private static final int MOST_SESSIONS = 8;

    private static final int SESSION_BYTES = 1 << 10;

    /** A team beyond its share of the heap loses the sessions that are idle for this long. */
    private static final long CROWDED_IDLE_MS = 60_000;

    /** The part of the heap for the changes of one session, and for its freeze. */
    private static final int HEAP_SHARE = 8;

    /** A session is counted again when its changes have grown by this much. */
    private static final int GROWTH_BYTES = 256 << 10;

    private final PipelineWriter writer;
    private final PipelineMachine machine;
    private final OutputSender outputs;
    private final List<Session> sessions = new ArrayList<>(0);

    private final class Session {
        final ObjectId pipeline;
        final long id;
        final Team team;
        final StateExport export;
        final CopySession<StatePage> calls = new CopySession<>(writer);
        final long holder = ++lastHolder;
        long countedBytes;
        long countedChangeBytes;

        /** The step that waits for its moment to freeze. */
        @Nullable StateStep freezing;

        Session(ObjectId pipeline, long id, Team team) {
            this.team = team;
            this.pipeline = pipeline;
            this.id = id;
            this.export = machine.startExport(pipeline);
        }

        void count() {
            long bytes = sessions.contains(this) ? SESSION_BYTES + export.heapBytes() : 0;
            writer.partition.heap().addExport(team, bytes - countedBytes);
            countedBytes = bytes;
            countedChangeBytes = export.changeBytes();
        }

        /** Rows may change in any number, so a reader that is too far behind must begin again. */
        boolean hasOutgrown() {
            if (export.changeBytes() < countedChangeBytes + GROWTH_BYTES) {
                return false;
            }
            count();
            return !fits() || countedChangeBytes > mostBytes();
        }

        /** A session alone always fits, so that a pipeline of any size can be copied. */
        boolean fits() {
            return writer.partition.heap().admitsExport(team, countedBytes);
        }
    }

    private long lastHolder;

    StateExports(PipelineWriter writer, PipelineMachine machine, OutputSender outputs) {
        this.writer = writer;
        this.machine = machine;
        this.outputs = outputs;
    }

    /** Takes a step of a session. Call it within {@link PipelineTerm#serve}. */
    public void call(Team team, ObjectId pipeline, StateQuestion question, Reply<StatePage> reply) {
        List<Session> own =
                sessions.stream().filter(each -> each.pipeline.equals(pipeline)).toList();
        Session session =
                own.stream()
                        .filter(each -> each.id == question.getSession() && each.team.equals(team))
                        .findAny()
                        .orElse(null);
        if (question.getStep() == StateStep.STATE_CLOSE) {
            if (session != null) {
                close(session, CopySession.unknown(writer));
            }
            reply.answer(page().build());
            return;
        }
        if (session == null && question.getCall() == 0) {
            if (!writer.partition.heap().admitsExport(team, 0)) {
                reply.fail(full(team));
                return;
            }
            if (own.size() == MOST_SESSIONS) {
                List<Session> idlestFirst =
                        own.stream()
                                .sorted(Comparator.comparingLong(each -> -each.calls.idleMs()))
                                .toList();
                close(Shares.toDrop(idlestFirst, each -> each.team), CopySession.unknown(writer));
            }
            session = new Session(pipeline, question.getSession(), team);
            sessions.add(session);
            watch(session);
        }
        if (session == null) {
            reply.fail(CopySession.unknown(writer));
        } else if (session.calls.begin(question.getCall(), reply)) {
            step(session, question.getStep());
        }
    }

    private long mostBytes() {
        return writer.log.sizes().heapBytes() / HEAP_SHARE;
    }

    private static Failure full(Team team) {
        return Failures.builder(
                        ErrorCode.OVERLOADED,
                        team.name()
                                + " holds its fair share of this node's heap for copies of pipelines")
                .setAdvice("Run fewer backups and links at a time, or raise HADRON_HEAP.")
                .build();
    }

    private void step(Session session, StateStep step) {
        switch (step) {
            case STATE_READ -> read(session);
            case STATE_FREEZE -> session.freezing = step;
            case STATE_HOLD -> {
                if (writer.hold.take(session.holder)) {
                    session.freezing = step;
                } else {
                    session.calls.fail(
                            Failures.of(
                                    ErrorCode.OVERLOADED,
                                    "another hold has just paused the outputs"));
                }
            }
            case STATE_RELEASE -> {
                if (writer.hold.release(session.holder)) {
                    session.calls.answer(page().build());
                } else {
                    session.calls.fail(
                            Failures.of(ErrorCode.TIMEOUT, "the hold on outputs has expired"));
                }
            }
            case STATE_CLOSE, UNRECOGNIZED ->
                    session.calls.fail(
                            Failures.of(
                                    ErrorCode.INVALID_REQUEST, "this node does not know the step"));
        }
    }

    private void read(Session session) {
        writer.appendAll();
        StateSummary.Builder summary =
                summary(
                        Objects.requireNonNull(writer.view.pipeline(session.pipeline)),
                        writer.partition);
        CopyPageQueue.Draft draft = session.export.read(CopyPage.BODY_BYTES);
        session.count();
        writer.afterCommit(
                () ->
                        writer.payloads.load(
                                draft.blobs(),
                                loaded -> {
                                    if (loaded.failure() != null) {
                                        close(session, loaded.failure());
                                        return;
                                    }
                                    session.export.pageRead();
                                    session.calls.answer(
                                            page().setData(
                                                            UnsafeByteOperations.unsafeWrap(
                                                                    draft.encode(
                                                                            loaded.payloads())))
                                                    .setSummary(summary)
                                                    .setMore(draft.hasMore())
                                                    .build());
                                }),
                () -> {});
    }

    /** Freezes the sessions whose moment has come. */
    void run() {
        for (Session session : List.copyOf(sessions)) {
            PipelineView view = writer.view.pipeline(session.pipeline);
            if (view == null || session.hasOutgrown()) {
                close(session, CopySession.unknown(writer));
            } else if (session.freezing != null) {
                tryFreeze(session, view);
            }
        }
    }

    private void tryFreeze(Session session, PipelineView view) {
        boolean holds = session.freezing == StateStep.STATE_HOLD;
        if (holds && !writer.hold.isHeld()) {
            refuse(
                    session,
                    ErrorCode.TIMEOUT,
                    view,
                    "did not come to rest: "
                            + Objects.requireNonNullElse(
                                    outputs.problem(session.pipeline),
                                    "its outputs or its copy are under way"));
        } else if (!session.fits()) {
            refuse(session, full(session.team));
        } else if (!session.export.canFreeze(mostBytes())) {
            refuse(session, ErrorCode.OVERLOADED, view, "has changed too much since it was read");
        } else if (!view.isMerging() && !(holds && outputs.isInDoubt(session.pipeline))) {
            session.freezing = null;
            writer.appendAll();
            long end = writer.partition.log().committedEnd();
            StatePage page =
                    page().setSummary(
                                    summary(view, writer.partition)
                                            .setInputEnd(end)
                                            .setChanged(session.export.freeze(end)))
                            .setMore(true)
                            .build();
            session.count();
            writer.afterCommit(() -> session.calls.answer(page), () -> {});
        }
    }

    private void refuse(Session session, ErrorCode code, PipelineView view, String what) {
        refuse(
                session,
                Failures.of(
                        code,
                        "the pipeline "
                                + view.name()
                                + " on "
                                + writer.partition.place()
                                + " "
                                + what));
    }

    private void refuse(Session session, Failure why) {
        session.freezing = null;
        boolean _ = writer.hold.release(session.holder);
        session.calls.fail(why);
    }

    public static StateSummary.Builder summary(PipelineView view, ReadablePartition partition) {
        PipelineView.CopySummary work = view.copySummary();
        Set<QualifiedName> streams = new TreeSet<>(work.streams());
        streams.addAll(
                NoticeStreams.of(
                        partition.metadata(),
                        QualifiedName.parse(view.name()),
                        view.pipeline.calls.callees()));
        long firstOffset = partition.firstOffset();
        StateSummary.Builder summary = StateSummary.newBuilder().setLowMark(firstOffset);
        if (PipelineBacklog.lag(view, partition) > 0) {
            summary.setUnreadFrom(Math.max(view.head(), firstOffset));
        }
        return summary.setOpen(view.counts().open())
                .setReady(work.ready())
                .setTaken(work.taken())
                .setUnplaced(work.unplaced())
                .setPaused(view.isPaused())
                .setWorkers(view.expectantWorkers())
                .setUncopied(view.isFollowing() && !view.hasCopy())
                .setHeapBytes(view.heldBytes())
                .addAllCallees(view.pipeline.calls.callees())
                .addAllStreams(streams.stream().map(QualifiedName::toString).toList());
    }

    private StatePage.Builder page() {
        return StatePage.newBuilder()
                .setTerm(writer.partition.log().term())
                .setConsumerLog(writer.log.group())
                .setConsumerTerm(writer.log.term());
    }

    private void watch(Session session) {
        session.count();
        if (session.calls.idleMs() >= (session.fits() ? CopySession.IDLE_MS : CROWDED_IDLE_MS)) {
            close(session, CopySession.unknown(writer));
        } else if (sessions.contains(session)) {
            writer.later(CopySession.SWEEP_MS, () -> watch(session));
        }
    }

    private void close(Session session, Failure why) {
        sessions.remove(session);
        session.count();
        session.export.close();
        boolean _ = writer.hold.release(session.holder);
        session.calls.fail(why);
    }

    void end(Failure why) {
        List.copyOf(sessions).forEach(session -> close(session, why));
    }
}
