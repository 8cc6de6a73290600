package io.hadron.control.stream;

import io.hadron.control.session.Failures;
import io.hadron.core.model.KafkaMarker;
import io.hadron.core.model.ProducerEpoch;
import io.hadron.core.partition.AppendRefusal;
import io.hadron.core.partition.Memberships;
import io.hadron.core.partition.Memberships.Membership;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.peer.KafkaJoin;
import io.hadron.proto.wire.peer.KafkaJoined;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Holds the writes of Kafka's transactional producers, in order, until the controller has confirmed
 * that the partition belongs to their transaction. Held batches keep their share of the node's
 * inbound memory. Lasts for one term.
 */
final class JoinQueue {
    static final int LONGEST_MS = 5_000;
    private static final int REPEAT_MS = 100;

    private record Waiter(
            long ticket,
            TransactionClaim claim,
            ProducerEpoch producer,
            long deadlineNanos,
            JoinAnswer answer) {}

    private final StreamController partition;
    private final Memberships memberships;
    private final TransactionOutbox outbox;
    private final Map<Long, Deque<Waiter>> byProducer = new TreeMap<>();
    private long lastTicket;
    private boolean ticking;

    JoinQueue(StreamController partition, Memberships memberships, TransactionOutbox outbox) {
        this.partition = partition;
        this.memberships = memberships;
        this.outbox = outbox;
    }

    void add(TransactionClaim claim, ProducerEpoch producer, int waitMs, JoinAnswer answer) {
        long deadline = partition.shard().nanoTime() + TimeUnit.MILLISECONDS.toNanos(waitMs);
        Deque<Waiter> queue = byProducer.computeIfAbsent(producer.id(), _ -> new ArrayDeque<>(2));
        queue.add(new Waiter(++lastTicket, claim, producer, deadline, answer));
        if (queue.size() == 1) {
            release(producer.id(), this::admit);
            ask(producer.id());
        }
    }

    void answered(KafkaJoined joined) {
        KafkaJoin join = joined.getJoin();
        ProducerEpoch producer = new ProducerEpoch(join.getProducer(), join.getEpoch());
        if (joined.getNumber() != 0) {
            memberships.joined(
                    new Membership(join.getTransactionalId(), producer, joined.getNumber()));
        }
        if (release(producer.id(), waiter -> admit(waiter) || refuse(waiter, joined))) {
            ask(producer.id());
        }
    }

    /** Removes the first waiters of a producer while they get answers. Returns whether any did. */
    private boolean release(long producerId, Predicate<Waiter> answers) {
        Deque<Waiter> queue = byProducer.get(producerId);
        if (queue == null) {
            return false;
        }
        boolean any = false;
        // A waiter leaves before its answer, which may add a waiter or end the term.
        for (Waiter first; (first = queue.poll()) != null; any = true) {
            if (!answers.test(first)) {
                queue.addFirst(first);
                return any;
            }
        }
        byProducer.remove(producerId, queue);
        return any;
    }

    private boolean admit(Waiter waiter) {
        Membership member = memberships.of(waiter.producer());
        if (member == null || !member.transactionalId().equals(waiter.claim().transactionalId())) {
            return false;
        }
        waiter.answer().joined(member.number());
        return true;
    }

    /**
     * A refusal does not hold for later calls: their producer may have added the partition since.
     */
    private boolean refuse(Waiter waiter, KafkaJoined joined) {
        KafkaJoin join = joined.getJoin();
        if (joined.getNumber() != 0
                || join.getTerm() != partition.log().term()
                || join.getTicket() < waiter.ticket()
                || join.getEpoch() != waiter.producer().epoch()
                || !waiter.claim()
                        .equals(new TransactionClaim(join.getTransactionalId(), join.getAdds()))) {
            return false;
        }
        return refuse(waiter, AppendRefusal.valueOf(joined.getRefusal()));
    }

    private boolean refuse(Waiter waiter, AppendRefusal reason) {
        waiter.answer().refused(reason, failure(reason));
        return true;
    }

    Failure failure(AppendRefusal reason) {
        if (reason == AppendRefusal.NOT_LEADER) {
            return partition.notServing();
        }
        String why =
                switch (reason) {
                    case STALE_PRODUCER_EPOCH ->
                            "the transaction has ended, or a newer producer has its transactional id";
                    case UNKNOWN_TRANSACTIONAL_ID ->
                            "the producer id does not belong to the transactional id";
                    case NOT_IN_TRANSACTION ->
                            "the partition is not part of an open transaction of the producer";
                    case TRANSACTION_ENDING ->
                            "the producer's previous transaction is still ending";
                    default ->
                            "the transaction controller has not confirmed the transaction in time";
                };
        return Failures.refused(reason, partition.place() + ": " + why);
    }

    private void ask(long producerId) {
        Deque<Waiter> queue = byProducer.get(producerId);
        Waiter first = queue == null ? null : queue.peek();
        if (first == null) {
            return;
        }
        String name = first.claim().transactionalId();
        KafkaJoin.Builder join =
                KafkaJoin.newBuilder()
                        .setTransactionalId(name)
                        .setProducer(producerId)
                        .setEpoch(first.producer().epoch())
                        .setAdds(first.claim().adds())
                        .setTerm(partition.log().term())
                        .setTicket(lastTicket)
                        .setMetadataVersion(partition.metadata().version());
        KafkaMarker last = partition.transactions().lastMarkers().of(producerId);
        if (last != null) {
            join.setLast(KafkaEnds.message(last));
        }
        KafkaJoin built = join.build();
        outbox.toController(
                producerId,
                built.getSerializedSize(),
                message -> message.getKafkaBuilder().addJoins(built));
        if (!ticking) {
            ticking = true;
            long askedUpTo = lastTicket;
            partition.shard().schedule(REPEAT_MS, () -> tick(askedUpTo));
        }
    }

    private void tick(long askedUpTo) {
        long now = partition.shard().nanoTime();
        for (Waiter first : byProducer.values().stream().map(Deque::element).toList()) {
            if (first.deadlineNanos() - now <= 0) {
                // All go together: a later batch would be out of order.
                release(
                        first.producer().id(),
                        waiter -> refuse(waiter, AppendRefusal.BACKPRESSURE));
            } else if (first.ticket() <= askedUpTo) {
                ask(first.producer().id());
            }
        }
        ticking = !byProducer.isEmpty();
        if (ticking) {
            long upTo = lastTicket;
            partition.shard().schedule(REPEAT_MS, () -> tick(upTo));
        }
    }

    void stop() {
        for (long producerId : List.copyOf(byProducer.keySet())) {
            release(producerId, waiter -> refuse(waiter, AppendRefusal.NOT_LEADER));
        }
    }
}
