package io.hadron.server.api;

import io.hadron.control.session.Payload;
import io.hadron.control.session.Reply;
import io.hadron.control.session.TrafficObserver;
import io.hadron.control.stream.ProduceAnswer;
import io.hadron.control.stream.ProduceCall;
import io.hadron.control.stream.StreamController;
import io.hadron.core.partition.AckLevel;
import io.hadron.core.partition.BatchInfo;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Acks;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.IdVerdict;
import io.hadron.proto.wire.ProduceRequest;
import io.hadron.proto.wire.ProduceResponse;
import io.hadron.server.api.batch.ProducerBatchChecks;
import io.hadron.server.api.batch.RecordAgeCheck;
import io.hadron.server.api.calls.PartitionLookup;
import io.hadron.server.api.calls.RequestFailure;
import org.jspecify.annotations.Nullable;

/**
 * Takes batches of producers. Checks them on the event loop, and passes them to the partition's
 * shard.
 */
final class ProduceRequests {
    private static final int MAX_TIMEOUT_MS = 600_000;
    private static final int DEFAULT_TIMEOUT_MS = 30_000;

    final PartitionLookup lookup;
    final ProducerBatchChecks checks;
    final RecordAgeCheck oldRecords;
    final TrafficObserver traffic;

    ProduceRequests(PartitionLookup lookup, ProducerBatchChecks checks, TrafficObserver traffic) {
        this.lookup = lookup;
        this.checks = checks;
        this.oldRecords = new RecordAgeCheck(lookup.metadata(), checks::nowMs);
        this.traffic = traffic;
    }

    /** Why a batch above the usual limit is refused, or null. */
    @Nullable Failure judgeLarge(long group, int batchBytes) {
        try {
            PartitionLookup.Known target = lookup.known(group);
            return checks.judgeLarge(
                    batchBytes,
                    target.spec().isMirror() ? Integer.MAX_VALUE : target.maxRecordBytes());
        } catch (RequestFailure e) {
            return e.failure();
        }
    }

    /** Produces a batch. Takes the request over, unless it throws. */
    void produce(Call<ProduceRequest, ProduceResponse> call) throws RequestFailure {
        long received = System.nanoTime();
        ProduceRequest header = call.request();
        StreamController partition = lookup.partition(header.getGroup());
        Payload payload = call.input().payload();
        BatchInfo batch = checks.check(payload.bytes(), partition.spec());
        PartitionLookup.requireWritable(partition.place(), partition.spec());
        ProducerBatchChecks.checkKeys(payload.bytes(), partition.place(), partition.spec());
        if (batch.isIntent()) {
            throw new RequestFailure(
                    ErrorCode.INVALID_BATCH,
                    "a batch of a transaction must be sent on its channel");
        }
        oldRecords.check(partition.place(), batch.maxTimestampMs(), header.getPartitions() != 0);

        ProduceCall append =
                new ProduceCall(
                        batch,
                        header.getPartitions(),
                        payload,
                        level(header.getAcks()),
                        timeoutMs(header.getTimeoutMs()),
                        new ProduceResponder(call.reply(), batch, received, header.getKnowsIds()),
                        call.input()::release);
        partition.shard().executeHere(() -> partition.produce(append));
    }

    /** Bounds the time limit of a request; 0 asks for the default. */
    static int timeoutMs(int asked) {
        return asked == 0 ? DEFAULT_TIMEOUT_MS : Math.clamp(asked, 1, MAX_TIMEOUT_MS);
    }

    private final class ProduceResponder implements ProduceAnswer {
        private final Reply<ProduceResponse> reply;
        private final BatchInfo batch;
        private final long receivedNanos;
        private final boolean knowsIds;

        private ProduceResponder(
                Reply<ProduceResponse> reply,
                BatchInfo batch,
                long receivedNanos,
                boolean knowsIds) {
            this.knowsIds = knowsIds;
            this.reply = reply;
            this.batch = batch;
            this.receivedNanos = receivedNanos;
        }

        @Override
        public void acked(long baseOffset, long term, boolean duplicate) {
            if (duplicate) {
                traffic.duplicate();
            }
            traffic.produced(batch.count(), batch.sizeBytes(), System.nanoTime() - receivedNanos);
            reply.answer(
                    ProduceResponse.newBuilder()
                            .setBaseOffset(baseOffset)
                            .setTerm(term)
                            .setDuplicate(duplicate)
                            .build());
        }

        @Override
        public void failed(Failure failure) {
            if (knowsIds && failure.getIdsCount() > 0) {
                if (failure.getIdsList().stream().anyMatch(IdVerdict::hasStoredAt)) {
                    traffic.duplicate();
                }
                reply.answer(
                        ProduceResponse.newBuilder().addAllLeftOut(failure.getIdsList()).build());
            } else {
                reply.fail(failure);
            }
        }
    }

    private static AckLevel level(Acks acks) {
        return switch (acks) {
            case WRITE -> AckLevel.WRITE;
            case ALL -> AckLevel.ALL;
            case MAJORITY, UNRECOGNIZED -> AckLevel.MAJORITY;
        };
    }
}
