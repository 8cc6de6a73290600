package io.hadron.testkit;

import static io.hadron.testkit.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Consumer;
import io.hadron.client.Delivery;
import io.hadron.client.DeliveryBatch;
import io.hadron.client.Event;
import io.hadron.client.HadronException;
import io.hadron.client.Transaction;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.TransactionLimits;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class FailingBatchesTest extends LocalTest {
    private static final Duration SOON = Duration.ofSeconds(30);
    private static final Event EVENT = Event.record(null, "v");

    private Consumer open(String fields) {
        hadron.applyYaml("{kind: Group, metadata: {name: g}, spec: {stream: in" + fields + "}}");
        return hadron.subscription("in").group("g").open();
    }

    private DeliveryBatch three(Consumer consumer) {
        try (Transaction tx = hadron.begin()) {
            List.of("a", "bad", "c").forEach(value -> tx.publish("in", Event.record(null, value)));
            tx.commit();
        }
        DeliveryBatch batch = consumer.pollBatch(10, SOON);
        assertThat(batch.size()).isEqualTo(3);
        return batch;
    }

    private DeliveryBatch next(Consumer consumer) {
        return await().until(
                        () -> {
                            hadron.advance(Duration.ofSeconds(1));
                            return consumer.pollBatch(10, Duration.ofMillis(50));
                        },
                        batch -> !batch.isEmpty());
    }

    private static void copy(DeliveryBatch batch) {
        try (Transaction tx = batch.begin()) {
            batch.forEach(message ->
                    tx.publish(
                            message.valueText().equals("bad") ? "missing" : "out",
                            Event.record(null, message.valueText())));
            tx.commit();
        } catch (HadronException e) {
            assertThat(e.code()).isEqualTo(ErrorCode.UNKNOWN_STREAM);
        }
    }

    @Test
    void onlyTheBadMessageBecomesADeadLetter() {
        Consumer consumer = open(", maxDeliveries: 1, deadLetter: letters");
        copy(three(consumer));
        for (int i = 0; i < 3; i++) {
            copy(next(consumer));
        }
        await().untilAsserted(() -> assertThat(values("letters")).containsExactly("bad"));
        assertThat(values("out")).containsExactlyInAnyOrder("a", "c");
    }

    @Test
    void anExpiredBatchOfSeveralPartitionsMakesNoDeadLetters() {
        hadron.patience(Duration.ZERO)
                .applyYaml(
                        "{kind: Group, metadata: {name: g}, spec: {stream: out, maxDeliveries: 1, deadLetter: letters}}");
        hadron.publish("out", EVENT.partition(0));
        hadron.publish("out", EVENT.partition(1));
        Consumer consumer = hadron.subscription("out").group("g").open();
        List<Delivery> both = List.of(consumer.poll(SOON), consumer.poll(SOON));
        try (Transaction tx = hadron.begin(Duration.ofMinutes(1))) {
            both.forEach(tx::ack);
            tx.publish("in", EVENT).offset();
            hadron.advance(Duration.ofSeconds(61));
        }
        assertThat(values("letters")).isEmpty();
        assertThat(consumer.poll(SOON).attempt()).isEqualTo(2);
    }

    @Test
    void messagesOfALostMemberStayABatch() {
        try (Consumer first = open("")) {
            three(first);
        }
        assertThat(next(open("")).size()).isEqualTo(3);
    }

    @Test
    void ackAllDoesNotOutliveAFailedTransaction() {
        Consumer consumer = open("");
        DeliveryBatch batch = three(consumer);
        assertFails(
                ErrorCode.UNKNOWN_STREAM,
                () ->
                        hadron.inTransaction(tx -> {
                            tx.ack(batch);
                            tx.publish("missing", EVENT);
                        }));
        assertThat(batch.ackAllAsync()).isCompletedExceptionally();
        assertThat(next(consumer).deliveries().getFirst().attempt()).isEqualTo(2);
    }

    @Test
    void messagesWithoutRoomInTheTransactionComeAgain() {
        Consumer consumer = open("");
        DeliveryBatch batch = three(consumer);
        try (Transaction tx = hadron.begin()) {
            for (int i = 0; i < TransactionLimits.MESSAGES; i++) {
                tx.publish("out", EVENT);
            }
            assertFails(ErrorCode.TRANSACTION_TOO_LARGE, () -> tx.ack(batch));
        }
        assertThat(next(consumer).deliveries().getFirst().attempt()).isEqualTo(2);
    }
}
