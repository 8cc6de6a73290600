package io.hadron.gateway.work;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.client.Event;
import io.hadron.client.Message;
import io.hadron.client.StageOutcome;
import io.hadron.client.internal.ClientTools;
import io.hadron.client.internal.pipeline.TaskTicket;
import io.hadron.gateway.TestNode;
import io.hadron.gateway.records.ReadBuffers;
import io.hadron.proto.batch.RecordHeader;
import io.hadron.server.gateway.MemoryBudget;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class LastingKeysTest {
    private static final String PAID = "'outputs':{'paid':{'type':'order.paid','value':'r1'}}";
    private static final String WORK_KEY = ".*/book@[0-9a-f-]{36}/book";

    /** The second pipeline takes repeated events too, so that their keys can be compared. */
    private static final String PIPELINES =
            """
            kind: Pipeline
            metadata: {name: fulfil}
            spec: {input: orders, start: first, stages: [{name: charge, timeout: 1h, outputs: [{name: paid, stream: out}]}]}
            ---
            kind: Pipeline
            metadata: {name: book}
            spec: {input: out, start: first, dedupe: 0s, stages: [{name: book, timeout: 1h}]}
            """;

    private final Shop shop = Shop.open("", "deadLetter: out");

    private void apply() {
        shop.node().apply(shop.namespace(), PIPELINES);
    }

    private void delete(String kind, String name) {
        shop.http().post("/delete?allowDataLoss=true&object=" + kind + "/" + shop.name(name)).ok();
    }

    private static String key(JsonNode task) {
        return task.get("idempotencyKey").asText();
    }

    /** A new name gets a new channel, which no deleted pipeline can end. */
    private JsonNode charge(String worker, String outputs) {
        JsonNode task = shop.one(shop.stage() + "name=" + worker + "&");
        assertThat(shop.settle(task, outputs)).isEqualTo("OK");
        return task;
    }

    private JsonNode booking() {
        return shop.one("/pipelines/" + shop.name("book") + "/stages/book/receive?");
    }

    @Test
    void aRepeatedOutputKeepsItsKeyAndAPipelineThatIsCreatedAgainGivesNewOnes() {
        apply();
        shop.publish("a");
        JsonNode charge = charge("first", PAID);
        JsonNode booking = booking();
        assertThat(key(booking)).matches(WORK_KEY);
        assertThat(
                        key(
                                shop.http()
                                        .get(
                                                "/pipelines/"
                                                        + shop.name("book")
                                                        + "/instances/"
                                                        + booking.get("instance").asText())
                                        .ok()
                                        .at("/stages/0")))
                .isEqualTo(key(booking));

        Message output = shop.firstOutput();
        Event copy = Event.record(output.key(), output.value()).timestamp(output.timestamp());
        for (RecordHeader header : output.headers()) {
            copy = copy.header(header.key(), header.value());
        }
        try (var publisher = shop.node().client().publisher(shop.name("out"))) {
            publisher.publish(copy);
        }
        JsonNode repeated = booking();
        assertThat(repeated.get("instance")).isNotEqualTo(booking.get("instance"));
        assertThat(key(repeated)).isEqualTo(key(booking));

        delete("Pipeline", "fulfil");
        apply();
        assertThat(key(charge("second", PAID.replace("r1", "r2")))).isNotEqualTo(key(charge));
        JsonNode again = booking();
        assertThat(again.get("instance")).isNotEqualTo(booking.get("instance"));
        assertThat(key(again)).isNotEqualTo(key(booking));
        assertThat(again.at("/root/headers/ce_id").asText())
                .startsWith(charge.get("instance").asText() + "/charge.paid@")
                .isNotEqualTo(booking.at("/root/headers/ce_id").asText());
        assertThat(shop.settle(again, Shop.ACK)).isEqualTo("OK");
    }

    @Test
    void neitherEqualIdsNorCopiedHeadersShareAKey() {
        apply();
        shop.publish("a", "b");
        String ownId = "'outputs':{'paid':{'value':'r','headers':{'ce_id':'same'}}}";
        charge("w", ownId);
        charge("w", ownId);
        assertThat(List.of(key(booking()), key(booking())))
                .doesNotHaveDuplicates()
                .allMatch(key -> key.matches(WORK_KEY));

        Message output = shop.firstOutput();
        Event copy = Event.record(null, "other");
        for (RecordHeader header : output.headers()) {
            copy = copy.header(header.key(), header.value());
        }
        try (var publisher = shop.node().client().publisher(shop.name("out"))) {
            publisher.publish(copy);
        }
        assertThat(key(booking())).doesNotMatch(WORK_KEY);
    }

    @Test
    void aDeadLetterOfAGroupStartsWorkWithItsOwnId() {
        apply();
        shop.publish("a", "a");
        shop.settle(shop.many(2), "'reject':'no'");
        assertThat(List.of(key(booking()), key(booking())))
                .doesNotHaveDuplicates()
                .allMatch(key -> key.matches(WORK_KEY));
    }

    @Test
    void theTicketOfAnotherRecordAtTheSameOffsetIsStale() {
        apply();
        shop.publish("a");
        JsonNode task = shop.one(shop.stage());
        TaskTicket own =
                Objects.requireNonNull(
                        TaskTicket.parse(
                                Base64.getUrlDecoder()
                                        .decode(task.get("ticket").asText().split("\\.", -1)[1])));
        var lost =
                new TaskTicket(
                        own.stage(),
                        own.place(),
                        own.name(),
                        own.begunMs(),
                        own.idempotencyKey().replace("@", "@1"),
                        own.trace());

        try (var puller =
                ClientTools.pullTasks(
                        shop.node().client().stage(shop.name("fulfil"), "charge"),
                        new ReadBuffers(new MemoryBudget(64 << 20)))) {
            assertThatThrownBy(
                            puller.settle(lost, StageOutcome.reject("no"), TestNode.PATIENCE)::join)
                    .hasMessageContaining("the task is over");
            assertThat(puller.settle(own, StageOutcome.reject("no"), TestNode.PATIENCE))
                    .succeedsWithin(TestNode.PATIENCE);
        }
    }
}
