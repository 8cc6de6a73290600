package io.hadron.client;

import static io.hadron.client.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.fake.FakeBroker;
import io.hadron.client.fake.OnProduce;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.Failure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** When the leader changes, callers notice only a delay. */
@Timeout(120)
class FailoverTest {
    private static final String STREAM = "shop/one";

    /** So long that a faster reaction can only come from a signal, not from the heartbeat timer. */
    private static final int NO_HEARTBEAT_MS = 60_000;

    private FakeBroker first;
    private FakeBroker second;
    private FakeBroker third;
    private HadronClient client;

    @BeforeEach
    void start() {
        first =
                new FakeBroker()
                        .stream(STREAM, 1).stream("shop/orders", 6).group(STREAM, "billing");
        second = new FakeBroker("n2", first);
        third = new FakeBroker("n3", first);
        for (FakeBroker broker : List.of(first, second, third)) {
            broker.heartbeatMs = NO_HEARTBEAT_MS;
        }
        client = HadronClient.connect(first.url());
    }

    @AfterEach
    void stop() {
        client.close();
        first.close();
        second.close();
        third.close();
    }

    private Publisher publisher() {
        return client.publisher(STREAM, PublisherOptions.defaults().withBatchBytes(1 << 10));
    }

    private static List<CompletableFuture<Receipt>> publish(Publisher to, int from, int until) {
        List<CompletableFuture<Receipt>> receipts = new ArrayList<>();
        for (int i = from; i < until; i++) {
            receipts.add(to.publishAsync(Event.record(null, Integer.toString(i))));
        }
        return receipts;
    }

    private static List<String> numbers(int until) {
        return IntStream.range(0, until).mapToObj(Integer::toString).toList();
    }

    private static void awaitAll(List<CompletableFuture<Receipt>> receipts) {
        CompletableFuture.allOf(receipts.toArray(new CompletableFuture<?>[0])).join();
    }

    @Test
    void aKilledLeaderIsLatency() {
        Publisher publisher = publisher();
        awaitAll(publish(publisher, 0, 10));
        first.onProduce =
                batch -> batch.sequence() % 3 == 0 ? OnProduce.APPLY_IN_SILENCE : OnProduce.IGNORE;
        List<CompletableFuture<Receipt>> inFlight = publish(publisher, 10, 1_000);
        await().until(() -> first.produceRequests.get() > 3);
        first.kill();
        await().until(() -> second.watches.get() + third.watches.get() > 0);
        second.lead(STREAM, 0, "n2", true);
        second.lead(STREAM, 0, "n2", false);
        awaitAll(inFlight);
        assertThat(first.values(STREAM, 0)).isEqualTo(numbers(1_000));
        assertThat(second.connections.get() + third.connections.get()).isLessThan(6);
    }

    @Test
    void aLeaderThatMovesAwayIsLatency() {
        Publisher publisher = publisher();
        for (int round = 0; round < 20; round++) {
            List<CompletableFuture<Receipt>> receipts =
                    publish(publisher, round * 100, round * 100 + 50);
            first.lead(STREAM, 0, "n" + (1 + round % 3), round % 2 == 0);
            receipts.addAll(publish(publisher, round * 100 + 50, round * 100 + 100));
            first.lead(STREAM, 0, "n" + (1 + round % 3), false);
            awaitAll(receipts);
        }
        assertThat(first.values(STREAM, 0)).isEqualTo(numbers(2_000));
    }

    @Test
    void aLeaderThatIsNotReadyIsAskedAgainAfterALongWait() {
        Publisher publisher = publisher();
        awaitAll(publish(publisher, 0, 10));
        second.lead(STREAM, 0, "n2", true);
        List<CompletableFuture<Receipt>> early = publish(publisher, 10, 11);
        await().until(() -> second.produceRequests.get() > 1);
        second.lead(STREAM, 0, "n2", false);
        awaitAll(early);
        assertThat(second.produceRequests)
                .as("the waits between refusals double")
                .hasValueBetween(3, 9);
        assertThat(first.values(STREAM, 0)).isEqualTo(numbers(11));
    }

    @Test
    void whoeverCouldLeadNextIsConnectedAlready() {
        Publisher publisher = publisher();
        awaitAll(publish(publisher, 0, 10));
        await().until(() -> second.connections.get() == 1 && third.connections.get() == 1);
        second.kill();
        second.restart();
        await().until(() -> second.connections.get() == 2);
        second.lead(STREAM, 0, "n2", false);
        awaitAll(publish(publisher, 10, 20));
        assertThat(second.connections).hasValue(2);
        assertThat(first.values(STREAM, 0)).isEqualTo(numbers(20));
    }

    /** A leader that is not ready keeps the batches it received, but gets no further records. */
    @Test
    void recordsWithoutKeyGoWhereTheyAreTaken() {
        String orders = "shop/orders";
        Publisher publisher =
                client.publisher(orders, PublisherOptions.defaults().withBatchBytes(1 << 10));
        awaitAll(publish(publisher, 0, 2_000));
        second.onProduce = batch -> OnProduce.IGNORE;
        second.lead(orders, 2, "n2", true);
        List<CompletableFuture<Receipt>> held = new ArrayList<>();
        await().until(() -> {
            held.addAll(publish(publisher, 0, 100));
            return second.produceRequests.get() > 0;
        });
        for (int i = 0; i < 2_000; i++) {
            Receipt receipt = publisher.publish(Event.record(null, "x"));
            assertThat(receipt.partition()).isNotEqualTo(2);
        }
        second.onProduce = batch -> OnProduce.APPLY;
        second.lead(orders, 2, "n2", false);
        second.hangUp();
        awaitAll(held);
        int[] spread = new int[6];
        for (int i = 0; i < 600; i++) {
            spread[publisher.publish(Event.record(null, "x")).partition()]++;
        }
        assertThat(spread).as("records per partition").containsOnly(100);
    }

    @Test
    void aLeaderThatFellSilentIsLeftWhenAnotherIsNamed() {
        Publisher publisher = publisher();
        second.lead(STREAM, 0, "n2", false);
        awaitAll(publish(publisher, 0, 10));
        second.silent = true;
        List<CompletableFuture<Receipt>> receipts = publish(publisher, 10, 100);
        first.lead(STREAM, 0, "n3", false);
        awaitAll(receipts);
        assertThat(first.values(STREAM, 0)).isEqualTo(numbers(100));
    }

    @Test
    void aLeaderThatFellSilentIsLeftForAStandInOfTheSameTerm() {
        second.heartbeatMs = 10 * NO_HEARTBEAT_MS;
        second.lead(STREAM, 0, "n2", false);
        Publisher publisher = publisher();
        awaitAll(publish(publisher, 0, 10));
        second.silent = true;
        List<CompletableFuture<Receipt>> receipts = publish(publisher, 10, 100);
        first.standIn(STREAM, 0, "n3");
        awaitAll(receipts);
        assertThat(first.values(STREAM, 0)).isEqualTo(numbers(100));
    }

    @Test
    void anEntryNodeThatFellSilentIsNotWaitedFor() {
        Publisher publisher = publisher();
        awaitAll(publish(publisher, 0, 10));
        first.silent = true;
        second.lead(STREAM, 0, "n2", false);
        awaitAll(publish(publisher, 10, 100));
        assertThat(second.values(STREAM, 0)).isEqualTo(numbers(100));
    }

    @Test
    void aLeaderThatServesLaterIsUsedAsSoonAsItDoes() {
        Publisher publisher = publisher();
        awaitAll(publish(publisher, 0, 1));
        first.lead(STREAM, 0, "n2", true);
        CompletableFuture<Receipt> receipt = publish(publisher, 1, 2).get(0);
        assertThat(receipt).isNotCompleted();
        // Polling cannot tell the client that the leader serves.
        for (FakeBroker broker : List.of(first, second, third)) {
            broker.refuse = method -> method == Method.METADATA ? ErrorCode.UNAVAILABLE : null;
        }
        first.lead(STREAM, 0, "n2", false);
        receipt.join();
        // The client may have tried this node once before it was ready.
        assertThat(second.produceRequests.get()).isBetween(1, 2);
    }

    @Test
    void aNodeThatIsCutOffIsNotBelievedForLong() {
        Publisher publisher = publisher();
        awaitAll(publish(publisher, 0, 10));
        first.deaf = true;
        first.hints = false;
        second.lead(STREAM, 0, "n2", false);
        awaitAll(publish(publisher, 10, 100));
        assertThat(first.values(STREAM, 0)).isEqualTo(numbers(100));
    }

    @Test
    void metadataComeFromAnotherNodeOnceTheFirstReportsThatItIsCutOff() {
        first.heartbeatMs = 500; // the report comes with the answer to a ping
        first.deaf = true;
        second.lead(STREAM, 0, "n2", false);
        try (HadronClient admin = HadronClient.connect(first.url())) {
            assertThat(leader(admin)).isEqualTo("n1");

            first.trouble =
                    Failure.newBuilder().setCode(ErrorCode.NOT_ENOUGH_REPLICAS.number()).build();

            // A busy connection needs no pings.
            await().pollInterval(Duration.ofMillis(600)).until(() -> leader(admin).equals("n2"));
        }
    }

    /** A consumer that only waits would not notice that its leader is outdated. */
    @Test
    void aWatchLeavesANodeThatReportsThatItIsCutOff() {
        awaitAll(publish(publisher(), 0, 1));
        await().until(() -> first.watches.get() > 0 && second.connections.get() > 0);
        assertThat(second.watches.get() + third.watches.get()).isZero();

        first.trouble =
                Failure.newBuilder().setCode(ErrorCode.NOT_ENOUGH_REPLICAS.number()).build();

        await().until(() -> second.watches.get() + third.watches.get() > 0);
    }

    private static String leader(HadronClient asked) {
        return asked.admin().metadata(List.of(STREAM)).get(0).partitions().get(0).leader();
    }

    /** The node accepts batches but answers none, and does not know that another node leads. */
    @Test
    void aNodeThatReachesNoOthersSendsItsClientsAway() {
        Publisher publisher = publisher();
        awaitAll(publish(publisher, 0, 10));
        first.deaf = true;
        first.onProduce = batch -> OnProduce.IGNORE;
        int taken = first.produceRequests.get();
        List<CompletableFuture<Receipt>> held = publish(publisher, 10, 100);
        await().until(() -> first.produceRequests.get() > taken);
        second.lead(STREAM, 0, "n2", false);
        first.sendAway();
        awaitAll(held);
        assertThat(first.values(STREAM, 0)).isEqualTo(numbers(100));
    }

    @Test
    void aRefusalThatNamesTheLeaderIsEnough() {
        Publisher publisher = publisher();
        awaitAll(publish(publisher, 0, 10));
        // The metadata of all nodes stays old, so only the refusal names the new leader.
        for (FakeBroker broker : List.of(first, second, third)) {
            broker.deaf = true;
        }
        second.lead(STREAM, 0, "n2", false);
        awaitAll(publish(publisher, 10, 100));
        assertThat(first.values(STREAM, 0)).isEqualTo(numbers(100));
    }

    @Test
    void anotherNodeTakesOverAsEntryPoint() {
        Publisher orders = client.publisher("shop/orders");
        orders.publish(Event.record("k", "v"));
        for (int i = 0; i < 6; i++) {
            second.lead("shop/orders", i, "n2", false);
        }
        orders.publish(Event.record("k", "v"));
        first.kill();
        client.publisher("shop/orders").publish(Event.record("k", "v"));
        assertThat(client.admin().metadata(List.of("shop/orders")).get(0).partitions()).hasSize(6);
    }

    @Test
    void readersGoOnWhereTheyWere() {
        Publisher publisher = publisher();
        try (Reader reader = client.reader(STREAM).open()) {
            for (int round = 0; round < 10; round++) {
                awaitAll(publish(publisher, round * 10, round * 10 + 10));
                for (int i = 0; i < 10; i++) {
                    assertThat(reader.poll(Duration.ofSeconds(30)).offset())
                            .isEqualTo(round * 10 + i);
                }
                first.lead(STREAM, 0, "n" + (1 + round % 3), false);
            }
        }
    }

    @Test
    void consumersGoOn() {
        Publisher publisher = publisher();
        Set<String> seen = new HashSet<>();
        try (Consumer consumer =
                client.subscription(STREAM).group("billing").onError((what, error) -> {}).open()) {
            for (int round = 0; round < 10; round++) {
                awaitAll(publish(publisher, round * 10, round * 10 + 10));
                first.lead(STREAM, 0, "n" + (1 + round % 3), false);
                while (seen.size() < round * 10 + 10) {
                    Delivery delivery = consumer.poll(Duration.ofSeconds(30));
                    assertThat(delivery).isNotNull();
                    seen.add(delivery.valueText());
                    delivery.ack();
                }
            }
        }
    }

    /** The consumer asks the group before it passes on a message that may have been delivered. */
    @Test
    void anUnansweredQuestionToAFormerLeaderHoldsUpNoOtherMessage() {
        first.confirmation = CompletableFuture.completedFuture(null);
        CompletableFuture<Void> asked = ignoreSettlements(first);
        awaitAll(publish(publisher(), 0, 1));
        try (Consumer consumer = client.subscription(STREAM).group("billing").open()) {
            await().until(() -> consumer.poll(Duration.ofMillis(10)) == null && asked.isDone());

            first.lead(STREAM, 0, "n2", false);

            assertThat(consumer.poll(Duration.ofSeconds(30))).isNotNull();
        }
    }

    @Test
    void anAckThatAFormerLeaderDoesNotAnswerHasAnUnknownOutcome() {
        CompletableFuture<Void> sent = ignoreSettlements(first);
        awaitAll(publish(publisher(), 0, 1));
        try (Consumer consumer = client.subscription(STREAM).group("billing").open()) {
            CompletableFuture<Void> ack = consumer.poll(Duration.ofSeconds(30)).ackAsync();
            sent.join();

            first.lead(STREAM, 0, "n2", false);

            assertThat(ack)
                    .failsWithin(Duration.ofSeconds(30))
                    .withThrowableThat()
                    .havingCause()
                    .isInstanceOfSatisfying(
                            HadronException.class,
                            e ->
                                    assertThat(e.outcome())
                                            .isEqualTo(HadronException.Outcome.UNKNOWN));
        }
    }

    /** Returns a future that completes when the first request has been ignored. */
    private static CompletableFuture<Void> ignoreSettlements(FakeBroker broker) {
        CompletableFuture<Void> ignored = new CompletableFuture<>();
        broker.ignore =
                method -> {
                    if (method == Method.SETTLE) {
                        ignored.complete(null);
                    }
                    return method == Method.SETTLE;
                };
        return ignored;
    }

    @Test
    void aConsumerLeavesALeaderThatFellSilent() {
        second.lead(STREAM, 0, "n2", false);
        Publisher publisher = publisher();
        try (Consumer consumer = client.subscription(STREAM).group("billing").open()) {
            awaitAll(publish(publisher, 0, 1));
            consumer.poll(Duration.ofSeconds(30)).ack();
            second.silent = true;
            first.lead(STREAM, 0, "n3", false);
            awaitAll(publish(publisher, 1, 2));
            assertThat(consumer.poll(Duration.ofSeconds(30))).isNotNull();
        }
    }

    @Test
    void whatOnlyTheOldLeaderHadDoesNotStopThePublisher() {
        Publisher publisher =
                client.publisher(STREAM, PublisherOptions.defaults().withAcks(Acks.WRITE));
        for (int i = 0; i < 10; i++) {
            publisher.publish(Event.record(null, Integer.toString(i)));
        }
        first.onProduce = batch -> OnProduce.HANG_UP;
        List<CompletableFuture<Receipt>> inDoubt = publish(publisher, 10, 12);
        await().until(() -> first.produceRequests.get() > 10);
        first.kill();
        second.loseTail(STREAM, 0, 3);
        second.lead(STREAM, 0, "n2", false);
        awaitAll(inDoubt);
        assertThat(second.values(STREAM, 0))
                .containsExactly("0", "1", "2", "3", "4", "5", "6", "10", "11");
    }
}
