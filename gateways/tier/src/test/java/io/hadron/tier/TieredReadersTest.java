package io.hadron.tier;

import static io.hadron.server.fixture.InProcessBroker.PATIENCE;
import static io.hadron.server.fixture.InProcessBroker.patiently;
import static io.hadron.server.fixture.InProcessBroker.until;
import static io.hadron.tier.OldStream.expect;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.Consumer;
import io.hadron.client.Delivery;
import io.hadron.client.Event;
import io.hadron.client.HadronException;
import io.hadron.client.Message;
import io.hadron.client.Outcome;
import io.hadron.client.Reader;
import io.hadron.client.StageOutcome;
import io.hadron.client.StartAt;
import io.hadron.client.admin.SeekOptions;
import io.hadron.client.internal.ClientTools;
import io.hadron.operations.ObjectNames;
import io.hadron.operations.data.Peek;
import io.hadron.operations.data.RecordFilter;
import io.hadron.operations.deadletter.Allowance;
import io.hadron.operations.deadletter.DeadLetterOperations;
import io.hadron.operations.deadletter.LetterOwner;
import io.hadron.operations.deadletter.RedriveOrder;
import io.hadron.operations.group.GroupOperations;
import io.hadron.operations.page.Effort;
import io.hadron.operations.page.Page;
import io.hadron.operations.page.PageSearch;
import io.hadron.operations.page.Selection;
import io.hadron.proto.ErrorCode;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.clients.admin.AdminClient;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Readers, groups and pipelines on sound and on damaged packs. */
class TieredReadersTest {
    /** Not the shared cluster, because requests are counted. */
    @AutoClose private static TieredCluster cluster;

    @BeforeAll
    static void start() {
        cluster = new TieredCluster(1, TieredCluster.KAFKA);
    }

    @TestFactory
    List<DynamicTest> scenes() {
        return new ReaderScenes(cluster, () -> {})
                .add("identity", this::identity)
                .add("figures", this::figures)
                .add("pages", this::pages)
                .add("kafka-lag", this::kafkaLag)
                .add("trimmed", this::trimmed)
                .add("retry", this::retry)
                .add("redrive", this::redrive)
                .add("damage", this::damage)
                .add("lost-letter", this::damagedLetter)
                .play();
    }

    private static List<String> identities(OldStream stream) {
        List<String> found = new ArrayList<>();
        new Peek(cluster, "default/" + stream.name, null)
                .from(StartAt.first(), record -> found.add(identityOf(record)));
        return found;
    }

    private static String identityOf(Message record) {
        assertThat(record.originId()).isNotZero();
        return List.of(
                        record.offset(),
                        record.term(),
                        record.timestamp(),
                        record.recordId(),
                        record.workId())
                .toString();
    }

    private void identity(OldStream stream) throws Exception {
        stream.publish("one");
        stream.rollBack();
        stream.client.inTransaction(open -> open.publish(stream.name, Event.record("key", "two")));
        List<String> before =
                patiently().until(() -> identities(stream), found -> found.size() == 2);
        stream.move();
        assertThat(identities(stream)).isEqualTo(before);
        stream.group("start: first");
        try (Consumer member = stream.member()) {
            assertThat(
                            List.of(
                                    identityOf(member.poll(PATIENCE)),
                                    identityOf(member.poll(PATIENCE))))
                    .isEqualTo(before);
        }
        cluster.apply(
                "Pipeline", stream.name, "input: identity, start: first, stages: [{name: work}]");
        List<String> roots = new CopyOnWriteArrayList<>();
        try (var _ =
                stream.client
                        .stage(stream.name, "work")
                        .handle(task -> {
                            roots.add(task.root().recordId());
                            return StageOutcome.done();
                        })) {
            until(() -> roots.size() == 2);
        }
        assertThat(roots).allMatch(id -> before.toString().contains(id));
    }

    private void figures(OldStream stream) {
        long nowMs = System.currentTimeMillis();
        stream.publish(Event.record("key", "one").timestamp(nowMs - 30_000));
        long second = stream.publish(Event.record("key", "two").timestamp(nowMs - 20_000));
        long gap = stream.rollBack();
        long third = stream.publish("three");
        stream.move();
        stream.group("start: latest");
        stream.admin.seek(stream.name, StartAt.time(Instant.ofEpochMilli(nowMs - 25_000)));
        assertThat(stream.progress().offsets().head()).isEqualTo(second);
        patiently()
                .pollInterval(Duration.ofMillis(250))
                .untilAsserted(() -> {
                    assertThat(stream.metric("hadron_group_lag_messages"))
                            .singleElement()
                            .asString()
                            .endsWith(" 2.0");
                    assertThat(stream.metric("hadron_group_lag_seconds")).hasSize(1);
                    assertThat(stream.progress().lag()).isEqualTo(2);
                    assertThat(stream.progress().lagMs()).isGreaterThanOrEqualTo(20_000);
                    assertThat(
                                    stream.admin
                                            .offsets(stream.name, StartAt.first())
                                            .getFirst()
                                            .records())
                            .isEqualTo(3);
                    assertThat(stream.explain(third)).contains(", 1 record before it");
                    assertThat(stream.explain(gap)).contains("rolled back");
                });
    }

    private void pages(OldStream stream) {
        stream.publish("one");
        stream.rollBack();
        stream.publish("two");
        stream.move();
        stream.publish("three");
        var all =
                new Selection("default/pages", null, StartAt.first(), null, RecordFilter.ALL, 100);
        for (boolean backwards : List.of(false, true)) {
            Effort effort = new Effort(Allowance.unlimited().memory(), () -> 0, () -> true);
            Page page = PageSearch.read(cluster, all, backwards, 10, effort);
            assertThat(page.records())
                    .map(Message::valueText)
                    .containsExactly("one", "two", "three");
            assertThat(page.progress().expired()).isZero();
        }
    }

    private void kafkaLag(OldStream stream) throws Exception {
        stream.publish("done");
        long next = stream.publish("one");
        stream.rollBack();
        stream.publish("two");
        stream.move();
        try (var kafka = AdminClient.create(Map.of("bootstrap.servers", cluster.bootstrap()))) {
            kafka.alterConsumerGroupOffsets(
                            "old",
                            Map.of(new TopicPartition(stream.name, 0), new OffsetAndMetadata(next)))
                    .all()
                    .get();
        }
        patiently()
                .pollInterval(Duration.ofMillis(250))
                .untilAsserted(() -> {
                    assertThat(stream.metric("hadron_group_lag_messages"))
                            .singleElement()
                            .asString()
                            .endsWith(" 2.0");
                    assertThat(stream.metric("hadron_group_lag_seconds")).hasSize(1);
                });
    }

    private void trimmed(OldStream stream) {
        long first = stream.publish("deleted");
        long second = stream.publish("kept");
        stream.group("start: " + first);
        stream.move();
        assertThat(stream.progress().totals().skipped()).isZero();
        assertThat(stream.admin.trim(stream.name, 0, second)).isEqualTo(second);
        stream.awaitNotice("1 offset that it had not reached");
        until(() -> stream.progress().totals().skipped() == 1);
        try (Consumer member = stream.member()) {
            expect(member, "kept");
        }
    }

    private void retry(OldStream stream) {
        stream.group("ordering: key");
        stream.publish("one");
        stream.publish("two");
        try (Consumer member = stream.member()) {
            Delivery first = member.poll(PATIENCE);
            stream.move();
            first.nack(Duration.ofMillis(1));
            Delivery again = member.poll(PATIENCE);
            assertThat(identityOf(again)).isEqualTo(identityOf(first));
            assertThat(again.attempt()).isEqualTo(2);
            again.ack();
            expect(member, "two");
        }
    }

    private void redrive(OldStream stream) {
        try (OldStream dead = new OldStream(cluster, "redrive-dead")) {
            stream.group("deadLetter: redrive-dead");
            stream.publish("bad");
            try (Consumer member = stream.member()) {
                member.poll(PATIENCE).reject("bad");
                until(() -> stream.progress().totals().deadLettered() == 1);
                dead.rollBack();
                dead.move();
                LetterOwner owner =
                        LetterOwner.find(
                                cluster, new ObjectNames(() -> "default", null), stream.name);
                DeadLetterOperations.redrive(
                        cluster,
                        owner,
                        new RedriveOrder(null, 10, List.of(), null, "", false),
                        Allowance.unlimited());
                expect(member, "bad");
            }
        }
    }

    /** Flips a byte of a pack's first piece. A second call undoes that. */
    private static void flip(Path pack) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(pack.toFile(), "rw")) {
            file.seek(30);
            int old = file.read();
            file.seek(30);
            file.write(old ^ 1);
        }
    }

    private static void assertDamaged(Path pack, ThrowingCallable read) {
        assertThatThrownBy(read)
                .hasMessageContaining(pack.getFileName().toString())
                .isInstanceOfSatisfying(
                        HadronException.class,
                        e -> assertThat(e.code()).isEqualTo(ErrorCode.STORAGE_DAMAGED));
    }

    private void damage(OldStream stream) throws Exception {
        stream.publish("sound");
        stream.move();
        stream.publish(Event.record("key", "damaged").deliverAfter(Duration.ofMillis(1)));
        stream.move();
        Path pack = stream.packs().getLast();
        String file = pack.getFileName().toString();
        flip(pack);
        stream.group("start: first");
        cluster.apply(
                "Pipeline", stream.name, "input: damage, start: first, stages: [{name: work}]");
        try (Reader reader = stream.client.reader(stream.name).open();
                Consumer member = stream.member()) {
            Delivery held = member.poll(PATIENCE);
            until(() ->
                    GroupOperations.describe(cluster, stream.name)
                            .notes()
                            .toString()
                            .contains(file));
            held.ackAndWait();
            assertDamaged(pack, () -> member.poll(PATIENCE));
            assertThat(reader.poll(PATIENCE).valueText()).isEqualTo("sound");
            assertDamaged(pack, () -> reader.poll(PATIENCE));
        }
        assertDamaged(pack, () -> stream.admin.seek(stream.name, StartAt.latest()));
        until(() -> stream.pipeline().problems().toString().contains(file));
        List<String> handled = new CopyOnWriteArrayList<>();
        try (var _ =
                stream.client
                        .subscription(stream.name)
                        .group(stream.name)
                        .onError((_, error) -> stream.notices.add("error: " + error.getMessage()))
                        .handle(message -> {
                            handled.add(message.valueText() + " " + message.attempt());
                            return Outcome.ack();
                        })) {
            stream.awaitNotice("error: ");
            flip(pack);
            until(() -> !handled.isEmpty());
        }
        assertThat(handled).containsExactly("damaged 1");
        assertThat(stream.progress().totals().skipped()).isZero();
        until(() -> stream.pipeline().instances().started() == 2);
    }

    private void damagedLetter(OldStream stream) throws IOException {
        cluster.apply("Stream", "dead", "partitions: 1");
        stream.group("deadLetter: dead");
        stream.publish("payload");
        try (Consumer member = stream.member();
                Reader dead = stream.client.reader("dead").open()) {
            Delivery held = stream.takeAndMove(member);
            Path pack = stream.packs().getLast();
            Path aside = Files.move(pack, pack.resolveSibling("aside"));
            held.reject("bad");
            String file = pack.getFileName().toString();
            patiently().until(stream::progress, now -> now.deadLetterProblem().contains(file));
            Files.move(aside, pack);
            assertThat(dead.poll(PATIENCE).valueText()).isEqualTo("payload");
        }
    }

    @Test
    void aShareConsumerLosesNoAttemptInAnOutage() {
        Map<String, Object> settings =
                Map.of("bootstrap.servers", cluster.bootstrap(), "group.id", "shared");
        try (OldStream stream = new OldStream(cluster, "shared");
                var member =
                        new KafkaShareConsumer<>(
                                settings, new StringDeserializer(), new StringDeserializer())) {
            stream.rollBack();
            long offset = stream.publish("old");
            stream.move();
            cluster.bucket.outage(true);
            stream.group("start: first");
            member.subscribe(List.of(stream.name));
            until(() -> {
                assertThat(member.poll(Duration.ofMillis(100))).isEmpty();
                return !ClientTools.of(stream.admin)
                        .causes()
                        .group(stream.name)
                        .readProblems()
                        .isEmpty();
            });
            cluster.bucket.heal();
            var record =
                    patiently()
                            .until(
                                    () -> member.poll(Duration.ofMillis(100)),
                                    found -> !found.isEmpty())
                            .iterator()
                            .next();
            assertThat(record.offset()).isEqualTo(offset);
            assertThat(record.deliveryCount()).contains((short) 1);
        } finally {
            cluster.bucket.heal();
        }
    }

    @Test
    void aSeekDownloadsOnlyThePiecesWithDelays() throws IOException {
        try (OldStream stream = new OldStream(cluster, "backlog")) {
            byte[] value = new byte[600 << 10];
            new Random(1).nextBytes(value);
            for (int i = 0; i < 24; i++) {
                Event event = Event.record((byte[]) null, value);
                stream.publish(i == 12 ? event.deliverAfter(Duration.ofDays(1)) : event);
            }
            stream.move();
            flip(stream.packs().getFirst()); // a search of this piece would fail
            stream.group("start: first");
            long before = cluster.bucket.gets();
            assertThat(
                            stream.admin
                                    .seek(stream.name, StartAt.latest(), new SeekOptions(-1, false))
                                    .keptDelayed())
                    .isEqualTo(1);
            assertThat(cluster.bucket.gets() - before).isBetween(1L, 8L);
        }
    }
}
