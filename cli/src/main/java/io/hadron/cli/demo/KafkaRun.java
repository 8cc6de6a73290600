package io.hadron.cli.demo;

import io.hadron.cli.demo.kafka.KafkaApplication;
import io.hadron.cli.session.Session;
import io.hadron.client.HadronClient;
import io.hadron.client.Message;
import io.hadron.client.Reader;
import io.hadron.client.StartAt;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.Collectors;

/**
 * Sends keys and values through Kafka's client, kills a leader halfway, and compares what arrives.
 */
final class KafkaRun {
    private static final String TOPIC = "flights";
    private static final String STREAM = "default/" + TOPIC;
    private static final Duration LIMIT = Duration.ofMinutes(3);

    /**
     * The producer stays this many records ahead of the consumer, so the kill hits both at work.
     */
    private static final int LEAD = 1_000;

    private final Session session;
    private final List<Map.Entry<String, String>> flights;
    private final List<Future<?>> sent = new ArrayList<>();
    private final List<Map.Entry<String, String>> consumed = new ArrayList<>();
    private final long deadlineNanos = System.nanoTime() + LIMIT.toNanos();

    record Tally(
            String client,
            String killedNode,
            int produced,
            int consumed,
            int stored,
            boolean right) {}

    KafkaRun(Session session, List<Map.Entry<String, String>> flights) {
        this.session = session;
        this.flights = flights;
    }

    Tally run(DemoNode cluster) throws InterruptedException, ExecutionException {
        String version = KafkaApplication.clientVersion();
        session.say(
                "Kafka's Java client "
                        + version
                        + " gets bootstrap.servers="
                        + cluster.kafkaBrokers());
        try (HadronClient hadron = HadronClient.connect(cluster.url());
                KafkaApplication kafka = new KafkaApplication(cluster.kafkaBrokers(), TOPIC)) {
            transfer(kafka, flights.size() / 2);
            Kill kill = Kill.leaderOf(hadron, STREAM);
            session.say(
                    "  kill -9 "
                            + kill.pid()
                            + ": node "
                            + kill.node()
                            + ", the leader of "
                            + kill.partitions().size()
                            + " partitions");
            transfer(kafka, flights.size());
            for (Future<?> acknowledgement : sent) {
                acknowledgement.get();
            }
            kafka.commit();
            List<Map.Entry<String, String>> stored = read(hadron);
            session.say(
                    String.format(
                            "Hadron's client reads %,d flights from the stream %s",
                            stored.size(), STREAM));
            Map<String, List<String>> expected = byKey(flights);
            return new Tally(
                    version,
                    kill.node(),
                    sent.size(),
                    consumed.size(),
                    stored.size(),
                    byKey(consumed).equals(expected) && byKey(stored).equals(expected));
        }
    }

    private void transfer(KafkaApplication kafka, int count) {
        while (consumed.size() < count && hasTime()) {
            consumed.addAll(kafka.poll());
            while (sent.size() < Math.min(flights.size(), consumed.size() + LEAD)) {
                Map.Entry<String, String> flight = flights.get(sent.size());
                sent.add(kafka.send(flight.getKey(), flight.getValue()));
            }
        }
        session.say(
                String.format(
                        "  %,d flights produced, %,d consumed by the group",
                        sent.size(), consumed.size()));
    }

    private List<Map.Entry<String, String>> read(HadronClient hadron) {
        List<Map.Entry<String, String>> stored = new ArrayList<>();
        try (Reader reader = hadron.reader(STREAM).from(StartAt.first()).open()) {
            while (!reader.caughtUp() && hasTime()) {
                Message message = reader.poll(Duration.ofMillis(100));
                if (message != null) {
                    stored.add(
                            Map.entry(
                                    String.valueOf(message.keyText()),
                                    String.valueOf(message.valueText())));
                }
            }
        }
        return stored;
    }

    private boolean hasTime() {
        return System.nanoTime() - deadlineNanos < 0;
    }

    private static Map<String, List<String>> byKey(List<Map.Entry<String, String>> records) {
        return records.stream()
                .collect(
                        Collectors.groupingBy(
                                Map.Entry::getKey,
                                Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
    }
}
