package io.hadron.harness.released;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Delivery;
import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.Handler;
import io.hadron.client.Outcome;
import io.hadron.client.Reader;
import io.hadron.client.Receipt;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the output of the released test program, with a fake client. */
@Timeout(60)
class ReleasedProgramTest {
    private static final String LATE = "record-1";

    private final Thread main = Thread.currentThread();
    private final BlockingQueue<String> toRead = new LinkedBlockingQueue<>();
    private final CountDownLatch handling = new CountDownLatch(1);
    private final PipedOutputStream input = new PipedOutputStream();
    private final AtomicInteger polls = new AtomicInteger();
    private volatile boolean readerClosed;
    private volatile @Nullable Handler handler;
    private volatile String unread = "";

    @Test
    void readsTheRecordWhoseReceiptComesAfterTheEndOfTheInput() throws Exception {
        assertThat(play(Duration.ofSeconds(30))).isEmpty();
    }

    @Test
    void namesTheRecordThatTheReaderMisses() throws Exception {
        unread = LATE;
        assertThat(play(Duration.ofMillis(200)))
                .containsExactly("published, but not read after PT0.2S: [" + LATE + "]");
    }

    private Iterable<String> play(Duration patience) throws Exception {
        var program = new ReleasedProgram(a(HadronClient.class), "work", patience);
        program.run(new PipedInputStream(input));
        return program.failures();
    }

    /**
     * Returns a fake: builder methods return the fake itself, and methods that do not matter here
     * do nothing.
     */
    private <T> T a(Class<T> type) {
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, this::answer));
    }

    private @Nullable Object answer(Object self, Method method, Object @Nullable [] arguments)
            throws Exception {
        Class<?> type = method.getReturnType();
        switch (method.getName()) {
            case "publish" -> {
                return publish((Event) Objects.requireNonNull(arguments)[0]);
            }
            case "poll" -> {
                polls.incrementAndGet();
                String value = toRead.poll(1, TimeUnit.MILLISECONDS);
                return value == null ? null : message(value);
            }
            case "handle" -> {
                handler = (Handler) Objects.requireNonNull(arguments)[0];
                handling.countDown();
            }
            case "close" -> {
                readerClosed |= self instanceof Reader;
            }
            default -> {}
        }
        if (type.isInstance(self)) {
            return self;
        }
        return type.isInterface() ? a(type) : null;
    }

    private Receipt publish(Event event) throws Exception {
        String value = new String(Objects.requireNonNull(event.value()), StandardCharsets.UTF_8);
        if (value.equals(LATE)) {
            input.close();
            awaitMainAtPublisher();
            awaitPolls();
        }
        if (!value.equals(unread)) {
            toRead.add(value);
        }
        handling.await();
        Handler group = Objects.requireNonNull(handler);
        while (!(group.handle(message(value)) instanceof Outcome.Ack)) {
            // The program asks for a later redelivery.
        }
        return new Receipt("default/work", 0, 0, false);
    }

    /**
     * Waits until the program has read its input and waits for its publisher. Only that wait has no
     * time limit.
     */
    private void awaitMainAtPublisher() throws InterruptedException {
        while (main.getState() != Thread.State.WAITING) {
            Thread.sleep(1);
        }
    }

    /**
     * Waits for three more polls. A reader that ends at the current end of the stream ends within
     * them.
     */
    private void awaitPolls() throws InterruptedException {
        int enough = polls.get() + 3;
        while (!readerClosed && polls.get() < enough) {
            Thread.sleep(1);
        }
    }

    private static Delivery message(String value) {
        return (Delivery)
                Proxy.newProxyInstance(
                        Delivery.class.getClassLoader(),
                        new Class<?>[] {Delivery.class},
                        (self, method, arguments) ->
                                method.getName().equals("valueText") ? value : null);
    }
}
