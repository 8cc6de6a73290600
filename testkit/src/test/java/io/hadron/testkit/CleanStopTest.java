package io.hadron.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hadron.client.Consumer;
import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.Outcome;
import io.hadron.client.Subscription;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

class CleanStopTest extends LocalTest {
    private final CountDownLatch wake = new CountDownLatch(1);

    @Test
    void allSubscriptionsReturnTheirBuffersWhileHandlersFinish() throws InterruptedException {
        List.of("running", "buffered").forEach(value -> publish("k", value));
        List<String> groups = List.of("g", "h");
        CountDownLatch busy = new CountDownLatch(2);
        HadronClient client = HadronClient.builder(hadron.url()).connect();
        for (String group : groups) {
            hadron.applyYaml("{kind: Group, metadata: {name: " + group + "}, spec: {stream: in}}");
            client.subscription("in")
                    .group(group)
                    .parallelism(1)
                    .handle(_ -> {
                        busy.countDown();
                        wake.await();
                        return Outcome.ack();
                    });
        }
        busy.await();
        Thread closing = Thread.ofPlatform().start(client::close);
        try {
            for (String group : groups) {
                Consumer next = hadron.subscription("in").group(group).open();
                assertThat(next.poll(Duration.ofSeconds(10)))
                        .matches(message ->
                                message.valueText().equals("buffered") && message.attempt() == 1);
            }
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
}
