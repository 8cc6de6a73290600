package io.hadron.bench.page;

import io.hadron.bench.compare.Broker;
import io.hadron.bench.compare.Child;
import io.hadron.bench.compare.Launcher;
import io.hadron.bench.compare.Side;
import io.hadron.bench.load.Marker;
import io.hadron.bench.output.Json;
import io.hadron.bench.sustain.Slice;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Starts a broker and its load process, and follows the load. */
record LoadedBroker(Subject subject, Launcher launcher, Path dir) {
    private static final String ERROR = "bench: ";

    /**
     * Runs the load.
     *
     * @param load arguments of {@code bench sustain}, with spaces between them
     * @param settle runs when the load is ready to begin
     */
    Sample run(String load, boolean sync, Runnable settle) {
        try (Broker broker = launcher.start(dir, sync)) {
            List<String> command = new ArrayList<>(launcher.loadCommand());
            command.addAll(List.of(("sustain " + load).split(" ")));
            command.addAll(launcher.loadArguments(broker, sync));
            try (Child client = Child.start(command, Map.of(), log())) {
                await(client, Marker.BEGIN.line());
                settle.run();
                Sample run = follow(broker, client);
                await(client, Marker.DONE.line());
                return run;
            } finally {
                // The data is not needed, and the clean stop of a whole cluster waits for timeouts.
                broker.nodes().forEach(Child::kill);
            }
        }
    }

    private Sample follow(Broker broker, Child client) {
        String name = launcher.side() == Side.HADRON ? "Hadron" : launcher.version();
        List<Usage> usages = new ArrayList<>(List.of(Usage.now(broker, client)));
        List<Slice> slices = new ArrayList<>();
        List<Map<Detail, Double>> course = new ArrayList<>();
        while (slices.size() < Slice.ALL) {
            client.tell("");
            Slice slice = Json.parse(await(client, "{"), Slice.class);
            Span span =
                    new Span(
                            List.of(slice),
                            slice.latency(),
                            usages.getLast(),
                            Usage.now(broker, client));
            slices.add(slice);
            usages.add(span.after());
            course.add(span.details(broker));
            System.err.printf(
                    "  %s %d/%d: %s %s; %.1f GB of disk free; other load %.0f %%%n",
                    name,
                    slices.size(),
                    Slice.ALL,
                    Numbers.text(course.getLast().getOrDefault(subject.figure, 0.0)),
                    subject.figure.unit,
                    dir.toFile().getUsableSpace() / 1e9,
                    span.otherLoad());
        }
        Span counted =
                new Span(
                        slices.subList(Slice.WARM_UP, Slice.ALL),
                        slices.getLast().counted(),
                        usages.get(Slice.WARM_UP),
                        usages.getLast());
        Sample run = new Sample(name, counted.details(broker), course);
        client.tell("");
        return run;
    }

    private String await(Child client, String start) {
        for (String line = client.line(); line != null; line = client.line()) {
            if (line.startsWith(start)) {
                return line;
            }
        }
        try (Stream<String> lines = Files.lines(log())) {
            throw lines.filter(line -> line.startsWith(ERROR))
                    .findFirst()
                    .map(line -> new IllegalStateException(line.substring(ERROR.length())))
                    .orElseGet(() -> client.failed("ended before its load"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path log() {
        return dir.resolve("load.log");
    }
}
