package io.hadron.harness.workload;

import io.hadron.client.Delivery;
import io.hadron.client.HadronException;
import io.hadron.client.Message;
import io.hadron.history.History;
import io.hadron.history.Observation;
import io.hadron.history.Outcome;
import io.hadron.history.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;

/**
 * Records the operations of clients. Times are microseconds of one monotonic clock. Thread-safe.
 */
public final class Recorder {
    private static final int MAX_ERRORS = 20;
    private static final int MAX_REFUSALS = 3;

    private final History history = new History();
    private final AckLog acks;
    private final boolean mayBeLost;
    private final AtomicLong operations = new AtomicLong();
    private final AtomicLong unknown = new AtomicLong();
    private final AtomicLong refused = new AtomicLong();
    private final List<String> errors = new ArrayList<>();
    private final List<String> refusals = new ArrayList<>();

    /**
     * Creates an empty recorder.
     *
     * @param mayBeLost whether the producers' ack level allows the loss of acknowledged records
     */
    public Recorder(int partitions, boolean mayBeLost) {
        acks = new AckLog(partitions);
        this.mayBeLost = mayBeLost;
    }

    /** Returns the current time in microseconds. */
    public static long now() {
        return System.nanoTime() / 1_000;
    }

    public History history() {
        return history;
    }

    public AckLog acks() {
        return acks;
    }

    /** Returns the number of all client operations: writes, deliveries, settlements and reads. */
    public long operations() {
        return operations.get();
    }

    /** Returns the number of writes whose outcome is unknown. */
    public long unknownWrites() {
        return unknown.get();
    }

    /** Returns the number of writes that were refused. */
    public long refusedWrites() {
        return refused.get();
    }

    /** Returns the errors that clients reported and that must not occur in a healthy cluster. */
    public List<String> errors() {
        synchronized (errors) {
            return List.copyOf(errors);
        }
    }

    /** Records the result of a write. */
    void produced(
            Observation.Sender sender,
            int partition,
            String value,
            long start,
            @Nullable Long offset,
            @Nullable Throwable error) {
        operations.incrementAndGet();
        Outcome outcome = offset != null ? Outcome.OK : outcome(error);
        long end = now();
        history.add(
                new Observation.Produced(
                        sender,
                        WorkloadSpec.partition(partition),
                        value,
                        mayBeLost,
                        new Span(start, end),
                        outcome,
                        offset == null ? -1 : offset));
        if (offset != null) {
            acks.acked(partition, System.nanoTime());
        } else {
            if (outcome == Outcome.FAIL) {
                refused.incrementAndGet();
                refusal(value, error);
            } else {
                unknown.incrementAndGet();
            }
            error("write of " + value, error);
        }
    }

    private void refusal(String value, @Nullable Throwable error) {
        synchronized (errors) {
            if (refusals.size() < MAX_REFUSALS) {
                refusals.add(value + ": " + error);
            }
        }
    }

    /** Returns the errors of the first refused writes. */
    public List<String> refusals() {
        synchronized (errors) {
            return List.copyOf(refusals);
        }
    }

    private static Outcome outcome(@Nullable Throwable error) {
        // Unwrap only CompletionException: the cause of a HadronException is just one of several
        // attempts.
        Throwable told = error instanceof CompletionException ? error.getCause() : error;
        return told instanceof HadronException known
                        && known.outcome() == HadronException.Outcome.DEFINITE
                ? Outcome.FAIL
                : Outcome.INFO;
    }

    /** Notes an error that a client reported. */
    void error(String what, @Nullable Throwable error) {
        synchronized (errors) {
            if (errors.size() < MAX_ERRORS) {
                errors.add(what + ": " + error);
            }
        }
    }

    /**
     * A message delivered to a member.
     *
     * @param at time of the delivery
     */
    record Taken(Delivery delivery, String member, long at) {}

    Taken taken(Delivery delivery, String member) {
        operations.incrementAndGet();
        return new Taken(delivery, member, now());
    }

    /**
     * Records a delivery.
     *
     * @param ended whether the member may have lost the message with its connection
     */
    void delivered(Taken taken, boolean ended) {
        history.add(
                new Observation.Delivered(
                        message(taken.delivery()),
                        taken.member(),
                        token(taken),
                        taken.delivery().attempt(),
                        taken.at(),
                        ended ? taken.at() : Long.MAX_VALUE));
    }

    void settled(
            Taken taken,
            Observation.SettleKind kind,
            long delayMicros,
            Span span,
            Outcome outcome) {
        operations.incrementAndGet();
        history.add(
                new Observation.Settled(
                        message(taken.delivery()), token(taken), kind, delayMicros, span, outcome));
    }

    void read(String reader, long session, Message message) {
        operations.incrementAndGet();
        history.add(
                new Observation.Read(
                        reader,
                        session,
                        WorkloadSpec.partition(message.partition()),
                        message.offset(),
                        message.term(),
                        Values.told(message.valueText())));
    }

    void read(String reader, ConsumerRecord<String, String> record) {
        operations.incrementAndGet();
        history.add(
                new Observation.Read(
                        reader,
                        0,
                        WorkloadSpec.partition(record.partition()),
                        record.offset(),
                        record.leaderEpoch().orElse(-1),
                        Values.told(record.value())));
    }

    private static Observation.Message message(Delivery delivery) {
        return new Observation.Message(
                WorkloadSpec.GROUP,
                WorkloadSpec.partition(delivery.partition()),
                delivery.offset());
    }

    private static Observation.Token token(Taken taken) {
        String[] parts = taken.delivery().handOut().split("/", 3);
        return new Observation.Token(
                Long.parseLong(parts[0]), Long.parseLong(parts[1]), Long.parseLong(parts[2]));
    }
}
