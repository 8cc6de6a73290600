package io.hadron.server.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Committed;
import io.hadron.client.Consumer;
import io.hadron.client.Delivery;
import io.hadron.client.DeliveryBatch;
import io.hadron.client.HadronClient;
import io.hadron.client.Outcome;
import io.hadron.client.StartAt;
import io.hadron.client.Transaction;
import io.hadron.proto.ErrorCode;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AtomicAcksTest extends SharedNode {
    private static final String SLOW_RETRY = "backoff: {from: 1h, to: 1h}";

    private Transaction locking(String queue, Delivery message) {
        Transaction tx = message.begin();
        until(() -> state(queue).counts().locked() == 1);
        return tx;
    }

    @Test
    void aBatchIsAckedWithItsResults() {
        String in = queue("", "a", "b", "c");
        String out = stream("");
        Consumer consumer = consume(in);
        for (int seen = 0; seen < 3; ) {
            DeliveryBatch batch = consumer.pollBatch(10, SOON);
            try (Transaction tx = batch.begin()) {
                batch.forEach(message -> tx.publish(out, event(text(message))));
                seen += tx.commit().receipts().size();
            }
        }
        assertThat(values(out)).containsExactly("a", "b", "c");
        assertThat(state(in).totals().acked()).isEqualTo(3);
        assertThat(state(in).lag()).isZero();
    }

    @Test
    void aTransactionTakesMoreMessagesThanMayBeInFlight() {
        String in = queue("maxInFlight: 2", "a", "b", "c", "d", "e");
        Consumer consumer = client.subscription(in).group(in).maxInFlight(2).open();
        client.inTransaction(tx -> IntStream.range(0, 5).forEach(_ -> tx.ack(next(consumer))));
        assertThat(state(in).totals().acked()).isEqualTo(5);
    }

    @Test
    void aRollbackIsAFailedAttemptWithBackOff() {
        String in = queue(SLOW_RETRY, "a");
        Delivery message = next(consume(in));
        Transaction tx = locking(in, message);
        assertThat(explain(in, message.offset())).startsWith("LOCKED").contains(tx.id());
        assertThat(state(in).counts().inFlight()).isZero();
        tx.rollback();
        until(() -> explain(in, message.offset()).contains("after 1 attempt, not before"));
    }

    @Test
    void rollbacksEndInADeadLetter() {
        String letters = stream("");
        String in =
                queue(
                        "maxDeliveries: 2, backoff: {from: 1ms, to: 1ms}, deadLetter: " + letters,
                        "poison");
        Consumer consumer = consume(in);
        next(consumer).begin().close();
        locking(in, next(consumer)).close();
        until(() -> values(letters).equals(List.of("poison")));
    }

    @Test
    void aLostClientCostsNoAttempt() {
        String in = queue(SLOW_RETRY + ", maxDeliveries: 1, deadLetter: " + stream(""), "a");
        try (HadronClient lost = connect()) {
            locking(in, next(lost.subscription(in).group(in).open()));
        }
        assertThat(next(consume(in)).attempt()).isEqualTo(1);
    }

    @Test
    void afterARollbackTheHandlersOutcomeCounts() {
        String in = queue(SLOW_RETRY, "ack", "reject");
        client.subscription(in)
                .group(in)
                .parallelism(1)
                .handle(message -> {
                    locking(in, message).rollback();
                    return text(message).equals("ack") ? Outcome.ack() : Outcome.reject("no");
                });
        until(() -> state(in).lag() == 0);
        assertThat(state(in).totals().acked()).isEqualTo(1);
        assertThat(state(in).totals().rejected()).isEqualTo(1);
    }

    @Test
    void aLockOutlivesItsConsumer() {
        String in = queue("", "a");
        Consumer first = consume(in);
        Transaction tx = locking(in, next(first));
        first.close();
        publish(in, "b");
        assertThat(text(next(consume(in)))).isEqualTo("b");
        tx.commit();
        assertThat(state(in).totals().acked()).isEqualTo(1);
    }

    @Test
    void aMessageThatWasTakenAwayRollsTheTransactionBack() {
        String in = queue("", "a");
        String out = stream("");
        Delivery message = next(consume(in));
        client.admin().seek(in, StartAt.first());
        assertRolledBack(
                ErrorCode.STALE_DELIVERY,
                () ->
                        client.inTransaction(tx -> {
                            tx.publish(out, event("result"));
                            tx.ack(message);
                        }));
        assertThat(values(out)).isEmpty();
    }

    @Test
    void onlyTheHolderOfAnUnsettledMessageCanAckIt() {
        Delivery message = next(consume(queue("", "a")));
        try (HadronClient other = connect()) {
            assertRefused(ErrorCode.INVALID_REQUEST, () -> other.begin().ack(message));
        }
        message.begin().commit();
        assertRefused(ErrorCode.INVALID_REQUEST, message::begin);
    }

    @Test
    void aGroupPassesOpenTransactions() {
        String in = queue("");
        Consumer consumer = consume(in);
        Transaction kept = client.begin();
        Transaction dropped = client.begin();
        dropped.publish(in, event("dropped")).offset();
        long offset = kept.publish(in, event("kept")).offset();
        publish(in, "behind");
        Delivery behind = next(consumer);
        assertThat(text(behind)).isEqualTo("behind");
        behind.ackAndWait();
        assertThat(explain(in, offset)).startsWith("UNDECIDED").contains(kept.id());
        assertThat(state(in).counts())
                .isEqualTo(
                        new io.hadron.client.admin.GroupInfo.Counts(
                                2, 0, 0, 0, 2, 0, List.of(dropped.id(), kept.id())));
        dropped.rollback();
        kept.commit();
        Delivery late = next(consumer);
        assertThat(text(late)).isEqualTo("kept");
        assertThat(late.attempt()).isEqualTo(1);
        late.ackAndWait();
        until(() -> state(in).lag() == 0);
        assertThat(state(in).totals().redelivered()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"openTransactions: wait", "maxInFlight: 1"})
    void anOrderedGroupWaits(String spec) {
        String in = queue(spec);
        Consumer consumer = consume(in);
        Transaction tx = client.begin();
        long offset = tx.publish(in, event("first")).offset();
        publish(in, "second");
        Consumer passing = client.subscription(in).group(in + "-passing").createGroup().open();
        assertThat(text(next(passing))).isEqualTo("second");
        assertThat(explain(in, offset + 1)).contains("waits for transaction " + tx.id());
        tx.commit();
        for (String expected : List.of("first", "second")) {
            Delivery message = next(consumer);
            assertThat(text(message)).isEqualTo(expected);
            message.ack();
        }
    }

    @Test
    void anOffsetWithoutARecordIsNotExplainedAsAWaitingMessage() {
        String in = queue("", "first");
        long offset = records(in).getFirst().offset();

        assertThat(explain(in, offset)).startsWith("AHEAD: not handed out yet");
        // The leader's own first batch precedes the record.
        assertThat(explain(in, offset - 1)).startsWith("FINISHED").contains("no record");
        assertThat(explain(in, offset + 1))
                .isEqualTo(
                        "AHEAD: no record has this offset yet: the partition ends at "
                                + (offset + 1));
    }

    @Test
    void lagCountsNeitherMarkersNorDroppedRecords() {
        String in = queue("");
        for (int i = 0; i < 6; i++) {
            try (Transaction tx = client.begin()) {
                tx.publish(in, event("")).offset();
                if (i % 2 == 1) {
                    tx.commit();
                }
            }
        }
        assertThat(values(in)).hasSize(3);
        assertThat(state(in).lag()).isEqualTo(3);
    }

    @Test
    void closingTheClientWaitsForACommitUnderWay() {
        String in = queue("", "a");
        CompletableFuture<Committed> commit;
        try (HadronClient leaving = connect()) {
            commit = next(leaving.subscription(in).group(in).open()).begin().commitAsync();
        }
        assertThat(commit).isCompleted();
        assertThat(state(in).totals().acked()).isEqualTo(1);
    }
}
