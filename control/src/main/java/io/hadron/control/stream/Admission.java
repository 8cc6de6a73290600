package io.hadron.control.stream;

import io.hadron.control.log.ReplicaLog;
import io.hadron.control.session.Failures;
import io.hadron.core.partition.AckResult;
import io.hadron.core.partition.AckTracker;
import io.hadron.core.partition.AppendOutcome;
import io.hadron.core.partition.AppendRefusal;
import io.hadron.core.partition.Intent;
import io.hadron.core.partition.PartitionMachine;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.Outcome;
import java.time.InstantSource;

/**
 * Takes the batches of producers into a partition, and answers each when it is as safe as it asked
 * for.
 */
final class Admission {
    private static final int EXPIRY_CHECK_MS = 50;

    /** Bounds the memory for open intents, at about 300 bytes each. */
    private static final int MAX_OPEN_INTENTS = 100_000;

    private record Ticket(ProduceAnswer answer, long baseOffset, boolean duplicate) {}

    private final StreamController partition;
    private final PartitionMachine machine;
    private final InstantSource clock;
    private final AckTracker<Ticket> acks = new AckTracker<>();
    private boolean expiryScheduled;

    Admission(StreamController partition, PartitionMachine machine, InstantSource clock) {
        this.partition = partition;
        this.machine = machine;
        this.clock = clock;
    }

    void admit(ProduceCall call) {
        ReplicaLog log = partition.log();
        AppendOutcome outcome;
        try {
            outcome = judge(call);
        } catch (RuntimeException e) {
            // Any other request could trigger the defect again, so the group stops.
            call.release().run();
            call.answer()
                    .failed(
                            Failures.of(
                                    ErrorCode.INTERNAL,
                                    partition.place()
                                            + ": the batch caused an internal error: "
                                            + e));
            log.defect(e);
            return;
        }
        switch (outcome) {
            case AppendOutcome.Appended appended -> {
                log.append(call.payload(), call.batch().count(), call.release());
                partition
                        .traffic()
                        .appended(
                                partition.place().stream(),
                                call.batch().count(),
                                call.batch().sizeBytes());
                if (call.batch().transactional()) {
                    hold(call, appended.baseOffset(), appended.lastOffset());
                } else {
                    await(call, appended.baseOffset(), appended.lastOffset(), false);
                }
            }
            case AppendOutcome.Duplicate first -> {
                await(call, first.baseOffset(), first.lastOffset(), true);
                call.release().run();
            }
            case AppendOutcome.NotAppended refused -> {
                call.release().run();
                call.answer()
                        .refused(
                                refused.reason(),
                                refused.reason() == AppendRefusal.NOT_LEADER
                                        ? partition.notServing()
                                        : Failures.refused(
                                                refused.reason(),
                                                partition.place() + ": " + refused.detail()));
            }
        }
    }

    private void hold(ProduceCall call, long base, long last) {
        partition.intents().appended(new Intent(call.batch().producerId(), base, last + 1));
        partition.participant().watch();
        ProduceAnswer answer = call.answer();
        if (answer.wantsOffset()) {
            answer.admitted(base);
        }
        if (answer.sharesStore() && partition.log().isAlone()) {
            partition.shard().whenQueued(() -> answer.acked(base, partition.log().term(), false));
        } else {
            await(call, base, last, false);
        }
    }

    private AppendOutcome judge(ProduceCall call) {
        if (call.batch().transactional() && partition.intents().open().size() >= MAX_OPEN_INTENTS) {
            return new AppendOutcome.NotAppended(
                    AppendRefusal.BACKPRESSURE,
                    MAX_OPEN_INTENTS + " batches wait for the end of their transactions");
        }
        return machine.admit(
                call.batch(),
                call.isMisplaced(partition.spec()),
                partition.log().endOffset(),
                clock.millis());
    }

    private void await(ProduceCall call, long base, long last, boolean duplicate) {
        acks.await(
                call.acks(),
                last + 1,
                call.deadlineNanos(partition.shard().nanoTime()),
                new Ticket(call.answer(), base, duplicate),
                this::answer);
        scheduleExpiry();
    }

    void durable(long end) {
        acks.durable(end, this::answer);
    }

    void committed(long end) {
        acks.committed(end, this::answer);
    }

    void durableOnAll(long end) {
        acks.durableOnAll(end, this::answer);
    }

    void endTerm() {
        acks.endTerm(this::answer);
    }

    private void answer(Ticket ticket, AckResult result) {
        switch (result) {
            case ACKED ->
                    ticket.answer.acked(
                            ticket.baseOffset, partition.log().term(), ticket.duplicate);
            case TIMED_OUT ->
                    ticket.answer.failed(
                            unknown(ErrorCode.TIMEOUT, "not safe within the time allowed"));
            case TERM_ENDED ->
                    ticket.answer.failed(
                            unknown(ErrorCode.LEADER_CHANGED, "the leader's term ended"));
        }
    }

    private Failure unknown(ErrorCode code, String what) {
        return Failures.builder(code, partition.place() + ": " + what)
                .setOutcome(Outcome.UNKNOWN)
                .build();
    }

    private void scheduleExpiry() {
        if (!expiryScheduled && acks.size() > 0) {
            expiryScheduled = true;
            partition
                    .shard()
                    .schedule(
                            EXPIRY_CHECK_MS,
                            () -> {
                                expiryScheduled = false;
                                acks.expire(partition.shard().nanoTime(), this::answer);
                                scheduleExpiry();
                            });
        }
    }
}
