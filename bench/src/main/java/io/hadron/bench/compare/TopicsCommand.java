package io.hadron.bench.compare;

import io.hadron.bench.load.AccessOptions;
import io.hadron.bench.load.HadronTopics;
import io.hadron.bench.load.TopicDriver;
import io.hadron.bench.load.TopicLoad;
import io.hadron.bench.output.FormOption;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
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

    private record Figures(double p50, double p99, double rate) {}

    private static final class TopicSide {
        final String name;
        final TopicLoad load;

        /** Includes the warm-up. */
        long dropped;

        TopicSide(String name, TopicDriver driver) {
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
            List<TopicSide> sides = new ArrayList<>(List.of(new TopicSide("Hadron", hadron)));
            if (peer != null) {
                sides.add(new TopicSide("NATS", peer));
            }
            List<List<Figures>> figures =
                    Rounds.alternating(WARM_UP_ROUNDS, rounds)
                            .run(sides, (side, _) -> measure(side));
            List<Medians> all = new ArrayList<>();
            for (int i = 0; i < sides.size(); i++) {
                all.add(print(sides.get(i), figures.get(i)));
            }
            if (peer != null) {
                output.printf(
                        "Hadron / NATS: request p50 %.2f x, received %.2f x%n",
                        all.getFirst().requestP50Micros / all.getLast().requestP50Micros,
                        all.getFirst().receivedPerSecond / all.getLast().receivedPerSecond);
            }
            output.json(Map.of("sides", all));
            return sides.stream().anyMatch(side -> side.dropped > 0) ? 1 : 0;
        }
    }

    private Figures measure(TopicSide side) {
        Duration time = Duration.ofNanos((long) (seconds * 1e9));
        Histogram nanos = side.load.request(time);
        TopicLoad.Flow flow = side.load.publish(time, window);
        side.dropped += flow.dropped();
        return new Figures(
                nanos.getValueAtPercentile(50) / 1e3,
                nanos.getValueAtPercentile(99) / 1e3,
                flow.perSecond());
    }

    private Medians print(TopicSide side, List<Figures> figures) {
        Samples p50 = Samples.of(figures, Figures::p50);
        double p99 = Samples.of(figures, Figures::p99).middle();
        Samples rate = Samples.of(figures, Figures::rate);
        output.printf(
                "%-7s request p50 %s us, p99 %,.0f us; received %s messages/s, %,d dropped%n",
                side.name, spread(p50), p99, spread(rate), side.dropped);
        return new Medians(side.name, p50.middle(), p99, rate.middle(), side.dropped);
    }

    private static String spread(Samples values) {
        return String.format(
                Locale.ROOT, "%,.0f (%,.0f to %,.0f)", values.middle(), values.min(), values.max());
    }
}
