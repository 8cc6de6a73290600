package io.hadron.harness.released;

import io.hadron.client.HadronClient;
import io.hadron.client.Message;
import io.hadron.client.Outcome;
import io.hadron.client.Reader;
import io.hadron.client.StartAt;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;

/** Prints streams as readers and groups get them. Uses only the API of the first release. */
@SuppressWarnings("deprecation") // runs with the released client
public final class ReadingProgram {
    /** The offset at which the second reader starts. */
    static final int INSIDE = 3;

    private ReadingProgram() {}

    /** Takes the cluster's URL, and then the names of streams. */
    public static void main(String[] arguments) throws InterruptedException {
        try (HadronClient client = HadronClient.builder(arguments[0]).connect()) {
            for (int i = 1; i < arguments.length; i++) {
                String stream = arguments[i];
                int records = read(client, stream, "first", StartAt.first());
                read(client, stream, "inside", StartAt.offset(INSIDE));
                consume(client, stream, "narrow", 1, records);
                consume(client, stream, "wide", 100, records);
            }
        }
    }

    private static int read(HadronClient client, String stream, String way, StartAt start) {
        int records = 0;
        try (Reader reader = client.reader(stream).from(start).open()) {
            while (!reader.caughtUp()) {
                Message message = reader.poll(Duration.ofMillis(100));
                if (message != null) {
                    print(stream + "-" + way, message);
                    records++;
                }
            }
        }
        return records;
    }

    /** Postpones each message once, since redeliveries are cut from their batches differently. */
    private static void consume(
            HadronClient client, String stream, String way, int credit, int records)
            throws InterruptedException {
        String group = stream + "-" + way;
        Set<Long> postponed = ConcurrentHashMap.newKeySet();
        CountDownLatch missing = new CountDownLatch(records);
        try (var _ =
                client.subscription(stream)
                        .group(group)
                        .createGroup()
                        .maxInFlight(credit)
                        .handle(delivery -> {
                            print(group, delivery);
                            if (postponed.add(delivery.offset())) {
                                return Outcome.retryLater(Duration.ofMillis(1));
                            }
                            missing.countDown();
                            return Outcome.ack();
                        })) {
            missing.await();
        }
    }

    private static void print(String who, Message message) {
        System.out.println(
                who + " " + message.offset() + " " + message.keyText() + "=" + message.valueText());
    }
}
