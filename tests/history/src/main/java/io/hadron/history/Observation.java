package io.hadron.history;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;

/** An event that a client of the broker saw or caused. Values are unique within a history. */
public sealed interface Observation {

    /** The verdict on a message in a settlement. */
    enum SettleKind {
        ACK,
        NACK,
        REJECT
    }

    /**
     * The origin of a value.
     *
     * @param session values of one session must be stored in the order in which they were sent; for
     *     example, one epoch of an idempotent producer
     * @param order position of the value in its session
     */
    record Sender(String client, long session, long order) {}

    /**
     * A value was published, possibly with retries.
     *
     * @param mayBeLost whether the acknowledgement level promises only durability on the leader
     * @param offset offset of the value if the outcome is OK, otherwise -1
     */
    record Produced(
            Sender sender,
            String partition,
            String value,
            boolean mayBeLost,
            Span span,
            Outcome outcome,
            long offset)
            implements Observation {

        public Produced {
            if ((outcome == Outcome.OK) != (offset >= 0)) {
                throw new IllegalArgumentException(
                        "a receipt comes with OK and with nothing else: " + value);
            }
        }
    }

    /**
     * A sequential reader received a record.
     *
     * @param session changes whenever the reader jumps to another position
     */
    record Read(String reader, long session, String partition, long offset, long term, String value)
            implements Observation {}

    /**
     * Identifies a delivery within its group and partition.
     *
     * @param term term of the consumer controller that delivered
     * @param epoch increases with every seek of the group
     */
    record Token(long term, long epoch, long number) {}

    /** Identifies a message of a partition within a consumer group. */
    record Message(String group, String partition, long offset) {}

    /**
     * A message was delivered to a member.
     *
     * @param token identifies the delivery
     * @param start time of the decision to deliver, or of the arrival if only that is known
     * @param deadline time at which the delivery expires
     */
    record Delivered(
            Message message, String member, Token token, int attempt, long start, long deadline)
            implements Observation {}

    /**
     * A member reported that it is about to pass a message to its application, which counts as an
     * attempt.
     */
    record Taken(Message message) implements Observation {}

    /** An application received a message. */
    record Begun(Message message) implements Observation {}

    /** An application received a message although the report of its take was not confirmed. */
    record BegunUnconfirmed(Message message) implements Observation {}

    /**
     * All members of this group report the messages that their applications take. Only these count
     * as attempts.
     */
    record Reporting(String group) implements Observation {}

    /**
     * A member settled a message.
     *
     * @param delayMs for NACK: minimum time until the next delivery
     */
    record Settled(
            Message message, Token token, SettleKind kind, long delayMs, Span span, Outcome outcome)
            implements Observation {}

    /**
     * A member's connection ended. Its messages may be delivered to others from {@code time} on.
     */
    record MemberLost(String group, String member, long time) implements Observation {}

    /** The group delivers one message of a partition at a time, in order. */
    record Ordered(String group) implements Observation {}

    /**
     * The group was moved to another position of a partition. Earlier settlements no longer hold.
     */
    record Sought(String group, String partition, Span span) implements Observation {}

    /** A record found in the final read. */
    record FinalRecord(long offset, long term, String value) {}

    /** The contents of a partition after all faults have healed. */
    record FinalPartition(String partition, long lowMark, List<FinalRecord> records)
            implements Observation {

        public FinalPartition {
            records = List.copyOf(records);
        }
    }

    /**
     * A message in a dead-letter stream.
     *
     * @param offset offset of the original message
     */
    record DeadLetter(long offset, int attempts) {}

    /**
     * The state of a group on a partition after all faults have healed.
     *
     * @param head first offset that was never delivered
     * @param outstanding unfinished offsets below the head
     * @param maxDeliveries attempts after which a message is given up; 0 = no limit
     * @param deadLetters all dead letters from this group and partition
     */
    record FinalGroup(
            String group,
            String partition,
            long head,
            SortedSet<Long> outstanding,
            int maxDeliveries,
            List<DeadLetter> deadLetters)
            implements Observation {

        public FinalGroup {
            deadLetters = List.copyOf(deadLetters);
        }
    }

    /**
     * A record of a transaction.
     *
     * @param value unique in the history
     * @param offset the offset that the client was told first, or -1
     */
    record Written(String partition, String value, long offset) {}

    /**
     * A transaction as its client saw it.
     *
     * @param input the value of the message that it acks; empty if none
     * @param outcome OK for a commit, FAIL for a rollback, INFO if the client did not learn it
     */
    record Transacted(String id, String input, List<Written> records, Outcome outcome)
            implements Observation {
        public Transacted {
            records = List.copyOf(records);
        }
    }

    /** The answer to a question for the outcome of a transaction. */
    record Resolved(String id, boolean committed) implements Observation {}

    /** A reader or a group must be shown every record that is in the partition at the end. */
    record Watching(String watcher, String partition) implements Observation {}

    /** A reader or a group was shown a record of a transaction. */
    record Shown(String watcher, Written record) implements Observation {}

    /**
     * A group that must wait for transactions got a record that lies behind an undecided record of
     * this transaction.
     */
    record Overtaken(String watcher, String id) implements Observation {}

    /**
     * The state after all transactions have ended and all faults have healed.
     *
     * @param records the records of transactions that a new reader gets
     * @param trimmed the values that retention may have deleted
     * @param inputs the messages that must have been processed
     */
    record FinalTransactions(List<Written> records, Set<String> trimmed, Set<String> inputs)
            implements Observation {}

    /** A transaction, an intent or a lock has outlived the time allowed after healing. */
    record Unfinished(String text) implements Observation {}

    /** A producer was told that an OutTable stream holds the id, by a majority. */
    record IdConfirmed(String id, long offset, boolean duplicate) implements Observation {}

    /** A producer was told that an id lies beyond the horizon. */
    record IdTooOld(String id) implements Observation {}

    /**
     * A record of an OutTable stream.
     *
     * @param forgotten whether the stream may have forgotten the id by the end
     */
    record Identified(String id, String key, long offset, boolean forgotten) {}

    /**
     * An OutTable stream after all faults have healed.
     *
     * @param records all records, including those that retention has deleted
     * @param sent the ids that producers repeated until they got a final answer
     */
    record FinalIds(List<Identified> records, Set<String> sent) implements Observation {}

    /**
     * The offsets that the index of one replica has at the end, for all ids that were ever sent.
     */
    record Indexed(String replica, Map<String, Long> offsets) implements Observation {}

    /**
     * A group that is ordered by key handed a message out.
     *
     * @param turn orders the deliveries as the group decided them
     * @param delayed whether the publisher delayed the message, so that it may follow later ones of
     *     its key
     * @param earlyMs the time until the end of its delay, less the difference of the clocks
     */
    record KeyDelivered(String key, long offset, long turn, boolean delayed, long earlyMs)
            implements Observation {}

    /** A member is about to ack a message of that group. */
    record KeyAcked(long offset) implements Observation {}

    /** The messages of this key have failed until now, and the group had time for all others. */
    record KeyRecovers(String key) implements Observation {}

    /**
     * A stage as a revision declares it.
     *
     * @param inputs its dependencies, as {@code stage.output}
     * @param outputs the streams by the names of its outputs
     */
    record StagePlan(List<String> predecessors, List<String> inputs, Map<String, String> outputs) {}

    /** A revision of the pipeline was applied. */
    record Revised(long revision, boolean ordered, Map<String, StagePlan> stages)
            implements Observation {}

    /**
     * A committed record of the pipeline's input.
     *
     * @param key empty if it has none
     * @param due the end of its delay, or 0
     */
    record PipelineEvent(long offset, String value, String key, boolean matches, long due)
            implements Observation {}

    /** A stage in one run of the instance at an offset. */
    record Step(long offset, int run, String stage) {}

    /** A worker received a task. */
    record StageTask(
            Step step,
            int attempt,
            long revision,
            String event,
            Map<String, String> inputs,
            long time)
            implements Observation {}

    /** A worker sent a completion, with the values of its outputs by name. */
    record StageCompleted(String report, StageTask task, Map<String, String> outputs, long time)
            implements Observation {}

    /** A worker asked for another attempt after a delay. */
    record StageDelayed(String report, StageTask task, long delayMs, long time)
            implements Observation {}

    /** A worker learned whether a report is committed. */
    record StageAnswered(String report, boolean accepted) implements Observation {}

    /** The orders of an operator for instances. */
    enum OrderKind {
        RETRY,
        CANCEL,
        RERUN
    }

    /**
     * An operator sent an order. The order is observed again, with the outcome OK, if it has
     * changed an instance.
     *
     * @param step the run that the operator saw; offset -1 = all parked instances, empty stage =
     *     all stages
     */
    record InstanceOrdered(OrderKind kind, Step step, Span span, Outcome outcome)
            implements Observation {}

    /** A committed output in its stream. */
    record StageOutput(String stream, String value) implements Observation {}

    /** A committed dead letter of an instance. */
    record InstanceLetter(long offset, int run, String value) implements Observation {}

    /** All instances have ended, and all streams are read. The pipeline counts this many starts. */
    record FinalPipeline(long started) implements Observation {}

    /** The run has reached a rare path. No rule depends on it; tests check that seeds get there. */
    record Reached(String path) implements Observation {}
}
