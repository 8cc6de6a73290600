package io.hadron.harness.scenario;

import static io.hadron.harness.workload.WorkloadSpec.USUAL;

import io.hadron.client.admin.LevelChange;
import io.hadron.client.admin.SecurityStatus;
import io.hadron.harness.cluster.ClientProgram;
import io.hadron.harness.cluster.ClusterOptions;
import io.hadron.harness.cluster.Contact;
import io.hadron.harness.cluster.Node;
import io.hadron.harness.cluster.ReleasedBuild;
import io.hadron.harness.cluster.Secrets;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * F103: upgrades an open cluster under load, and secures it node by node. Tokens come first, since
 * released clients can send them. TLS follows, and shuts those clients out. No call may fail.
 */
final class Securing {
    private static final ReleasedBuild BUILD = ReleasedBuild.LEVEL_6;
    private static final int RATE = 20;
    private static final int TRAFFIC = 40;
    private static final Duration STATUS_WITHIN = Duration.ofMinutes(1);
    private static final String ROLE =
            """
            kind: Role
            metadata: {name: program}
            spec:
              allow:
                - {namespace: default, manage: ["released*"], publish: ["released*"], consume: ["released*"], groups: ["released*"]}
            """;

    private final Trial trial;
    private final String released;
    private final Path classes;
    private final Secrets secrets;
    private final Stage stage;

    private Securing(Trial trial) throws Exception {
        this.trial = trial;
        String jars = BUILD.classPath();
        released = jars;
        classes = ClientProgram.compile(jars, trial.work().resolve("program"));
        secrets = new Secrets(trial.work().resolve("certs"));
        stage =
                trial.stage(
                        ClusterOptions.direct(3)
                                .with("HADRON_CLUSTER_SECRET", secrets.clusterSecret()),
                        USUAL.withRate(RATE),
                        node -> node.install(jars));
    }

    static void play(Trial trial) throws Exception {
        new Securing(trial).play();
    }

    private void play() throws Exception {
        ClientProgram anonymous = start("released-anonymous", null);
        anonymous.awaitBegun();
        upgrade();
        stage.apply(ROLE);
        String admin = token("admin");
        String program = token("program");

        restartAll("mixed");
        ClientProgram known = start("released-with-token", program);
        known.awaitBegun();
        move(anonymous, stage.cluster().contact().withToken(admin));
        require();
        expectRefusal("released-without-token", null, "sent none");
        expectRefusal("released-without-right", token("viewer"), "lacks the right");

        stage.client().admin().undoSecured();
        trial.say("the nodes get a certificate");
        stage.cluster().nodes().forEach(secrets::certify);
        restartAll("mixed");
        move(
                known,
                new Contact(
                        "hadron+tls://" + stage.cluster().addresses(_ -> true),
                        admin,
                        secrets.tls()));
        require();
        expectRefusal("released-without-tls", program, "requires TLS");
        stage.finish();
    }

    private void upgrade() throws Exception {
        stage.cluster().nodes().forEach(node -> node.install(""));
        restartAll("open");
        LevelChange change = stage.client().admin().upgrade(false);
        trial.note("the feature level goes from " + change.from() + " to " + change.to());
        trial.expect(
                change.from() == BUILD.level(), "the cluster was not at level " + BUILD.level());
        stage.awaitWhole();
    }

    private void restartAll(String mode) throws Exception {
        for (Node node : stage.cluster().nodes()) {
            trial.say(node.name() + " restarts into " + mode);
            trial.expect(node.stop() == 0, node.name() + " does not stop cleanly:\n" + node.log());
            node.set("HADRON_SECURITY_MODE", mode);
            node.start();
            stage.awaitWhole();
            stage.awaitTraffic(TRAFFIC);
        }
    }

    private void require() throws Exception {
        restartAll("required");
        trial.expect(
                Stage.await(STATUS_WITHIN, () -> stage.client().admin().security().secured()),
                "the cluster does not count as secured");
    }

    /** Replaces the clients that {@code required} would refuse. The cluster must list them. */
    private void move(ClientProgram old, Contact next) throws Exception {
        stage.moveClients(next);
        trial.expect(!unfit().isEmpty(), "the cluster does not list the released client");
        String complaint = old.finish();
        trial.expect(complaint == null, "a client fails: " + complaint);
        trial.note(old.summary());
        if (!Stage.await(STATUS_WITHIN, () -> unfit().isEmpty())) {
            trial.problem("the cluster would still refuse " + unfit());
        }
    }

    private List<SecurityStatus.Caller> unfit() {
        return stage.client().admin().security().nodes().stream()
                .flatMap(node -> node.callers().stream())
                .filter(SecurityStatus.Caller::connected)
                .toList();
    }

    private void expectRefusal(String name, @Nullable String token, String cause) throws Exception {
        String said = start(name, token).finish();
        trial.expect(
                said != null && said.contains("UNAUTHORIZED") && said.contains(cause),
                name + " does not get UNAUTHORIZED with \"" + cause + "\": " + said);
    }

    private String token(String role) {
        return stage.client().admin().access().createToken("as-" + role, List.of(role)).secret();
    }

    private ClientProgram start(String name, @Nullable String token) throws IOException {
        Contact contact = stage.cluster().contact().withToken(token);
        return trial.closing(ClientProgram.start(name, classes, released, contact, trial.work()));
    }
}
