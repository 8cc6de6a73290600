package io.hadron.tier;

import static io.hadron.server.fixture.InProcessBroker.PATIENCE;
import static io.hadron.server.fixture.InProcessBroker.patiently;
import static io.hadron.server.fixture.InProcessBroker.until;
import static io.hadron.tier.OldStream.expect;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Consumer;
import io.hadron.client.Delivery;
import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.Reader;
import io.hadron.client.StartAt;
import io.hadron.client.admin.GroupInfo;
import io.hadron.client.admin.SeekOptions;
import io.hadron.client.internal.ClientTools;
import io.hadron.operations.data.LateRecords;
import io.hadron.operations.deadletter.Allowance;
import io.hadron.operations.group.GroupOperations;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** Each kind of reader waits for a bucket that does not answer, says so, and loses nothing. */
@Tag("slow")
class ReaderOutageTest {
    private static final String WAITS = "waits for the tier";

    @AutoClose private final TieredCluster cluster = new TieredCluster(1, TieredCluster.SECURED);
    private ReaderScenes scenes;

    @TestFactory
    List<DynamicTest> theBucketHangs() {
        return all(() -> cluster.bucket.hold(true)).play();
    }

    @TestFactory
    @Tag("campaign")
    List<DynamicTest> theBucketFailsForLongerThanAnyRequestTimeout() {
        return all(() -> cluster.bucket.outage(true)).add("patient", this::patientReader).play();
    }

    private ReaderScenes all(Runnable fault) {
        scenes = new ReaderScenes(cluster, fault);
        return scenes.add("reader", this::reader)
                .add("group", this::group)
                .add("retry", this::oldRetry)
                .add("ordered", this::orderedRetry)
                .add("teams", this::teams)
                .add("puller", this::puller)
                .add("letters", this::deadLetters)
                .add("seek", this::seek)
                .add("start", this::startAtTime)
                .add("workflow", this::workflow);
    }

    private void reader(OldStream stream) {
        stream.publish("old");
        stream.move();
        scenes.beginFault();
        try (Reader reader = stream.client.reader(stream.name).open()) {
            stream.awaitNotice(WAITS);
            assertThat(reader.caughtUp()).isFalse();
            until(() -> LateRecords.failure(reader, "late", "").getMessage().contains(WAITS));
            Instant now = Instant.now();
            stream.publish("new");
            try (Reader current =
                    stream.client.reader(stream.name).from(StartAt.time(now)).open()) {
                assertThat(current.poll(PATIENCE).valueText()).isEqualTo("new");
            }
            scenes.endFault();
            assertThat(reader.poll(PATIENCE).valueText()).isEqualTo("old");
            assertThat(reader.poll(PATIENCE).valueText()).isEqualTo("new");
            stream.awaitNotice("resumed after");
            assertThat(stream.notices).noneMatch(text -> text.contains("has an outage"));
        }
    }

    private void patientReader(OldStream stream) {
        stream.publish("old");
        stream.move();
        scenes.beginFault();
        try (Reader reader = stream.client.reader(stream.name).open()) {
            assertThat(reader.poll(PATIENCE.plusSeconds(5))).isNull();
            scenes.endFault();
            assertThat(reader.poll(PATIENCE).valueText()).isEqualTo("old");
        }
    }

    private void group(OldStream stream) {
        stream.publish("before the start");
        long first = stream.publish("one");
        stream.rollBack();
        stream.publish("two");
        stream.move();
        scenes.beginFault();
        stream.group("ordering: key, start: " + first);
        try (Consumer member = stream.member()) {
            stream.awaitNotice(WAITS);
            assertThat(stream.progress().counts().outstanding())
                    .as("messages with an attempt or a deadline")
                    .isZero();
            var report = GroupOperations.describe(cluster, stream.name);
            assertThat(report.notes()).anyMatch(note -> note.contains(WAITS));
            assertThat(report.json().figures().lag()).isNull();
            assertThat(stream.metric("hadron_group_lag_messages")).isEmpty();
            assertThat(stream.metric("hadron_group_lag_seconds")).isEmpty();
            assertThat(stream.explain(first)).contains(WAITS);
            scenes.endFault();
            expect(member, "one", "two");
        }
        assertThat(stream.progress().totals()).isEqualTo(new GroupInfo.Totals(2, 0, 0, 0, 0));
        assertThat(GroupOperations.describe(cluster, stream.name).notes())
                .noneMatch(note -> note.contains("default/group/0"));
    }

    private void oldRetry(OldStream stream) {
        stream.group("start: first");
        try (Consumer member = stream.member()) {
            retryFromTier(stream, member);
            expect(member, "new");
            scenes.endFault();
            assertThat(member.poll(PATIENCE).attempt()).isEqualTo(2);
        }
    }

    private void orderedRetry(OldStream stream) {
        stream.group("maxInFlight: 1");
        try (Consumer member = stream.member()) {
            retryFromTier(stream, member);
            scenes.endFault();
            assertThat(member.poll(PATIENCE).valueText()).isEqualTo("old");
        }
    }

    private void retryFromTier(OldStream stream, Consumer member) {
        stream.publish("old");
        Delivery old = stream.takeAndMove(member);
        scenes.beginFault();
        old.nack(Duration.ofMillis(1));
        stream.awaitNotice(WAITS);
        stream.publish("new");
    }

    private void teams(OldStream stream) {
        stream.publish("old");
        stream.move();
        stream.group("start: " + stream.end());
        try (HadronClient lab = team("lab", stream);
                HadronClient shop = team("shop", stream)) {
            scenes.beginFault();
            cluster.apply("Group", "history", "stream: teams");
            try (Consumer history = lab.subscription("teams").group("history").open();
                    Consumer current = shop.subscription("teams").group("teams").open()) {
                stream.awaitNotice("lab: Consuming");
                for (int i = 0; i < 20; i++) {
                    stream.publish("new " + i);
                    expect(current, "new " + i);
                }
                assertThat(stream.notices)
                        .noneMatch(text -> text.startsWith("shop") && text.contains(WAITS));
                patiently()
                        .pollInterval(Duration.ofMillis(250))
                        .untilAsserted(() ->
                                assertThat(stream.metric("hadron_group_lag_messages"))
                                        .anyMatch(line -> line.contains("group=\"teams\"")));
                scenes.endFault();
                expect(history, "old", "new 0");
            }
        }
    }

    private HadronClient team(String role, OldStream stream) {
        cluster.apply("Role", role, "allow: [{namespace: default, consume: ['*'], groups: ['*']}]");
        String token = stream.admin.access().createToken(role, List.of(role)).secret();
        return cluster.builder()
                .token(token)
                .onNotice(text -> stream.notices.add(role + ": " + text))
                .connect();
    }

    /** HTTP consumers, sinks and redrives pull. */
    private void puller(OldStream stream) {
        stream.publish("old");
        stream.move();
        scenes.beginFault();
        stream.group("start: first");
        try (var puller =
                ClientTools.pullMessages(
                        stream.client.subscription(stream.name).group(stream.name),
                        Allowance.unlimited().memory())) {
            var pulled = puller.pull(1, PATIENCE.multipliedBy(5));
            stream.awaitNotice(WAITS);
            until(() -> puller.waitsFor() != null);
            scenes.endFault();
            try (var offer = pulled.join().getFirst()) {
                assertThat(offer.content().valueText()).isEqualTo("old");
                assertThat(offer.attempt()).isEqualTo(1);
            }
        }
    }

    private void deadLetters(OldStream stream) {
        cluster.apply("Stream", "dead", "partitions: 1");
        stream.group("deadLetter: dead");
        long offset = stream.publish("old");
        cluster.apply(
                "Group", "other", "stream: letters, deadLetter: dead, start: " + stream.end());
        try (Consumer member = stream.member();
                Consumer other = stream.client.subscription(stream.name).group("other").open();
                Reader dead = stream.client.reader("dead").open()) {
            Delivery old = stream.takeAndMove(member);
            scenes.beginFault();
            old.reject("bad");
            until(() -> stream.explain(offset).contains(WAITS));
            stream.publish("new");
            other.poll(PATIENCE).reject("bad");
            assertThat(dead.poll(PATIENCE).valueText()).isEqualTo("new");
            scenes.endFault();
            assertThat(dead.poll(PATIENCE).valueText()).isEqualTo("old");
        }
    }

    private void seek(OldStream stream) {
        stream.publish(Event.record("key", "later").deliverAfter(Duration.ofDays(1)));
        stream.move();
        scenes.beginFault();
        stream.group("start: first");
        cluster.apply("Group", "dropping", "stream: seek");
        var keeping =
                CompletableFuture.supplyAsync(
                        () ->
                                ClientTools.of(stream.admin)
                                        .within(PATIENCE.multipliedBy(5))
                                        .seek(
                                                stream.name,
                                                StartAt.latest(),
                                                new SeekOptions(-1, false)),
                        Thread::startVirtualThread);
        assertThat(
                        stream.admin
                                .seek("dropping", StartAt.latest(), new SeekOptions(-1, true))
                                .warnings())
                .isNotEmpty();
        stream.awaitNotice("the group has not moved");
        scenes.endFault();
        assertThat(keeping.join().keptDelayed()).isEqualTo(1);
    }

    private void startAtTime(OldStream stream) {
        long nowMs = System.currentTimeMillis();
        stream.publish(Event.record("key", "early").timestamp(nowMs - 20_000));
        stream.publish(Event.record("key", "wanted").timestamp(nowMs - 5_000));
        stream.move();
        scenes.beginFault();
        stream.group("start: '" + Instant.ofEpochMilli(nowMs - 10_000) + "'");
        until(() -> stream.admin.group(stream.name).unanswered().toString().contains(WAITS));
        scenes.endFault();
        try (Consumer member = stream.member()) {
            expect(member, "wanted");
        }
    }

    private void workflow(OldStream stream) {
        stream.publish(Event.ofType("created", "{}").key("a"));
        stream.rollBack();
        stream.publish(Event.ofType("approved", "{}").key("a"));
        stream.move();
        scenes.beginFault();
        String spec =
                "input: workflow, triggers: [created], stages: [{name: wait, await: {types: [approved], timeout: 1d}}], start: ";
        cluster.apply("Pipeline", "workflow", spec + "first");
        cluster.apply("Pipeline", "current", spec + stream.end());
        until(() -> stream.pipeline().problems().toString().contains(WAITS));
        stream.publish(Event.ofType("created", "{}").key("b"));
        stream.publish(Event.ofType("approved", "{}").key("b"));
        until(() -> stream.admin.pipelines().describe("current").instances().done() == 1);
        scenes.endFault();
        until(() -> stream.pipeline().instances().done() == 2);
        assertThat(stream.pipeline().instances().lost()).isZero();
    }
}
