package io.hadron.kafkaclients;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The trials of frameworks that read one topic and write another. */
final class FrameworkTrials {
    private FrameworkTrials() {}

    static void streams(Scene scene, String version) throws Exception {
        List<String> job = job(scene, JavaProgram.of("streams", version), "StreamsCount");
        Topic input = scene.create(scene.name);
        Topic output = scene.create(scene.copies);
        Program first = scene.start("job", job, "state-1");
        Feed feed = scene.feed(input);
        output.awaitKeys(feed.ahead());
        scene.killLeader(output, scene.name);
        output.awaitKeys(feed.ahead());

        scene.awaitOpenTransaction(scene.name);
        first.kill();
        // With an empty folder, the counts must come from the changelog.
        Program second = scene.start("job", job, "state-2");
        output.awaitKeys(feed.ahead());
        int count = feed.stop();
        output.awaitKeys(count);
        scene.awaitCommitted(scene.name, input.readAll());
        second.finish();

        List<Row> rows = output.readAll();
        Promise.EXACTLY_ONCE.checkKeys(rows, count);
        for (List<Row> digit :
                rows.stream().collect(Collectors.groupingBy(row -> row.key() % 10)).values()) {
            assertThat(digit.stream().map(row -> Integer.valueOf(row.value())).sorted())
                    .as("counts")
                    .containsExactlyElementsOf(
                            IntStream.rangeClosed(1, digit.size()).boxed().toList());
        }
    }

    static void flink(Scene scene, String version) throws Exception {
        List<String> job = job(scene, JavaProgram.of("flink", version), "FlinkCopy");
        Topic input = scene.create(scene.name);
        Topic output = scene.create(scene.copies);
        Path checkpoints = scene.folder.resolve("checkpoints");
        Program first = scene.start("job", job, checkpoints.toString());
        Feed feed = scene.feed(input);
        output.awaitKeys(feed.ahead());
        scene.killLeader(output);
        output.awaitKeys(feed.ahead());
        scene.cluster.heal();

        Path checkpoint = freeze(scene, first, checkpoints);
        first.kill();
        scene.cluster.kill(scene.transactionCoordinator(scene.awaitOpenTransaction(scene.copies)));
        scene.start("job", job, checkpoints.toString(), checkpoint.toString());
        output.awaitKeys(feed.ahead());
        int count = feed.stop();
        output.awaitKeys(count);
        scene.awaitCommitted(scene.name, input.readAll());
        Promise.EXACTLY_ONCE.checkKeys(output.readAll(), count);
    }

    /** Returns a complete checkpoint whose transactions the job will never commit. */
    private static Path freeze(Scene scene, Program job, Path checkpoints) throws IOException {
        job.write("freeze");
        scene.await("a frozen job", () -> !job.lines("frozen ").isEmpty());
        try (Stream<Path> jobs = Files.list(checkpoints)) {
            Path checkpoint =
                    jobs.findFirst()
                            .orElseThrow()
                            .resolve("chk-" + job.lines("frozen ").getFirst());
            scene.await(
                    "a complete checkpoint", () -> Files.exists(checkpoint.resolve("_metadata")));
            return checkpoint;
        }
    }

    static void spark(Scene scene, String version) throws Exception {
        List<String> job = job(scene, JavaProgram.of("spark", version), "SparkCopy");
        Topic input = scene.create(scene.name);
        Topic output = scene.create(scene.copies);
        Program spark = scene.start("job", job, scene.folder + "/checkpoints");
        int count = copyOverKill(scene, input, output);
        assertThat(spark.finish().lines()).contains("count " + count);
        Promise.AT_LEAST_ONCE.check(output.readAll(), count);
    }

    static void spring(Scene scene, String version) throws Exception {
        Topic input = scene.create(scene.name);
        Program spring =
                scene.start(
                        "application",
                        JavaProgram.of("spring", version).command("SpringCopy"),
                        scene.brokers());
        Topic output = scene.follow(scene.copies);
        int count = copyOverKill(scene, input, output);
        scene.awaitCommitted(scene.name, input.readAll());
        spring.finish();
        Promise.EXACTLY_ONCE.check(output.readAll(), count);
    }

    private static List<String> job(Scene scene, JavaProgram program, String main) {
        return program.command(main, scene.brokers(), scene.name, scene.copies);
    }

    private static int copyOverKill(Scene scene, Topic input, Topic output) throws Exception {
        Feed feed = scene.feed(input);
        output.awaitKeys(feed.ahead());
        scene.killLeader(input);
        output.awaitKeys(feed.ahead());
        int count = feed.stop();
        output.awaitKeys(count);
        return count;
    }
}
