package io.hadron.control.stream;

import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.StreamSpec;
import io.hadron.core.partition.ProducerRecord;
import io.hadron.proto.batch.BatchTimes;

/**
 * Writes the leader's time into new batches. Replicas and copies take it from the log, so every
 * leader answers a repeated batch with its first time. Shard thread only.
 */
final class ArrivalTimes {
    private ArrivalTimes() {}

    /** Changes the batch in place if it needs the leader's time. Returns the call to go on with. */
    static ProduceCall stamp(StreamController partition, ProduceCall call) {
        boolean replaces = partition.spec().timestamps().broker();
        long givenMs = call.batch().maxTimestampMs();
        if (!partition.isServing() || !(replaces || agesByArrival(partition, givenMs))) {
            return call;
        }
        StreamClock clock = partition.clock();
        long nowMs =
                call.answer().hasLeadersTime()
                        ? givenMs
                        : clock.agreedMs().orElseGet(clock::wallMs);
        if (replaces) {
            BatchTimes.setAppendTime(call.payload().bytes(), 0, nowMs);
        } else {
            BatchTimes.markArrival(call.payload().bytes(), 0, nowMs);
        }
        return call.withMaxTimestamp(nowMs);
    }

    /**
     * Older mirrors refuse a marked batch. So a spaced stream gets one only where it has refused
     * such records before.
     */
    private static boolean agesByArrival(StreamController partition, long givenMs) {
        StreamSpec spec = partition.spec();
        return BatchTimes.isUndated(givenMs)
                && (spec.isDense() || spec.retention().time() != null)
                && partition.metadata().featureLevel() >= FeatureLevel.FROM_KAFKA;
    }

    static void reportNew(StreamController partition, ProduceCall call) {
        if (partition.spec().timestamps().broker()) {
            call.answer().stamped(call.batch().maxTimestampMs());
        }
    }

    static void reportRepeated(StreamController partition, ProduceCall call, long baseOffset) {
        ProducerRecord producer = partition.producer(call.batch().producerId());
        if (producer != null && partition.spec().timestamps().broker()) {
            producer.batches().stream()
                    .filter(first -> first.baseOffset() == baseOffset)
                    .forEach(first -> call.answer().stamped(first.timestampMs()));
        }
    }
}
