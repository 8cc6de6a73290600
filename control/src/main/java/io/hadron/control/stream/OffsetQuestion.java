package io.hadron.control.stream;

import io.hadron.control.log.ReplicaLog;
import io.hadron.control.session.Reply;
import io.hadron.proto.wire.Failure;

/** A question about the offsets of a partition, as Kafka's protocol asks it. */
public sealed interface OffsetQuestion {
    /** A field without a value is -1. */
    record Found(long offset, long term, long timestampMs) {
        public static final Found NOTHING = new Found(-1, -1, -1);
    }

    record Start() implements OffsetQuestion {}

    record End(boolean committedOnly) implements OffsetQuestion {}

    /** The first visible record with this timestamp or a later one. */
    record AtTime(long timeMs, boolean committedOnly) implements OffsetQuestion {}

    /** The first visible record with the highest timestamp. */
    record Youngest(boolean committedOnly) implements OffsetQuestion {}

    /** An offset in remote storage, which no partition has. */
    record Tiered() implements OffsetQuestion {}

    /** The end of the last term that is not above this one. */
    record EndOfTerm(long term) implements OffsetQuestion {}

    /** Answers on the partition's shard, which must also be the caller. */
    default void ask(StreamController partition, long expectedTerm, Reply<Found> reply) {
        KafkaOffsets offsets = new KafkaOffsets(partition);
        Failure refusal = offsets.refusal(expectedTerm);
        if (refusal != null) {
            reply.fail(refusal);
            return;
        }
        ReplicaLog log = partition.log();
        switch (this) {
            case Start() ->
                    reply.answer(
                            new Found(offsets.start(), log.terms().termAt(offsets.start()), -1));
            case End(boolean committedOnly) ->
                    reply.answer(new Found(offsets.end(committedOnly), log.term(), -1));
            case AtTime(long timeMs, boolean committedOnly) ->
                    new RecordSearch(offsets, committedOnly, reply).atTime(timeMs);
            case Youngest(boolean committedOnly) ->
                    new RecordSearch(offsets, committedOnly, reply).youngest();
            case Tiered() -> reply.answer(Found.NOTHING);
            case EndOfTerm(long term) -> reply.answer(endOf(log, term));
        }
    }

    private static Found endOf(ReplicaLog log, long term) {
        if (term < 0 || term > log.term()) {
            return Found.NOTHING;
        }
        long end = log.terms().endOf(term, log.committedEnd());
        // As in Kafka, an earlier term without records is answered with the one before it.
        long known = term == log.term() ? term : log.terms().termAt(end - 1);
        return new Found(end, known == 0 ? term : known, -1);
    }
}
