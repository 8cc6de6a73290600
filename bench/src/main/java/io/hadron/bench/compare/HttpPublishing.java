package io.hadron.bench.compare;

import static io.hadron.bench.load.Elapsed.seconds;

import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.Publisher;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.DoubleBinaryOperator;
import java.util.function.DoubleSupplier;
import java.util.stream.IntStream;

/** Publishes records of 1 KiB over one HTTP connection, and over the native protocol. */
record HttpPublishing(AccessRun run, Broker node, HttpApi api) {
    private static final int LINES_A_REQUEST = 1_000;
    private static final int SINGLE_RECORDS = 2_000;

    /**
     * Compares with {@code hadron pub --ndjson}, less the time that the command takes for one line.
     */
    void lines() throws IOException {
        int requests = run.settings().records / LINES_A_REQUEST;
        int records = requests * LINES_A_REQUEST;
        byte[] body = ndjson(LINES_A_REQUEST);
        Path one = Files.write(run.dir().resolve("one.ndjson"), ndjson(1));
        Path all = run.dir().resolve("all.ndjson");
        try (OutputStream out = Files.newOutputStream(all)) {
            for (int i = 0; i < requests; i++) {
                out.write(body);
            }
        }
        try (HttpApi.Connection http = api.connect()) {
            http.call("PUT", "/streams/default/lines");
            Runnable post =
                    () ->
                            http.call(
                                    "POST",
                                    "/streams/default/lines/records",
                                    "application/x-ndjson",
                                    body);
            List<Double> ratios =
                    alternate(
                            "ndjson: records/s",
                            () -> records / (seconds(() -> pub(all)) - seconds(() -> pub(one))),
                            () ->
                                    records
                                            / seconds(() ->
                                                    IntStream.range(0, requests)
                                                            .forEach(_ -> post.run())),
                            (direct, overHttp) -> overHttp / direct);
            run.findings().add("ndjson: ratio", ratios, new Bar.RatioAtLeast(0.7));
        }
    }

    void singleRecords() throws IOException {
        byte[] value = new byte[1024];
        try (HttpApi.Connection http = api.connect();
                HadronClient client = HadronClient.connect(node.url())) {
            http.call("PUT", "/streams/default/single");
            try (Publisher publisher = client.publisher("single")) {
                List<Double> more =
                        alternate(
                                "single: p50 ms",
                                () -> medianMs(() -> publisher.publish(Event.record(null, value))),
                                () ->
                                        medianMs(() ->
                                                http.call(
                                                        "POST",
                                                        "/streams/default/single/records",
                                                        "application/octet-stream",
                                                        value)),
                                (direct, overHttp) -> overHttp - direct);
                run.findings().add("single: p50 ms more", more, new Bar.ValueAtMost(1));
            }
        }
    }

    /**
     * Reports both sides, and returns their relation in each pair. They take turns at going first.
     */
    private List<Double> alternate(
            String name,
            DoubleSupplier direct,
            DoubleSupplier overHttp,
            DoubleBinaryOperator relation) {
        List<List<Double>> both =
                Rounds.alternating(run.settings().warmPairs, run.settings().pairs)
                        .run(
                                List.of(direct, overHttp),
                                (side, pair) -> {
                                    if (side.equals(direct)) {
                                        System.err.println("  " + name + ", " + Rounds.name(pair));
                                    }
                                    return side.getAsDouble();
                                });
        run.findings().add(name + ", native", both.getFirst());
        run.findings().add(name + ", HTTP", both.getLast());
        return Rounds.paired(both.getFirst(), both.getLast(), relation);
    }

    private void pub(Path lines) {
        Path log = run.dir().resolve("pub.log");
        ProcessBuilder command =
                new ProcessBuilder(
                                run.script().toString(),
                                "pub",
                                "default/lines",
                                "--ndjson",
                                "--url",
                                node.url())
                        .redirectInput(lines.toFile())
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .redirectError(log.toFile());
        command.environment().put("HADRON_NO_BUILD", "1");
        try {
            if (command.start().onExit().join().exitValue() != 0) {
                throw new IOException("hadron pub has failed: " + Files.readString(log));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static byte[] ndjson(int lines) {
        SplittableRandom random = new SplittableRandom();
        StringBuilder text = new StringBuilder();
        byte[] bytes = new byte[768];
        for (int i = 0; i < lines; i++) {
            random.nextBytes(bytes);
            text.append("{\"value\":\"")
                    .append(Base64.getEncoder().encodeToString(bytes))
                    .append("\"}\n");
        }
        return text.toString().getBytes(StandardCharsets.US_ASCII);
    }

    private static double medianMs(Runnable call) {
        return new Samples(
                        IntStream.range(0, SINGLE_RECORDS)
                                .mapToObj(_ -> seconds(call) * 1e3)
                                .toList())
                .median();
    }
}
