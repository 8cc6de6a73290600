package io.hadron.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hadron.client.Consumer;
import io.hadron.client.Delivery;
import io.hadron.client.DeliveryBatch;
import io.hadron.client.Event;
import io.hadron.client.Message;
import io.hadron.client.Outcome;
import io.hadron.client.StageOutcome;
import io.hadron.client.admin.ChangeSet;
import io.hadron.client.admin.ObjectInfo;
import io.hadron.core.model.FeatureLevel;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Groups, a sink and a pipeline that were stored at feature level 19 get the defaults of 20. */
@Timeout(120)
class RaisedLevelTest {
    private static final Duration SOON = Duration.ofSeconds(30);
    private static final String DOCUMENTS =
            """
            {kind: Stream, metadata: {name: orders}}
            ---
            {kind: Stream, metadata: {name: prices}, spec: {retention: {compact: true}}}
            ---
            {kind: Group, metadata: {name: billing}, spec: {stream: orders}}
            ---
            {kind: Group, metadata: {name: cache}, spec: {stream: prices}}
            ---
            {kind: Connector, metadata: {name: copy}, spec: {sink: mine, input: prices}}
            ---
            {kind: Pipeline, metadata: {name: p}, spec: {input: orders, triggers: [made], stages: [
              {name: charge, outputs: [{name: paid}]},
              {name: ship, after: [charge], retry: {maxAttempts: 1}},
              {name: refund, onFailure: [ship], dependencies: [charge.paid]}]}}
            """;

    private final LocalHadron hadron =
            new LocalHadron(LocalNode.startAt(FeatureLevel.SAFE_DEFAULTS - 1));

    @BeforeEach
    void store() {
        hadron.patience(SOON).applyYaml(DOCUMENTS);
    }

    @AfterEach
    void close() {
        hadron.close();
    }

    private void upgrade() {
        assertThat(hadron.admin().upgrade(false).to()).isEqualTo(FeatureLevel.NEWEST);
        hadron.advance(Duration.ofSeconds(5));
    }

    private List<ObjectInfo> readersOfPrices() {
        return List.of(
                hadron.admin().get("Group", "default", "cache").getFirst(),
                hadron.admin().get("Connector", "default", "copy").getFirst());
    }

    /** Publishes an order twice, and returns the state of its first instance. */
    private String orderTwice(String id) {
        Event order = Event.ofType("made", "{}").key(id).source("/shop").id(id);
        long offset = hadron.publish("orders", order).offset();
        hadron.publish("orders", order);
        return hadron.admin().pipelines().instance("p", "0/" + offset).state();
    }

    private long started() {
        return hadron.admin().pipelines().describe("p").instances().started();
    }

    @Test
    void theObjectsStayAndTheirFilesChangeNothing() {
        List<ObjectInfo> before = readersOfPrices();
        assertThat(before).noneMatch(object -> object.yaml().contains("ordering"));

        upgrade();

        assertThat(readersOfPrices())
                .allMatch(object -> object.yaml().contains("ordering: key"))
                .map(ObjectInfo::id)
                .containsExactly(before.getFirst().id(), before.getLast().id());
        var plan = hadron.admin().plan(ChangeSet.of("shop.yaml", DOCUMENTS));
        assertThat(plan.problems()).isEmpty();
        assertThat(plan.changes()).isNotEmpty().allMatch(change -> change.action().equals("none"));
    }

    @Test
    void aGroupOnACompactedStreamGetsOneValueOfAKeyAtATime() {
        upgrade();
        hadron.publish("prices", Event.record("tea", "old"));
        hadron.publish("prices", Event.record("tea", "new"));

        try (Consumer cache = hadron.subscription("prices").group("cache").open()) {
            for (String price : List.of("old", "new")) {
                DeliveryBatch batch = cache.pollBatch(2, SOON);
                assertThat(batch.deliveries()).map(Delivery::valueText).containsExactly(price);
                batch.ackAll();
            }
        }
    }

    @Test
    void aGroupKeepsTheMessagesThatItRejectsAfterwards() {
        hadron.subscription("orders").group("billing").handle(_ -> Outcome.reject("no"));
        hadron.publish("orders", Event.record("k", "before"));
        await().atMost(SOON).until(() -> hadron.admin().group("billing").lag() == 0);

        upgrade();
        hadron.publish("orders", Event.record("k", "after"));

        await().atMost(SOON)
                .until(() -> {
                    hadron.advance(Duration.ofSeconds(1));
                    return !hadron.deadLetters("billing").isEmpty();
                });
        assertThat(hadron.deadLetters("billing")).map(Message::valueText).containsExactly("after");
    }

    @Test
    void aStructuredEventWithATypeHeaderIsUnwrappedAfterwards() {
        hadron.applyYaml(
                """
                {kind: Group, metadata: {name: typed}, spec: {stream: orders, types: [sent]}}
                ---
                {kind: Pipeline, metadata: {name: q}, spec: {input: orders, triggers: [sent], stages: [{name: a}]}}
                """);
        List<String> seen = new CopyOnWriteArrayList<>();
        hadron.subscription("orders")
                .group("typed")
                .handle(delivery -> {
                    seen.add(delivery.valueText());
                    return Outcome.ack();
                });
        hadron.stage("q", "a")
                .handle(task -> {
                    seen.add(task.root().valueText());
                    return StageOutcome.done();
                });
        String envelope = "{\"type\":\"sent\",\"data\":3}";
        Event event =
                Event.record("k", envelope)
                        .header("ce_type", "sent")
                        .header("content-type", "application/cloudevents+json");
        hadron.publish("orders", event);
        await().atMost(SOON).until(() -> seen.size() == 2);

        upgrade();
        hadron.publish("orders", event);

        await().atMost(SOON).until(() -> seen.size() == 4);
        assertThat(seen).containsExactly(envelope, envelope, "3", "3");
    }

    @Test
    void aPipelineParksAnUnknownOutcomeAndDropsARepeatAfterwards() {
        hadron.stage("p", "charge")
                .handle(_ -> StageOutcome.done().output("paid", Event.record(null, "30 EUR")));
        hadron.stage("p", "ship")
                .onError((_, _) -> {})
                .handle(_ -> {
                    throw new IllegalStateException("the carrier does not answer");
                });
        hadron.stage("p", "refund").handle(_ -> StageOutcome.done());
        assertThat(orderTwice("1")).isEqualTo("COMPENSATED");
        assertThat(started()).isEqualTo(2);

        upgrade();

        assertThat(orderTwice("2")).isEqualTo("PARKED");
        assertThat(started()).isEqualTo(3);
    }
}
