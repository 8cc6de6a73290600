package io.hadron.bench.workflow;

import io.hadron.bench.load.AccessOptions;
import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.Message;
import io.hadron.client.Publisher;
import io.hadron.client.PublisherOptions;
import io.hadron.client.Reader;
import io.hadron.client.ReceiptCallback;
import io.hadron.client.StageOutcome;
import io.hadron.client.StageTask;
import io.hadron.client.StartAt;
import io.hadron.client.admin.ChangeSet;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Publishes the event of a workflow, and reads its result from the stream of the last stage. */
public final class HadronStarter implements Starter {
    private static final int TASKS_IN_FLIGHT = 256;
    private static final Duration POLL = Duration.ofSeconds(1);

    private final HadronClient client;
    private final String pipeline;
    private final Publisher publisher;
    private final Map<String, CompletableFuture<String>> open = new ConcurrentHashMap<>();
    private final CompletableFuture<?> reading;

    private HadronStarter(HadronClient client, String pipeline, int nodes) {
        this.client = client;
        this.pipeline = pipeline;
        client.admin().apply(ChangeSet.of("bench", documents(pipeline, nodes)));
        publisher =
                client.publisher(
                        pipeline, PublisherOptions.defaults().withBatchDelay(Duration.ZERO));
        reading =
                CompletableFuture.runAsync(
                        this::read, Thread.ofPlatform().name("bench-results").daemon()::start);
    }

    /** Takes the URL, a name for the pipeline, the number of nodes, and whether to run workers. */
    public static void main(String[] args) throws IOException, InterruptedException {
        HadronStarter starter =
                new HadronStarter(
                        new AccessOptions().connect(args[0]), args[1], Integer.parseInt(args[2]));
        if (Boolean.parseBoolean(args[3])) {
            starter.work("a", StageTask::root);
            starter.work("b", task -> task.input("a.out"));
            starter.work("c", task -> task.input("b.out"));
        }
        WorkflowLoad.serve(starter);
    }

    private static String documents(String pipeline, int nodes) {
        return """
        {kind: Stream, metadata: {name: %1$s}, spec: {partitions: %2$s, replicas: %2$s}}
        ---
        {kind: Stream, metadata: {name: %1$s-results}, spec: {partitions: %2$s, replicas: %2$s}}
        ---
        kind: Pipeline
        metadata: {name: %1$s}
        spec:
          input: %1$s
          start: first
          stages:
            - {name: a, outputs: [{name: out}]}
            - {name: b, dependencies: [a.out], outputs: [{name: out}]}
            - {name: c, dependencies: [b.out], outputs: [{name: out, stream: %1$s-results}]}
        """
                .formatted(pipeline, nodes);
    }

    private void work(String stage, Function<StageTask, Message> input) {
        var _ =
                client.stage(pipeline, stage)
                        .maxInFlight(TASKS_IN_FLIGHT)
                        .handle(task ->
                                StageOutcome.done()
                                        .output(
                                                "out",
                                                Event.record(null, input.apply(task).value())));
    }

    private void read() {
        try (Reader results = client.reader(pipeline + "-results").from(StartAt.first()).open()) {
            while (true) {
                Message message = results.poll(POLL);
                if (message != null) {
                    String result =
                            new String(
                                    Objects.requireNonNull(message.value()),
                                    StandardCharsets.UTF_8);
                    Objects.requireNonNull(open.remove(result), "a result that no workflow awaits")
                            .complete(result);
                }
            }
        }
    }

    @Override
    public CompletableFuture<String> start(String input) {
        throwIfReadingFailed();
        CompletableFuture<String> result = new CompletableFuture<>();
        open.put(input, result);
        publisher.publish(
                Event.record(null, input),
                ReceiptCallback.of(pipeline, _ -> {}, result::completeExceptionally));
        return result;
    }

    @Override
    public long finished() {
        throwIfReadingFailed();
        return client.admin().pipelines().describe(pipeline).instances().done();
    }

    private void throwIfReadingFailed() {
        if (reading.isDone()) {
            reading.join();
        }
    }
}
