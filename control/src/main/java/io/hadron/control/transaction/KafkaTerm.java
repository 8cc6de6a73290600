package io.hadron.control.transaction;

import io.hadron.control.session.Reply;
import io.hadron.control.shard.ShardTimer;
import io.hadron.control.stream.KafkaEnds;
import io.hadron.control.stream.StreamController;
import io.hadron.control.stream.StreamServices;
import io.hadron.control.stream.TransactionOutbox;
import io.hadron.core.machine.InvariantViolation;
import io.hadron.core.model.ProducerEpoch;
import io.hadron.core.partition.AppendRefusal;
import io.hadron.core.transaction.kafka.KafkaEffect;
import io.hadron.core.transaction.kafka.KafkaMachine;
import io.hadron.core.transaction.kafka.KafkaOutcome;
import io.hadron.core.transaction.kafka.KafkaRequest;
import io.hadron.core.transaction.kafka.PartitionSet;
import io.hadron.core.transaction.kafka.ProducerRow;
import io.hadron.core.transaction.kafka.RowWrite;
import io.hadron.proto.TransactionIds;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.peer.KafkaHeld;
import io.hadron.proto.wire.peer.KafkaJoin;
import io.hadron.proto.wire.peer.KafkaJoined;
import io.hadron.proto.wire.peer.KafkaTxItems;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Drives the {@link KafkaMachine} of one term: carries out its effects, and feeds it messages and
 * time.
 */
final class KafkaTerm {
    private static final Logger LOG = LoggerFactory.getLogger(KafkaTerm.class);
    private static final int EXPIRY_CHECK_MS = 60_000;

    /** Bounds the requests that wait while the log does not commit. */
    private static final int MOST_WAITING_BYTES = 4 << 20;

    private static final int CALL_BYTES = 400;

    /** The figures of the last tick. */
    record Figures(int ids, int open, long oldestMs, int stuck) {}

    private record Waiting(Reply<KafkaOutcome> reply, int bytes) {}

    private final StreamController partition;
    private final StreamServices services;
    private final TransactionOutbox outbox;
    private final Map<Long, Waiting> calls = new LinkedHashMap<>();
    private final Set<Reply<?>> reads = new LinkedHashSet<>();
    private final KafkaMachine machine;
    private long lastCall;
    private int waitingBytes;
    private @Nullable ShardTimer timer;
    private boolean busy;
    private boolean stopped;
    private volatile Figures figures = new Figures(0, 0, 0, 0);

    KafkaTerm(StreamController partition, StreamServices services) {
        this.partition = partition;
        this.services = services;
        this.outbox =
                new TransactionOutbox(partition.log().group(), partition.shard(), services.post());
        this.machine =
                new KafkaMachine(
                        partition.transactions().kafkaRows(),
                        partition.log().term(),
                        new NodeSurroundings(partition, services.clock()),
                        this::perform);
        if (machine.idCount() > 0) {
            tickSoon();
        }
    }

    void request(KafkaRequest request, Reply<KafkaOutcome> reply) {
        if (waitingBytes > MOST_WAITING_BYTES) {
            reply.answer(KafkaOutcome.Refused.BUSY);
            return;
        }
        Waiting waiting = new Waiting(reply, CALL_BYTES + 2 * request.transactionalId().length());
        waitingBytes += waiting.bytes();
        calls.put(++lastCall, waiting);
        step(() -> machine.request(lastCall, request));
    }

    /**
     * Runs an answer once the state so far is committed, or fails the reply if the term ends first.
     */
    void afterCommit(Reply<?> reply, Runnable answer) {
        reads.add(reply);
        step(() ->
                machine.afterCommit(() -> {
                    if (reads.remove(reply)) {
                        answer.run();
                    }
                }));
    }

    void holdCommits(boolean held) {
        step(() -> machine.holdCommits(held));
    }

    void received(long group, KafkaTxItems items) {
        step(() -> {
            items.getEndedList().forEach(end -> machine.confirmed(group, KafkaEnds.marker(end)));
            for (KafkaHeld held : items.getHeldList()) {
                machine.held(
                        group,
                        new ProducerEpoch(held.getProducer(), held.getEpoch()),
                        held.getFirstOffset(),
                        held.getRecords());
                if (held.getWantsReceipt()) {
                    outbox.to(group, 0).getKafkaBuilder().addReceipts(held.getProducer());
                }
            }
        });
        items.getJoinsList().forEach(join -> join(group, join));
    }

    private void join(long group, KafkaJoin join) {
        var request =
                new KafkaRequest.Join(
                        join.getTransactionalId(),
                        new ProducerEpoch(join.getProducer(), join.getEpoch()),
                        new PartitionSet(List.of(group), join.getMetadataVersion()),
                        join.getAdds(),
                        join.hasLast() ? KafkaEnds.marker(join.getLast()) : null);
        // After the end of the term, the partition asks the next leader.
        request(request, Reply.of(outcome -> joined(group, join, outcome), _ -> {}));
    }

    private void joined(long group, KafkaJoin join, KafkaOutcome outcome) {
        KafkaJoined.Builder joined = KafkaJoined.newBuilder().setJoin(join);
        switch (outcome) {
            case KafkaOutcome.Granted granted -> joined.setNumber(granted.number());
            case KafkaOutcome.Refused refused -> joined.setRefusal(refusal(refused).name());
        }
        outbox.to(group, join.getSerializedSize()).getKafkaBuilder().addJoined(joined);
    }

    private static AppendRefusal refusal(KafkaOutcome.Refused refused) {
        return switch (refused) {
            case UNKNOWN_PRODUCER -> AppendRefusal.UNKNOWN_TRANSACTIONAL_ID;
            case FENCED -> AppendRefusal.STALE_PRODUCER_EPOCH;
            case WRONG_STATE -> AppendRefusal.NOT_IN_TRANSACTION;
            case BUSY, FULL -> AppendRefusal.TRANSACTION_ENDING;
        };
    }

    private void perform(KafkaEffect effect) {
        switch (effect) {
            case KafkaEffect.WriteDue() -> partition.shard().atTurnEnd(this::write);
            case KafkaEffect.Respond(long call, KafkaOutcome outcome) -> {
                Waiting waiting = Objects.requireNonNull(calls.remove(call));
                waitingBytes -= waiting.bytes();
                waiting.reply().answer(outcome);
            }
            case KafkaEffect.SendMarker send -> send(send, 0);
            case KafkaEffect.Decided(ProducerRow row, KafkaEffect.Cause cause) ->
                    decided(row, cause);
        }
    }

    private void send(KafkaEffect.SendMarker send, int soleNode) {
        outbox.to(send.group(), 0)
                .getKafkaBuilder()
                .addEnds(KafkaEnds.message(send.marker()).setSoleNode(soleNode));
    }

    private void write() {
        if (stopped || !partition.log().isServing()) {
            return;
        }
        RowWrite write = machine.takeWrite();
        partition
                .transactions()
                .append(write.changes(), services.clock().wallMs(), () -> step(machine::committed));
        if (partition.log().isAlone() && !write.markers().isEmpty()) {
            // The store keeps the order of writes, so outcome and markers can share a sync.
            int node = partition.log().node().value();
            partition
                    .shard()
                    .whenQueued(() -> write.markers().forEach(marker -> send(marker, node)));
        }
    }

    private void decided(ProducerRow row, KafkaEffect.Cause cause) {
        if (Objects.requireNonNull(row.last()).marker().commit()) {
            services.traffic().transactionCommitted(0, 0, 0, 0); // Produce has counted the records
        } else if (cause != KafkaEffect.Cause.EXPIRY) {
            services.traffic().transactionRolledBack();
        }
        String why =
                switch (cause) {
                    case CLIENT, NEW_EPOCH, EXPIRY -> null;
                    case TIMEOUT ->
                            "it was open for longer than its transaction.timeout.ms, "
                                    + row.timeoutMs();
                    case OPERATOR -> "an operator aborted it";
                    case LOST_STATE -> "a forced recovery has lost the state of its producer";
                };
        if (why != null) {
            LOG.info(
                    "transaction {} of {} is rolled back: {}",
                    TransactionIds.text(row.producer().id()),
                    KafkaDesk.client(row),
                    why);
        }
    }

    /** A defect stops this controller, and not the other control groups of the shard. */
    private void step(Runnable input) {
        if (stopped) {
            return;
        }
        try {
            input.run();
        } catch (InvariantViolation e) {
            partition.log().defect(e);
        }
        tickSoon();
    }

    private void tickSoon() {
        if (!busy) {
            busy = true;
            tickIn(KafkaMachine.TICK_MS);
        }
    }

    private void tickIn(int delayMs) {
        if (timer != null) {
            timer.cancel();
        }
        timer = partition.shard().schedule(delayMs, this::tick);
    }

    private void tick() {
        timer = null;
        if (stopped) {
            return;
        }
        step(machine::tick);
        long wallMs = services.clock().wallMs();
        LongSummaryStatistics ages =
                machine.unfinished().stream()
                        .filter(ProducerRow::isOpen)
                        .mapToLong(row -> wallMs - row.startMs())
                        .summaryStatistics();
        figures =
                new Figures(
                        machine.idCount(),
                        (int) ages.getCount(),
                        Math.max(0, ages.getMax()),
                        machine.stuck());
        busy = machine.isBusy();
        tickIn(busy ? KafkaMachine.TICK_MS : EXPIRY_CHECK_MS);
    }

    /** Ends the term. The next leader continues the transactions. */
    void stop(Failure failure) {
        stopped = true;
        if (timer != null) {
            timer.cancel();
        }
        calls.values().forEach(waiting -> waiting.reply().fail(failure));
        calls.clear();
        reads.forEach(reply -> reply.fail(failure));
        reads.clear();
    }

    KafkaMachine machine() {
        return machine;
    }

    /** Thread-safe. */
    Figures figures() {
        return figures;
    }
}
