package io.hadron.harness.scenario;

import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.admin.ChangeSet;
import io.hadron.harness.cluster.Cluster;
import io.hadron.harness.cluster.ClusterView;
import io.hadron.harness.cluster.Contact;
import io.hadron.harness.cluster.Node;
import io.hadron.harness.workload.AckLog;
import io.hadron.harness.workload.Aftermath;
import io.hadron.harness.workload.Producer;
import io.hadron.harness.workload.Recorder;
import io.hadron.harness.workload.Workload;
import io.hadron.harness.workload.WorkloadSpec;
import io.hadron.history.History;
import io.hadron.history.HistoryChecker;
import io.hadron.history.Tolerance;
import io.hadron.history.Violation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

/** A cluster under load, with the operations that scenarios need. */
public final class Stage implements AutoCloseable {
    /**
     * Tolerance of the checker, in microseconds. A delivery or its receipt may be on its way for
     * seconds. Redelivery delays start when the nack arrives, and the clocks are read at slightly
     * different moments.
     */
    public static final Tolerance TOLERANCE = new Tolerance(5_000_000, 50_000, 50_000);

    /** Every partition must accept writes again this soon after all faults have ended. */
    private static final Duration HEALED_WITHIN = Duration.ofSeconds(15);

    /**
     * Every fault must have shown its effect within this time: a silent node is replaced as leader
     * after 1.5 s.
     */
    static final Duration SHOWS_WITHIN = Duration.ofMillis(2_500);

    private static final Duration TRAFFIC_WITHIN = Duration.ofSeconds(60);

    /** Each request for the cluster's status makes work for all nodes. */
    private static final Duration STATUS_PAUSE = Duration.ofMillis(100);

    private static final int MAX_VIOLATIONS = 10;

    /** A step of a scenario, which may throw. */
    @FunctionalInterface
    public interface Step {
        void run() throws Exception;
    }

    private final Trial trial;
    private final Cluster cluster;
    private final WorkloadSpec spec;
    private final Workload workload;
    private final Footprints footprints;
    private HadronClient client;
    private boolean errorsExpected;

    Stage(Trial trial, Cluster cluster, WorkloadSpec spec) {
        this.trial = trial;
        this.cluster = cluster;
        this.spec = spec;
        client = connect(cluster.contact());
        workload = new Workload(cluster.contact(), spec, trial.seed());
        footprints = new Footprints(cluster::nodes);
    }

    private static HadronClient connect(Contact contact) {
        return contact.builder().name("harness").requestTimeout(Duration.ofSeconds(30)).connect();
    }

    /** Replaces the stage's client and those of the workload. The load goes on meanwhile. */
    void moveClients(Contact next) throws InterruptedException {
        client.close();
        client = connect(next);
        workload.move(next);
    }

    Stage begin() throws InterruptedException {
        apply(spec.ddl(cluster.contact()));
        workload.start();
        awaitTraffic(200);
        footprints.begin();
        return this;
    }

    /** Allows clients to report errors in this scenario. Their meaning is still checked. */
    public Stage expectingErrors() {
        errorsExpected = true;
        return this;
    }

    public Cluster cluster() {
        return cluster;
    }

    public HadronClient client() {
        return client;
    }

    /** Connects a client that knows only one node and has short timeouts. */
    public HadronClient connect(int index) {
        return cluster.contact(each -> each == index)
                .builder()
                .name("harness")
                .connectTimeout(Duration.ofSeconds(5))
                .requestTimeout(Duration.ofSeconds(5))
                .connect();
    }

    /** Adds a producer that knows only one node. */
    Producer produceThrough(Node node, List<Integer> partitions, int atOnce) {
        return workload.beside(cluster.contact(each -> each == node.index()), partitions, atOnce);
    }

    /** Sends a number of large records at once, to all partitions. */
    Producer produceLarge(int count) {
        return workload.large(count);
    }

    public ClusterView view() {
        return new ClusterView(cluster, client);
    }

    public Recorder recorder() {
        return workload.recorder();
    }

    public void apply(String ddl) {
        client.admin().apply(ChangeSet.of("harness.yaml", ddl));
    }

    /** Applies DDL, and retries while too few nodes are up. */
    void applyInTime(String ddl, String... allowDataLoss) throws InterruptedException {
        ChangeSet changes = ChangeSet.of("harness.yaml", ddl);
        boolean applied =
                await(
                        TRAFFIC_WITHIN,
                        () -> {
                            try {
                                client.admin()
                                        .apply(changes.withAllowDataLoss(List.of(allowDataLoss)));
                                return true;
                            } catch (HadronException e) {
                                return false;
                            }
                        });
        trial.expect(applied, "V1: the schema cannot be changed");
    }

    /** Returns the leader of a random partition of the workload. */
    public Node leader() throws InterruptedException {
        return leader(WorkloadSpec.STREAM, trial.random().nextInt(spec.partitions()));
    }

    Node leader(String stream, int partition) throws InterruptedException {
        int[] leader = {ClusterView.NOBODY};
        boolean found =
                await(
                        HEALED_WITHIN,
                        () -> {
                            leader[0] = view().leader(stream, partition);
                            return leads(leader[0]);
                        });
        if (!found) {
            throw new IllegalStateException("no node leads partition " + partition);
        }
        return cluster.node(leader[0]);
    }

    private boolean leads(int index) {
        return index != ClusterView.NOBODY && cluster.node(index).isAlive();
    }

    /** Returns the node that leads the cluster controller. */
    public Node controllerLeader() throws InterruptedException {
        int[] leader = {ClusterView.NOBODY};
        boolean found =
                await(
                        HEALED_WITHIN,
                        () -> {
                            leader[0] = view().controllerLeader();
                            return leads(leader[0]);
                        });
        if (!found) {
            throw new IllegalStateException("no node leads the cluster controller");
        }
        return cluster.node(leader[0]);
    }

    /** Returns a random node other than this one. */
    public Node another(Node node) {
        int[] others = cluster.others(node.index());
        return cluster.node(others[trial.random().nextInt(others.length)]);
    }

    /**
     * Checks that other nodes have taken over the partitions of a node that is still running. Asks
     * another node, since the old leader may not know.
     */
    public void expectDeposed(Node node) throws InterruptedException {
        try (HadronClient other = connect(cluster.others(node.index())[0])) {
            var there = new ClusterView(cluster, other);
            boolean deposed =
                    await(
                            HEALED_WITHIN,
                            () -> there.leaders(WorkloadSpec.STREAM)[node.index()] == 0);
            trial.expect(deposed && node.isAlive(), node.name() + " is still the leader");
        }
    }

    /** Waits for more acknowledged writes. */
    public void awaitTraffic(int more) throws InterruptedException {
        long before = recorder().acks().total();
        trial.expect(
                await(TRAFFIC_WITHIN, () -> recorder().acks().total() >= before + more),
                "V1: writes do not continue; errors: " + recorder().errors());
    }

    /** Waits until every partition accepts writes. V1 promises that this does not take long. */
    public void awaitServing() throws InterruptedException {
        long now = System.nanoTime();
        boolean serves = await(HEALED_WITHIN, () -> recorder().acks().allAckedAfter(now));
        trial.expect(serves, "V1: not every partition accepts writes within " + HEALED_WITHIN);
    }

    /**
     * Waits until every node is up and has caught up, so that the next fault hits a complete
     * cluster.
     */
    public void awaitWhole() throws InterruptedException {
        if (!await(TRAFFIC_WITHIN, STATUS_PAUSE, view()::isWhole)) {
            trial.problem("V1: the cluster does not recover completely: " + view().troubles());
        }
    }

    /**
     * Replaces a node by a new one with an empty disk, and removes the old one from the cluster.
     */
    public void replace(Node node) throws Exception {
        if (node.isAlive()) {
            node.kill();
        }
        replace(node, view().describe(node).id());
    }

    /** Like the method above, for a node whose old id cannot be found by its address. */
    void replace(Node node, String old) throws Exception {
        if (node.isAlive()) {
            node.kill();
        }
        cluster.renew(node);
        node.start();
        removeForEver(old);
    }

    /** Removes a stopped node from the cluster, as soon as no data is lost by that. */
    public void removeForEver(String id) throws InterruptedException {
        boolean removed =
                await(
                        TRAFFIC_WITHIN,
                        () -> {
                            try {
                                client.admin().removeNode(id, false);
                                return true;
                            } catch (HadronException e) {
                                // the node is still needed, or the cluster does not know yet that
                                // it is down
                                return false;
                            }
                        });
        trial.expect(removed, "V1: node " + id + " cannot be removed without a loss");
    }

    /**
     * Runs a fault and returns the longest following time without acknowledged writes, in
     * milliseconds.
     */
    public double outageMs(Step fault) throws Exception {
        long from = System.nanoTime();
        fault.run();
        long shown = System.nanoTime() + SHOWS_WITHIN.toNanos();
        boolean over = await(TRAFFIC_WITHIN, () -> recorder().acks().allAckedAfter(shown));
        trial.expect(over, "V1: not every partition accepts writes again");
        AckLog.Gap gap = recorder().acks().longest(from, System.nanoTime());
        trial.outages().add(gap.nanos());
        trial.say(
                "partition %d without writes for %d ms, from %d ms after the fault began"
                        .formatted(
                                gap.partition(),
                                gap.nanos() / 1_000_000,
                                (gap.from() - from) / 1_000_000));
        return gap.nanos() / 1e6;
    }

    /** Ends all faults: repairs the network, continues suspended nodes and starts stopped ones. */
    public void heal(boolean network) throws Exception {
        if (network) {
            cluster.network().heal();
        }
        for (Node node : cluster.nodes()) {
            node.resume();
        }
        for (Node node : cluster.nodes()) {
            if (!node.isAlive()) {
                node.begin();
            }
        }
        for (Node node : cluster.nodes()) {
            node.awaitReady();
        }
    }

    /** Stops the load, reads all data and checks everything that clients saw. */
    public List<Violation> finish() throws Exception {
        return finish(UnaryOperator.identity());
    }

    /**
     * Finishes like the method above.
     *
     * @param judged returns the part of the history that must keep all promises
     */
    public List<Violation> finish(UnaryOperator<History> judged) throws Exception {
        awaitServing();
        workload.stopProducers();
        var aftermath = new Aftermath(client, spec);
        if (!aftermath.awaitDrained()) {
            trial.problem(
                    "V1: the consumer group does not process all records: " + aftermath.progress());
        }
        workload.close();
        aftermath.record(recorder().history());
        List<Violation> violations = judge(judged.apply(recorder().history()));
        footprints.kept(HEALED_WITHIN).forEach(trial::problem);
        tellErrors();
        return violations;
    }

    List<Violation> judge(History history) {
        List<Violation> violations = new HistoryChecker(TOLERANCE).check(history);
        violations.stream().limit(MAX_VIOLATIONS).forEach(v -> trial.problem(v.toString()));
        if (!violations.isEmpty()) {
            keep(history);
        }
        trial.operated(recorder().operations());
        return violations;
    }

    /**
     * Writes the whole history to a file, one line per observation, so that a violation can be
     * explained.
     */
    private void keep(History history) {
        Path file = trial.work().resolve("history.txt");
        try {
            Files.write(file, history.observations().stream().map(Object::toString).toList());
        } catch (IOException e) {
            trial.problem("the history cannot be saved: " + e);
        }
    }

    /**
     * Checks what clients have seen so far, without the final read. For clusters that can no longer
     * be read.
     */
    void judgeWhatWasSeen() throws InterruptedException {
        workload.abandon();
        judge(recorder().history());
    }

    private void tellErrors() {
        long unknown = recorder().unknownWrites();
        long refused = recorder().refusedWrites();
        if (unknown + refused > 0) {
            trial.note(unknown + " writes of unknown outcome, " + refused + " refused");
            recorder().refusals().forEach(refusal -> trial.note("refused: " + refusal));
        }
        if (!errorsExpected) {
            recorder().errors().forEach(error -> trial.problem("a client reported: " + error));
        }
    }

    /** Waits for a condition. Returns false if it is not met in time. */
    public static boolean await(Duration limit, BooleanSupplier condition)
            throws InterruptedException {
        return await(limit, Duration.ofMillis(5), condition);
    }

    private static boolean await(Duration limit, Duration pause, BooleanSupplier condition)
            throws InterruptedException {
        long deadline = System.nanoTime() + limit.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() > deadline) {
                return false;
            }
            Thread.sleep(pause);
        }
        return true;
    }

    @Override
    public void close() throws InterruptedException {
        workload.abandon(); // after a good run, the clients have ended before
        client.close();
        footprints.close();
        footprints.excesses().forEach(trial::problem);
        trial.note(footprints.summary());
    }
}
