package io.hadron.harness.scenario;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.admin.ChangeSet;
import io.hadron.client.admin.ClusterStatus;
import io.hadron.harness.cluster.Cluster;
import io.hadron.harness.cluster.ClusterOptions;
import io.hadron.harness.cluster.ClusterView;
import io.hadron.harness.cluster.Node;
import io.hadron.harness.cluster.PlayedVoters;
import io.hadron.harness.cluster.PlayedVoters.Order;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * F125 and F126: the cluster controller elects a leader once its nodes are healthy, and keeps every
 * change that it has reported as done. There is no load, since a node that halts for its records
 * would hide a stuck election by its restart.
 */
final class ElectionFaults {
    private static final Duration SHORTAGE = Duration.ofSeconds(8);
    private static final Duration HEALED_WITHIN = Duration.ofSeconds(15);
    private static final Duration FORMED_WITHIN = Duration.ofSeconds(90);
    private static final int RACES = 500;

    private final Trial trial;
    private final Cluster cluster;
    private final List<String> created = new ArrayList<>();

    /** The nodes, with the controller's leader first. */
    private final List<Node> seats = new ArrayList<>();

    /** The ids of the nodes in {@link #seats}. */
    private final List<String> ids = new ArrayList<>();

    private String clusterId = "";

    private ElectionFaults(Trial trial) throws Exception {
        this.trial = trial;
        cluster = trial.idleCluster(ClusterOptions.direct(3), _ -> {});
    }

    static void votesNotStored(Trial trial) throws Exception {
        var faults = new ElectionFaults(trial);
        faults.play(faults::loseLeaderInShortage);
    }

    static void entryAndVoteAtOnce(Trial trial) throws Exception {
        var faults = new ElectionFaults(trial);
        faults.play(faults::raceAtTheLastVoter);
    }

    private void play(Stage.Step fault) throws Exception {
        for (int round = 0; round < trial.rounds(); round++) {
            if (!await(cluster.node(0), FORMED_WITHIN, this::findSeats)) {
                throw new IllegalStateException("the three nodes do not become voters");
            }
            change(seats.getFirst(), FORMED_WITHIN, "before the fault");
            fault.run();
            startAll(cluster.nodes());
            change(seats.getFirst(), FORMED_WITHIN, "when all nodes are back");
            for (Node node : cluster.nodes()) {
                trial.expect(
                        await(node, HEALED_WITHIN, this::showsAllChanges),
                        "X1: " + node.name() + " lacks a change that was reported as done");
            }
        }
    }

    private void loseLeaderInShortage() throws Exception {
        List<Node> rest = seats.subList(1, 3);
        List<Path> drafts = new ArrayList<>();
        for (Node node : rest) {
            drafts.addAll(blockVotes(node));
        }
        long told = failedVotes(rest);
        seats.getFirst().kill();
        Thread.sleep(SHORTAGE);
        trial.expect(failedVotes(rest) > told, "the fault had no effect: no vote failed");
        for (Path draft : drafts) {
            Files.delete(draft);
        }
        startAll(rest);
        change(rest.getFirst(), HEALED_WITHIN, "after the shortage, with two healthy nodes");
    }

    /**
     * Makes every write of the vote fail, by folders with the names of its drafts. A real shortage
     * of file handles often halts a node before its election, and the restart would heal it.
     */
    private static List<Path> blockVotes(Node node) throws IOException {
        try (Stream<Path> groups = Files.list(node.data().resolve("controller/raft"))) {
            Path current =
                    groups.map(group -> group.resolve("current"))
                            .filter(Files::isDirectory)
                            .findAny()
                            .orElseThrow();
            return List.of(
                    Files.createDirectory(current.resolve("raft-meta.new")),
                    Files.createDirectory(current.resolve("raft-meta.tmp")));
        }
    }

    /** Counts the lines of output that name the file of the vote. */
    private long failedVotes(List<Node> nodes) throws IOException {
        long count = 0;
        for (Node node : nodes) {
            String output =
                    Files.readString(trial.work().resolve(node.name() + ".out"), ISO_8859_1);
            count += output.lines().filter(line -> line.contains("raft-meta")).count();
        }
        return count;
    }

    private void raceAtTheLastVoter() throws Exception {
        Node follower = seats.get(2);
        seats.get(1).kill();
        // The follower now holds every committed entry, so the played leader erases none.
        change(seats.getFirst(), FORMED_WITHIN, "with two nodes");
        seats.getFirst().kill();
        var cast = new PlayedVoters.Cast(clusterId, ids.get(2), ids.get(0), ids.get(1));
        try (var voters = new PlayedVoters(follower, cast)) {
            trial.expect(
                    voters.race(Order.ENTRY_FIRST).confirmed()
                            && voters.race(Order.VOTE_FIRST).voted(),
                    "the fault had no effect: the follower ignores the played voters");
            int both = 0;
            for (int race = 0; race < RACES; race++) {
                PlayedVoters.Answers answers = voters.race(Order.AT_ONCE);
                both += answers.confirmed() && answers.voted() ? 1 : 0;
            }
            trial.operated(RACES);
            trial.expect(
                    both == 0,
                    "X1: in %d of %d races a change counted as done, and a node without it was elected"
                            .formatted(both, RACES));
        }
        // Both other nodes together could elect a real leader in a term that was played.
        startAll(List.of(seats.get(1)));
    }

    private static void startAll(List<Node> nodes) throws IOException, InterruptedException {
        for (Node node : nodes) {
            if (!node.isAlive()) {
                node.begin();
            }
        }
        for (Node node : nodes) {
            node.awaitReady();
        }
    }

    /** Creates a namespace, which needs nothing but the cluster controller. */
    private void change(Node through, Duration limit, String when) throws InterruptedException {
        String name = "change-" + created.size();
        ChangeSet changes =
                ChangeSet.of("harness.yaml", "{kind: Namespace, metadata: {name: " + name + "}}");
        boolean done =
                await(
                        through,
                        limit,
                        client -> {
                            client.admin().apply(changes);
                            return true;
                        });
        trial.expect(done, "V1: the schema cannot be changed " + when);
        if (done) {
            created.add(name);
            trial.operated(1);
        }
    }

    private boolean showsAllChanges(HadronClient client) {
        return client.admin().get("Namespace", "", "").stream()
                .map(namespace -> namespace.ref().name())
                .toList()
                .containsAll(created);
    }

    private boolean findSeats(HadronClient client) {
        var view = new ClusterView(cluster, client);
        ClusterStatus status = view.status();
        int leader = view.controllerLeader();
        if (leader == ClusterView.NOBODY || status.controllerVoters().size() < 3) {
            return false;
        }
        clusterId = status.clusterId();
        seats.clear();
        ids.clear();
        for (int seat = 0; seat < 3; seat++) {
            seats.add(cluster.node((leader + seat) % 3));
            ids.add(view.describe(seats.getLast()).id());
        }
        return view.isWhole();
    }

    /** Asks a node until the condition holds. Returns false if it does not in time. */
    private boolean await(Node node, Duration limit, Predicate<HadronClient> condition)
            throws InterruptedException {
        long deadline = System.nanoTime() + limit.toNanos();
        while (System.nanoTime() - deadline < 0) {
            try (HadronClient client = connect(node)) {
                if (condition.test(client)) {
                    return true;
                }
            } catch (HadronException e) {
                trial.say(node.name() + " answers: " + e.getMessage());
            }
            Thread.sleep(200);
        }
        return false;
    }

    private HadronClient connect(Node node) {
        return cluster.contact(index -> index == node.index())
                .builder()
                .name("harness")
                .connectTimeout(Duration.ofSeconds(5))
                .requestTimeout(Duration.ofSeconds(5))
                .connect();
    }
}
