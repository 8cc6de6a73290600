package io.hadron.bench.load;

import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.Message;
import io.hadron.client.Publisher;
import io.hadron.client.Reader;
import io.hadron.client.ReceiptCallback;
import io.hadron.client.StageOutcome;
import io.hadron.client.StageTask;
import io.hadron.client.StageWorker;
import io.hadron.client.StartAt;
import io.hadron.client.admin.ChangeSet;
import io.hadron.client.admin.ObjectRef;
import io.hadron.client.admin.PipelineInfo;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import org.HdrHistogram.Recorder;

/**
 * Runs a new pipeline of three stages in a chain. Events and outputs have 1 KiB, and begin with the
 * time of their creation. Closing deletes the pipeline and its streams.
 */
public final class PipelineLoad implements AutoCloseable {
    private static final int STAGES = 3;
    private static final int SIZE = 1024;
    private static final long PATIENCE_SECONDS = 60;
    private static final long POLL_MS = 10;

    private final HadronClient client;
    private final String name = "bench-" + Long.toString(System.nanoTime(), Character.MAX_RADIX);
    private final Publisher publisher;
    private final List<StageWorker> workers = new ArrayList<>();
    private final AtomicReference<HadronException> failure = new AtomicReference<>();
    private final ReceiptCallback callback = ReceiptCallback.of("", _ -> {}, failure::set);
    private final Recorder stageMicros = new Recorder(3);
    private final Recorder instanceMicros = new Recorder(3);
    private final LongAdder calls = new LongAdder();

    /** Has a permit for each instance that a saturating load may still start. */
    private final Semaphore room = new Semaphore(0);

    private long published;

    /**
     * The figures of one run.
     *
     * @param perSecond stage completions, timed until the last output is in its stream
     * @param stage from the end of one handler to the start of the next
     * @param instance from the time when the event was due to the start of the last handler
     */
    public record Result(double perSecond, Latency stage, Latency instance) {}

    /**
     * Creates the pipeline, and starts one worker for each stage.
     *
     * @param inFlight the handlers that each worker runs at the same time
     */
    public PipelineLoad(HadronClient client, int partitions, int replicas, int inFlight) {
        this.client = client;
        client.admin().apply(ChangeSet.of("bench", documents(partitions, replicas)));
        publisher = client.publisher(stream(0));
        for (int i = 1; i <= STAGES; i++) {
            int stage = i;
            String input = "s" + (stage - 1) + ".out";
            workers.add(
                    client.stage(name, "s" + stage)
                            .maxInFlight(inFlight)
                            .handle(task -> handle(task, stage, input)));
        }
    }

    private String documents(int partitions, int replicas) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i <= STAGES; i++) {
            text.append(
                    """
                    kind: Stream
                    metadata: {name: %s}
                    spec: {partitions: %s, replicas: %s}
                    ---
                    """
                            .formatted(stream(i), partitions, replicas));
        }
        return text
                + """
                kind: Pipeline
                metadata: {name: %s}
                spec:
                  input: %s
                  start: first
                  stages:
                    - {name: s1, outputs: [{name: out, stream: %s}]}
                    - {name: s2, dependencies: [s1.out], outputs: [{name: out, stream: %s}]}
                    - {name: s3, dependencies: [s2.out], outputs: [{name: out, stream: %s}]}
                """
                        .formatted(name, stream(0), stream(1), stream(2), stream(3));
    }

    /** Returns the stream of a stage's outputs, or the pipeline's input for 0. */
    private String stream(int stage) {
        return name + "-" + stage;
    }

    private StageOutcome handle(StageTask task, int stage, String input) {
        long start = System.nanoTime();
        calls.increment();
        if (stage > 1) {
            stageMicros.recordValue(microsSince(task.input(input), start));
        }
        if (stage == STAGES) {
            instanceMicros.recordValue(microsSince(task.root(), start));
            room.release();
        }
        return StageOutcome.done().output("out", event(System.nanoTime()));
    }

    private static Event event(long nanos) {
        byte[] value = new byte[SIZE];
        ThreadLocalRandom.current().nextBytes(value);
        ByteBuffer.wrap(value).putLong(nanos);
        return Event.ofType("bench.step", value);
    }

    private static long microsSince(Message message, long now) {
        return (now - ByteBuffer.wrap(Objects.requireNonNull(message.value())).getLong()) / 1000;
    }

    /** Keeps this many instances open for some time. */
    public Result saturate(Duration time, int open) throws InterruptedException {
        room.drainPermits();
        room.release(open);
        long before = published;
        long start = System.nanoTime();
        do {
            if (!room.tryAcquire(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
                throw stuck();
            }
            publish(System.nanoTime());
        } while (System.nanoTime() - start < time.toNanos());
        return finish(before, start);
    }

    /** Starts instances on a schedule that gives this many stage completions a second. */
    public Result pace(Duration time, double rate) throws InterruptedException {
        long before = published;
        long start = System.nanoTime();
        Pace pace = Pace.of(rate / STAGES, start);
        double instances = rate / STAGES * time.toNanos() / 1e9;
        for (long i = 0; i < instances; i++) {
            publish(pace.await(i));
        }
        return finish(before, start);
    }

    private void publish(long due) {
        throwFailure();
        publisher.publish(event(due), callback);
        published++;
    }

    private void throwFailure() {
        HadronException failed = failure.get();
        if (failed != null) {
            throw failed;
        }
    }

    /** Waits until all instances are done and all outputs are in their streams. */
    private Result finish(long before, long start) throws InterruptedException {
        publisher.flush();
        throwFailure();
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
        while (!finished(describe())) {
            if (System.nanoTime() - deadline > 0) {
                throw stuck();
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MS);
        }
        return new Result(
                (published - before) * STAGES * 1e9 / (System.nanoTime() - start),
                Latency.of(stageMicros.getIntervalHistogram()),
                Latency.of(instanceMicros.getIntervalHistogram()));
    }

    private boolean finished(PipelineInfo now) {
        return now.unanswered().isEmpty()
                && now.instances().done() >= published
                && now.unplaced() == 0;
    }

    private PipelineInfo describe() {
        return client.admin().pipelines().describe(name);
    }

    private IllegalStateException stuck() {
        return new IllegalStateException(
                "the pipeline does not finish " + published + " instances: " + describe());
    }

    /**
     * Checks that each event has one instance, and one record in each stream. Returns the number of
     * events.
     */
    public long verify() {
        expect("finished instances", describe().instances().done());
        for (int i = 0; i <= STAGES; i++) {
            expect("records in " + stream(i), count(stream(i)));
        }
        return published;
    }

    /** Counts the records by reading them, since not every offset holds a record. */
    private long count(String stream) {
        long records = 0;
        try (Reader reader = client.reader(stream).from(StartAt.first()).open()) {
            while (!reader.caughtUp()) {
                if (reader.poll(Duration.ofMillis(POLL_MS)) != null) {
                    records++;
                }
            }
        }
        return records;
    }

    private void expect(String what, long count) {
        if (count != published) {
            throw new IllegalStateException(count + " " + what + " for " + published + " events");
        }
    }

    /** Returns the calls of handlers beyond one for each stage of each instance. */
    public long repeatedCalls() {
        return calls.sum() - published * STAGES;
    }

    @Override
    public void close() {
        workers.forEach(StageWorker::close);
        publisher.close();
        List<ObjectRef> made = new ArrayList<>(List.of(new ObjectRef("Pipeline", "default", name)));
        for (int i = 0; i <= STAGES; i++) {
            made.add(new ObjectRef("Stream", "default", stream(i)));
        }
        client.admin().delete(made, true);
    }
}
