package io.hadron.harness.scenario;

import static io.hadron.harness.workload.WorkloadSpec.STREAM;
import static io.hadron.harness.workload.WorkloadSpec.USUAL;

import io.hadron.client.admin.NodeMode;
import io.hadron.fixtures.disk.JournalFrame;
import io.hadron.harness.cluster.ClusterOptions;
import io.hadron.harness.cluster.Node;
import io.hadron.harness.disk.Rot;
import io.hadron.launch.FileTrees;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * F23, F25 and F32: a follower returns with a log that is damaged, shortened or missing. The node
 * must report this, no matter what it can still read: a log that is silently too short is the worst
 * case.
 */
final class DamagedLogs {
    private static final int CANNOT_START = 1;

    /** The witness file, which records the last change, is written once a second. */
    private static final long WITNESSED_MS = 2_500;

    private static final int WITNESS_UPDATES = 3;

    private static final Duration WITNESS_WITHIN = Duration.ofSeconds(30);

    private static final int MOST_TAIL_COMMITS = 64;

    private static final int TEAR_ATTEMPTS = 4;

    private static final int KILL_ATTEMPTS = 20;

    private static final Duration DRAINED_WITHIN = Duration.ofSeconds(30);

    private DamagedLogs() {}

    static List<Scenario> all() {
        return List.of(
                Scenario.of(
                        "F23",
                        "a flipped bit in a follower's journal",
                        "P1 P8; the node refuses",
                        5,
                        DamagedLogs::flipped),
                Scenario.of(
                        "F25",
                        "a journal that is cut short, deleted, or lacks its last records",
                        "P1 P8; the witness tells, or the leader",
                        6,
                        DamagedLogs::cut),
                Scenario.of(
                        "F32",
                        "a torn last page in the controller's log: cut short, or half zero",
                        "P1 P8; the node refuses",
                        4,
                        DamagedLogs::torn));
    }

    private static List<JournalFrame> journal(Node node) {
        return JournalFrame.newest(node.data().resolve("store"));
    }

    /** Removes a commit and all later ones. */
    private static void cutAt(JournalFrame frame) throws IOException {
        Rot.cut(frame.file(), frame.at());
    }

    static void flipped(Trial trial) throws Exception {
        Stage stage = trial.stage(ClusterOptions.direct(3), USUAL);
        for (int round = 0; round < trial.rounds(); round++) {
            Node node = stage.another(stage.leader());
            double at = 0.1 + 0.8 * trial.random().nextDouble();
            List<JournalFrame> frames = killBeforeFlush(stage, node);
            JournalFrame frame = frames.get((int) (at * frames.size()));
            // A bit of the padding harms nothing, and F24 has those of large batches.
            Rot.flipByte(
                    frame.file(),
                    trial.random().nextBoolean()
                            ? frame.at() + trial.random().nextInt(JournalFrame.HEADER_BYTES)
                            : frame.changesAt() + trial.random().nextInt(frame.changeBytes()));
            trial.note("a bit flipped at %.0f %% of %d commits".formatted(100 * at, frames.size()));
            refuses(trial, stage, node, frame.file().getFileName().toString());
        }
        Replicas.finish(trial, stage);
    }

    static void cut(Trial trial) throws Exception {
        Stage stage = trial.stage(ClusterOptions.direct(3), USUAL);
        for (int round = 0; round < trial.rounds(); round++) {
            Node node = stage.another(stage.leader());
            switch (round % 3) {
                case 0 -> {
                    // On a busy machine, the witness may know only the first of these commits.
                    cutAt(killBeforeFlush(stage, node).get(1));
                    refuses(trial, stage, node, "up to change");
                }
                case 1 -> {
                    Path file = killBeforeFlush(stage, node).getLast().file();
                    FileTrees.delete(file);
                    refuses(trial, stage, node, file.getFileName() + " is missing");
                }
                default -> lacksItsLastMoment(trial, stage, node);
            }
        }
        Replicas.finish(trial, stage);
    }

    /**
     * Starts a node whose journal lacks its last commits, with a witness file from before them.
     * Only the leaders that received their acknowledgement can notice the loss. A leader knows them
     * only within its term, so the node must lead nothing when it dies.
     *
     * <p>A node that is killed between a write and its acknowledgement loses nothing that a leader
     * knows of. The fault is then repeated with a longer tail.
     */
    private static void lacksItsLastMoment(Trial trial, Stage stage, Node node) throws Exception {
        String id = stage.view().describe(node).id();
        stage.client().admin().nodeMode(id, NodeMode.DRAINING);
        trial.expect(
                Stage.await(DRAINED_WITHIN, () -> stage.view().ledBy(node, STREAM).isEmpty()),
                node.name() + " does not hand over its partitions");
        Path witness = node.data().resolve("store/witness");
        boolean told = false;
        for (int commits = 1; commits <= MOST_TAIL_COMMITS && !told; commits *= 4) {
            byte[] earlier = Files.readAllBytes(witness);
            List<JournalFrame> frames = killBeforeFlush(stage, node);
            JournalFrame first = frames.get(Math.max(0, frames.size() - commits));
            // The store itself would notice a shorter file, or a missing seal.
            byte[] seal = first.overwrittenSeal();
            Rot.zeroFrom(first.file(), first.at());
            try (var file = new RandomAccessFile(first.file().toFile(), "rw")) {
                file.seek(first.at());
                file.write(seal);
            }
            Files.write(witness, earlier);
            List<String> before = reportsOfLoss(stage);
            node.start();
            stage.awaitServing();
            stage.awaitWhole();
            told = Stage.await(Stage.SHOWS_WITHIN, () -> !before.containsAll(reportsOfLoss(stage)));
            trial.note(
                    "%s lacks its last %d commits: %s"
                            .formatted(
                                    node.name(),
                                    commits,
                                    told ? "its leaders report it" : "no leader reports it"));
        }
        trial.expect(told, "no leader notices that a node lacks records that it has acknowledged");
        stage.client().admin().nodeMode(id, NodeMode.ACTIVE);
        stage.awaitServing();
        stage.awaitWhole();
    }

    /**
     * Kills a node, and returns its commits of the last seconds. They are in one file and in no
     * table: a start does not read the frames before the last flush, so their damage is harmless.
     */
    private static List<JournalFrame> killBeforeFlush(Stage stage, Node node) throws Exception {
        for (int attempt = 0; attempt < KILL_ATTEMPTS; attempt++) {
            List<Object> files = filesOfReplay(node);
            long known = journal(node).stream().mapToLong(JournalFrame::commit).max().orElse(0);
            stage.awaitTraffic(500);
            awaitWitness(node);
            stage.awaitTraffic(500);
            if (files.equals(filesOfReplay(node))) {
                node.kill();
                stage.awaitTraffic(200);
                if (files.equals(filesOfReplay(node))) {
                    return journal(node).stream().filter(frame -> frame.commit() > known).toList();
                }
                node.start();
                stage.awaitWhole();
            }
        }
        throw new IllegalStateException(node.name() + " flushes too often for this scenario");
    }

    /** Waits until the witness file knows several commits that are made after this call. */
    private static void awaitWitness(Node node) throws Exception {
        Path witness = node.data().resolve("store/witness");
        for (int update = 0; update < WITNESS_UPDATES; update++) {
            long before = witness.toFile().lastModified();
            if (!Stage.await(WITNESS_WITHIN, () -> witness.toFile().lastModified() > before)) {
                throw new IllegalStateException(node.name() + " does not update its witness file");
            }
        }
    }

    /** Changes with each flush, and with each new file of the journal. */
    private static List<Object> filesOfReplay(Node node) throws IOException {
        Path database = node.data().resolve("store/db");
        Path manifest = database.resolve(Files.readString(database.resolve("CURRENT")).strip());
        try (Stream<Path> files = Files.list(node.data().resolve("store/payloads"))) {
            return List.of(manifest.toFile().length(), files.max(Path::compareTo));
        }
    }

    private static List<String> reportsOfLoss(Stage stage) {
        return stage.cluster().nodes().stream()
                .flatMap(node -> node.log().lines())
                .filter(line -> line.contains("it has forgotten"))
                .toList();
    }

    static void torn(Trial trial) throws Exception {
        Stage stage = trial.stage(ClusterOptions.direct(3), USUAL);
        for (int round = 0; round < trial.rounds(); round++) {
            tearAppliedEntry(trial, stage, round % 2 == 0);
        }
        Replicas.finish(trial, stage);
    }

    /**
     * A node that is killed before it applies its last entry cannot tell the damage from a write
     * that the kill has cut short. It must warn then, and the fault is repeated.
     */
    private static void tearAppliedEntry(Trial trial, Stage stage, boolean cutShort)
            throws Exception {
        for (int attempt = 0; attempt < TEAR_ATTEMPTS; attempt++) {
            Node node = deadFollower(stage);
            Path log = Rot.largest(node.data().resolve("controller"), "");
            if (cutShort) {
                Rot.tear(log);
            } else {
                Rot.blank(log);
            }
            node.begin();
            if (!node.awaitReadyOrExit()) {
                refuses(trial, stage, node, cutShort ? "the controller's log lacks entry " : "");
                return;
            }
            trial.expect(
                    node.log().contains("last partial written log entry")
                            || node.log().contains("removed the entries from"),
                    node.name() + " serves again and ignores the damage");
            trial.note(node.name() + " drops a last entry that it has not applied");
            stage.awaitServing();
            stage.awaitWhole();
        }
        trial.problem("no node refuses a torn log of the controller");
    }

    /** Kills a random follower after it has written for a while. */
    private static Node deadFollower(Stage stage) throws InterruptedException {
        Thread.sleep(WITNESSED_MS);
        stage.awaitTraffic(500);
        Node node = stage.another(stage.leader());
        node.kill();
        stage.awaitTraffic(200);
        return node;
    }

    /**
     * Expects that the node refuses to start and names the damage. Then replaces it by a new node.
     */
    private static void refuses(Trial trial, Stage stage, Node node, String why) throws Exception {
        node.begin();
        if (node.awaitReadyOrExit()) {
            trial.problem(node.name() + " serves again and ignores the damage");
        } else {
            trial.expect(
                    node.awaitExit() == CANNOT_START,
                    node.name() + " exits with another code than 1");
            String told = RotScenarios.error(node);
            trial.expect(
                    told.startsWith("error: ") && told.contains(why),
                    node.name() + " does not name the damage: " + told);
            trial.note(node.name() + " refuses: " + told);
            stage.replace(node);
        }
        stage.awaitServing();
        stage.awaitWhole();
    }
}
