package io.hadron.simulation.broker;

import io.hadron.control.fetch.SingleFetchCall;
import io.hadron.control.session.Payload;
import io.hadron.control.session.Reply;
import io.hadron.control.stream.ProduceAnswer;
import io.hadron.control.stream.ProduceCall;
import io.hadron.control.stream.StreamController;
import io.hadron.core.partition.AckLevel;
import io.hadron.core.partition.AppendRefusal;
import io.hadron.core.partition.BatchInfo;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.batch.ProducerStamp;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.FetchRequest;
import io.hadron.proto.wire.FetchResponse;
import io.hadron.proto.wire.Outcome;
import io.hadron.simulation.sabotage.PlantedBug;
import io.hadron.simulation.world.CrashPoint;
import io.hadron.storage.ReadOutcome;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The access of producers and readers to the stream partition of one process. */
public final class StreamDoor {

    /** A produce request. */
    public record Produce(
            List<String> values, ProducerStamp producer, AckLevel level, int timeoutMs) {}

    /** The answer to a produce request. */
    public sealed interface Answer {
        record Receipt(long baseOffset) implements Answer {}

        /** The batch was not appended, and never will be. */
        record Refusal(AppendRefusal reason) implements Answer {}

        record Unknown() implements Answer {}
    }

    /**
     * The result of a fetch.
     *
     * @param next offset of the next fetch
     */
    public record Page(List<SimRecords.Fetched> records, long lowMark, long next) {}

    private static final int FETCH_BYTES = 600;

    /**
     * Tolerance for late answers: they are checked only periodically, and a paused process must
     * catch up first.
     */
    private static final int LATE_MS = 300;

    /** After this time the shard has appended a batch. */
    private static final int TURN_MS = 10;

    private final Broker broker;
    private final SimRecords records = new SimRecords();
    private final Set<Open> open = new LinkedHashSet<>();
    private final Map<ProducerStamp, Long> appended = new HashMap<>();
    private long servingSince = -1;

    StreamDoor(Broker broker) {
        this.broker = broker;
    }

    // ------------------------------------------------------------------ produce

    /** Handles a produce request. Answers once, or never if the process dies. */
    public void produce(Produce request, Consumer<Answer> reply) {
        StreamController partition = broker.stream();
        if (partition == null) {
            reply.accept(new Answer.Refusal(AppendRefusal.NOT_LEADER));
            return;
        }
        PlantedBug bug = broker.bug();
        ProducerStamp producer =
                bug == PlantedBug.IGNORE_SEQUENCES ? ProducerStamp.NONE : request.producer;
        ByteBuffer bytes = records.encode(request.values, producer, broker.life().clockMs());
        Payload payload = broker.buffers().own(bytes);
        boolean hasty = bug == PlantedBug.R8_ALL_BY_MAJORITY && request.level == AckLevel.ALL;
        ProduceCall call =
                new ProduceCall(
                        info(request, producer, bytes.remaining()),
                        payload,
                        hasty ? AckLevel.MAJORITY : request.level,
                        bug == PlantedBug.V3_WAITS_NEVER_EXPIRE ? 1 << 30 : request.timeoutMs,
                        new Open(partition, request, reply),
                        payload::release);
        broker.shard()
                .executeHere(() -> {
                    long end = partition.log().endOffset();
                    partition.produce(call);
                    if (partition.log().endOffset() > end) {
                        broker.life().pass(CrashPoint.BATCH_ADMITTED);
                        appended.putIfAbsent(request.producer, end);
                    } else if (bug == PlantedBug.CONFIRM_DUPLICATES_EARLY
                            && appended.containsKey(request.producer)) {
                        reply.accept(new Answer.Receipt(appended.get(request.producer)));
                    }
                });
    }

    private BatchInfo info(Produce request, ProducerStamp producer, int bytes) {
        int count = request.values.size();
        long now = broker.life().clockMs();
        return producer.isPresent()
                ? BatchInfo.idempotent(
                        count,
                        bytes,
                        now,
                        producer.producerId(),
                        producer.epoch(),
                        producer.baseSequence())
                : BatchInfo.plain(count, bytes, now);
    }

    /** A produce request that is not answered yet. */
    private final class Open implements ProduceAnswer {

        private final StreamController partition;
        private final Produce request;
        private final Consumer<Answer> reply;
        private final long since = broker.life().now();

        /** The first check in this term that found all writes durable, or -1. */
        private long durableSince = -1;

        private Open(StreamController partition, Produce request, Consumer<Answer> reply) {
            this.partition = partition;
            this.request = request;
            this.reply = reply;
            open.add(this);
        }

        private void end(Answer answer) {
            broker.life().pass(CrashPoint.BEFORE_RECEIPT);
            if (!open.remove(this)) {
                throw new IllegalStateException("a batch was answered twice");
            }
            reply.accept(answer);
        }

        @Override
        public void acked(long baseOffset, long term, boolean duplicate) {
            long end = baseOffset + request.values.size();
            broker.audit().acknowledged(partition.log(), broker.node(), request.level, end);
            boolean wrong = duplicate && broker.bug() == PlantedBug.DUPLICATE_WITH_NEW_OFFSET;
            end(new Answer.Receipt(wrong ? partition.log().endOffset() : baseOffset));
        }

        @Override
        public void failed(Failure failure) {
            boolean unknown = failure.getOutcome() == Outcome.UNKNOWN;
            end(
                    !unknown
                            ? new Answer.Refusal(AppendRefusal.BACKPRESSURE)
                            : broker.bug() == PlantedBug.R8_DEFINITE_FOR_UNKNOWN
                                    ? new Answer.Refusal(AppendRefusal.TOO_LARGE)
                                    : new Answer.Unknown());
        }

        @Override
        public void refused(AppendRefusal reason, Failure failure) {
            end(new Answer.Refusal(reason));
        }
    }

    /**
     * Checks that no producer waits longer than its timeout, or for data that is already on disk.
     */
    void checkWaits() {
        long now = broker.life().now();
        StreamController partition = broker.peekStream();
        boolean serves = partition != null && partition.isServing();
        servingSince = !serves ? -1 : servingSince < 0 ? now : servingSince;
        boolean steady = serves && now - servingSince > LATE_MS;
        // A call that came before the term is appended when the term begins.
        boolean durable = serves && servingSince < now && broker.store().isIdle();
        long awake = broker.life().awakeSince();
        long late = 0;
        for (Open call : open) {
            long waited = now - Math.max(call.since, awake);
            late += waited > call.request.timeoutMs + LATE_MS ? 1 : 0;
            if (!serves) {
                call.durableSince = -1;
            } else if (call.durableSince < 0 && durable && waited > TURN_MS) {
                call.durableSince = now;
            }
            if (steady
                    && call.request.level == AckLevel.WRITE
                    && call.durableSince >= 0
                    && now - Math.max(call.durableSince, awake) > LATE_MS) {
                broker.audit()
                        .problem(
                                "V1: a producer on node "
                                        + broker.node()
                                        + " waits for writes that have been durable for "
                                        + LATE_MS
                                        + " ms");
            }
        }
        broker.audit().holds("node " + broker.node(), "requests past their timeout", late, 0);
    }

    int waiting() {
        return open.size();
    }

    // ------------------------------------------------------------------ read

    /** Reads committed records. The reply is null if the partition does not serve. */
    public void fetch(long from, Consumer<@Nullable Page> reply) {
        StreamController partition = broker.stream();
        if (partition == null) {
            reply.accept(null);
            return;
        }
        if (broker.bug() == PlantedBug.SERVE_UNCOMMITTED && partition.isServing()) {
            reply.accept(uncommitted(partition, from));
            return;
        }
        FetchRequest request =
                FetchRequest.newBuilder()
                        .setGroup(partition.log().group())
                        .setOffset(from)
                        .setMaxBytes(FETCH_BYTES)
                        .setMaxWaitMs(50)
                        .build();
        SingleFetchCall call = new SingleFetchCall(partition, request, new Reader(from, reply));
        broker.shard().execute(call::start);
    }

    private final class Reader implements Reply<FetchResponse> {

        private final long from;
        private final Consumer<@Nullable Page> reply;

        private Reader(long from, Consumer<@Nullable Page> reply) {
            this.from = from;
            this.reply = reply;
        }

        @Override
        public void answer(FetchResponse response, List<Payload> batches) {
            broker.audit()
                    .dense()
                    .served(
                            response.getTerm(),
                            batches.isEmpty()
                                    ? response.getLowMark()
                                    : Math.min(from, response.getLowMark()));
            reply.accept(page(SimBuffers.copies(batches), from, response.getLowMark()));
        }

        @Override
        public void fail(Failure failure) {
            boolean trimmed =
                    failure.getCode() == ErrorCode.OFFSET_OUT_OF_RANGE.number()
                            && failure.getOffset() > from;
            reply.accept(
                    trimmed ? new Page(List.of(), failure.getOffset(), failure.getOffset()) : null);
        }
    }

    private Page page(List<ByteBuffer> batches, long from, long lowMark) {
        List<SimRecords.Fetched> found = new ArrayList<>();
        long next = from;
        for (ByteBuffer batch : batches) {
            for (SimRecords.Fetched record : records.decode(batch)) {
                if (record.offset() >= from) {
                    found.add(record);
                }
            }
            next = io.hadron.storage.BatchFrame.lastOffset(batch, 0) + 1;
        }
        return new Page(found, lowMark, next);
    }

    private Page uncommitted(StreamController partition, long from) {
        ByteBuffer bytes = ByteBuffer.allocate(FETCH_BYTES);
        long low = partition.log().lowMark();
        long at = Math.max(from, low);
        List<ByteBuffer> batches = new ArrayList<>();
        while (broker.store().read(partition.log().group(), at, Long.MAX_VALUE, bytes)
                instanceof ReadOutcome.Batches found) {
            ByteBuffer batch = bytes.duplicate().flip().slice();
            for (int next = 0; next < batch.limit(); ) {
                int size = batch.getInt(next + 8) + 12;
                batches.add(batch.slice(next, size));
                next += size;
            }
            at = found.lastOffset() + 1;
            bytes = ByteBuffer.allocate(FETCH_BYTES);
        }
        return page(batches, at == from ? from : Math.max(from, low), low);
    }
}
