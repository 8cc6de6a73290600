package io.hadron.system.tier;

import static io.hadron.server.fixture.InProcessBroker.patiently;
import static io.hadron.server.fixture.InProcessBroker.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.Message;
import io.hadron.client.Outcome;
import io.hadron.client.Reader;
import io.hadron.client.ReaderBuilder;
import io.hadron.client.StartAt;
import io.hadron.client.admin.StreamMetadata;
import io.hadron.client.internal.ClientTools;
import io.hadron.client.internal.admin.TierCalls;
import io.hadron.fixtures.node.RealNode;
import io.hadron.launch.FileTrees;
import io.hadron.objectstore.ObjectStore.Entry;
import io.hadron.operations.tier.TierVerification;
import io.hadron.operations.tier.TierVerifyResult;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Measures the tier with three node processes and MinIO. The tests share the cluster and its
 * records, and print their figures.
 */
@Tag("slow")
@Tag("campaign")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class TierBarsTest {
    private static final long TOTAL_MIB = Long.getLong("hadron.tier.mib", 5 << 10);
    private static final long DISK_MIB = Long.getLong("hadron.tier.diskMib", 2 << 10);
    private static final long LOCAL_MIB = Long.getLong("hadron.tier.localMib", 128);
    private static final int KILLS = Integer.getInteger("hadron.kill.rounds", 3);
    private static final int READERS = Integer.getInteger("hadron.tier.readers", 1_000);
    private static final Duration OUTAGE =
            Duration.ofSeconds(Long.getLong("hadron.tier.outageSeconds", 120));
    private static final Duration SAMPLE =
            Duration.ofSeconds(Long.getLong("hadron.tier.sampleSeconds", 12));

    private static final String STREAM = "clicks";
    private static final int PARTITIONS = 3;
    private static final int PER_MIB = (1 << 20) / NumberedRecords.BYTES;

    private static final MinioCluster cluster = new MinioCluster();
    private static NumberedRecords records;

    @BeforeAll
    static void publishWhileLeadersAreKilled(@TempDir Path folder) throws Exception {
        Runtime.getRuntime().addShutdownHook(new Thread(cluster::close, "close-cluster"));
        cluster.start(folder, DISK_MIB << 20);
        create(STREAM, LOCAL_MIB);
        records = new NumberedRecords(cluster.client(), STREAM, PARTITIONS);
        long begun = System.nanoTime();
        var publishing = inBackground(() -> records.publish(TOTAL_MIB * PER_MIB));
        for (int kill = 1; kill <= KILLS; kill++) {
            long due = TOTAL_MIB * PER_MIB * kill / (KILLS + 1);
            patiently().forever().until(() -> records.published() >= due || publishing.isDone());
            RealNode leader = cluster.at(leader(kill % PARTITIONS).address());
            leader.kill();
            leader.start();
        }
        publishing.join();
        cluster.awaitWhole();
        awaitTiered(STREAM);
        print(
                "%d MiB through disks of %d MiB with %d kills: %.0f MiB/s, %d packs, %d PUTs",
                TOTAL_MIB,
                DISK_MIB,
                KILLS,
                TOTAL_MIB / seconds(begun),
                cluster.packs().size(),
                cluster.proxy.count("PUT .*pack"));
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @BeforeEach
    void resetProxy() {
        cluster.proxy.outage = false;
        cluster.proxy.delay = Duration.ZERO;
        cluster.proxy.requests.clear();
        cluster.proxy.connections.set(0);
    }

    @AfterEach
    void noNodeHasEnded() {
        assertThat(cluster.nodes.all()).allMatch(RealNode::isAlive);
    }

    /** Runs first, while the caches are empty. */
    @Test
    @Order(1)
    void aSeekMakesAtMostEightRequests() {
        List<Long> gets = new ArrayList<>();
        long step = tieredRecords() / 5;
        for (int i = 1; i <= 4; i++) {
            awaitSilence(Duration.ofMillis(300));
            long timeMs = readOne(1, StartAt.offset(i * step)).timestamp();
            gets.add(awaitSilence(Duration.ofMillis(300)));
            assertThat(readOne(2, StartAt.time(Instant.ofEpochMilli(timeMs))).timestamp())
                    .isGreaterThanOrEqualTo(timeMs);
            gets.add(awaitSilence(Duration.ofMillis(300)));
        }
        print("GETs of seeks by offset and by time, in turn: %s", gets);
        assertThat(Collections.max(gets)).isBetween(1L, 8L);
    }

    @Test
    @Order(2)
    void nativeAndKafkaReadersGetEachRecordOnce() {
        long begun = System.nanoTime();
        records.read(records.published());
        print("a native reader of all records: %.0f MiB/s", TOTAL_MIB / seconds(begun));
        begun = System.nanoTime();
        records.readWithKafka(records.published(), cluster.bootstrap());
        print("a Kafka reader of all records: %.0f MiB/s", TOTAL_MIB / seconds(begun));
    }

    @Test
    @Order(3)
    void aSequentialReaderMakesFewRequests() {
        long mib = Math.min(1 << 10, tieredRecords() / PER_MIB);
        cluster.proxy.delay = Duration.ofMillis(50);
        long begun = System.nanoTime();
        records.read(mib * PER_MIB, 0);
        long gets = cluster.proxy.count("GET .*");
        print(
                "one reader of %d MiB with 50 ms per request: %.0f MiB/s, %d GETs, %d new connections",
                mib, mib / seconds(begun), gets, cluster.proxy.connections.get());
        // The catalogs and the first short reads do not shrink with the size of the test.
        assertThat(gets).isPositive().isLessThan(12 + mib * 288 / 1_024);
    }

    @Test
    @Order(4)
    void randomReadersOfOneNodeFitItsHeap() {
        long begun = System.nanoTime();
        new Random(1)
                .longs(READERS, 0, tieredRecords())
                .mapToObj(offset ->
                        inBackground(() ->
                                assertThat(readOne(0, StartAt.offset(offset)).offset())
                                        .isEqualTo(offset)))
                .toList()
                .forEach(CompletableFuture::join);
        print(
                "%d random readers at once in a heap of 256 MiB: %.1f s, %d GETs",
                READERS, seconds(begun), cluster.proxy.count("GET .*"));
    }

    @Test
    @Order(5)
    void aCurrentGroupGoesOnBesideTheOldReadsOfAnotherTeam() {
        create("current", LOCAL_MIB);
        long count = tieredRecords();
        try (HadronClient shop = cluster.team("shop", "current");
                HadronClient lab = cluster.team("lab", STREAM);
                var group = new CurrentGroup(shop, "current")) {
            print("a current group that warms up: %s", group.run(SAMPLE.dividedBy(2)));
            print("a current group alone: %s", group.run(SAMPLE));
            cluster.proxy.delay = Duration.ofMillis(50);
            var old = lab.reader(STREAM).from(StartAt.first());
            long rate = beside(group, "old reads", old, count * PARTITIONS, Integer.MAX_VALUE);
            beside(group, "old reads", old, count * PARTITIONS, 50 * PER_MIB);
            // The same load without the tier shows what the shared processors alone cost.
            var local = status(STREAM).getFirst().local();
            var recent = lab.reader(STREAM).partitions(0).from(StartAt.offset(local.first()));
            beside(group, "local reads", recent, local.end() - local.first(), rate);

            cluster.proxy.delay = Duration.ofSeconds(5);
            List<Reader> waiting =
                    new Random(2)
                            .longs(200, 0, count)
                            .mapToObj(offset ->
                                    lab.reader(STREAM)
                                            .bufferBytes(64 << 10)
                                            .from(StartAt.offset(offset))
                                            .open())
                            .toList();
            print(
                    "a current group beside 200 old readers and a bucket that takes 5 s: %s",
                    group.run(SAMPLE));
            waiting.forEach(Reader::close);
        }
    }

    /**
     * Measures the group while some records are read again and again. Rates are in records per
     * second.
     */
    private static long beside(
            CurrentGroup group, String load, ReaderBuilder source, long count, long mostRate) {
        var measured =
                CompletableFuture.supplyAsync(() -> group.run(SAMPLE), Thread::startVirtualThread);
        long begun = System.nanoTime();
        long read = 0;
        while (!measured.isDone()) {
            try (Reader reader = source.open()) {
                for (long i = 0; i < count && !measured.isDone(); i++, read++) {
                    NumberedRecords.next(reader);
                    if (read % PER_MIB == 0) {
                        LockSupport.parkNanos(
                                begun + read * 1_000_000_000 / mostRate - System.nanoTime());
                    }
                }
            }
        }
        long rate = (long) (read / seconds(begun));
        print("a current group beside %s of %d MiB/s: %s", load, rate / PER_MIB, measured.join());
        return rate;
    }

    @Test
    @Order(6)
    void aReplacedNodeCopiesOnlyTheLocalRecords() throws Exception {
        var leader = leader(0);
        RealNode node = cluster.at(leader.address());
        node.kill();
        FileTrees.delete(node.data());
        node.start();
        patiently()
                .ignoreExceptions()
                .until(() -> cluster.admin().removeNode(leader.leader(), false).isEmpty());
        cluster.awaitWhole();
        long received =
                (long)
                        node.metrics(line ->
                                        line.startsWith("hadron_peer_bytes")
                                                && line.contains("\"in\""))
                                .sum();
        long mib = (received >> 20) / PARTITIONS;
        print(
                "a replaced node has copied %d MiB per partition, with a local.size of %d MiB",
                mib, LOCAL_MIB);
        assertThat(mib).isLessThan(2 * LOCAL_MIB);
    }

    @Test
    @Order(7)
    void anOutageHoldsOnlyUploadsAndEachPackIsOnePut() {
        create("busy", 1);
        int before = cluster.packs().size();
        cluster.proxy.outage = true;
        var old = inBackground(() -> records.read(Math.min(tieredRecords(), 256 * PER_MIB), 0));
        new NumberedRecords(cluster.client(), "busy", PARTITIONS).publish(12 * PER_MIB);
        try (var group = new CurrentGroup(cluster.client(), "busy")) {
            // The first run works off the backlog.
            group.run(Duration.ofSeconds(1));
            print(
                    "a current group during an outage of %d s: %s",
                    OUTAGE.toSeconds(), group.run(OUTAGE));
        }
        until(() ->
                status("busy").stream()
                        .allMatch(row -> row.problem().contains("s3://bucket/tier")));
        assertThat(old).isNotDone();

        cluster.proxy.outage = false;
        old.join();
        awaitTiered("busy");
        long puts = cluster.proxy.count("(PUT|POST) .*pack.*");
        print("after the outage: %d PUTs for %d packs", puts, cluster.packs().size() - before);
        assertThat(puts).isPositive().isEqualTo(cluster.packs().size() - before);
    }

    /** The owner's token and the scrub keep their pace, whatever the number of partitions. */
    @Test
    @Order(8)
    void idlePartitionsAddNoRequests() {
        cluster.proxy.requests.clear();
        cluster.apply(
                "Stream", "idle", "partitions: 200, replicas: 3, retention: {local: {size: 1MiB}}");
        cluster.awaitWhole();
        // Each new leader looks into its partition's folder once.
        until(() -> cluster.proxy.requests.size() >= 200);
        awaitSilence(Duration.ofSeconds(2));
        Duration time = Duration.ofMinutes(1);

        patiently()
                .during(time)
                .until(() -> cluster.proxy.count("(PUT|POST|DELETE) .*pack.*") == 0);

        print("idle partitions: %d requests in a minute", cluster.proxy.requests.size());
        assertThat(cluster.proxy.requests).hasSizeLessThan(200);
    }

    /** Each harm has a new stream, so that no node has its pack in the cache. */
    @ParameterizedTest
    @ValueSource(strings = {"flipped", "cut", "deleted"})
    @Order(9)
    void aDamagedPackIsNamedAndNobodySkipsIt(String harm) throws IOException {
        List<Entry> others = cluster.packs();
        create(harm, 1);
        var harmed = new NumberedRecords(cluster.client(), harm, 1);
        harmed.publish(8 * PER_MIB);
        awaitTiered(harm);
        Entry pack =
                cluster.packs().stream()
                        .filter(file -> !others.contains(file))
                        .findFirst()
                        .orElseThrow();
        byte[] good = new byte[(int) pack.size()];
        cluster.bucket.read(
                pack.name(),
                0,
                good.length,
                (at, bytes, count) -> System.arraycopy(bytes, 0, good, at, count));
        byte[] bad = Arrays.copyOf(good, harm.equals("cut") ? 5_000 : good.length);
        bad[4_000] ^= (byte) (harm.equals("flipped") ? 1 : 0);
        replace(pack, harm.equals("deleted") ? null : bad);

        assertThat(verify(harm)).singleElement().asString().contains(pack.name());
        assertThatThrownBy(() -> harmed.read(harmed.published()))
                .isInstanceOf(HadronException.class)
                .hasMessageContaining(pack.name());
        Set<Long> delivered = ConcurrentHashMap.newKeySet();
        try (var _ =
                cluster.client()
                        .subscription(harm)
                        .group(harm)
                        .from(StartAt.first())
                        .createGroup()
                        .handle(message -> {
                            delivered.add(message.offset());
                            return Outcome.ack();
                        })) {
            var kafka =
                    inBackground(
                            () -> harmed.readWithKafka(harmed.published(), cluster.bootstrap()));
            patiently().during(Duration.ofSeconds(2)).until(() -> !kafka.isDone());
            replace(pack, good);
            kafka.join();
            until(() -> delivered.size() == harmed.published());
        }
        assertThat(verify(harm)).isEmpty();
        harmed.read(harmed.published());
        print("a %s pack: named, not skipped, and healed by its copy", harm);
    }

    private static void replace(Entry pack, byte @Nullable [] bytes) throws IOException {
        cluster.bucket.delete(pack.name());
        if (bytes != null) {
            cluster.bucket.put(pack.name(), bytes.length, () -> new ByteArrayInputStream(bytes));
        }
    }

    private static List<TierVerifyResult.Damage> verify(String stream) {
        return new TierVerification(
                        cluster, "default/" + stream, new TierVerification.Position(0, 0))
                .run((_, _, _) -> true)
                .json()
                .damaged();
    }

    private static void create(String stream, long localMib) {
        cluster.apply(
                "Stream",
                stream,
                "partitions: %d, replicas: 3, offsets: dense, retention: {local: {size: %dMiB}}"
                        .formatted(PARTITIONS, localMib));
    }

    private static StreamMetadata.PartitionMetadata leader(int partition) {
        return patiently()
                .until(
                        () ->
                                cluster.admin()
                                        .metadata(List.of(STREAM))
                                        .getFirst()
                                        .partitions()
                                        .get(partition),
                        found -> !found.address().isEmpty());
    }

    private static List<TierCalls.Partition> status(String stream) {
        return ClientTools.of(cluster.admin()).tier().status("", "default/" + stream);
    }

    private static void awaitTiered(String stream) {
        patiently()
                .pollInterval(Duration.ofMillis(300))
                .during(Duration.ofSeconds(1))
                .until(
                        () -> status(stream),
                        rows ->
                                rows.stream()
                                        .allMatch(row ->
                                                row.local() != null && row.local().settled()));
    }

    /** Returns the number of records that each partition has only in the tier. */
    private static long tieredRecords() {
        var known =
                patiently()
                        .until(
                                () -> status(STREAM),
                                rows -> rows.stream().allMatch(row -> row.local() != null));
        return known.stream().mapToLong(row -> row.local().first()).min().orElseThrow();
    }

    /**
     * Waits for a time without requests, and returns the number of requests since the last call.
     */
    private static long awaitSilence(Duration time) {
        AtomicLong count = new AtomicLong();
        patiently()
                .during(time)
                .until(() -> count.getAndSet(cluster.proxy.requests.size()) == count.get());
        cluster.proxy.requests.clear();
        return count.get();
    }

    private static Message readOne(int partition, StartAt start) {
        try (Reader reader =
                cluster.client()
                        .reader(STREAM)
                        .partitions(partition)
                        .bufferBytes(64 << 10)
                        .from(start)
                        .open()) {
            return NumberedRecords.next(reader);
        }
    }

    private static CompletableFuture<Void> inBackground(Runnable work) {
        return CompletableFuture.runAsync(work, task -> Thread.ofPlatform().daemon().start(task));
    }

    private static double seconds(long begunNanos) {
        return (System.nanoTime() - begunNanos) / 1e9;
    }

    @SuppressWarnings("AnnotateFormatMethod") // the project lacks that annotation
    private static void print(String format, Object... figures) {
        System.out.println("tier: " + String.format(Locale.ROOT, format, figures));
    }
}
