package io.hadron.worker.job;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.Publisher;
import io.hadron.client.admin.ObjectRef;
import io.hadron.operations.Call;
import io.hadron.operations.Json;
import io.hadron.operations.job.Job;
import io.hadron.operations.job.JobOperations;
import io.hadron.operations.job.JobState;
import io.hadron.operations.job.JobStatus;
import io.hadron.operations.job.NewJob;
import io.hadron.operations.job.ResultJson;
import io.hadron.plugin.Context;
import io.hadron.plugin.Emitter;
import io.hadron.plugin.JobCode;
import io.hadron.plugin.JobFactory;
import io.hadron.worker.Tenant;
import io.hadron.worker.TestCluster;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;

/** The jobs of a namespace, as commands see them. */
record Jobs(Tenant tenant) implements Call, AutoCloseable {
    /** The code of a task. */
    interface Mapping {
        String map(String input, Context context, Emitter out) throws Exception;
    }

    /** The job type {@code code}, whose collect step joins the results with commas. */
    static JobFactory code(Mapping mapping) {
        return code(
                mapping,
                results ->
                        StreamSupport.stream(results.spliterator(), false)
                                .map(result -> new String(result, UTF_8))
                                .collect(Collectors.joining(","))
                                .getBytes(UTF_8));
    }

    static JobFactory code(Mapping mapping, Function<Iterable<byte[]>, byte[]> collect) {
        return new JobFactory() {
            @Override
            public String name() {
                return "code";
            }

            @Override
            public JobCode open(Context context) {
                if (context.config().all().containsKey("needs")) {
                    context.secret(context.config().text("needs"));
                }
                return new JobCode() {
                    @Override
                    public byte[] run(InputStream in, Emitter out) throws Exception {
                        return mapping.map(new String(in.readAllBytes(), UTF_8), context, out)
                                .getBytes(UTF_8);
                    }

                    @Override
                    public byte[] collect(Iterable<byte[]> results) {
                        return collect.apply(results);
                    }
                };
            }
        };
    }

    /** Writes up to ten files into the folder {@code in}. */
    void files(String... contents) throws IOException {
        Path folder = Files.createDirectories(tenant.files().resolve("in"));
        for (int i = 0; i < contents.length; i++) {
            Files.writeString(folder.resolve(i + ".txt"), contents[i]);
        }
    }

    /** Fills the stream {@code requests}. */
    void requests(List<String> values) {
        admin().createStream(tenant.name() + "/requests");
        try (Publisher publisher = client().publisher(tenant.name() + "/requests")) {
            values.stream()
                    .map(value -> publisher.publishAsync(Event.record(null, value)))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
    }

    /**
     * The fields are JSON with single quotes. By default the job runs {@code code} over {@code in}.
     */
    Job submit(String name, String fields) throws IOException {
        ObjectNode spec = Json.object().put("run", "code");
        spec.putObject("config").put("path", "in");
        spec.setAll((ObjectNode) Json.parse("{" + fields.replace('\'', '"') + "}"));
        return JobOperations.submit(this, ref(name), new NewJob(spec).spec());
    }

    ObjectRef ref(String name) {
        return new ObjectRef("Job", tenant.name(), name);
    }

    static void await(Job job, JobState.Phase phase, int total, int running, int done) {
        JobState wanted = new JobState(phase, total, running, done);
        TestCluster.await(wanted.toString(), () -> job.status().state().equals(wanted));
    }

    static JobStatus end(Job job) {
        TestCluster.await("the job's end", () -> job.status().hasEnded());
        return job.status();
    }

    static String result(Job job) throws IOException {
        JobStatus status = end(job);
        try (InputStream bytes =
                job.streams()
                        .open(Objects.requireNonNull(status.result(), status.row().toString()))) {
            return new String(bytes.readAllBytes(), UTF_8);
        }
    }

    static String error(Job job) {
        JobStatus status = end(job);
        assertThat(status.state().phase()).isEqualTo(JobState.Phase.ERROR);
        return String.valueOf(status.row().error());
    }

    static List<JsonNode> tasks(Job job, boolean ordered) throws Exception {
        List<String> rows = new ArrayList<>();
        job.followTasks(
                ordered,
                _ -> false,
                task -> rows.add(Json.compact(ResultJson.ofTask(job.streams(), task))));
        return Json.parse(rows.toString()).valueStream().toList();
    }

    @Override
    public HadronClient client() {
        return tenant.client();
    }

    @Override
    public Duration timeout() {
        return Duration.ofMinutes(1);
    }

    @Override
    public ZoneId zone() {
        return ZoneOffset.UTC;
    }

    @Override
    public void say(String text) {}

    @Override
    public void close() {
        tenant.close();
    }
}
