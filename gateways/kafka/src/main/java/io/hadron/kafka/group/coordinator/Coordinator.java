package io.hadron.kafka.group.coordinator;

import io.hadron.control.share.Team;
import io.hadron.control.stream.StreamController;
import io.hadron.core.cluster.planner.KafkaGroupStream;
import io.hadron.kafka.topic.NativeGroups;
import io.hadron.server.api.kafkagroup.KafkaGroupHost;
import io.hadron.server.kafka.KafkaHost;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.NotCoordinatorException;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.ListGroupsResponseData.ListedGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.coordinator.group.GroupCoordinator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the library loaded with the partitions that this node leads. The library starts with the
 * first of them. One thread changes its topics and partitions, so that no load misses a deletion.
 */
public final class Coordinator implements AutoCloseable {
    /** The most that one request may write. */
    public static final int MAX_BATCH_BYTES = 8 << 20;

    private static final Logger LOG = LoggerFactory.getLogger(Coordinator.class);
    private static final int PARTITIONS = KafkaGroupStream.PARTITIONS;

    /** A request waits this long for a load. Most loads are shorter than a client's retry. */
    private static final long PATIENCE_MS = 2_000;

    private static final long SERVING_CHECK_MS = 20;
    private static final long IDLE_CHECK_MS = 1_000;
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(5);

    private record FailedLoad(String cause, long atNanos) {}

    private final KafkaHost host;
    private final KafkaGroupHost node;
    private final KeyBudget budget = new KeyBudget(Runtime.getRuntime().maxMemory());
    private final Map<Integer, Tenure> tenures = new ConcurrentHashMap<>();
    private final Map<Integer, FailedLoad> failures = new ConcurrentHashMap<>();
    private final Semaphore work = new Semaphore(0);
    private final Object progress = new Object();
    private final Thread thread =
            Thread.ofPlatform().name("kafka-groups").daemon().unstarted(this::run);
    private volatile @Nullable Library library;
    private volatile boolean closed;

    public Coordinator(KafkaHost host) {
        this.host = host;
        this.node = KafkaGroupHost.of(host.api());
    }

    public void start() {
        host.watch().onChange(work::release);
        thread.start();
    }

    /** Returns the library once it serves the partition, or throws the error for the client. */
    public GroupCoordinator of(int partition) throws InterruptedException {
        await(() ->
                isActive(partition) || !node.leads(partition) || failures.containsKey(partition));
        if (!node.leads(partition)) {
            throw Errors.NOT_COORDINATOR.exception();
        }
        if (!isActive(partition)) {
            FailedLoad failed = failures.get(partition);
            throw failed == null
                    ? Errors.COORDINATOR_LOAD_IN_PROGRESS.exception()
                    : new NotCoordinatorException("the groups cannot be loaded: " + failed.cause());
        }
        return Objects.requireNonNull(library).service;
    }

    /** Waits until the library knows the topics that this node knows. Follows {@link #of}. */
    public void awaitTopics() throws InterruptedException {
        long version = host.metadata().schemaVersion();
        TopicImage topics = Objects.requireNonNull(library).topics;
        await(() -> topics.schemaVersion() >= version);
    }

    /**
     * Refuses a new group early, since the library keeps a group before it writes a record.
     *
     * @param taken the error for the id of a share group
     */
    public void admit(String group, Team team, Errors taken) {
        Tenure tenure = tenures.get(KafkaGroupStream.partitionOf(group));
        if (tenure == null || !tenure.isActive()) {
            return;
        }
        KeyBudget.Holder holder = tenure.keys.writes(group, team);
        if (tenure.keys.has(group)) {
            return;
        }
        if (NativeGroups.isTaken(host.metadata(), group)) {
            throw taken.exception(group + " is a share group; delete it, or use another group id");
        }
        budget.require(holder, 1, false);
    }

    /**
     * Corrects fetched offsets in place, see {@link LostOffsets}. The result is false if some
     * remain in doubt.
     */
    public CompletableFuture<Boolean> rewindLost(OffsetFetchResponseGroup group) {
        Tenure tenure = tenures.get(KafkaGroupStream.partitionOf(group.groupId()));
        LostOffsets lost = tenure == null ? null : new LostOffsets(host, tenure.keys, group);
        return lost == null || lost.isEmpty()
                ? CompletableFuture.completedFuture(lost != null)
                : CompletableFuture.supplyAsync(
                        lost::rewind, Thread.ofVirtual().name("kafka-groups")::start);
    }

    /** As {@link #rewindLost}. Doubt becomes an error on which clients try again. */
    public CompletableFuture<OffsetFetchResponseGroup> certain(OffsetFetchResponseGroup group) {
        return rewindLost(group)
                .thenApply(sure ->
                        sure || group.errorCode() != 0
                                ? group
                                : group.setErrorCode(Errors.COORDINATOR_LOAD_IN_PROGRESS.code()));
    }

    /** The groups, members and offsets in the heap. */
    public long keys() {
        return budget.used();
    }

    public long keyLimit() {
        return budget.limit();
    }

    /** Lists the groups of this node. Throws if a partition would be missing. */
    public List<ListedGroup> list(RequestContext context, ListGroupsRequestData request)
            throws InterruptedException {
        List<Integer> led = IntStream.range(0, PARTITIONS).filter(node::leads).boxed().toList();
        if (led.isEmpty()) {
            return List.of();
        }
        await(() -> led.stream().allMatch(this::isActive));
        List<Tenure> asked =
                led.stream()
                        .flatMap(index -> Stream.ofNullable(tenures.get(index)))
                        .filter(Tenure::isActive)
                        .toList();
        ListGroupsResponseData listed =
                Objects.requireNonNull(library).service.listGroups(context, request).join();
        Errors.forCode(listed.errorCode()).maybeThrow();
        if (asked.stream().filter(Tenure::isActive).count() < led.size()) {
            throw Errors.COORDINATOR_LOAD_IN_PROGRESS.exception();
        }
        return listed.groups().stream()
                .filter(group -> led.contains(KafkaGroupStream.partitionOf(group.groupId())))
                .toList();
    }

    private boolean isActive(int partition) {
        Tenure tenure = tenures.get(partition);
        return tenure != null && tenure.isActive();
    }

    private void await(BooleanSupplier condition) throws InterruptedException {
        if (condition.getAsBoolean()) {
            return;
        }
        work.release();
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(PATIENCE_MS);
        synchronized (progress) {
            while (!condition.getAsBoolean()) {
                long left = deadline - System.nanoTime();
                if (left <= 0) {
                    throw Errors.COORDINATOR_LOAD_IN_PROGRESS.exception();
                }
                TimeUnit.NANOSECONDS.timedWait(progress, left);
            }
        }
    }

    private void run() {
        try {
            while (!closed) {
                work.drainPermits();
                boolean coming = false;
                for (int index = 0; index < PARTITIONS && !closed; index++) {
                    reconcile(index);
                    coming |= node.leads(index) && !tenures.containsKey(index);
                    synchronized (progress) {
                        progress.notifyAll();
                    }
                }
                boolean _ =
                        closed
                                || work.tryAcquire(
                                        coming ? SERVING_CHECK_MS : IDLE_CHECK_MS,
                                        TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void reconcile(int index) {
        try {
            Library known = library;
            if (known == null && node.leads(index)) {
                known = new Library(host.self(), host.config().kafka(), host.api().time().millis());
                library = known;
            }
            if (known != null) {
                known.topics.update(host.metadata(), known.service::onMetadataUpdate);
                known.configs.update(host.metadata(), known.service);
                advance(known, index);
            }
        } catch (RuntimeException e) {
            failed(index, e);
        }
    }

    private void advance(Library known, int index) {
        Tenure tenure = tenures.get(index);
        if (tenure == null) {
            begin(known, index);
        } else if (tenure.isOver() || !node.leads(index)) {
            tenure.end();
            tenures.remove(index);
            tenure.keys.release();
            known.service.onResignation(index, OptionalInt.empty());
        } else if (tenure.isLoadable()) {
            known.loader.elect(tenure, known.service);
            failures.remove(index);
        }
    }

    private void begin(Library known, int index) {
        StreamController partition = node.serving(index);
        FailedLoad failed = failures.get(index);
        if (partition == null || !node.leads(index)) {
            failures.remove(index);
        } else if (failed == null || System.nanoTime() - failed.atNanos() > RETRY_NANOS) {
            Tenure tenure =
                    new Tenure(partition, known.service, new LiveKeys(budget), work::release);
            tenures.put(index, tenure);
            tenure.open();
        }
    }

    private void failed(int index, RuntimeException cause) {
        Tenure tenure = tenures.get(index);
        boolean deposed = tenure != null && tenure.isOver();
        if (!deposed
                && failures.put(index, new FailedLoad(cause.toString(), System.nanoTime()))
                        == null) {
            LOG.error(
                    "Kafka's groups in {}/{} cannot be loaded; the node keeps trying",
                    KafkaGroupStream.NAME,
                    index,
                    cause);
        }
        if (tenure != null) {
            tenure.end();
        }
    }

    @Override
    public void close() {
        closed = true;
        work.release();
        tenures.values().forEach(Tenure::end);
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        tenures.values().forEach(Tenure::end);
        Library known = library;
        if (known != null) {
            known.close();
        }
    }
}
