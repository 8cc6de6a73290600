package io.hadron.simulation.mirror;

import io.hadron.control.log.ReplicaLog;
import io.hadron.control.session.Reply;
import io.hadron.core.cluster.MirrorCommand;
import io.hadron.core.mirror.CopyEffect;
import io.hadron.core.mirror.CopyInput;
import io.hadron.core.mirror.CopyMachine;
import io.hadron.core.mirror.CopyState;
import io.hadron.core.mirror.CopyStatus;
import io.hadron.core.mirror.SourceSight;
import io.hadron.core.model.MirrorState;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.core.model.StreamSpec;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.batch.Continuity;
import io.hadron.proto.batch.Lineage;
import io.hadron.proto.wire.CopyOpenRequest;
import io.hadron.proto.wire.CopyPush;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.ImportResponse;
import io.hadron.proto.wire.ProgressEntry;
import io.hadron.proto.wire.ProgressPage;
import io.hadron.simulation.broker.Broker;
import io.hadron.simulation.broker.CopyDoor;
import io.hadron.simulation.broker.CopyLink;
import io.hadron.simulation.controller.MirrorObjects;
import io.hadron.simulation.controller.MirrorPlan.Feature;
import io.hadron.simulation.sabotage.MirrorSabotage;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Drives a {@link CopyMachine} in one process, while that process takes itself for the mirror's
 * leader.
 */
final class SimCopier {
    private static final int REPORT_MS = 200;
    private static final int PROGRESS_MS = 400;

    private final Scene scene;
    private final Route route;
    private final MirrorChecker checker;
    private final Broker broker;
    private final CopyDoor door;
    private final long term;
    private final CopyMachine machine = new CopyMachine(0);
    private ImportResponse located = ImportResponse.getDefaultInstance();
    private ByteBuffer pushed = ByteBuffer.allocate(0);
    private @Nullable Lineage lineage;
    private @Nullable CopyLink link;
    private MirrorState.@Nullable Stop stop;
    private long source;
    private long nextReportMs;
    private long nextProgressMs;
    private boolean closed;

    SimCopier(Scene scene, Route route, MirrorChecker checker, CopyDoor door, long term) {
        this.scene = scene;
        this.route = route;
        this.checker = checker;
        this.broker = door.broker();
        this.door = door;
        this.term = term;
    }

    /** Returns the term in which the process must copy, as far as it knows, or 0. */
    static long termOf(@Nullable Broker process, long mirror) {
        ReplicaLog log = process == null ? null : process.replica(mirror);
        if (process == null || log == null || !log.isServing()) {
            return 0;
        }
        StreamInfo stream = stream(process);
        return stream.spec().isMirror() && stream.copy().part(0).stop() == null ? log.term() : 0;
    }

    private static StreamInfo stream(Broker process) {
        return Objects.requireNonNull(process.metadata().view().stream(MirrorObjects.MIRROR));
    }

    /** Does the periodic work. Returns false when the copier has ended. */
    boolean tick() {
        closed = broker.life().isOver() || termOf(broker, door.group()) != term;
        if (closed) {
            disconnect();
            // Like a node, the copier hands its last findings over.
            broker.life().run(() -> report(stream(broker)));
        } else if (!broker.life().isPaused()) {
            work(stream(broker));
        }
        return !closed;
    }

    private void work(StreamInfo stream) {
        if (link != null && !(link.isUsable() && route.isUp() && route.partition() == source)) {
            unreachable(machine.attempt());
        }
        MirrorState.Pin pin = stream.copy().pin();
        if (machine.isDue(now()) && route.isUp()) {
            source = route.partition();
            SourceSight pinned =
                    pin == null ? null : new SourceSight(pin.cluster().toString(), pin.stream(), 1);
            step(route.sight().judge(pinned, MirrorObjects.SOURCE.toString(), 0));
        }
        if (now() >= nextReportMs) {
            report(stream);
        }
        if (machine.isReading() && scene.plan.has(Feature.GROUP) && now() >= nextProgressMs) {
            nextProgressMs = now() + PROGRESS_MS;
            follow(stream.copy().epoch());
        }
    }

    /** Sends the findings that the metadata of this process lack. */
    private void report(StreamInfo stream) {
        MirrorState known = stream.copy();
        List<MirrorCommand.Note> notes = new ArrayList<>();
        if (known.pin() == null && route.isUp()) {
            var pin = new MirrorState.Pin(Route.CLUSTER, route.sight().streamId());
            notes.add(
                    new MirrorCommand.Pinned(
                                    stream.id(),
                                    known.epoch(),
                                    pin,
                                    1,
                                    StreamSpec.DEFAULT_MAX_RECORD_SIZE)
                            .withDense(stream.spec().isDense()));
        }
        long lost = status().lostOffsets();
        if (lost > known.part(0).lostOffsets()) {
            notes.add(new MirrorCommand.Lost(stream.id(), known.epoch(), 0, lost));
        }
        if (stop != null) {
            notes.add(new MirrorCommand.Stopped(stream.id(), known.epoch(), 0, term, stop));
        }
        if (!notes.isEmpty()) {
            nextReportMs = now() + REPORT_MS;
            scene.cluster
                    .port()
                    .submit(
                            broker.node(),
                            () -> {
                                scene.apply(new MirrorCommand.Report(notes, 0));
                                checker.checkStop();
                            });
        }
    }

    private void follow(long epoch) {
        long attempt = machine.attempt();
        SchemaObject group = Objects.requireNonNull(scene.reader());
        scene.<ProgressPage>call(
                source,
                (there, reply) -> there.progress(group, reply),
                page -> {
                    if (page != null && machine.isRunning(attempt)) {
                        ProgressEntry entry =
                                MirrorSabotage.installed(scene.bug, page.getEntries(0));
                        broker.inTurn(() -> door.install(epoch, entry, Reply.of(_ -> {}, _ -> {})));
                    }
                });
    }

    CopyStatus status() {
        return machine.status(now());
    }

    private long now() {
        return scene.scheduler.now();
    }

    private void step(CopyInput input) {
        if (closed) {
            return;
        }
        scene.trace(broker.node() + " copier", input::toString);
        for (CopyEffect effect : machine.step(input, now())) {
            switch (effect) {
                case CopyEffect.Locate(long attempt) ->
                        append(attempt, 0, List.of(), null, answer -> located = answer);
                case CopyEffect.Read(long attempt) -> read(attempt);
                case CopyEffect.Import(long attempt) -> {
                    CopyLink from = Objects.requireNonNull(link);
                    int bytes = pushed.remaining();
                    append(
                            attempt,
                            located.getTerm(),
                            MirrorSabotage.imported(scene.bug, pushed),
                            lineage,
                            _ -> from.grant(bytes));
                }
                case CopyEffect.Close() -> disconnect();
                case CopyEffect.Stop(CopyState state, String problem) ->
                        stop =
                                new MirrorState.Stop(
                                        MirrorState.Reason.valueOf(state.name()), problem);
                case CopyEffect.Unproven(String reason) -> checker.unproven(reason);
                case CopyEffect.Lost _ -> {}
            }
        }
    }

    private void append(
            long attempt,
            long inTerm,
            List<ByteBuffer> batches,
            @Nullable Lineage ofBatches,
            Consumer<ImportResponse> stored) {
        Reply<ImportResponse> reply =
                Reply.of(
                        answer -> {
                            checker.stored(answer);
                            if (machine.isRunning(attempt)) {
                                stored.accept(answer);
                            }
                            long lost =
                                    Continuity.decode(answer.getProof().toByteArray())
                                            .lostOffsets();
                            step(new CopyInput.Stored(attempt, answer.getEnd(), lost));
                        },
                        failure -> step(new CopyInput.MirrorFailed(attempt, failure.getMessage())));
        broker.inTurn(() -> door.append(inTerm, batches, ofBatches, true, reply));
    }

    private void read(long attempt) {
        Broker leader = scene.presumedLeader(source);
        if (leader == null) {
            unreachable(attempt);
            return;
        }
        var request = CopyOpenRequest.newBuilder().setGroup(source).setProof(located.getProof());
        link =
                new CopyLink(
                        leader,
                        MirrorSabotage.request(scene.bug, request),
                        scene.dice,
                        new Reading(attempt));
    }

    private void unreachable(long attempt) {
        step(new CopyInput.SourceFailed(attempt, CopyState.UNREACHABLE, "no connection"));
    }

    private void disconnect() {
        if (link != null) {
            link.cut();
            link = null;
        }
    }

    private final class Reading implements CopyLink.Listener {
        private final long attempt;

        private Reading(long attempt) {
            this.attempt = attempt;
        }

        @Override
        public void opened(String unproven) {
            broker.life().run(() -> step(new CopyInput.Opened(attempt, unproven)));
        }

        @Override
        public void pushed(CopyPush header, ByteBuffer batches) {
            broker.life()
                    .run(() -> {
                        pushed = batches;
                        lineage = Lineage.decode(header.getLineage().toByteArray());
                        step(
                                new CopyInput.Pushed(
                                        attempt,
                                        header.getOffset(),
                                        header.getNext(),
                                        header.getCommittedEnd(),
                                        0,
                                        header.getNeverWritten(),
                                        ""));
                    });
        }

        @Override
        public void failed(Failure failure) {
            CopyState state =
                    failure.getCode() == ErrorCode.COPY_DIVERGED.number()
                            ? CopyState.DIVERGED
                            : failure.getCode() == ErrorCode.COPY_STALE.number()
                                    ? CopyState.STALE
                                    : CopyState.UNREACHABLE;
            broker.life()
                    .run(() ->
                            step(new CopyInput.SourceFailed(attempt, state, failure.getMessage())));
        }
    }
}
