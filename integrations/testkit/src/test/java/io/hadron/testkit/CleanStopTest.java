package io.hadron.testkit;

import static io.hadron.testkit.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Consumer;
import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.Outcome;
import io.hadron.client.Publisher;
import io.hadron.client.Receipt;
import io.hadron.client.Subscription;
import io.hadron.client.TopicHandler;
import io.hadron.client.TopicMessage;
import io.hadron.client.Topics;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class CleanStopTest extends LocalTest {
    private final CountDownLatch wake = new CountDownLatch(1);

    @Test
    @Tag("slow")
    void allSubscriptionsReturnTheirBuffersWhileHandlersFinish() throws InterruptedException {
        List.of("running", "buffered").forEach(value -> publish("k", value));
        List<String> groups = List.of("g", "h");
        CountDownLatch busy = new CountDownLatch(2);
        AtomicInteger ended = new AtomicInteger();
        HadronClient client = HadronClient.builder(hadron.url()).connect();
        for (String group : groups) {
            hadron.applyYaml("{kind: Group, metadata: {name: " + group + "}, spec: {stream: in}}");
            client.subscription("in")
                    .group(group)
                    .parallelism(1)
                    .handle(_ -> {
                        busy.countDown();
                        try {
                            wake.await();
                        } finally {
                            ended.incrementAndGet();
                        }
                        return Outcome.ack();
                    });
        }
        busy.await();
        Thread closing = Thread.ofPlatform().start(client::close);
        try {
            for (String group : groups) {
                Consumer next = hadron.subscription("in").group(group).open();
                assertThat(next.poll(Duration.ofSeconds(30)))
                        .matches(message ->
                                message.valueText().equals("buffered") && message.attempt() == 1);
            }
            assertThat(ended).as("handlers that have ended").hasValue(0);
            assertThat(closing.isAlive()).as("the client still waits for them").isTrue();
        } finally {
            wake.countDown();
            closing.join();
        }
    }

    @Test
    void aClosingQueueMemberHandlesItsBuffer() throws InterruptedException {
        List<String> handled = new CopyOnWriteArrayList<>();
        Subscription member =
                hadron.topics()
                        .subscribe(
                                "mails",
                                "senders",
                                message -> {
                                    wake.await();
                                    handled.add(message.valueText());
                                });
        List.of("a", "b")
                .forEach(value -> hadron.topics().publish("mails", Event.record(null, value)));
        // The reply follows both messages on the same connection.
        hadron.topics().respond("echo", _ -> Event.record(null, "v"));
        hadron.topics().request("echo", Event.record(null, "v"));
        Thread closing = Thread.ofPlatform().start(member::close);
        await().until(() -> closing.getState() == Thread.State.TIMED_WAITING);
        wake.countDown();
        closing.join();
        assertThat(handled).containsExactly("a", "b");
    }

    private static Event text(String value) {
        return Event.record(null, value);
    }

    private static void awaitBlocked(Thread thread) {
        await().until(() -> thread.getState() != Thread.State.RUNNABLE);
    }

    @Test
    void aResponderThatClosesItselfPassesItsBufferOn() {
        Topics topics = hadron.topics();
        CompletableFuture<Subscription> self = new CompletableFuture<>();
        Subscription old =
                topics.respond(
                        "price",
                        _ -> {
                            self.join().close();
                            return text("old");
                        });
        List<CompletableFuture<TopicMessage>> replies =
                Stream.generate(() -> topics.requestAsync("price", text(""), Duration.ofMinutes(1)))
                        .limit(3)
                        .toList();
        topics.respond("price", _ -> text("new"));
        self.complete(old);
        assertThat(replies.stream().map(reply -> reply.join().valueText()))
                .containsExactly("old", "new", "new");
    }

    @Test
    void aQueueLosesNothingWhileItsMembersAreReplaced() {
        AtomicInteger handled = new AtomicInteger();
        TopicHandler count = _ -> handled.incrementAndGet();
        hadron.topics().subscribe("mails", "senders", count);
        for (int round = 0; round < 20; round++) {
            Subscription member = hadron.topics().subscribe("mails", "senders", count);
            for (int i = 0; i < 100; i++) {
                hadron.topics().publish("mails", text("v"));
            }
            member.close();
        }
        await().untilAsserted(() -> assertThat(handled).hasValue(2_000));
    }

    @Test
    void everyCloseWaitsForAHandlerThatStillPublishes() throws InterruptedException {
        publish("k", "v");
        CountDownLatch busy = new CountDownLatch(1);
        HadronClient client = HadronClient.builder(hadron.url()).connect();
        client.subscription("in")
                .group("g")
                .createGroup()
                .handle(_ -> {
                    busy.countDown();
                    wake.await();
                    client.publisher("out").publish(text("result"));
                    return Outcome.ack();
                });
        busy.await();
        Thread interrupted =
                Thread.ofPlatform()
                        .start(() -> {
                            Thread.currentThread().interrupt();
                            client.close();
                        });
        awaitBlocked(interrupted);
        Thread second = Thread.ofPlatform().start(client::close);
        awaitBlocked(second);
        boolean waited = second.isAlive();
        wake.countDown();
        second.join();
        assertThat(waited).isTrue();
        assertThat(values("out")).containsExactly("result");
        assertThat(hadron.admin().group("g").lag()).isZero();
    }

    @Test
    void aHandlerThatClosesItsClientStillReplies() {
        try (HadronClient client = HadronClient.builder(hadron.url()).connect()) {
            client.topics()
                    .respond(
                            "quit",
                            _ -> {
                                client.close();
                                return text("bye");
                            });
            assertThat(hadron.topics().request("quit", text("")).valueText()).isEqualTo("bye");
        }
    }

    @Test
    void anInterruptedThreadSendsItsRecordsAtTheClose() {
        CompletableFuture<Receipt> receipt;
        try (Publisher publisher = hadron.publisher("out")) {
            receipt = publisher.publishAsync(text("v"));
            Thread.currentThread().interrupt();
        }
        assertThat(Thread.interrupted()).isTrue();
        assertThat(receipt).isCompleted();
    }
}
