package io.hadron.system.durable;

import static io.hadron.server.fixture.InProcessBroker.PATIENCE;
import static io.hadron.server.fixture.InProcessBroker.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.cli.CliRun;
import io.hadron.client.Event;
import io.hadron.client.HadronException;
import io.hadron.client.Publisher;
import io.hadron.client.Reader;
import io.hadron.client.StartAt;
import io.hadron.client.Transaction;
import io.hadron.core.survival.Hazard;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Takes offset 0 of a dense stream through the features, over HTTP, commands and the client. */
@Tag("slow")
@Timeout(600)
class OffsetZeroTest {
    private static final String GROUP = "/groups/default/$";
    private static final String STAGES = "/pipelines/default/$/stages/";
    private static final AtomicInteger USERS = new AtomicInteger();

    @AutoClose private static final Scene SCENE = new Scene(Hazard.BACKUP, true);

    private final User user = new User(SCENE, "user" + USERS.incrementAndGet());

    /** A missing field must not pass for 0. */
    private static void assertZero(JsonNode answer, String field) {
        assertThat(answer.findValuesAsText(field)).as("%s in %s", field, answer).startsWith("0");
    }

    private JsonNode command(String line) {
        CliRun run = Scene.attempt(SCENE.node, user.own(line), "");
        assertThat(run.code()).as("%s: %s", line, run).isZero();
        return run.json();
    }

    private void settleZero(String verdict) {
        JsonNode message = user.receive(GROUP);
        assertZero(message, "offset");
        user.settle(message, verdict);
    }

    private void awaitLag(long lag) {
        until(() -> user.admin().group(user.name).lag() == lag);
    }

    private String cursorAtEnd() {
        return user.send("GET", "/streams/default/$/records?last=1", "")
                .headers()
                .firstValue("Hadron-Follow")
                .orElseThrow();
    }

    @Test
    void thoseWhoWaitAtTheEndOfAnEmptyStreamGetIt() {
        user.stream();
        user.apply("Group", "$", "stream: $, start: latest");
        // The group takes the end when the partition learns of it.
        until(() -> user.admin().group(user.name).isComplete());
        assertThat(user.post(GROUP + "/receive?wait=1ms", "")).isEmpty();
        String cursor = cursorAtEnd();
        try (Reader reader = user.client().reader(user.name).from(StartAt.latest()).open()) {
            until(reader::caughtUp);
            assertThat(user.admin().trim(user.name, 0, -1)).isZero();
            assertZero(user.publish("a"), "offset");
            assertThat(Objects.requireNonNull(reader.poll(PATIENCE)).offset()).isZero();
        }
        settleZero("'ack':true");
        for (String query : List.of("cursor=" + cursor, "from=0", "from=1h", "last=5")) {
            assertZero(user.get("/streams/default/$/records?" + query), "offset");
        }
        assertThat(user.run("peek $ -o table")).contains(user.own("default/$/0/0"));
        assertZero(command("sub $ --from 0 --count 1"), "offset");
    }

    @Test
    void aGroupBlocksRetriesAcksAndSeeksIt() {
        user.stream();
        user.apply("Group", "$", "stream: $, ordering: key");
        user.publish("a");
        user.publish("a");
        awaitLag(2);
        JsonNode first = user.receive(GROUP);
        user.settle(first, "'extend':'1h'");
        user.publish("b");
        user.settle(user.receive(GROUP), "'ack':true");
        assertZero(command("explain default/$/0/1 --group $"), "blockedBy");
        assertZero(command("group describe $"), "oldestOutstanding");
        assertThat(user.run("explain default/$/0/0 --group $")).contains("IN_FLIGHT");
        user.settle(first, "'retryAfter':'0s'");
        settleZero("'ack':true");
        user.settle(user.receive(GROUP), "'ack':true");
        awaitLag(0);
        user.run("group seek $ --to 0 --partition 0");
        settleZero("'ack':true");
    }

    @Test
    void itBecomesDeadLetterZeroAndIsSentBackOnce() {
        user.stream();
        user.apply("Stream", "$-dead", "");
        user.apply("Group", "$", "stream: $, deadLetter: $-dead");
        user.publish("a");
        settleZero("'reject':'bad'");
        until(() -> user.values("$-dead").size() == 1);
        assertZero(user.records("$-dead"), "hadron-dl-offset");
        assertZero(command("dlq show $"), "offset");
        user.run("dlq redrive $");
        user.run("dlq redrive $");
        assertThat(user.values("$")).containsExactly("a", "a");
        user.run("dlq purge $ --yes");
        assertThat(user.values("$-dead")).isEmpty();
    }

    @Test
    void itsDelayIsListedAndCancelled() {
        user.stream();
        user.apply("Group", "$", "stream: $");
        user.publish("a", "after=1h");
        assertZero(command("group delayed $"), "offset");
        user.publish("b");
        assertThat(user.receive(GROUP).get("value").asText()).isEqualTo("b");
        assertZero(command("group delayed $"), "offset");
        user.run("group delayed $ --cancel 0/0");
        assertThat(user.admin().delayed(user.name, 10)).isEmpty();
    }

    @Test
    void aTransactionCommitsIt() {
        user.stream();
        user.apply("Group", "$", "stream: $, openTransactions: wait");
        try (Transaction transaction = user.client().begin()) {
            transaction.publish(user.name, Event.record("a", "a"));
            assertThat(transaction.commit().receipts().getFirst().offset()).isZero();
        }
        settleZero("'ack':true");
        awaitLag(0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"text", "integer"})
    void anOutTableNamesItForARepeatedId(String ids) {
        user.stream("type: OutTable", "dedupe: {ids: " + ids + "}");
        assertThat(user.publish("a", "id=7").get("duplicate").asBoolean()).isFalse();
        JsonNode again = user.publish("a", "id=7");
        assertThat(again.get("duplicate").asBoolean()).isTrue();
        assertZero(again, "offset");
    }

    @Test
    void itsInstanceIsParkedRetriedAndRunAgain() {
        user.stream();
        user.apply("Stream", "$-paid", "");
        user.apply(
                "Pipeline",
                "$",
                "input: $, stages: [{name: charge, outputs: [{name: paid, stream: $-paid}]}]");
        user.publish("a");
        user.settle(user.receive(STAGES + "charge"), "'reject':'bad'");
        assertThat(user.run("pipeline instances $ --parked")).contains("0/0");
        user.run("pipeline retry $ --parked");
        user.settle(user.receive(STAGES + "charge"), "'outputs':{'paid':{'value':'10 EUR'}}");
        until(() -> user.run("pipeline show $ 0/0 -o table").contains(user.own("$-paid/0/0")));
        assertThat(user.run("pipeline show $ 0/0 --values")).contains("10 EUR");
        user.run("pipeline rerun $ 0/0");
        user.receive(STAGES + "charge");
        user.run("pipeline cancel $ 0/0");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void itReachesAWaitAsAnEarlyEvent(int partition) {
        user.stream("partitions: 2");
        user.apply(
                "Pipeline",
                "$",
                """
                input: $, triggers: [created], earlyEvents: 1h,
                stages: [{name: approval, await: {types: [approved]}}, {name: ship, after: [approval]}]
                """);
        try (Publisher publisher = user.client().publisher(user.name)) {
            Event approval = Event.ofType("approved", "{}").key("a").partition(partition);
            assertThat(publisher.publish(approval).offset()).isZero();
        }
        user.publish("a", "type=created");
        user.receive(STAGES + "ship");
    }

    @Test
    void aScheduleNamesItAsItsLastEvent() {
        OldSchedules.create(user, "$-done", "$-paused");
        until(() -> user.values("$").size() == 1);
        assertZero(command("describe schedule $-done"), "lastOffset");
    }

    @Test
    void aSinkParksAndRetriesItAndAJobReadsIt() throws IOException {
        var service = SCENE.closing(new WorkerFixtures.Webhook());
        user.stream();
        service.connect(user);
        user.publish("bad");
        service.deliver(user, "good");
        until(() -> user.get("/connectors/default/$/parked").size() == 1);
        service.mended = true;
        user.run("connector retry $");
        until(() -> service.values.contains("bad"));

        user.run("job submit $ --run wordcount --stream $ --wait");
        assertThat(command("job result $").path("bad").asInt()).isOne();
    }

    @Test
    void aDeletionInsideItsBatchHidesItFromEveryReader() {
        user.stream();
        user.apply("Group", "$", "stream: $");
        user.apply("Pipeline", "$", "input: $, stages: [{name: charge}]");
        user.run("pipeline pause $");
        user.client()
                .inTransaction(tx ->
                        List.of("gone", "kept")
                                .forEach(key -> tx.publish(user.name, Event.record(key, key))));
        until(() -> user.admin().trim(user.name, 0, 1) == 1);

        assertThat(user.values("$")).containsExactly("kept");
        assertThat(user.run("peek $")).contains("kept").doesNotContain("gone");
        assertThat(user.admin().offsets(user.name, StartAt.time(Instant.EPOCH)).getFirst().offset())
                .isOne();
        assertThatThrownBy(() ->
                        user.client().reader(user.name).from(StartAt.offset(0)).open().close())
                .hasMessageContaining("offset 0 is not in the partition");
        assertThat(user.receive(GROUP).get("value").asText()).isEqualTo("kept");
        assertThatThrownBy(() -> user.admin().seek(user.name, StartAt.offset(0), 0))
                .isInstanceOf(HadronException.class);
        user.run("pipeline resume $");
        assertThat(user.receive(STAGES + "charge").at("/root/key").asText()).isEqualTo("kept");
    }
}
