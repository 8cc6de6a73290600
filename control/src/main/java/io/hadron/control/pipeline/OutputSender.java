package io.hadron.control.pipeline;

import io.hadron.control.session.Failures;
import io.hadron.control.session.HeapPayload;
import io.hadron.control.session.Payload;
import io.hadron.control.stream.ProduceAnswer;
import io.hadron.control.stream.ProduceCall;
import io.hadron.core.machine.Invariant;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.partition.AckLevel;
import io.hadron.core.partition.AppendRefusal;
import io.hadron.core.partition.BatchInfo;
import io.hadron.core.pipeline.decide.PipelineInput;
import io.hadron.core.pipeline.state.OutputLane;
import io.hadron.core.pipeline.state.PayloadRef;
import io.hadron.core.pipeline.state.PendingOutput;
import io.hadron.core.text.Plural;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.FailureCause;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.batch.ProducerStamp;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.Outcome;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes committed outputs to their partitions, as an idempotent producer. A partition drops a
 * batch that another leader has sent before. Failed batches are sent again with growing pauses.
 * Shard thread only.
 */
final class OutputSender {
    private static final Logger LOG = LoggerFactory.getLogger(OutputSender.class);

    /** Half of the batches that a partition remembers for each producer. */
    private static final int WINDOW = 8;

    private static final int TIMEOUT_MS = 30_000;
    private static final long FIRST_RETRY_MS = 20;
    private static final long LONGEST_RETRY_MS = 1_000;

    /** The pauses grow with each such part of a batch, since every attempt reads it again. */
    private static final int RETRY_BYTES = 16 << 20;

    /** Failures in a row before the log reports the problem: about ten seconds. */
    private static final int TELL_AFTER = 15;

    /**
     * The failures that last until an operator acts. They must not keep backups from being made.
     */
    private static final Set<ErrorCode> REFUSALS =
            Set.of(
                    ErrorCode.STORAGE_FULL,
                    ErrorCode.RECORD_TOO_LARGE,
                    ErrorCode.BATCH_TOO_LARGE,
                    ErrorCode.READ_ONLY_MIRROR,
                    ErrorCode.KEY_REQUIRED,
                    ErrorCode.INVALID_ID,
                    ErrorCode.ID_TOO_OLD,
                    ErrorCode.ID_IN_TRANSACTION,
                    ErrorCode.INVALID_TIMESTAMP,
                    ErrorCode.LIMIT_EXCEEDED);

    private final PipelineWriter writer;
    private final Runnable onPlaced;
    private final Map<OutputLane, Way> ways = new LinkedHashMap<>();

    /** One attempt to send a batch. */
    private final class Flight implements ProduceAnswer {
        final Way way;
        final OutputLane.Batch batch;

        /** After a failure only the oldest batch of the lane is sent. */
        final boolean oldest;

        boolean placed;

        /** Ends the lease of a large batch. */
        Runnable onAnswer = () -> {};

        OptionalLong baseOffset = OptionalLong.empty();

        Flight(Way way, OutputLane.Batch batch) {
            this.way = way;
            this.batch = batch;
            this.oldest = way.failures > 0;
        }

        @Override
        public boolean followsCommitted() {
            return oldest;
        }

        @Override
        public void acked(long offset, long term, boolean duplicate) {
            OptionalLong known = offset < 0 ? OptionalLong.empty() : OptionalLong.of(offset);
            answer(() -> way.placed(this, known));
        }

        @Override
        public void failed(Failure failure) {
            answer(() -> way.failed(this, failure));
        }

        @Override
        public void refused(AppendRefusal reason, Failure failure) {
            // Another leader has sent a later epoch, or a whole window more. It did so only after
            // this batch was committed.
            if (reason == AppendRefusal.DUPLICATE_FORGOTTEN
                    || reason == AppendRefusal.STALE_PRODUCER_EPOCH) {
                acked(-1, 0, true);
            } else {
                failed(failure);
            }
        }

        private void answer(Runnable action) {
            writer.shard.execute(() ->
                    writer.change(() -> {
                        onAnswer.run();
                        if (way.flights.contains(this)) {
                            action.run();
                        }
                    }));
        }
    }

    /** The batches of a lane that are under way. They are the oldest ones of the lane, in order. */
    private final class Way {
        final OutputLane lane;
        final Deque<Flight> flights = new ArrayDeque<>();
        boolean waits;
        int failures;
        @Nullable Failure problem;

        Way(OutputLane lane) {
            this.lane = lane;
        }

        /**
         * Tells whether the stream's leader has looked at the oldest batch, and has not stored it.
         */
        boolean isRefused() {
            return flights.isEmpty()
                    && failures > 1
                    && problem != null
                    && problem.getOutcome() != Outcome.UNKNOWN
                    && isRefusal(problem);
        }

        void sendMore() {
            OutputLane.Batch next;
            while (!waits
                    && flights.size() < (failures > 0 ? 1 : WINDOW)
                    && (next = next()) != null) {
                Flight flight = new Flight(this, next);
                flights.add(flight);
                if (writer.metadata().stream(lane.target().stream()) == null) {
                    LOG.warn(
                            "{}: {} dropped, because the stream {} was deleted",
                            writer.partition.place(),
                            Plural.of(next.outputs().size(), "output is", "outputs are"),
                            lane.stream());
                    placed(flight, OptionalLong.empty());
                } else {
                    waits = true;
                    load(flight);
                }
            }
        }

        private void load(Flight flight) {
            List<PayloadRef> blobs =
                    flight.batch.outputs().stream().map(PendingOutput::blob).toList();
            int bytes = Events.roomFor(flight.batch);
            // A large output has a batch of its own.
            if (!blobs.getFirst().isLarge()) {
                writer.payloads.load(
                        blobs,
                        loaded ->
                                writer.change(() ->
                                        send(
                                                flight,
                                                loaded,
                                                new HeapPayload(ByteBuffer.allocate(bytes)))));
                return;
            }
            String lack = writer.large.lackOfHeap(bytes);
            if (lack != null) {
                failed(flight, Failures.of(ErrorCode.OVERLOADED, lack));
                return;
            }
            writer.large.toPlace(
                    bytes,
                    lease -> {
                        flight.onAnswer = lease::close;
                        writer.payloads.loadLeased(
                                blobs, loaded -> writer.change(() -> sendLarge(flight, loaded)));
                    });
        }

        private void sendLarge(Flight flight, PayloadCache.Loaded loaded) {
            Payload room = writer.large.allocate(Events.roomFor(flight.batch));
            if (room == null) {
                flight.failed(
                        Failures.of(
                                ErrorCode.OVERLOADED,
                                "limits.directMemory is in use; raise it if this lasts"));
            } else {
                send(flight, loaded, room);
                Events.forget();
            }
        }

        /**
         * A later epoch must wait until the earlier ones are placed: the partition would refuse
         * them afterwards.
         */
        private OutputLane.@Nullable Batch next() {
            OutputLane.Batch next =
                    lane.batches().stream().skip(flights.size()).findFirst().orElse(null);
            boolean sendable =
                    next != null
                            && next.isBelow(writer.hold.sendBelow())
                            && !(writer.hold.isHeld() && isRefused())
                            && (flights.isEmpty()
                                    || flights.element().batch.epoch() == next.epoch());
            return sendable ? next : null;
        }

        /** Takes over the room for the batch. */
        private void send(Flight flight, PayloadCache.Loaded loaded, Payload room) {
            if (!flights.contains(flight) || loaded.failure() != null) {
                room.release();
                flight.onAnswer.run();
            }
            if (!flights.contains(flight)) {
                return;
            }
            waits = false;
            if (loaded.failure() != null) {
                failed(flight, loaded.failure());
                return;
            }
            ProducerStamp producer =
                    new ProducerStamp(
                            producerId() | renewal(flight.batch),
                            (short) flight.batch.epoch(),
                            (int) (flight.batch.sequence() & Integer.MAX_VALUE));
            ByteBuffer bytes =
                    Events.batch(
                            flight.batch,
                            loaded.payloads(),
                            producer,
                            writer.partition,
                            writer.services.clock().wallMs(),
                            room.bytes());
            Payload payload =
                    bytes.isDirect() ? room.slice(0, bytes.remaining()) : new HeapPayload(bytes);
            BatchInfo info =
                    BatchInfo.idempotent(
                            loaded.payloads().size(),
                            payload.size(),
                            BatchView.of(payload.bytes(), 0).maxTimestamp(),
                            producer.producerId(),
                            producer.epoch(),
                            producer.baseSequence());
            writer.services
                    .route()
                    .accept(
                            lane.target(),
                            new ProduceCall(
                                    info,
                                    payload,
                                    AckLevel.MAJORITY,
                                    TIMEOUT_MS,
                                    flight,
                                    room::release));
        }

        void placed(Flight flight, OptionalLong baseOffset) {
            flight.placed = true;
            flight.baseOffset = baseOffset;
            while (!flights.isEmpty() && flights.element().placed) {
                writer.step(
                        new PipelineInput.BatchPlaced(lane.target(), flights.remove().baseOffset));
                if (failures >= TELL_AFTER) {
                    LOG.info(
                            "{}: writing outputs to {} works again",
                            writer.partition.place(),
                            lane.stream());
                }
                failures = 0;
                problem = null;
            }
            onPlaced.run();
        }

        /** Begins again with the oldest batch. Answers to the other flights are then ignored. */
        void failed(Flight flight, Failure failure) {
            flights.clear();
            problem = failure;
            waits = true;
            if (++failures == TELL_AFTER) {
                LOG.warn(
                        "{}: outputs cannot be written to {}/{} from sequence {} on: {}",
                        writer.partition.place(),
                        lane.stream(),
                        lane.target().partition(),
                        flight.batch.sequence(),
                        failure.getMessage());
            }
            writer.later(
                    Math.min(LONGEST_RETRY_MS, FIRST_RETRY_MS << Math.min(failures - 1, 10))
                            * (1 + flight.batch.boundBytes() / RETRY_BYTES),
                    () -> waits = false);
        }
    }

    /**
     * @param onPlaced runs when outputs may have arrived
     */
    OutputSender(PipelineWriter writer, Runnable onPlaced) {
        this.writer = writer;
        this.onPlaced = onPlaced;
    }

    /** Sends the batches that are committed. */
    void run() {
        ways.keySet().removeIf(lane -> lane.batches().isEmpty());
        for (OutputLane lane : writer.view.lanes()) {
            ways.computeIfAbsent(lane, Way::new).sendMore();
        }
    }

    /**
     * Returns the streams that refuse outputs because of a disk quota. A first refusal does not
     * count, since only a repeated batch may use the quota's margin.
     */
    Set<QualifiedName> fullStreams() {
        Set<QualifiedName> full = new TreeSet<>();
        for (Way way : ways.values()) {
            if (way.failures > 1
                    && way.problem != null
                    && way.problem.getCause().equals(FailureCause.DISK_QUOTA.name())) {
                full.add(way.lane.stream());
            }
        }
        return full;
    }

    private static boolean isRefusal(Failure failure) {
        return REFUSALS.stream().anyMatch(code -> code.number() == failure.getCode());
    }

    /** Tells whether an output of the pipeline may be in its stream although the state lists it. */
    boolean isInDoubt(ObjectId pipeline) {
        long sentBelow = writer.hold.sendBelow();
        return ways.values().stream()
                .filter(way -> !way.isRefused())
                .flatMap(way -> way.lane.batches().stream())
                .filter(batch -> batch.isBelow(sentBelow))
                .flatMap(batch -> batch.outputs().stream())
                .anyMatch(output -> output.ref().pipeline().equals(pipeline));
    }

    /** Returns why outputs of the pipeline cannot be written, or null. */
    @Nullable String problem(ObjectId pipeline) {
        for (Way way : ways.values()) {
            Failure problem = way.problem;
            if (problem != null
                    && way.lane.batches().stream()
                            .flatMap(batch -> batch.outputs().stream())
                            .anyMatch(output -> output.ref().pipeline().equals(pipeline))) {
                return "outputs wait for "
                        + way.lane.stream()
                        + "/"
                        + way.lane.target().partition()
                        + ": "
                        + problem.getMessage();
            }
        }
        return null;
    }

    /**
     * All pipelines of a controller are one producer. Dead letters have the id of their group where
     * this id has 0.
     */
    private long producerId() {
        Invariant.check(
                writer.log.group() < 1L << 31,
                "control group %d does not fit a producer id",
                writer.log.group());
        return 1L << 62 | writer.log.group() << 31;
    }

    /**
     * Epochs end with term 32,767, and a recovery of the controller skips a million terms. In the
     * last epoch each loss begins a new producer, or outputs with forgotten sequences would be
     * dropped. The numbers count down from 2^31, far above the ids of groups.
     */
    private long renewal(OutputLane.Batch batch) {
        return batch.epoch() < Short.MAX_VALUE
                ? 0
                : -writer.partition.losses().ofReaders() & Integer.MAX_VALUE;
    }
}
