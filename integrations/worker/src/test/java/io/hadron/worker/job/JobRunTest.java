package io.hadron.worker.job;

import static io.hadron.worker.job.Jobs.await;
import static io.hadron.worker.job.Jobs.code;
import static io.hadron.worker.job.Jobs.result;
import static io.hadron.worker.job.Jobs.tasks;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.client.Event;
import io.hadron.client.Publisher;
import io.hadron.client.admin.ObjectRef;
import io.hadron.operations.FailureKind;
import io.hadron.operations.Json;
import io.hadron.operations.data.TextStream;
import io.hadron.operations.job.Job;
import io.hadron.operations.job.JobState.Phase;
import io.hadron.operations.job.ResultJson;
import io.hadron.operations.plugin.PluginFile;
import io.hadron.operations.plugin.PluginOperations;
import io.hadron.operations.work.Documents;
import io.hadron.operations.work.StoredResult;
import io.hadron.plugin.Context;
import io.hadron.plugin.Emitter;
import io.hadron.plugin.JobCode;
import io.hadron.plugin.JobFactory;
import io.hadron.worker.Tenant;
import io.hadron.worker.TestCluster;
import io.hadron.worker.Worker;
import io.hadron.worker.context.Timing;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Jobs that get done. */
@Tag("slow")
class JobRunTest {
    @AutoClose private static final TestCluster CLUSTER = TestCluster.start();

    private final Tenant tenant = CLUSTER.namespace();
    @AutoClose private final Jobs jobs = new Jobs(tenant);
    private final Semaphore gate = new Semaphore(0);
    private final JobFactory gated =
            code((input, _, _) -> {
                gate.acquire();
                return input;
            });

    @Test
    void fiveFilesOnFourSlotsLeaveOneTaskOpen() throws Exception {
        jobs.files("a", "b", "c", "d", "e");
        tenant.worker("w1", 2, gated);
        tenant.worker("w2", 2, gated);
        Job job = jobs.submit("five", "");

        await(job, Phase.IN_PROGRESS, 5, 4, 0);
        assertThat(Json.compact(job.status().row()))
                .contains("\"assignment\":\"PARTIAL\"", "\"open\":1", "[\"w1\",\"w2\"]");
        assertThat(job.status().failure()).extracting("kind").isEqualTo(FailureKind.UNAVAILABLE);
        gate.release();
        await(job, Phase.IN_PROGRESS, 5, 4, 1);
        gate.release(4);
        assertThat(result(job)).isEqualTo("a,b,c,d,e");
    }

    @Test
    void sixRequestsOnThreeWorkersGiveEachWorkerTwo() throws Exception {
        jobs.requests(List.of("a", "b", "c", "d", "e", "f"));
        List<String> even = List.of("w1", "w1", "w2", "w2", "w3", "w3");
        List<String> takers = List.of();
        // A worker that stalls for longer than the pause loses its share, so the pause grows.
        for (int pauseMs = 125; pauseMs <= 8_000 && !takers.equals(even); pauseMs *= 4) {
            takers = takersOfSixTasks(Duration.ofMillis(pauseMs));
        }
        assertThat(takers).isEqualTo(even);
    }

    /** Each worker has slots for all tasks, and finds the job at another time. */
    private List<String> takersOfSixTasks(Duration pause) throws Exception {
        Timing fast = TestCluster.FAST;
        Timing timing =
                new Timing(
                        pause,
                        fast.report(),
                        fast.lease(),
                        pause,
                        pause,
                        fast.firstRetry(),
                        fast.lastRetry(),
                        fast.drain());
        for (String name : List.of("w1", "w2", "w3")) {
            tenant.worker(tenant.options(name).slots(6).timing(timing).factories(gated));
        }
        Job job = jobs.submit("six-" + pause.toMillis(), "'config': {'stream': 'requests'}");
        await(job, Phase.IN_PROGRESS, 6, 6, 0);
        gate.release(6);
        Jobs.end(job);
        tenant.close();
        return tasks(job, false).stream()
                .map(task -> task.path("worker").asText())
                .sorted()
                .toList();
    }

    @Test
    void aJobHaltsWithoutWorkersAndItsResultOutlivesWorkersAndNode() throws Exception {
        jobs.files("a", "b", "c");
        tenant.apply("{kind: Stream, metadata: {name: out}}");
        JobFactory emitting =
                code((input, _, out) -> {
                    out.emit(Event.record(null, input));
                    gate.acquire();
                    return input;
                });
        Worker first = tenant.worker("w1", 2, emitting);
        Job job = jobs.submit("halts", "'output': 'out', 'attempts': 1");
        gate.release();
        await(job, Phase.IN_PROGRESS, 3, 2, 1);

        tenant.kill(first);
        // Its last report stands in for ten seconds of silence.
        try (Publisher reports = tenant.client().publisher(Documents.reports(tenant.name()))) {
            reports.publish(first.report().event());
        }
        await(job, Phase.HALTED, 3, 0, 1);
        assertThat(job.status().waitsFor()).contains("hadron worker run -n " + tenant.name());
        assertThat(tasks(job, false)).hasSize(1);

        gate.release(10);
        tenant.worker("w2", 1, emitting);
        Jobs.end(job);
        tenant.close();
        CLUSTER.withoutNode(() -> {});
        assertThat(result(job)).isEqualTo("a,b,c");
        assertThat(tenant.values("out")).containsExactlyInAnyOrder("a", "b", "c");
    }

    @Test
    void orderedResultsKeepTheOrderOfTheRequestsBehindASlowOne() throws Exception {
        // Together the results are too large to wait in memory, and one request is too large for
        // its task.
        List<String> requests =
                IntStream.range(0, 90)
                        .mapToObj(i -> i == 7 ? "large".repeat(2_000) : "r" + i)
                        .toList();
        String padding = " ".repeat(30_000);
        jobs.requests(requests);
        tenant.worker(
                "w1",
                4,
                code((input, _, _) -> {
                    gate.acquire(input.equals("r2") ? 1 : 0);
                    return input + padding;
                }));
        Job job = jobs.submit("ordered", "'config': {'stream': 'requests'}");
        await(job, Phase.IN_PROGRESS, 90, 1, 89);
        assertThat(tasks(job, true)).hasSize(2);

        gate.release();
        assertThat(result(job).replace(" ", "")).isEqualTo(String.join(",", requests));
        assertThat(tasks(job, true))
                .map(task -> task.path("value").asText().strip())
                .isEqualTo(requests);
        assertThat(tasks(job, false).getLast().path("task").asInt()).isEqualTo(2);
    }

    @Test
    void aListingOfSeveralPagesRunsEachTaskOnce() throws Exception {
        List<String> numbers =
                IntStream.range(0, Integer.getInteger("hadron.job.tasks", 1_001))
                        .mapToObj(Integer::toString)
                        .toList();
        jobs.requests(numbers);
        tenant.worker("w1", 16, code((input, _, _) -> input));

        assertThat(result(jobs.submit("many", "'config': {'stream': 'requests'}")))
                .isEqualTo(String.join(",", numbers));
    }

    @Test
    void aResultMayHave100MiBButNoByteMore() throws Exception {
        jobs.files("a");
        tenant.worker(
                "w1",
                1,
                code(
                        (_, context, _) -> context.name(),
                        results -> {
                            byte[] result =
                                    new byte
                                            [StoredResult.MAX_BYTES
                                                    + (results.iterator().next()[0] == 'm'
                                                            ? 1
                                                            : 0)];
                            result[result.length - 1] = 7;
                            return result;
                        }));

        assertThat(Jobs.error(jobs.submit("more", ""))).contains("100 MiB");
        Job job = jobs.submit("limit", "");
        try (InputStream bytes =
                job.streams().open(Objects.requireNonNull(Jobs.end(job).result()))) {
            bytes.skipNBytes(StoredResult.MAX_BYTES - 1);
            assertThat(bytes.readAllBytes()).containsExactly(7);
        }
    }

    @Test
    void wordCountAgreesWithAnIndependentCount() throws Exception {
        Random random = new Random(1);
        List<String> lines =
                Stream.generate(() ->
                                random.ints(random.nextInt(9), 0, 40_000)
                                        .mapToObj(n -> n % 7 == 0 ? "" : "wör\"d😀" + n)
                                        .collect(Collectors.joining(" ")))
                        .limit(4_000)
                        .toList();

        JsonNode counts = countInFiveFiles(lines);
        Map<String, Long> found = new HashMap<>();
        counts.forEachEntry((word, count) -> found.put(word, count.asLong()));
        assertThat(found).isEqualTo(WordCountTest.plainCount(lines.stream()));
        assertThat(counts.valueStream().map(JsonNode::asLong).toList())
                .isSortedAccordingTo(Comparator.reverseOrder());
    }

    @Test
    @EnabledIfSystemProperty(
            named = "hadron.novel",
            matches = ".+",
            disabledReason =
                    "-Dhadron.novel must name War and Peace (Gutenberg 2600, with 66,030 lines)")
    void warAndPeaceHasItsFiveCounts() throws Exception {
        try (InputStream text =
                new TextStream(Files.newInputStream(Path.of(System.getProperty("hadron.novel"))))) {
            assertThat(
                            countInFiveFiles(
                                            new String(text.readAllBytes(), UTF_8).lines().toList())
                                    .toString()
                                    .substring(0, 100))
                    .startsWith(
                            "{\"the\":31714,\"and\":20560,\"\":16663,\"to\":16324,\"of\":14860,");
        }
    }

    private JsonNode countInFiveFiles(List<String> lines) throws IOException {
        jobs.files(
                lines.stream()
                        .gather(Gatherers.windowFixed(Math.ceilDiv(lines.size(), 5)))
                        .map(part -> String.join("\r\n", part) + "\r\n")
                        .toArray(String[]::new));
        tenant.worker("w1", 3);
        Job job = jobs.submit("words", "'run': 'wordcount', 'settings': {'sleep': '1ms'}");
        JsonNode counts = Json.parse(result(job));
        assertThat(
                        Json.parse(
                                Json.compact(
                                        ResultJson.ofJob(
                                                job.streams(),
                                                Objects.requireNonNull(job.status().result())))))
                .isEqualTo(counts);
        return counts;
    }

    @Test
    void anEmptyDirectoryIsDoneAndAMissingOneIsAnError() throws Exception {
        tenant.worker("w1", 1);
        assertThat(
                        Jobs.error(
                                jobs.submit(
                                        "missing",
                                        "'run': 'wordcount', 'config': {'path': 'nowhere'}")))
                .contains("nowhere");
        jobs.files();
        assertThat(result(jobs.submit("empty", "'run': 'wordcount'"))).isEqualTo("{}\n");
    }

    @Test
    void twoJobsRunTwoVersionsOfAPluginAtOnce() throws Exception {
        jobs.files("a", "b");
        push("v1");
        Job old = jobs.submit("old", "");
        push("v2");
        Job young = jobs.submit("young", "");
        tenant.worker(tenant.options("w1").slots(5).allowPushed(true));
        await(old, Phase.IN_PROGRESS, 2, 2, 0);
        await(young, Phase.IN_PROGRESS, 2, 2, 0);

        Files.createFile(tenant.files().resolve("go"));
        assertThat(result(old)).isEqualTo("v1:v1:av1:b");
        assertThat(result(young)).isEqualTo("v2:v2:av2:b");
    }

    private void push(String version) throws IOException {
        Path program =
                Files.writeString(
                        tenant.files().resolve(version),
                        """
                        #!/bin/sh
                        until [ -e '%s' ]; do sleep 0.1; done
                        shift
                        printf %s:
                        cat "$@"
                        """
                                .formatted(tenant.files().resolve("go"), version));
        try (PluginFile file = PluginFile.copyOf(program, _ -> {})) {
            PluginOperations.push(
                    jobs, new ObjectRef("Plugin", tenant.name(), "code"), file, _ -> {});
        }
    }

    private record Naming(String name) implements JobFactory, JobCode {
        @Override
        public JobCode open(Context context) {
            return this;
        }

        @Override
        public byte[] run(InputStream in, Emitter out) {
            return new byte[0];
        }

        @Override
        public byte[] run(String input, InputStream in, Emitter out) {
            return input.getBytes(UTF_8);
        }

        @Override
        public byte[] collect(Iterable<byte[]> results) {
            StringBuilder all = new StringBuilder();
            results.forEach(result -> all.append(new String(result, UTF_8)).append(' '));
            return all.toString().getBytes(UTF_8);
        }
    }

    @Test
    void codeGetsTheNameOfItsFileAndAJobWithoutInputSaysSo() throws Exception {
        jobs.files();
        tenant.worker("w1", 2, new Naming("code"));
        assertThat(Jobs.end(jobs.submit("empty", "")).row().note()).contains("found no input");
        jobs.files("a", "b");
        assertThat(result(jobs.submit("named", ""))).isEqualTo("0.txt 1.txt ");
    }
}
