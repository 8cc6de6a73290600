package io.hadron.testkit;

import static io.hadron.testkit.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Event;
import io.hadron.client.StageOutcome;
import io.hadron.client.Subscription;
import io.hadron.client.TopicMessage;
import io.hadron.client.Topics;
import io.hadron.client.Transaction;
import io.hadron.proto.ErrorCode;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TopicsTest extends LocalTest {
    private final Topics topics = hadron.topics();

    private List<String> listen(String pattern) {
        List<String> seen = new CopyOnWriteArrayList<>();
        topics.subscribe(pattern, message -> seen.add(message.topic() + "=" + message.valueText()));
        return seen;
    }

    private static Event text(String value) {
        return Event.record(null, value);
    }

    @Test
    void wildcardsMatchWholeWords() {
        List<String> one = listen("a.*");
        List<String> rest = listen("a.>");
        List.of("a", "a.b", "ab.c", "a.b.c", "a.end")
                .forEach(topic -> topics.publish(topic, text("v")));
        await().until(() -> one.contains("a.end=v") && rest.contains("a.end=v"));
        assertThat(one).containsExactly("a.b=v", "a.end=v");
        assertThat(rest).containsExactly("a.b=v", "a.b.c=v", "a.end=v");
    }

    @Test
    void theMembersOfAQueueShareTheMessages() {
        List<List<String>> members =
                List.of(new CopyOnWriteArrayList<>(), new CopyOnWriteArrayList<>());
        members.forEach(seen ->
                topics.subscribe("jobs", "workers", message -> seen.add(message.valueText())));
        List<String> sent = IntStream.range(0, 200).mapToObj(Integer::toString).toList();
        sent.forEach(value -> topics.publish("jobs", text(value)));
        await().until(() -> members.get(0).size() + members.get(1).size() == sent.size());
        assertThat(members).noneMatch(List::isEmpty);
        assertThat(members.stream().flatMap(List::stream))
                .containsExactlyInAnyOrderElementsOf(sent);
    }

    @Test
    void aRequestEndsAtOnceWhateverHappensToItsResponder() throws InterruptedException {
        listen("price");
        assertFails(ErrorCode.NO_RESPONDER, () -> topics.request("price", text("")));
        Subscription responder =
                topics.respond(
                        "price",
                        request -> text(Integer.toString(2 * request.as(Integer::parseInt))));
        assertThat(topics.request("price", text("21")).valueText()).isEqualTo("42");
        assertFails(ErrorCode.RESPONDER_FAILED, () -> topics.request("price", text("x")));
        responder.close();
        assertFails(ErrorCode.NO_RESPONDER, () -> topics.request("price", text("1")));

        CountDownLatch wake = new CountDownLatch(1);
        Subscription slow =
                topics.respond(
                        "price",
                        _ -> {
                            wake.await();
                            return text("late");
                        });
        assertFails(
                ErrorCode.TIMEOUT,
                () -> topics.request("price", text("1"), Duration.ofMillis(100)));
        CompletableFuture<TopicMessage> queued =
                topics.requestAsync("price", text("2"), Duration.ofMinutes(5));
        hadron.settle();
        Thread closing = Thread.ofPlatform().start(slow::close);
        await().until(() -> closing.getState() == Thread.State.TIMED_WAITING);
        wake.countDown();
        closing.join();
        assertThat(queued.join().valueText()).isEqualTo("late");
    }

    @Test
    void aSlowSubscriberLosesItsNewestMessagesAndIsToldHowMany() {
        CountDownLatch wake = new CountDownLatch(1);
        AtomicLong got = new AtomicLong();
        AtomicLong dropped = new AtomicLong();
        AtomicBoolean ended = new AtomicBoolean();
        topics.subscribe(
                "flood",
                message -> {
                    wake.await();
                    got.incrementAndGet();
                    dropped.addAndGet(message.dropped());
                    ended.set(message.key() != null);
                });
        Event large = Event.record(null, new byte[100_000]);
        IntStream.range(0, 200).forEach(_ -> topics.publish("flood", large));
        topics.flush();
        wake.countDown();
        AtomicLong sent = new AtomicLong(200);
        await().until(() -> {
            if (!ended.get()) {
                topics.publish("flood", Event.record("end", ""));
                sent.incrementAndGet();
            }
            return ended.get();
        });
        await().until(() -> got.get() + dropped.get() == sent.get());
        assertThat(dropped.get()).isGreaterThan(100);
    }

    @Test
    void badNamesAndLargeMessagesAreRefused() {
        for (String topic : List.of("", "a..b", "a b", "a.*", ".a", "x".repeat(256))) {
            assertFails(ErrorCode.INVALID_NAME, () -> topics.publish(topic, text("")));
        }
        for (String pattern : List.of("a.>.b", "a*", "*a")) {
            assertFails(ErrorCode.INVALID_NAME, () -> listen(pattern));
        }
        assertFails(
                ErrorCode.RECORD_TOO_LARGE,
                () -> topics.publish("a", Event.record(null, new byte[512 << 10])));
    }

    @Test
    void noticesLeaveOnlyAfterACommit() {
        List<String> seen = listen(">");
        try (Transaction tx = hadron.begin()) {
            tx.publish("out", text("v"));
            tx.notice("tx", text("rolled back"));
        }
        hadron.inTransaction(tx -> {
            tx.publish("out", text("v"));
            tx.notice("tx", text("committed"));
        });
        await().until(() -> !seen.isEmpty());
        pipeline("stages: [{name: a, outputs: [{name: o, stream: out}]}]");
        AtomicInteger calls = new AtomicInteger();
        work(
                "a",
                _ ->
                        StageOutcome.done()
                                .output(
                                        "o",
                                        text("v").partition(calls.incrementAndGet() == 1 ? 99 : 0))
                                .notice("stage", "attempt " + calls));
        admin.retry("p", publish("k", "v"));
        await().until(() -> seen.size() > 1);
        assertThat(seen).containsExactly("tx=committed", "stage=attempt 2");
    }
}
