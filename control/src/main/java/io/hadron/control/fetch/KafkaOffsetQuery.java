package io.hadron.control.fetch;

import io.hadron.control.log.ReplicaLog;
import io.hadron.control.session.Reply;
import io.hadron.control.share.Team;
import io.hadron.control.stream.KafkaOffsets;
import io.hadron.control.stream.PartitionTier;
import io.hadron.control.stream.StreamController;
import io.hadron.proto.wire.Failure;

/** A question about the offsets of a partition, as Kafka's protocol asks it. */
public sealed interface KafkaOffsetQuery {
    /** A field without a value is -1. */
    record Found(long offset, long term, long timestampMs) {
        public static final Found NOTHING = new Found(-1, -1, -1);
    }

    record Start() implements KafkaOffsetQuery {}

    record End(boolean committedOnly) implements KafkaOffsetQuery {}

    /** The first visible record with this timestamp or a later one. */
    record AtTime(long timeMs, boolean committedOnly) implements KafkaOffsetQuery {}

    /** The first visible record with the highest timestamp. */
    record Youngest(boolean committedOnly) implements KafkaOffsetQuery {}

    /** The first offset on the leader's disk. */
    record LocalStart() implements KafkaOffsetQuery {}

    /** The last offset in the tier. */
    record LastTiered() implements KafkaOffsetQuery {}

    /** The first offset that a tiered partition still has to upload. */
    record FirstPending() implements KafkaOffsetQuery {}

    /** The end of the last term that is not above this one. */
    record EndOfTerm(long term) implements KafkaOffsetQuery {}

    /** Answers on the partition's shard, which must also be the caller. */
    default void ask(StreamController partition, long expectedTerm, Team team, Reply<Found> reply) {
        KafkaOffsets offsets = new KafkaOffsets(partition);
        Failure refusal = offsets.refusal(expectedTerm);
        if (refusal != null) {
            reply.fail(refusal);
            return;
        }
        ReplicaLog log = partition.log();
        switch (this) {
            case Start() -> reply.answer(at(offsets, offsets.start()));
            case LocalStart() -> reply.answer(at(offsets, offsets.localStart()));
            case End(boolean committedOnly) ->
                    reply.answer(new Found(offsets.end(committedOnly), log.term(), -1));
            case AtTime(long timeMs, boolean committedOnly) ->
                    new RecordTimeSearch(offsets, committedOnly, team, reply).atTime(timeMs);
            case Youngest(boolean committedOnly) ->
                    new RecordTimeSearch(offsets, committedOnly, team, reply).youngest();
            case LastTiered() ->
                    reply.answer(
                            offsets.tierEnd() > offsets.start()
                                    ? at(offsets, offsets.tierEnd() - 1)
                                    : Found.NOTHING);
            case FirstPending() ->
                    reply.answer(
                            partition.spec().retention().isTiered()
                                    ? at(offsets, offsets.tierEnd())
                                    : Found.NOTHING);
            case EndOfTerm(long term) -> reply.answer(endOf(partition, term));
        }
    }

    private static Found at(KafkaOffsets offsets, long offset) {
        return new Found(offset, offsets.termAt(offset), -1);
    }

    /**
     * A term that this replica has forgotten ends with the first known one, which is never too
     * early.
     */
    private static Found endOf(StreamController partition, long term) {
        ReplicaLog log = partition.log();
        if (term < 0 || term > log.term()) {
            return Found.NOTHING;
        }
        long end = log.terms().endOf(term, log.committedEnd());
        // As in Kafka, an earlier term without records is answered with the one before it.
        long known = term == log.term() ? term : log.terms().termAt(end - 1);
        PartitionTier tier = partition.tier();
        if (tier != null && end < tier.paddedEnd()) {
            // The tier still has the records that the recovered log lacked.
            return new Found(tier.paddedEnd(), term, -1);
        }
        return new Found(end, known == 0 ? term : known, -1);
    }
}
