package io.hadron.harness.scenario;

import io.hadron.client.Consumer;
import io.hadron.client.Delivery;
import io.hadron.client.Event;
import io.hadron.client.Publisher;
import io.hadron.client.StartAt;
import io.hadron.client.admin.GroupInfo;
import io.hadron.client.admin.PartitionOffsets;
import io.hadron.client.internal.admin.MirrorRow;
import io.hadron.harness.cluster.ClusterOptions;
import io.hadron.harness.cluster.Node;
import io.hadron.harness.workload.Aftermath;
import io.hadron.harness.workload.MirrorChecker;
import io.hadron.harness.workload.MirrorChecker.Placed;
import io.hadron.harness.workload.MirroredLoad;
import io.hadron.harness.workload.WorkloadSpec;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * F105: a cluster mirrors two streams of another, under faults of the link and of both clusters.
 * One mirror is promoted in order, the other by force.
 */
final class LinkedClusters {
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final int COMMITS_BETWEEN_FAULTS = 10;

    private final Trial trial;
    private final Stage source;
    private final Stage mirror;
    private final SlowLink link;
    private final MirroredLoad planned;
    private final MirroredLoad forced;

    private LinkedClusters(Trial trial) throws Exception {
        this.trial = trial;
        WorkloadSpec light = WorkloadSpec.USUAL.withRate(20).withoutGroup();
        Path links = Files.createDirectories(trial.work().resolve("links").toAbsolutePath());
        source = trial.stage(ClusterOptions.proxied(3).secured(), light);
        mirror =
                trial.furtherStage(
                        "mirror",
                        ClusterOptions.direct(3).with("HADRON_LINKS_DIRECTORY", links.toString()),
                        light);
        planned = trial.closing(new MirroredLoad(source.cluster().contact(), "planned"));
        forced = trial.closing(new MirroredLoad(source.cluster().contact(), "forced"));
        link = new SlowLink(source, mirror, links);
    }

    static List<Scenario> all() {
        return List.of(
                Scenario.of(
                        "F105",
                        "two clusters over a slow, breaking link; kill -9 on both sides; a planned and a forced promotion",
                        "M1-M3 P1 P8",
                        3,
                        trial -> new LinkedClusters(trial).play()));
    }

    private void play() throws Exception {
        link.hadron(
                0, "link", "mirror", SlowLink.NAME, planned.stream(), forced.stream(), "--groups");
        link.awaitCaughtUp();
        for (int round = 0; round < trial.rounds(); round++) {
            trial.say("round " + (round + 1));
            link.reset();
            awaitCopying();
            killLeaders();
            restartMirrorWithoutSource();
        }
        promoteInOrder();
        promoteByForce();
        trial.expect(source.cluster().network().hits() > 0, "the slow link had no effect");
        source.finish();
        Replicas.finish(trial, mirror, List.of(planned.stream(), forced.stream()));
    }

    private void killLeaders() throws Exception {
        Node there = leader(source);
        there.kill();
        awaitCopying();
        Node here = leader(mirror);
        here.kill();
        awaitCopying();
        there.begin();
        start(List.of(here), link::open);
        there.awaitReady();
        source.awaitWhole();
        awaitCopying();
    }

    /** Terms without any entry must commit and serve all that was read before. */
    private void restartMirrorWithoutSource() throws Exception {
        List<Placed> before = records(mirror, forced);
        link.block();
        for (Node node : mirror.cluster().nodes()) {
            node.kill();
        }
        start(mirror.cluster().nodes(), link::block);
        trial.expect(
                Set.copyOf(records(mirror, forced)).containsAll(before),
                "M2: the mirror has lost records in a restart");
        link.open();
        awaitCopying();
    }

    private void start(List<Node> nodes, Runnable network) throws Exception {
        for (Node node : nodes) {
            node.begin();
            network.run();
        }
        for (Node node : nodes) {
            node.awaitReady();
        }
        mirror.awaitWhole();
    }

    private void promoteInOrder() throws Exception {
        planned.finish();
        link.awaitCaughtUp();
        link.hadron(0, "link", "promote", SlowLink.NAME, planned.stream());
        judge(
                planned,
                Collections.nCopies(MirroredLoad.PARTITIONS, Long.MAX_VALUE),
                planned.acked());
    }

    /** The source goes on behind a cut, and one node of the mirror misses the promotion. */
    private void promoteByForce() throws Exception {
        Set<Placed> followed = forced.acked();
        link.awaitCaughtUp();
        awaitCopying();
        link.block();
        Node absent = leader(mirror);
        absent.kill();
        awaitCommits();
        forced.finish();
        awaitRows(
                "the cut is not shown", row -> row.state().equals("unreachable") && row.end() >= 0);
        link.hadron(4, "link", "promote", SlowLink.NAME, forced.stream());
        List<Long> ends = link.status(forced.stream()).stream().map(MirrorRow::end).toList();
        link.hadron(0, "link", "promote", SlowLink.NAME, forced.stream(), "--accept-loss", "--yes");
        start(List.of(absent), link::open);
        trial.expect(
                records(mirror, forced).size() < records(source, forced).size(),
                "the cut had no effect");
        judge(forced, ends, followed);
    }

    private void judge(MirroredLoad load, List<Long> ends, Set<Placed> followed) {
        List<Placed> original = records(source, load);
        List<Placed> copied = records(mirror, load);
        MirrorChecker.records(original, copied, ends).forEach(trial::problem);
        try (Publisher publisher = mirror.client().publisher(load.stream())) {
            for (int partition = 0; partition < MirroredLoad.PARTITIONS; partition++) {
                publisher.publish(Event.record("own", "own").partition(partition));
            }
        }
        Set<Placed> delivered = drain(load.stream());
        MirrorChecker.skips(records(mirror, load), load.handled(), delivered)
                .forEach(trial::problem);
        MirrorChecker.repeats(followed, delivered).forEach(trial::problem);
        trial.expect(!followed.isEmpty(), "the source's group has acked nothing");
        trial.operated(original.size());
        trial.note(
                "%s: %d of %d records copied, %d delivered after the promotion"
                        .formatted(
                                load.stream(), copied.size(), original.size(), delivered.size()));
    }

    private Set<Placed> drain(String stream) {
        Set<Placed> delivered = new HashSet<>();
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        try (Consumer consumer = mirror.client().subscription(stream).group(stream).open()) {
            while (System.nanoTime() < deadline) {
                Delivery delivery = consumer.poll(Duration.ofMillis(200));
                if (delivery != null) {
                    delivered.add(Placed.of(delivery));
                    delivery.ack();
                } else if (isDrained(mirror.client().admin().group(stream))) {
                    return delivered;
                }
            }
        }
        trial.problem("V1: the promoted group " + stream + " does not finish");
        return delivered;
    }

    private static boolean isDrained(GroupInfo group) {
        return group.isComplete() && group.lag() == 0;
    }

    /** Waits until the source has new transactions, and the mirror has copied them. */
    private void awaitCopying() throws InterruptedException {
        awaitCommits();
        List<PartitionOffsets> ends =
                source.client().admin().offsets(forced.stream(), StartAt.latest());
        awaitRows(
                "the copy does not go on",
                row -> row.end() >= ends.get(row.partition()).committedEnd());
    }

    private void awaitCommits() throws InterruptedException {
        long target = forced.commits() + COMMITS_BETWEEN_FAULTS;
        trial.expect(
                Stage.await(PATIENCE, () -> forced.commits() >= target),
                "V1: the source commits nothing");
    }

    private void awaitRows(String otherwise, Predicate<MirrorRow> condition)
            throws InterruptedException {
        if (!Stage.await(
                PATIENCE, () -> link.status(forced.stream()).stream().allMatch(condition))) {
            trial.problem("V1: " + otherwise + ": " + link.status(forced.stream()));
        }
    }

    private Node leader(Stage stage) throws InterruptedException {
        return stage.leader(forced.stream(), trial.random().nextInt(MirroredLoad.PARTITIONS));
    }

    private static List<Placed> records(Stage stage, MirroredLoad load) {
        return Aftermath.everything(stage.client(), load.stream()).stream()
                .map(Placed::of)
                .toList();
    }
}
