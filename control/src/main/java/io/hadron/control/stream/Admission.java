package io.hadron.control.stream;

import io.hadron.control.log.ReplicaLog;
import io.hadron.control.session.Failures;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.partition.AckLevel;
import io.hadron.core.partition.AckResult;
import io.hadron.core.partition.AckTracker;
import io.hadron.core.partition.AppendOutcome;
import io.hadron.core.partition.AppendRefusal;
import io.hadron.core.partition.BatchInfo;
import io.hadron.core.partition.Intent;
import io.hadron.core.partition.PartitionMachine;
import io.hadron.core.partition.ids.BatchIds;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.Outcome;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes the batches of producers into a partition, and answers each when it is as safe as it asked
 * for.
 */
final class Admission {
    private static final Logger LOG = LoggerFactory.getLogger(Admission.class);
    private static final int EXPIRY_CHECK_MS = 50;

    /** Bounds the memory for open intents, at about 300 bytes each. */
    static final int MAX_OPEN_INTENTS = 100_000;

    /**
     * An answer that waits for the log. If it has verdicts, it reports them instead of an offset.
     */
    private record Ticket(
            ProduceAnswer answer, long baseOffset, boolean duplicate, @Nullable Failure verdicts) {}

    private final StreamController partition;
    private final PartitionMachine machine;
    private final StreamClock clock;
    private final AckTracker<Ticket> acks = new AckTracker<>();
    private boolean expiryScheduled;

    /** See {@link StreamController#onAppend}. */
    Runnable onAppend = () -> {};

    Admission(StreamController partition, PartitionMachine machine, StreamClock clock) {
        this.partition = partition;
        this.machine = machine;
        this.clock = clock;
        machine.noteNextProducerId(partition.metadata().nextProducerId());
    }

    void admit(ProduceCall call) {
        Failure readOnly = partition.isServing() ? MirrorWrites.refusal(partition) : null;
        if (readOnly != null) {
            call.release().run();
            call.answer().failed(readOnly);
            return;
        }
        KafkaParticipant kafka;
        try {
            kafka = call.batch().isKafkaIntent() ? partition.kafka() : null;
        } catch (RuntimeException e) {
            tripped(call, e);
            return;
        }
        if (kafka == null) {
            admitNow(call);
            return;
        }
        try {
            kafka.produce(call, this::admitNow);
        } catch (RuntimeException e) {
            // The log or the queue of joins may own the batch already.
            partition.log().defect(e);
        }
    }

    /** Any other request could trigger the defect again, so the group stops. */
    private void tripped(ProduceCall call, RuntimeException e) {
        call.release().run();
        call.answer()
                .failed(
                        Failures.of(
                                ErrorCode.INTERNAL,
                                partition.place() + ": the batch caused an internal error: " + e));
        partition.log().defect(e);
    }

    private void admitNow(ProduceCall call) {
        ProduceCall stamped;
        try {
            stamped = ArrivalTimes.stamp(partition, call);
        } catch (RuntimeException e) {
            tripped(call, e);
            return;
        }
        admitStamped(stamped);
    }

    private void admitStamped(ProduceCall call) {
        ReplicaLog log = partition.log();
        PartitionQuota quota = partition.quota();
        Failure overQuota;
        AppendOutcome outcome;
        IdState known = partition.isServing() ? partition.ids() : null;
        try {
            BatchIds ids = null;
            if (known != null) {
                ids = known.idsOf(BatchView.of(call.payload().bytes(), 0));
                List<BatchIds.Verdict> verdicts = ids.judge(known.index());
                if (!verdicts.isEmpty()) {
                    leaveOut(call, verdicts, new IdRefusals(partition, known));
                    return;
                }
            }
            Failure full = partition.isServing() ? partition.heap().refusal(call.batch()) : null;
            if (full != null) {
                call.release().run();
                call.answer().refused(AppendRefusal.BACKPRESSURE, full);
                return;
            }
            overQuota = quota == null ? null : quota.refusal(call);
            machine.setOverQuota(overQuota != null);
            outcome = judge(call);
            machine.setOverQuota(false);
            if (known != null
                    && ids != null
                    && outcome instanceof AppendOutcome.Appended appended) {
                ids.addTo(known.index(), appended.baseOffset(), clock.wallMs());
            }
        } catch (RuntimeException e) {
            tripped(call, e);
            return;
        }
        switch (outcome) {
            case AppendOutcome.Appended appended -> {
                log.append(call.payload(), call.batch().count(), call.release());
                onAppend.run();
                ArrivalTimes.reportNew(partition, call);
                if (quota != null) {
                    quota.appended(call.batch().sizeBytes());
                }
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
                partition.heap().count();
            }
            case AppendOutcome.Duplicate first -> {
                ArrivalTimes.reportRepeated(partition, call, first.baseOffset());
                await(call, first.baseOffset(), first.lastOffset(), true);
                call.release().run();
            }
            case AppendOutcome.NotAppended refused -> {
                call.release().run();
                call.answer().refused(refused.reason(), failure(refused, overQuota));
            }
        }
    }

    private Failure failure(AppendOutcome.NotAppended refused, @Nullable Failure overQuota) {
        if (refused.reason() == AppendRefusal.NOT_LEADER) {
            return partition.notServing();
        }
        return refused.reason() == AppendRefusal.DISK_FULL && overQuota != null
                ? overQuota
                : Failures.refused(refused.reason(), partition.place() + ": " + refused.detail());
    }

    /**
     * Answers a batch whose ids keep it out of the log. A duplicate is confirmed only when the
     * first record is as safe as the call asks for.
     */
    private void leaveOut(ProduceCall call, List<BatchIds.Verdict> verdicts, IdRefusals refusals) {
        long last = -1;
        for (BatchIds.Verdict verdict : verdicts) {
            if (verdict instanceof BatchIds.Verdict.Stored stored) {
                last = Math.max(last, stored.offset());
            }
        }
        Failure held = refusals.held(call.batch(), verdicts);
        if (held != null || last < 0) {
            call.answer().failed(held != null ? held : refusals.of(verdicts));
        } else if (call.batch().transactional() && call.batch().count() == 1) {
            await(call, last, last, true);
        } else {
            await(call, last, new Ticket(call.answer(), last, true, refusals.of(verdicts)));
        }
        call.release().run();
    }

    private void hold(ProduceCall call, long base, long last) {
        BatchInfo batch = call.batch();
        partition
                .participant()
                .appended(new Intent(batch.producerId(), base, last + 1, batch.producerEpoch()));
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
        long end = partition.log().endOffset();
        AppendOutcome outcome =
                machine.admit(
                        call.batch(), call.isMisplaced(partition.spec()), end, clock.millis());
        if (outcome instanceof AppendOutcome.NotAppended refused
                && refused.reason() == AppendRefusal.UNKNOWN_PRODUCER
                && partition.metadata().featureLevel() >= FeatureLevel.FROM_KAFKA) {
            machine.noteNextProducerId(partition.metadata().nextProducerId());
            outcome =
                    machine.admitResumed(
                            call.batch(),
                            call.answer().resumption(),
                            partition.log().term(),
                            end,
                            clock.millis());
        }
        // Outputs and dead letters cannot begin a new sequence, and are not written again.
        if (outcome instanceof AppendOutcome.Duplicate first
                && !call.answer().followsCommitted()
                && partition.losses().hasLost(first.baseOffset())) {
            return new AppendOutcome.NotAppended(
                    AppendRefusal.OUT_OF_ORDER_SEQUENCE,
                    "a forced recovery has lost the first copy of this batch; publish it again");
        }
        if (call.answer().followsCommitted() && machine.isGap(call.batch(), outcome)) {
            outcome = machine.admitAfterGap(call.batch(), end, clock.millis());
            if (outcome instanceof AppendOutcome.Appended) {
                LOG.warn(
                        "{} has lost outputs or dead letters that it had acknowledged; later ones follow from offset {} on. hadron cluster audit lists the losses",
                        partition.place(),
                        end);
            }
        }
        return outcome;
    }

    private void await(ProduceCall call, long base, long last, boolean duplicate) {
        await(call, last, new Ticket(call.answer(), base, duplicate, null));
    }

    private void await(ProduceCall call, long last, Ticket ticket) {
        acks.await(
                call.acks(),
                last + 1,
                call.deadlineNanos(partition.shard().nanoTime()),
                ticket,
                this::answer);
        scheduleExpiry();
    }

    /** Answers when the log is committed up to an offset. */
    void awaitCommit(long end, int timeoutMs, ProduceAnswer answer) {
        Ticket ticket = new Ticket(answer, end, false, null);

        long deadline = partition.shard().nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        acks.await(AckLevel.MAJORITY, end, deadline, ticket, this::answer);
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
            case ACKED -> {
                if (ticket.verdicts != null) {
                    ticket.answer.failed(ticket.verdicts);
                } else {
                    ticket.answer.acked(
                            ticket.baseOffset, partition.log().term(), ticket.duplicate);
                }
            }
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
