package io.hadron.harness.released;

import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.Outcome;
import io.hadron.client.Publisher;
import io.hadron.client.Reader;
import io.hadron.client.Receipt;
import io.hadron.client.StartAt;
import io.hadron.client.Subscription;
import io.hadron.client.admin.ChangeSet;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * An application that publishes, consumes and reads until its standard input ends. It then reports
 * failed calls and lost records.
 *
 * <p>It is compiled with the client of the first released version and must run with any later one.
 * So it uses only that version's API and the JDK.
 */
@SuppressWarnings("deprecation") // runs with the released client
public final class ReleasedProgram {
    /** Printed when the application works. */
    public static final String BEGUN = "begun";

    /** The environment variable with the access token, if there is one. */
    public static final String TOKEN = "HADRON_TOKEN";

    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final int LATER = 20;

    private final HadronClient client;
    private final String stream;
    private final Set<String> published = ConcurrentHashMap.newKeySet();
    private final Set<String> handled = ConcurrentHashMap.newKeySet();
    private final Set<String> read = ConcurrentHashMap.newKeySet();
    private final Set<String> delayed = ConcurrentHashMap.newKeySet();
    private final Queue<String> failures = new ConcurrentLinkedQueue<>();
    private final Duration patience;
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final CountDownLatch judged = new CountDownLatch(1);

    /**
     * Creates the application.
     *
     * @param patience longest time until a published record must reach the consumer and the reader
     */
    ReleasedProgram(HadronClient client, String stream, Duration patience) {
        this.client = client;
        this.stream = stream;
        this.patience = patience;
    }

    /**
     * Runs the application. Exits with 0 if there were no failures.
     *
     * @param arguments the cluster's URL, and the name of a stream that no other program uses
     */
    public static void main(String[] arguments) throws Exception {
        try (HadronClient client =
                HadronClient.builder(arguments[0]).token(System.getenv(TOKEN)).connect()) {
            var program = new ReleasedProgram(client, arguments[1], PATIENCE);
            program.run(System.in);
            program.failures.forEach(System.out::println);
            System.out.printf(
                    "%d published, %d handled, %d read, %d failures%n",
                    program.published.size(),
                    program.handled.size(),
                    program.read.size(),
                    program.failures.size());
            System.exit(program.failures.isEmpty() ? 0 : 1);
        }
    }

    /** Runs until the input ends, then checks the records. */
    void run(InputStream input) throws Exception {
        client.admin()
                .apply(
                        ChangeSet.of(
                                "program.yaml",
                                "kind: Stream\nmetadata: {name: "
                                        + stream
                                        + "}\nspec: {partitions: 2}\n"));
        Thread publisher = begin("publish", this::publish);
        Thread reader = begin("read", this::readAll);
        try (Subscription workers =
                client.subscription(stream)
                        .group(stream + "-workers")
                        .createGroup()
                        .handle(delivery -> handle(String.valueOf(delivery.valueText())))) {
            System.out.println(BEGUN);
            awaitEnd(input);
            stopped.countDown();
            publisher.join();
            expectAllIn(handled, "handled");
            expectAllIn(read, "read");
        }
        judged.countDown();
        reader.join();
    }

    /** Returns the failures found so far. */
    Queue<String> failures() {
        return failures;
    }

    private interface Work {
        void run() throws Exception;
    }

    private Thread begin(String name, Work work) {
        Thread thread =
                new Thread(
                        () -> {
                            try {
                                work.run();
                            } catch (Exception e) {
                                failures.add(name + " failed: " + e);
                            }
                        },
                        name);
        thread.setDaemon(true);
        thread.start();
        return thread;
    }

    private void publish() throws InterruptedException {
        try (Publisher publisher = client.publisher(stream)) {
            for (int i = 0; !stopped.await(100, TimeUnit.MILLISECONDS); i++) {
                String value = "record-" + i;
                try {
                    Receipt receipt =
                            publisher.publish(Event.of("made", value).key("key-" + i % 7));
                    if (receipt.offset() < 0) {
                        failures.add("impossible receipt " + receipt);
                    }
                    published.add(value);
                } catch (HadronException e) {
                    failures.add("publish " + value + ": " + e);
                }
            }
        }
    }

    /** Postpones some messages, which must then be delivered again. */
    private Outcome handle(String value) {
        boolean later = value.hashCode() % LATER == 0 && delayed.add(value);
        if (later) {
            return Outcome.retryLater(Duration.ofMillis(200));
        }
        handled.add(value);
        return Outcome.ack();
    }

    /**
     * Reads until the results are checked. The last receipts may come late, so the published
     * records do not show when to end.
     */
    private void readAll() {
        try (Reader reader = client.reader(stream).from(StartAt.first()).open()) {
            while (judged.getCount() > 0) {
                var message = reader.poll(Duration.ofMillis(100));
                if (message != null) {
                    read.add(message.valueText());
                }
            }
        }
    }

    private void expectAllIn(Set<String> found, String what) throws InterruptedException {
        long deadline = System.nanoTime() + patience.toNanos();
        while (!found.containsAll(published)) {
            if (System.nanoTime() - deadline > 0) {
                Set<String> missing = new TreeSet<>(published);
                missing.removeAll(found);
                failures.add("published, but not " + what + " after " + patience + ": " + missing);
                return;
            }
            Thread.sleep(20);
        }
    }

    private static void awaitEnd(InputStream input) throws IOException {
        while (input.read() >= 0) {
            // Any input is ignored.
        }
    }
}
