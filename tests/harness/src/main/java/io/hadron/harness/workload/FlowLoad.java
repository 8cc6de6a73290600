package io.hadron.harness.workload;

import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.Message;
import io.hadron.client.Publisher;
import io.hadron.client.PublisherOptions;
import io.hadron.client.Reader;
import io.hadron.client.Receipt;
import io.hadron.client.StageOutcome;
import io.hadron.client.StageTask;
import io.hadron.client.StartAt;
import io.hadron.client.Transaction;
import io.hadron.client.admin.InstanceFilter;
import io.hadron.client.admin.InstanceInfo;
import io.hadron.client.admin.ObjectRef;
import io.hadron.client.admin.PipelineInfo;
import io.hadron.harness.cluster.Contact;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A publisher, two workers for each stage of a {@link Flow}, and a listener for their notices.
 * Thread-safe.
 */
public final class FlowLoad implements AutoCloseable {
    private static final String NOTICES = "flow.notices";
    private static final int KEYS = 40;
    private static final long PACE_MS = 20;

    /** Decides the result of a call. */
    @FunctionalInterface
    public interface Behaviour {
        /**
         * Returns the result.
         *
         * @param call the id of the call
         * @param usual the declared outputs and a notice
         */
        StageOutcome of(StageTask task, String call, StageOutcome.Done usual) throws Exception;
    }

    private final FlowHistory history = new FlowHistory();
    private final HadronClient client;
    private final List<HadronClient> workers;
    private final Publisher publisher;
    private final AtomicLong ids = new AtomicLong();
    private final Set<String> staffed = ConcurrentHashMap.newKeySet();
    private final Map<String, Long> errors = new ConcurrentSkipListMap<>();
    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    private volatile Behaviour behaviour = (_, _, usual) -> usual;
    private volatile Flow flow = Flow.DIAMOND;
    private volatile String padding = "";
    private volatile boolean stopped;
    private volatile @Nullable Thread steady;

    /** Connects. The streams must exist. */
    public FlowLoad(Contact contact) {
        client = connect(contact, "flow");
        workers = List.of(connect(contact, "worker-1"), connect(contact, "worker-2"));
        publisher =
                client.publisher(
                        Flow.INPUT,
                        PublisherOptions.defaults().withDeliveryTimeout(Duration.ofMinutes(3)));
        var _ =
                client.topics()
                        .subscribe(
                                NOTICES,
                                notice -> history.notices.add(String.valueOf(notice.valueText())));
    }

    private static HadronClient connect(Contact contact, String name) {
        return contact.builder()
                .name(name)
                .requestTimeout(Duration.ofSeconds(30))
                .onNotice(_ -> {})
                .connect();
    }

    public void behave(Behaviour value) {
        behaviour = value;
    }

    /** Makes the outputs of the stage {@code left} larger by this many bytes. */
    public void pad(int bytes) {
        padding = "x".repeat(bytes);
    }

    /** Notes that new events run this revision, and starts workers for its new stages. */
    public void follow(Flow applied) {
        flow = applied;
        for (String stage : applied.stages().keySet()) {
            if (staffed.add(stage)) {
                for (HadronClient worker : workers) {
                    var _ =
                            worker.stage(Flow.PIPELINE, stage)
                                    .maxInFlight(32)
                                    .onError((_, error) -> count(error))
                                    .handle(this::handle);
                }
            }
        }
    }

    private void count(Throwable error) {
        errors.merge(
                error instanceof HadronException known
                        ? known.code().name()
                        : error.getClass().getSimpleName(),
                1L,
                Long::sum);
    }

    private StageOutcome handle(StageTask task) throws Exception {
        long began = System.nanoTime();
        String id = "call-" + ids.incrementAndGet();
        StageOutcome.Done usual = StageOutcome.done().notice(NOTICES, id);
        for (String name : task.outputs()) {
            usual =
                    usual.output(
                            name,
                            output(task, name, id, task.stage().equals("left") ? padding : ""));
        }
        Map<String, String> inputs = new TreeMap<>();
        task.inputs().forEach((name, input) -> inputs.put(name, callOf(name, input)));
        try {
            return behaviour.of(task, id, usual);
        } finally {
            history.calls.add(
                    new FlowHistory.Call(
                            id,
                            task.instance(),
                            task.stage(),
                            String.valueOf(task.root().valueText()),
                            inputs,
                            List.copyOf(task.outputs()),
                            began,
                            System.nanoTime()));
        }
    }

    /** Returns an output that names its call. */
    public static Event output(StageTask task, String name, String call, String padding) {
        return Event.ofType("flow.output", String.join(" ", task.stage(), name, call, padding));
    }

    private static String[] words(Message message) {
        return String.valueOf(message.valueText()).split(" ", 4);
    }

    private static String callOf(String name, Message input) {
        String[] words = words(input);
        return name.equals(words[0] + "." + words[1]) ? words[2] : "another output";
    }

    /**
     * Publishes an event with a word for the handlers, and one that matches no trigger. Returns the
     * id of the instance.
     */
    public String publish(String key, String word) {
        String value = flow.revision() + " " + word + " " + ids.incrementAndGet();
        var _ = publisher.publishAsync(Event.ofType("flow.other", value).key(key));
        Receipt receipt = publisher.publish(Event.ofType(Flow.TRIGGER, value).key(key));
        String instance = receipt.partition() + "/" + receipt.offset();
        acknowledged.add(instance);
        return instance;
    }

    /** Returns the word that the task's event was published with. */
    public static String word(StageTask task) {
        return words(task.root())[1];
    }

    /** Publishes up to 50 events a second over a few keys, until {@link #stop}. */
    public void publishSteadily() {
        steady =
                Thread.ofPlatform()
                        .daemon(true)
                        .name("flow-publisher")
                        .start(() -> {
                            for (int i = 0; !stopped; i++) {
                                try {
                                    publish("key-" + i % KEYS, "plain");
                                } catch (HadronException e) {
                                    count(e); // the input stream shows whether the event was stored
                                }
                                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(PACE_MS));
                            }
                        });
    }

    /** Stops the steady publisher. */
    public void stop() throws InterruptedException {
        stopped = true;
        Thread thread = steady;
        if (thread != null) {
            thread.join();
        }
    }

    /** Notes that the result of a call must be refused. */
    public void mustBeRefused(String call) {
        history.refused.add(call);
    }

    public void cancel(String instance) {
        client.admin().pipelines().cancel(Flow.PIPELINE, instance);
        history.cancelled.put(instance, System.nanoTime());
    }

    /** Deletes the pipeline. No instance may start or end meanwhile. */
    public void delete() {
        history.started.addAndGet(
                client.admin().pipelines().describe(Flow.PIPELINE).instances().started());
        List<InstanceInfo> open = open();
        client.admin().delete(List.of(new ObjectRef("Pipeline", "default", Flow.PIPELINE)), true);
        open.forEach(instance -> history.cancelled.put(instance.id(), System.nanoTime()));
    }

    /** Runs a transaction with a notice. Returns the notice's text. */
    public String announce(boolean commit) {
        String id = "transaction-" + ids.incrementAndGet();
        try (Transaction transaction = client.begin()) {
            transaction.publish(Flow.INPUT, Event.ofType("flow.other", "0 plain " + id).key(id));
            transaction.notice(NOTICES, Event.record(null, id));
            if (commit) {
                transaction.commit();
                history.committedTransactions.add(id);
            } else {
                transaction.rollback();
            }
        }
        return id;
    }

    public boolean hasHeard(String notice) {
        return history.notices.contains(notice);
    }

    /** Returns how often workers and the publisher were told of an error with this code. */
    public long errors(String code) {
        return errors.getOrDefault(code, 0L);
    }

    /** Returns the figures of the pipeline; null = not all partitions answer. */
    public @Nullable PipelineInfo figures() {
        try {
            PipelineInfo info = client.admin().pipelines().describe(Flow.PIPELINE);
            return info.unanswered().isEmpty() ? info : null;
        } catch (HadronException e) {
            return null;
        }
    }

    private List<InstanceInfo> open() {
        return client.admin()
                .pipelines()
                .instances(Flow.PIPELINE, new InstanceFilter(false, true, "", null, 1_000));
    }

    /** Reads the streams, and returns the broken rules. */
    public List<String> judge() {
        history.started.addAndGet(
                client.admin().pipelines().describe(Flow.PIPELINE).instances().started());
        open().forEach(instance -> history.open.put(instance.id(), instance.state()));
        // Closing waits for running handlers, and sends the last notices.
        workers.forEach(HadronClient::close);
        Set<String> missing = new TreeSet<>(acknowledged);
        read(
                client,
                Flow.INPUT,
                message -> {
                    String instance = message.partition() + "/" + message.offset();
                    Flow revision = words(message)[0].equals("1") ? Flow.DIAMOND : Flow.CHANGED;
                    missing.remove(instance);
                    history.roots.add(
                            new FlowHistory.Root(
                                    instance,
                                    String.valueOf(message.keyText()),
                                    String.valueOf(message.valueText()),
                                    Flow.TRIGGER.equals(message.type()) ? revision : null));
                });
        for (String stream : List.of(Flow.OUT, Flow.SIDE)) {
            read(
                    client,
                    stream,
                    message -> {
                        String[] words = words(message);
                        history.written.add(
                                new FlowHistory.Written(
                                        instanceOf(message),
                                        words[0],
                                        words[1],
                                        words[2],
                                        message.offset()));
                    });
        }
        List<String> problems = new ArrayList<>(FlowChecker.check(history));
        missing.forEach(instance -> problems.add("P1: the event " + instance + " is lost"));
        return problems;
    }

    /** Returns the instance that the broker names in an output, without namespace and pipeline. */
    public static String instanceOf(Message output) {
        return String.valueOf(output.header("ce_hadroninstance")).replaceFirst("[^/]+/[^/]+/", "");
    }

    /** Reads a whole stream, with its calls and answers. */
    public static void read(HadronClient client, String stream, Consumer<Message> each) {
        long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(3);
        try (Reader reader =
                client.reader(stream).from(StartAt.first()).withAddressed(true).open()) {
            while (!reader.caughtUp()) {
                Message message = reader.poll(Duration.ofMillis(PACE_MS));
                if (message != null) {
                    each.accept(message);
                } else if (System.nanoTime() - deadline > 0) {
                    throw new IllegalStateException(stream + " cannot be read to its end");
                }
            }
        }
    }

    public long operations() {
        return (long) history.roots.size() + history.calls.size();
    }

    /** Returns the counts of the run, after {@link #judge}. */
    public String summary() {
        return "%d instances, %d of them cancelled or deleted; %d calls of handlers, %d outputs, %d notices; errors told to clients: %s"
                .formatted(
                        history.started.get(),
                        history.cancelled.size(),
                        history.calls.size(),
                        history.written.size(),
                        history.notices.size(),
                        errors);
    }

    /** Returns all observations, one in each line. */
    public List<String> lines() {
        return Stream.of(
                        history.roots,
                        history.calls,
                        history.written,
                        history.notices,
                        history.cancelled.entrySet(),
                        history.open.entrySet())
                .flatMap(Collection::stream)
                .map(String::valueOf)
                .toList();
    }

    @Override
    public void close() {
        stopped = true;
        workers.forEach(HadronClient::close);
        client.close();
    }
}
