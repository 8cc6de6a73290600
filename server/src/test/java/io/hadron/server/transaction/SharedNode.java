package io.hadron.server.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import io.hadron.client.Consumer;
import io.hadron.client.Delivery;
import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.Message;
import io.hadron.client.Publisher;
import io.hadron.client.Reader;
import io.hadron.client.admin.Explanation;
import io.hadron.client.admin.GroupInfo;
import io.hadron.proto.ErrorCode;
import io.hadron.server.fixture.InProcessNode;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;

/** One node for all tests of a class. Each test has its own streams and its own client. */
@Timeout(120)
abstract class SharedNode {
    static final Duration SOON = Duration.ofSeconds(30);

    private static final AtomicInteger NAMES = new AtomicInteger();
    private static InProcessNode node;

    final List<String> notices = new CopyOnWriteArrayList<>();
    final HadronClient client = connect();

    @BeforeAll
    static void start() {
        node = new InProcessNode("admin.enabled=false", "storage.retentionInterval=1s");
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @AfterEach
    void disconnect() {
        client.close();
    }

    final HadronClient connect() {
        return HadronClient.builder(node.url())
                .connectTimeout(InProcessNode.PATIENCE)
                .name("tester")
                .onNotice(notices::add)
                .connect();
    }

    final String stream(String spec) {
        return apply("Stream", "s" + NAMES.incrementAndGet(), spec);
    }

    /** Creates a stream with these records, and a group of the same name. */
    final String queue(String groupSpec, String... values) {
        String name = stream("");
        apply("Group", name, "stream: " + name + ", " + groupSpec);
        publish(name, values);
        return name;
    }

    final String apply(String kind, String name, String spec) {
        client.admin().apply(InProcessNode.document(kind, name, spec));
        return name;
    }

    final void publish(String stream, String... values) {
        try (Publisher publisher = client.publisher(stream)) {
            for (String value : values) {
                publisher.publish(event(value));
            }
        }
    }

    final Consumer consume(String queue) {
        return client.subscription(queue).group(queue).open();
    }

    static Delivery next(Consumer consumer) {
        return Objects.requireNonNull(consumer.poll(SOON), "no message came");
    }

    static Event event(String value) {
        return Event.record((String) null, value);
    }

    static String text(@Nullable Message message) {
        return new String(
                Objects.requireNonNull(Objects.requireNonNull(message).value()),
                StandardCharsets.UTF_8);
    }

    final List<Message> records(String stream) {
        List<Message> found = new ArrayList<>();
        try (Reader reader = client.reader(stream).open()) {
            while (!reader.caughtUp() && !Thread.currentThread().isInterrupted()) {
                Optional.ofNullable(reader.poll(Duration.ofMillis(10))).ifPresent(found::add);
            }
        }
        return found;
    }

    final List<String> values(String stream) {
        return records(stream).stream().map(SharedNode::text).toList();
    }

    final GroupInfo.Partition state(String queue) {
        return client.admin().group(queue).partitions().getFirst();
    }

    final String explain(String queue, long offset) {
        Explanation found = client.admin().explain(queue, 0, offset, queue);
        return found.reason() + ": " + found.text();
    }

    static void until(java.util.concurrent.Callable<Boolean> condition) {
        await().atMost(InProcessNode.PATIENCE).pollInterval(Duration.ofMillis(10)).until(condition);
    }

    static HadronException assertRefused(ErrorCode code, Runnable call) {
        HadronException error = catchThrowableOfType(HadronException.class, call::run);
        assertThat(error).as("refusal with " + code).isNotNull();
        assertThat(error.code()).as(error.getMessage()).isEqualTo(code);
        assertThat(error.outcome()).isEqualTo(HadronException.Outcome.DEFINITE);
        return error;
    }

    static void assertRolledBack(ErrorCode cause, Runnable call) {
        assertThat(assertRefused(ErrorCode.ROLLED_BACK, call))
                .isInstanceOf(HadronException.Conflict.class)
                .cause()
                .isInstanceOfSatisfying(
                        HadronException.class, why -> assertThat(why.code()).isEqualTo(cause));
    }
}
