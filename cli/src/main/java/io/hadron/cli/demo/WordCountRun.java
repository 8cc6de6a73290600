package io.hadron.cli.demo;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.client.admin.ObjectRef;
import io.hadron.operations.Json;
import io.hadron.operations.job.Job;
import io.hadron.operations.job.JobOperations;
import io.hadron.operations.job.JobStatus;
import io.hadron.operations.job.JobStreams;
import io.hadron.operations.job.NewJob;
import io.hadron.operations.job.ResultJson;
import io.hadron.operations.work.StoredResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * Counts the airports of flights with the job {@code wordcount}: once calmly, and once while every
 * worker is killed.
 */
final class WordCountRun {
    private static final int SHOWN_WORDS = 5;

    private final DemoCrew crew;
    private final List<List<String>> files;

    record Tally(int tasks, long doneAtKill, int words, boolean right) {}

    WordCountRun(DemoCrew crew, List<List<String>> files) {
        this.crew = crew;
        this.files = files;
    }

    Tally run() throws IOException, InterruptedException {
        ObjectNode expected = writeRoutes();
        crew.say(
                "\n2. A job counts words: the airports of these flights, one task for each file\n");
        JsonNode calm = result(submit("calm", List.of()));

        Job rough = submit("rough", List.of("sleep=800ms"));
        long done =
                crew.await(
                        "counting", files.size() / 3, files.size(), rough.streams()::countResults);
        crew.killAll("after " + done + " of " + files.size() + " tasks");
        crew.say("  No worker is left. The cluster keeps the results and the open tasks.");
        crew.start(2);

        boolean right = result(rough).equals(calm) && calm.equals(expected);
        crew.say(
                right
                        ? "  Both jobs agree with each other and with the files, in all "
                                + expected.size()
                                + " words."
                        : "  The counts differ.");
        return new Tally(files.size(), done, calm.size(), right);
    }

    /** Returns the true counts. */
    private ObjectNode writeRoutes() throws IOException {
        Path folder = crew.folder("routes");
        ObjectNode counts = Json.object();
        for (int i = 0; i < files.size(); i++) {
            List<String> routes = new ArrayList<>();
            for (String line : files.get(i)) {
                JsonNode flight = Json.parse(line);
                List<String> airports =
                        List.of(
                                flight.path("origin").asText(),
                                flight.path("destination").asText());
                airports.forEach(airport -> counts.put(airport, counts.path(airport).asInt() + 1));
                routes.add(String.join(" ", airports));
            }
            Files.write(folder.resolve("routes-" + (i + 1) + ".txt"), routes);
        }
        return counts;
    }

    private Job submit(String name, List<String> settings) {
        crew.say(
                "  $ hadron job submit "
                        + name
                        + " --run wordcount --path routes"
                        + settings.stream().map(" --set "::concat).collect(Collectors.joining()));
        NewJob job =
                new NewJob(Json.object())
                        .text("run", "wordcount")
                        .config("path", "routes")
                        .pairs("settings", "--set", settings);
        return JobOperations.submit(crew, new ObjectRef("Job", "default", name), job.spec());
    }

    private JsonNode result(Job job) throws IOException, InterruptedException {
        JobStreams streams = job.streams();
        int steps = files.size() + 1;
        crew.await(
                "counting",
                steps,
                steps,
                () ->
                        streams.marks().end() == null
                                ? Math.min(files.size(), streams.countResults())
                                : steps);
        JobStatus status = job.status();
        StoredResult result = status.result();
        if (result == null) {
            throw Objects.requireNonNull(status.failure());
        }
        JsonNode counts = Json.parse(Json.compact(ResultJson.ofJob(streams, result)));
        crew.say(
                "  $ hadron job result "
                        + streams.job().name()
                        + "\n"
                        + counts.propertyStream()
                                .limit(SHOWN_WORDS)
                                .map(word -> Json.quoted(word.getKey()) + ":" + word.getValue())
                                .collect(Collectors.joining(",", "  {", ", ...}\n")));
        return counts;
    }
}
