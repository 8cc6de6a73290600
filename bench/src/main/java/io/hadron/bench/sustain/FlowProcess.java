package io.hadron.bench.sustain;

import io.hadron.bench.kafka.KafkaDriver;
import io.hadron.bench.load.AccessOptions;
import io.hadron.bench.load.HadronDriver;
import io.hadron.bench.load.LoadDriver;
import io.hadron.bench.load.LoadSpec;
import io.hadron.bench.output.Json;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * The load process of sides that take turns. It serves all their rows, so it gets warm only once.
 */
public final class FlowProcess {
    private record Opened(LoadDriver driver, Flow flow) {}

    private final Map<String, Opened> streams = new HashMap<>();

    private FlowProcess() {}

    /** Answers each {@link Order} on standard input. */
    public static void main(String[] args) throws IOException, InterruptedException {
        FlowProcess process = new FlowProcess();
        var in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            System.out.println(Json.line(process.answer(Json.parse(line, Order.class))));
        }
        System.exit(0);
    }

    private Order.Answer answer(Order order) throws InterruptedException {
        try {
            return switch (order) {
                case Order.Open open -> open(open);
                case Order.Send(String stream, Turn turn) ->
                        new Order.Answer(flow(stream).run(turn), 0, "");
                case Order.CatchUp(String stream, Turn turn, String backlog) ->
                        catchUp(flow(stream), turn, flow(backlog));
                case Order.Consume(String stream, double seconds) ->
                        new Order.Answer(flow(stream).consumeAll(seconds), 0, "");
                case Order.Close(String stream) -> {
                    flow(stream).verify();
                    close(streams.remove(stream));
                    yield new Order.Answer(null, 0, "");
                }
            };
        } catch (RuntimeException e) {
            e.printStackTrace(System.err);
            Opened failed = streams.remove(order.stream());
            // The clients of a failed broker may take minutes to close.
            Thread.ofPlatform().name("bench-close").daemon().start(() -> close(failed));
            return new Order.Answer(null, 0, Objects.toString(e.getMessage(), e.toString()));
        }
    }

    private Order.Answer open(Order.Open order) {
        LoadSpec spec = order.spec();
        LoadDriver driver;
        if (order.url().startsWith("hadron:")) {
            driver = new HadronDriver(spec, new AccessOptions());
        } else {
            driver = new KafkaDriver(spec, new AccessOptions());
        }
        try {
            streams.put(
                    order.stream(),
                    new Opened(
                            driver,
                            new Flow(
                                    spec,
                                    driver,
                                    order.shape(),
                                    order.retainedBytes(),
                                    Flow.PATIENCE)));
        } catch (RuntimeException e) {
            driver.close();
            throw e;
        }
        return new Order.Answer(null, 0, "");
    }

    private static Order.Answer catchUp(Flow live, Turn turn, Flow backlog)
            throws InterruptedException {
        AtomicBoolean atEnd = new AtomicBoolean();
        var read =
                CompletableFuture.supplyAsync(
                        () -> backlog.readAll(() -> atEnd.set(true)),
                        Thread.ofPlatform().name("bench-reader")::start);
        return new Order.Answer(
                live.run(turn, () -> atEnd.get() || read.isDone()), read.join(), "");
    }

    private Flow flow(String stream) {
        return Objects.requireNonNull(streams.get(stream), "the clients of the stream have ended")
                .flow();
    }

    private static void close(@Nullable Opened opened) {
        if (opened != null) {
            try (LoadDriver _ = opened.driver()) {
                opened.flow().close();
            }
        }
    }
}
