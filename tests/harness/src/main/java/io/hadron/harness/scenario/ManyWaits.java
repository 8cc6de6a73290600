package io.hadron.harness.scenario;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.hadron.client.HadronClient;
import io.hadron.client.admin.ChangeSet;
import io.hadron.client.admin.ObjectInfo;
import io.hadron.client.admin.PipelineInfo;
import io.hadron.harness.cluster.Cluster;
import io.hadron.harness.cluster.ClusterOptions;
import io.hadron.harness.orders.Order;
import io.hadron.harness.orders.OrderChecker;
import io.hadron.harness.orders.OrderWorker;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * F107: a million orders wait for their approval on one partition of one node. Heap and times are
 * reported, not judged. The node has no other load, so that its idle time can be measured.
 */
final class ManyWaits {
    private static final int BRIEF_HEAP_MIB = 64;

    /** Beyond its disk quota, a namespace gets about 1,400 instances for each MiB of the heap. */
    private static final int MOST_PER_HEAP_MIB = 2_000;

    private static final int APPROVED = 1_000;

    /** More orders than the approved ones make room for. */
    private static final int SURPLUS = 10 * APPROVED;

    private static final Duration STANDSTILL = Duration.ofSeconds(5);

    private final Trial trial;
    private final Cluster cluster;
    private final HadronClient client;
    private final PipelineWatch watch;
    private final CrowdedNode node;
    private final int count;
    private final int heapMib;
    private int published;

    private ManyWaits(Trial trial) throws Exception {
        this.trial = trial;
        count = trial.isShort() ? 20_000 : 1_000_000;
        heapMib = trial.isShort() ? BRIEF_HEAP_MIB : CrowdedNode.HEAP_MIB;
        cluster = trial.idleCluster(ClusterOptions.direct(1), each -> each.heap(heapMib));
        client = trial.closing(cluster.contact().builder().name("harness").connect());
        watch =
                new PipelineWatch(
                        cluster,
                        client,
                        Order.PIPELINE,
                        trial.isShort() ? FlowRun.SOON : CrowdedNode.PATIENCE);
        node = new CrowdedNode(trial, cluster.node(0), watch);
    }

    static void play(Trial trial) throws Exception {
        new ManyWaits(trial).run();
    }

    private void run() throws Exception {
        client.admin().apply(ChangeSet.of("fulfil.yaml", Order.documents(1)));
        OrderWorker.serve(client, OrderWorker::handle);
        long empty = cluster.node(0).liveHeap();
        double idleEmpty = idleMsPerSecond();
        long began = System.nanoTime();
        publish(count);
        watch.await(
                "W3: not all orders reach their approval",
                now -> now.instances().waiting() == count);
        trial.note(
                "%d orders wait at approval after %.1f s"
                        .formatted(count, CrowdedNode.secondsSince(began)));
        long full = cluster.node(0).liveHeap();
        trial.note(
                "idle processor time: %.1f ms/s without the instances, %.1f ms/s with them"
                        .formatted(idleEmpty, idleMsPerSecond()));
        node.restart(count);
        node.noteHeap(empty, full);
        fillToTheLimit();
        saveAndRestore();
        approve();
        trial.operated(published);
    }

    private static Order order(int number) {
        return new Order(number, Order.Fate.APPROVED_LATE);
    }

    private void publish(int more) {
        int first = published;
        node.fill(Order.INPUT, more, index -> order(first + index).created());
        published += more;
    }

    /** Returns the median of five spans, since compilers and compactions outlast the load. */
    private double idleMsPerSecond() throws InterruptedException {
        ProcessHandle process = ProcessHandle.of(cluster.node(0).pid()).orElseThrow();
        double[] spans = new double[5];
        for (int i = 0; i < spans.length; i++) {
            long began = System.nanoTime();
            Duration before = process.info().totalCpuDuration().orElseThrow();
            Thread.sleep(Duration.ofSeconds(trial.isShort() ? 1 : 12));
            Duration used = process.info().totalCpuDuration().orElseThrow().minus(before);
            spans[i] = used.toMillis() / CrowdedNode.secondsSince(began);
        }
        Arrays.sort(spans);
        return spans[spans.length / 2];
    }

    /** Waiting instances lie on disk. The quota has room for their events, but not for them. */
    private void fillToTheLimit() throws InterruptedException {
        String quota =
                "{kind: Namespace, metadata: {name: shop}, spec: {quota: {disk: %dMiB}}}"
                        .formatted(heapMib / 4);
        client.admin().apply(ChangeSet.of("quota.yaml", quota));
        long open;
        do {
            publish(SURPLUS);
            open = awaitStandstill();
            if (open > (long) MOST_PER_HEAP_MIB * heapMib) {
                throw new IllegalStateException(
                        "the quota has no effect: " + open + " instances are open");
            }
        } while (published - open < SURPLUS);
        trial.note(
                "at the limit %d instances are open and %d orders unread; the pipeline reports %s"
                        .formatted(open, published - open, watch.figures().problems()));
    }

    /** Waits until all orders wait or no further one starts. Returns the open instances. */
    private long awaitStandstill() throws InterruptedException {
        long before = -1;
        while (true) {
            long open =
                    watch.await(
                                    "W5: open orders do not reach their approval",
                                    now -> now.instances().waiting() == now.instances().open())
                            .instances()
                            .open();
            if (open == published || open == before) {
                return open;
            }
            before = open;
            Thread.sleep(STANDSTILL);
        }
    }

    /** The commands have a quarter of their default heap, and the node is as full as it gets. */
    private void saveAndRestore() throws Exception {
        long open = watch.figures().instances().open();
        Path folder = trial.work().resolve("backup").toAbsolutePath();
        backup("run", folder);
        JsonNode point =
                new ObjectMapper()
                        .readTree(
                                folder.resolve("chain-0000000001/0000000001.manifest.json")
                                        .toFile());
        long saved = point.path("instances").asLong();
        long heldMs = point.path("heldMs").asLong();
        trial.note(
                "the point has %d instances, and held commits for %d ms (goal: 2,000 ms)"
                        .formatted(saved, heldMs));
        trial.expect(saved >= open, "W3: the point lacks open instances");
        backup("verify", folder);
        client.admin()
                .delete(
                        client.admin().get("Stream,Group,Pipeline", "", "").stream()
                                .map(ObjectInfo::ref)
                                .toList(),
                        true);
        backup("restore", folder);
        client.admin().pipelines().resume(Order.PIPELINE);
        watch.await(
                "W3: restored orders do not wait at their approval",
                now -> now.instances().waiting() >= open);
    }

    private void backup(String verb, Path folder) throws Exception {
        long began = System.nanoTime();
        new Operator(cluster, trial.work()).hadron(0, "backup", verb, folder.toString());
        trial.note("backup %s takes %.1f s".formatted(verb, CrowdedNode.secondsSince(began)));
    }

    private void approve() throws InterruptedException {
        // The step is no multiple of five, so it reaches orders with each number of items.
        List<Order> sample =
                IntStream.range(0, APPROVED)
                        .mapToObj(i -> order(i * (count / APPROVED - 1)))
                        .toList();
        long began = System.nanoTime();
        node.fill(Order.INPUT, APPROVED, index -> sample.get(index).approved());
        PipelineInfo end =
                watch.await(
                        "W5: approvals do not pass the unread orders",
                        now -> now.instances().done() >= APPROVED && now.unplaced() == 0);
        long unread = published - end.instances().started();
        trial.note(
                "%d approved orders are shipped in %.1f s, with %d orders still unread before their approvals"
                        .formatted(APPROVED, CrowdedNode.secondsSince(began), unread));
        trial.expect(unread > 0, "the limit had no effect: all orders were read");
        OrderChecker.read(client).problems(sample).stream()
                .limit(FlowRun.MAX_PROBLEMS)
                .forEach(trial::problem);
    }
}
