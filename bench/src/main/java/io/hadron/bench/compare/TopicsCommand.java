package io.hadron.bench.compare;

import io.hadron.bench.load.AccessOptions;
import io.hadron.bench.load.HadronTopics;
import io.hadron.bench.load.TopicDriver;
import io.hadron.bench.load.TopicLoad;
import io.hadron.bench.output.FormOption;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import org.HdrHistogram.Histogram;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Hadron's topics, against the subjects of core NATS. */
@Command(
        name = "topics",
        mixinStandardHelpOptions = true,
        description = "Measures requests and messages of 100 bytes on topics, in turns with NATS.")
public final class TopicsCommand implements Callable<Integer> {
    private static final int WARM_UP_ROUNDS = 2;

    @Mixin private FormOption output = new FormOption();

    @Option(
            names = "--url",
            description = "The node (${DEFAULT-VALUE}).",
            defaultValue = "${env:HADRON_URL:-hadron://localhost:7400}")
    private String url = "";

    @Mixin private AccessOptions access = new AccessOptions();

    @Option(names = "--nats", description = "The URL of a NATS server to compare with.")
    private String nats = "";

    @Option(
            names = "--rounds",
            description = "Measured rounds, after two to warm up (${DEFAULT-VALUE}).")
    private int rounds = 5;

    @Option(names = "--seconds", description = "Time of each load in a round (${DEFAULT-VALUE}).")
    private double seconds = 2;

    @Option(
            names = "--window",
            description = "Messages by which the publisher may be ahead (${DEFAULT-VALUE}).")
    private int window = 30_000;

    /** One broker, and its figures of each measured round. */
    private static final class Figures {
        final String name;
        final TopicLoad load;
        final List<Double> p50 = new ArrayList<>();
        final List<Double> p99 = new ArrayList<>();
        final List<Double> rates = new ArrayList<>();
        long dropped;

        Figures(String name, TopicDriver driver) {
            this.name = name;
            this.load = new TopicLoad(driver);
        }
    }

    /** The result of one side, as JSON shows it. */
    record Medians(
            String name,
            double requestP50Micros,
            double requestP99Micros,
            double receivedPerSecond,
            long dropped) {}

    @Override
    public Integer call() throws IOException, ReflectiveOperationException {
        if (rounds < 1 || window < 1 || seconds <= 0) {
            throw new IllegalArgumentException("--rounds, --seconds and --window must be above 0");
        }
        try (TopicDriver hadron = new HadronTopics(url, access);
                TopicDriver peer = nats.isEmpty() ? null : NatsClasses.topics(nats)) {
            List<Figures> sides = new ArrayList<>(List.of(new Figures("Hadron", hadron)));
            if (peer != null) {
                sides.add(new Figures("NATS", peer));
            }
            for (int round = -WARM_UP_ROUNDS; round < rounds; round++) {
                for (Figures side : round % 2 == 0 ? sides : sides.reversed()) {
                    measure(side, round >= 0);
                }
            }
            print(sides);
            output.json(
                    Map.of(
                            "sides",
                            sides.stream()
                                    .map(side ->
                                            new Medians(
                                                    side.name,
                                                    median(side.p50),
                                                    median(side.p99),
                                                    median(side.rates),
                                                    side.dropped))
                                    .toList()));
            return sides.stream().anyMatch(side -> side.dropped > 0) ? 1 : 0;
        }
    }

    private void measure(Figures side, boolean counts) {
        Duration time = Duration.ofNanos((long) (seconds * 1e9));
        Histogram nanos = side.load.request(time);
        TopicLoad.Flow flow = side.load.publish(time, window);
        side.dropped += flow.dropped();
        if (counts) {
            side.p50.add(nanos.getValueAtPercentile(50) / 1e3);
            side.p99.add(nanos.getValueAtPercentile(99) / 1e3);
            side.rates.add(flow.perSecond());
        }
    }

    private void print(List<Figures> sides) {
        for (Figures side : sides) {
            output.text()
                    .printf(
                            Locale.ROOT,
                            "%-7s request p50 %s us, p99 %,.0f us; received %s messages/s, %,d dropped%n",
                            side.name,
                            spread(side.p50),
                            median(side.p99),
                            spread(side.rates),
                            side.dropped);
        }
        if (sides.size() > 1) {
            output.text()
                    .printf(
                            Locale.ROOT,
                            "Hadron / NATS: request p50 %.2f x, received %.2f x%n",
                            median(sides.getFirst().p50) / median(sides.getLast().p50),
                            median(sides.getFirst().rates) / median(sides.getLast().rates));
        }
    }

    private static String spread(List<Double> values) {
        return String.format(
                Locale.ROOT,
                "%,.0f (%,.0f to %,.0f)",
                median(values),
                Collections.min(values),
                Collections.max(values));
    }

    private static double median(List<Double> values) {
        return values.stream().sorted().toList().get(values.size() / 2);
    }
}
