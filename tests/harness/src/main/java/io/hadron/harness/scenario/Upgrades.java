package io.hadron.harness.scenario;

import static io.hadron.harness.workload.WorkloadSpec.USUAL;

import io.hadron.client.admin.LevelChange;
import io.hadron.core.model.FeatureLevel;
import io.hadron.fixtures.disk.JournalFrame;
import io.hadron.harness.cluster.ClientProgram;
import io.hadron.harness.cluster.ClusterOptions;
import io.hadron.harness.cluster.Contact;
import io.hadron.harness.cluster.Node;
import io.hadron.harness.cluster.ReleasedBuild;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Replaces nodes of a released version by the current version, and back, while clients of both
 * versions work. F91 uses a single node, and the others a whole cluster.
 */
final class Upgrades {
    static final String TODAY = "";
    private static final int TRAFFIC = 200;
    private static final Duration SWITCHED_WITHIN = Duration.ofSeconds(30);

    /** A higher rate fills two processors, and each of the many starts then takes much longer. */
    private static final int RATE = 20;

    private Upgrades() {}

    static List<Scenario> all() {
        return List.of(
                Scenario.of(
                        "F90",
                        "rolling upgrade from the first released version, downgrade, and upgrade"
                                + " again",
                        "P1 C1 C2 C7",
                        1,
                        trial -> play(trial, ReleasedBuild.FIRST, 3),
                        Need.HISTORY),
                Scenario.of(
                        "F91",
                        "a single node upgraded from the first released version, downgraded, and"
                                + " upgraded again",
                        "P1 C1 C2 C7",
                        2,
                        trial -> play(trial, ReleasedBuild.FIRST, 1),
                        Need.HISTORY),
                Scenario.of(
                        "F102",
                        "rolling upgrade from feature level 15, downgrade, and upgrade" + " again",
                        "P1 C1 C2 C7",
                        1,
                        trial -> play(trial, ReleasedBuild.LEVEL_15, 3),
                        Need.HISTORY),
                Scenario.of(
                        "F103",
                        "rolling upgrade from feature level 6, then from open to tokens and TLS, node by node",
                        "P1 C1 C2 C7; no failed call",
                        1,
                        Securing::play,
                        Need.HISTORY),
                Scenario.of(
                        "F108",
                        "rolling upgrade from feature level 12, downgrade, and upgrade again",
                        "P1 C1 C2 C7",
                        1,
                        trial -> play(trial, ReleasedBuild.EARLY_LEVEL_12, 3),
                        Need.HISTORY),
                Scenario.of(
                        "F110",
                        "waiting, running, parked and cancelling orders of feature level 12 go on after an upgrade",
                        "ledger W1-W5",
                        1,
                        OpenOrdersUpgrade::play,
                        Need.HISTORY),
                Scenario.of(
                        "F116",
                        "rolling upgrade from feature level 13, downgrade, and upgrade again",
                        "P1 C1 C2 C7",
                        1,
                        trial -> play(trial, ReleasedBuild.LEVEL_13, 3),
                        Need.HISTORY),
                Scenario.of(
                        "F117",
                        "open orders and idle partitions of feature level 15; back after kill -9, refused after the raise",
                        "P1; ledger W1-W5",
                        1,
                        OpenOrdersUpgrade::playWithKills,
                        Need.HISTORY),
                Scenario.of(
                        "F118",
                        "rolling upgrade from feature level 16, downgrade, and upgrade again",
                        "P1 C1 C2 C7",
                        1,
                        trial -> play(trial, ReleasedBuild.LEVEL_16, 3),
                        Need.HISTORY),
                Scenario.of(
                        "F119",
                        "rolling upgrade from version 1.0, downgrade, and upgrade again",
                        "P1 C1 C2 C7",
                        1,
                        trial -> play(trial, ReleasedBuild.LEVEL_17, 3),
                        Need.HISTORY),
                Scenario.of(
                        "F120",
                        "rolling upgrade from version 1.1, downgrade, and upgrade again",
                        "P1 C1 C2 C7",
                        1,
                        trial -> play(trial, ReleasedBuild.LEVEL_18, 3),
                        Need.HISTORY),
                Scenario.of(
                        "F124",
                        "rolling upgrade from version 1.2, downgrade, and upgrade again",
                        "P1 C1 C2 C7; ledger W1-W5",
                        1,
                        trial -> play(trial, ReleasedBuild.LATEST, 3),
                        Need.HISTORY));
    }

    /** F124 for the continuous build: only the first node goes back. */
    static Scenario fromLatestRelease() {
        return Scenario.of(
                "F124",
                "rolling upgrade from the latest release",
                "P1 C1 C2 C7; ledger W1-W5",
                1,
                trial -> play(trial, ReleasedBuild.LATEST, 3, 1),
                Need.HISTORY);
    }

    private static void play(Trial trial, ReleasedBuild build, int nodes) throws Exception {
        play(trial, build, nodes, nodes);
    }

    private static void play(Trial trial, ReleasedBuild build, int nodes, int goingBack)
            throws Exception {
        String released = build.classPath();
        Stage stage =
                trial.stage(
                        ClusterOptions.direct(nodes),
                        USUAL.withRate(RATE),
                        node -> node.install(released));
        List<ClientProgram> programs = programs(trial, released, stage.cluster().contact());
        for (ClientProgram program : programs) {
            program.awaitBegun();
        }
        StoredDefaults stored =
                build.level() == FeatureLevel.HANDLERS ? new StoredDefaults(trial, stage) : null;
        List<? extends Node> returning = stage.cluster().nodes().subList(0, goingBack);
        for (int round = 0; round < trial.rounds(); round++) {
            replace(trial, stage, returning, TODAY, "today's");
            replace(trial, stage, returning, released, "the released");
        }
        replaceAll(trial, stage, TODAY, "today's");
        if (stored != null) {
            stored.beforeRaise();
        }
        if (build.level() < FeatureLevel.NEWEST) {
            raiseAndRefuse(trial, stage, build);
        }
        if (stored != null) {
            stored.afterRaise();
        }
        for (ClientProgram program : programs) {
            String complaint = program.finish();
            trial.expect(complaint == null, "a client fails: " + complaint);
            trial.note(program.summary());
        }
        stage.finish();
    }

    static void raise(Trial trial, Stage stage, ReleasedBuild build) throws InterruptedException {
        LevelChange change = stage.client().admin().upgrade(false);
        trial.note("the feature level goes from " + change.from() + " to " + change.to());
        trial.expect(
                change.from() == build.level() && change.to() > build.level(),
                "the feature level does not rise from " + build.level());
        for (Node node : stage.cluster().nodes()) {
            trial.expect(
                    Stage.await(SWITCHED_WITHIN, () -> hasJournal(node)),
                    node.name() + " does not switch to the journal");
        }
        stage.awaitTraffic(TRAFFIC);
    }

    private static boolean hasJournal(Node node) {
        return !JournalFrame.all(node.data().resolve("store")).isEmpty();
    }

    /**
     * Raises the feature level. From then on, the cluster uses the new formats, and must refuse the
     * released version.
     */
    private static void raiseAndRefuse(Trial trial, Stage stage, ReleasedBuild build)
            throws Exception {
        raise(trial, stage, build);
        Node node = stage.leader();
        trial.expect(node.stop() == 0, node.name() + " does not stop cleanly:\n" + node.log());
        refuse(trial, stage, build, node);
    }

    /**
     * Expects that a node does not start as the released version, and then starts it as today's.
     */
    static void refuse(Trial trial, Stage stage, ReleasedBuild build, Node node) throws Exception {
        node.install(build.classPath());
        node.begin();
        trial.expect(!node.awaitReadyOrExit(), "the released version is not refused");
        trial.expect(
                node.log().contains(build.refusal()),
                "the released version does not say why it cannot start:\n" + node.log());
        node.install(TODAY);
        node.start();
        stage.awaitWhole();
        stage.awaitTraffic(TRAFFIC);
    }

    /**
     * Starts the same program twice: with the released client, for which it was compiled, and with
     * the current one.
     */
    private static List<ClientProgram> programs(Trial trial, String released, Contact contact)
            throws IOException {
        Path classes = ClientProgram.compile(released, trial.work().resolve("program"));
        return List.of(
                trial.closing(
                        ClientProgram.start(
                                "released-client", classes, released, contact, trial.work())),
                trial.closing(
                        ClientProgram.start("todays-client", classes, "", contact, trial.work())));
    }

    /** Kills all nodes at once, so that no replica can make up for the losses of another. */
    static void killAndReplaceAll(Stage stage, String jars) throws Exception {
        PipelineScenarios.killAll(stage);
        stage.cluster().nodes().forEach(node -> node.install(jars));
        stage.heal(false);
        stage.awaitWhole();
        stage.awaitTraffic(TRAFFIC);
    }

    static void replaceAll(Trial trial, Stage stage, String jars, String version) throws Exception {
        replace(trial, stage, stage.cluster().nodes(), jars, version);
    }

    private static void replace(
            Trial trial, Stage stage, List<? extends Node> nodes, String jars, String version)
            throws Exception {
        for (Node node : nodes) {
            boolean killed = trial.random().nextInt(3) == 0;
            trial.say(
                    node.name()
                            + (killed ? " is killed" : " stops")
                            + ", and starts as "
                            + version);
            if (killed) {
                node.kill();
            } else {
                int code = node.stop();
                trial.expect(code == 0, node.name() + " stops with " + code + ":\n" + node.log());
            }
            node.install(jars);
            node.start();
            stage.awaitWhole();
            stage.awaitTraffic(TRAFFIC);
        }
    }
}
