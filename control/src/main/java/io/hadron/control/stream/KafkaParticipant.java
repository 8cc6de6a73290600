package io.hadron.control.stream;

import io.hadron.control.log.ReplicaLog;
import io.hadron.core.cluster.planner.TransactionStream;
import io.hadron.core.model.KafkaMarker;
import io.hadron.core.model.ProducerEpoch;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.partition.AppendRefusal;
import io.hadron.core.partition.Memberships;
import io.hadron.core.partition.Memberships.Membership;
import io.hadron.proto.TransactionIds;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.peer.KafkaEnd;
import io.hadron.proto.wire.peer.KafkaTxItems;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The leader of a partition as a participant of Kafka's transactions, during one term: it joins
 * transactions, and appends their markers. Shard thread only.
 */
public final class KafkaParticipant {
    /** A marker that a controller has asked for. */
    private record Order(KafkaMarker marker, long controller) {}

    private final StreamController partition;
    private final StreamClock clock;
    private final TransactionOutbox outbox;
    private final Memberships memberships;
    private final JoinQueue joins;
    private final HeldReports reports;
    private final long inheritedEnd;

    /** The orders that the marker writer has and has not appended, by producer id. */
    private final Map<Long, Order> handedOver = new HashMap<>();

    /** The producers whose marker is appended and not committed. */
    private final Set<Long> appended = new HashSet<>();

    private @Nullable MarkerWriter writer;
    private boolean stopped;

    KafkaParticipant(StreamController partition, StreamServices services) {
        this.partition = partition;
        this.clock = services.clock();
        this.inheritedEnd = partition.transactions().pendingEnd();
        this.outbox =
                new TransactionOutbox(partition.log().group(), partition.shard(), services.post());
        this.memberships = new Memberships(partition.transactions().lastMarkers());
        this.joins = new JoinQueue(partition, memberships, outbox);
        this.reports = new HeldReports(partition, outbox);
    }

    /**
     * Finds out, within five seconds, whether the partition belongs to the producer's transaction.
     */
    public void join(TransactionClaim claim, ProducerEpoch producer, JoinAnswer answer) {
        join(claim, producer, JoinQueue.LONGEST_MS, answer);
    }

    private void join(
            TransactionClaim claim, ProducerEpoch producer, int waitMs, JoinAnswer answer) {
        if (stopped) {
            refuse(answer, AppendRefusal.NOT_LEADER);
        } else if (!mayOwn(claim.transactionalId(), producer)) {
            refuse(answer, AppendRefusal.UNKNOWN_TRANSACTIONAL_ID);
        } else {
            joins.add(claim, producer, waitMs, answer);
        }
    }

    private boolean mayOwn(String transactionalId, ProducerEpoch producer) {
        SchemaObject.StreamInfo stream = partition.metadata().stream(TransactionStream.NAME);
        // This node may not have heard of a new stream yet.
        return TransactionIds.isKafka(producer.id())
                && (stream == null
                        || TransactionIds.controller(producer.id())
                                == TransactionIds.controllerOf(
                                        transactionalId, stream.spec().partitions()));
    }

    private void refuse(JoinAnswer answer, AppendRefusal reason) {
        answer.refused(reason, joins.failure(reason));
    }

    /** Whether the transaction with this number still takes batches here. */
    public boolean isJoined(ProducerEpoch producer, long number) {
        Membership member = memberships.of(producer);
        return !stopped && member != null && member.number() == number;
    }

    /** Passes a batch on when the partition belongs to its transaction, or refuses the batch. */
    void produce(ProduceCall call, Consumer<ProduceCall> admit) {
        long deadline = call.deadlineNanos(partition.shard().nanoTime());
        JoinAnswer answer =
                new JoinAnswer() {
                    @Override
                    public void joined(long number) {
                        admit.accept(call.until(deadline, partition.shard().nanoTime()));
                    }

                    @Override
                    public void refused(AppendRefusal reason, Failure failure) {
                        call.release().run();
                        call.answer().refused(reason, failure);
                    }
                };
        var producer = new ProducerEpoch(call.batch().producerId(), call.batch().producerEpoch());
        TransactionClaim claim = call.answer().claim();
        if (claim != null) {
            join(claim, producer, Math.min(call.timeoutMs(), JoinQueue.LONGEST_MS), answer);
        } else if (memberships.of(producer) != null) {
            admit.accept(call);
        } else {
            refuse(answer, AppendRefusal.NOT_IN_TRANSACTION);
        }
    }

    void received(long controller, KafkaTxItems items) {
        items.getReceiptsList().forEach(reports::received);
        if (partition.transactions().appliedEnd() < inheritedEnd) {
            return; // a marker of an earlier term may make the items late
        }
        items.getJoinedList().forEach(joins::answered);
        ReplicaLog log = partition.log();
        for (KafkaEnd end : items.getEndsList()) {
            if (end.getSoleNode() == 0
                    || (log.isAlone() && log.node().value() == end.getSoleNode())) {
                end(new Order(KafkaEnds.marker(end), controller));
            }
        }
    }

    private void end(Order order) {
        long producerId = order.marker().producer().id();
        // A mirror has no intent, and no offset for a marker.
        if (MirrorWrites.refusal(partition) != null || !memberships.end(order.marker())) {
            confirm(order);
        } else if (!appended.contains(producerId)
                && handedOver.putIfAbsent(producerId, order) == null) {
            if (writer == null) {
                appendMarker(producerId);
            } else {
                writer.write(
                        order.marker(),
                        () ->
                                partition
                                        .shard()
                                        .execute(() -> handedOver.remove(producerId, order)));
            }
        }
    }

    /** Leaves the markers of this term to a writer; null lets the partition append them again. */
    public void writeMarkersThrough(@Nullable MarkerWriter next) {
        writer = next;
    }

    /**
     * Appends the marker that the writer was asked for. Returns its offset, or -1 if none is due.
     */
    public long appendMarker(long producerId) {
        Order order = handedOver.remove(producerId);
        if (order == null || stopped || !partition.log().isServing()) {
            return -1;
        }
        appended.add(producerId);
        return partition
                .transactions()
                .append(
                        order.marker(),
                        clock.wallMs(),
                        () -> {
                            appended.remove(producerId);
                            memberships.committed(order.marker());
                            confirm(order);
                        });
    }

    /** Whether the producer's due marker is a commit that drops open batches of another epoch. */
    boolean commitDropsLeftovers(long producerId) {
        Order order = handedOver.get(producerId);
        return order != null
                && order.marker().commit()
                && partition.intents().openOf(producerId).stream()
                        .anyMatch(open -> open.epoch() != order.marker().producer().epoch());
    }

    private void confirm(Order order) {
        outbox.to(order.controller(), 0)
                .getKafkaBuilder()
                .addEnded(KafkaEnds.message(order.marker()));
    }

    HeldReports reports() {
        return reports;
    }

    void stop() {
        stopped = true;
        joins.stop();
        reports.stop();
    }
}
