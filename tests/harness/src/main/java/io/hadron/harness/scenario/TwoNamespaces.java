package io.hadron.harness.scenario;

import io.hadron.fixtures.rights.Holder;
import io.hadron.fixtures.rights.RightsMatrix;
import io.hadron.harness.access.LocalIssuer;
import io.hadron.harness.access.Ports;
import io.hadron.harness.access.TimeGap;
import io.hadron.harness.cluster.Node;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.stream.Stream;

/** F97: the matrix of rights on a cluster, with each kind of credential and through each node. */
final class TwoNamespaces {
    private static final int MAX_PROBLEMS = 10;

    /** A known gap: the refusal of a hidden id is audited, and that of an unused id is not. */
    private static final long AUDIT_NANOS = 500_000;

    private enum Credential {
        TOKEN,
        SESSION,
        SIGNED_TOKEN
    }

    private final Trial trial;
    private final Stage stage;
    private final Ports ports;
    private final RightsMatrix matrix;
    private final LocalIssuer issuer;
    private final List<Holder> holders;
    private final String password = UUID.randomUUID().toString();

    private TwoNamespaces(Trial trial) throws Exception {
        this.trial = trial;
        var secured = GuardedStage.start(trial, _ -> {});
        stage = secured.stage();
        ports = secured.ports();
        issuer = trial.closing(new LocalIssuer());
        matrix =
                RightsMatrix.prepare(
                        (_, port) -> ports.tls(port),
                        Ports.address(stage.cluster().nodes().getLast()),
                        secured.adminToken());
        holders =
                matrix.holders().stream()
                        .filter(holder -> matrix.roles().containsKey(holder.name()))
                        .toList();
    }

    static List<Scenario> all() {
        return List.of(
                Scenario.of(
                        "F97",
                        "every method with every right in two namespaces; tokens, sessions and signed tokens; each node",
                        "X6",
                        3,
                        trial -> new TwoNamespaces(trial).play()));
    }

    private void play() throws Exception {
        stage.apply(issuer.document(matrix.roles()));
        matrix.roles()
                .forEach((name, roles) ->
                        stage.client().admin().access().createUser(userOf(name), password, roles));
        for (int round = 0; round < trial.rounds(); round++) {
            int turn = round;
            for (Credential credential : Credential.values()) {
                runMatrix(credential, turn++);
            }
            matrix.enterAt(Ports.address(node(round)));
            report(node(round), matrix.run(holder("password")));
            compareTimes(node(round));
        }
        for (Node node : stage.cluster().nodes()) {
            // A node that does not lead a hidden partition must not name its leader.
            for (String name :
                    List.of("none", "groups+consume", "stages", "manage+consume+publish")) {
                report(node, matrix.hiddenFrom(holder(name), Ports.address(node)).differences());
            }
        }
        trial.operated(matrix.requests());
        trial.note(matrix.requests() + " requests of the matrix were judged");
        stage.finish();
    }

    /**
     * The turn moves each holder on to the next node, so it meets the controller's leader and its
     * followers.
     */
    private void runMatrix(Credential credential, int turn) throws Exception {
        trial.say("the matrix with each " + credential);
        // A brief round gives each right only one kind of credential.
        int step = trial.isShort() ? Credential.values().length : 1;
        for (int i = turn % step; i < holders.size(); i += step) {
            Node node = node(turn + i / step);
            matrix.enterAt(Ports.address(node));
            report(node, matrix.run(with(credential, holders.get(i), node(node.index() + 1))));
        }
    }

    private Holder with(Credential credential, Holder holder, Node loginAt)
            throws GeneralSecurityException {
        return switch (credential) {
            case TOKEN -> holder;
            case SESSION ->
                    Holder.of(
                            "a session with " + holder,
                            ports.client(loginAt.port())
                                    .login(userOf(holder.name()), password)
                                    .secret(),
                            Stream.concat(holder.rights().stream(), Stream.of("session")).toList());
            case SIGNED_TOKEN ->
                    Holder.of(
                            "a signed token with " + holder,
                            issuer.sign(holder.name(), Duration.ofHours(1)),
                            holder.rights());
        };
    }

    private void compareTimes(Node node) throws Exception {
        int pairs = trial.isShort() ? 40 : 500;
        trial.say("timing hidden and missing objects on " + node.name());
        matrix.hiddenFrom(holder("manage+consume+publish"), Ports.address(node))
                .measure((request, byId, hidden, missing) ->
                        judge(
                                node,
                                request,
                                byId,
                                TimeGap.measure(pairs, trial.random(), hidden, missing)));
    }

    private void judge(Node node, String request, boolean byId, TimeGap gap) {
        String text = request + " differs between a hidden and a missing object by " + gap;
        if (gap.tellsApart() && (!byId || Math.abs(gap.gapNanos()) > AUDIT_NANOS)) {
            report(node, List.of(text));
        } else if (gap.steady()) {
            trial.note("tolerated: " + text);
        }
    }

    private void report(Node node, List<String> violations) {
        violations.stream()
                .limit(MAX_PROBLEMS)
                .forEach(text -> trial.problem("X6: through " + node.name() + ", " + text));
    }

    private Node node(int turn) {
        return stage.cluster().node(turn % stage.cluster().size());
    }

    private Holder holder(String name) {
        return matrix.holders().stream()
                .filter(holder -> holder.name().equals(name))
                .findAny()
                .orElseThrow();
    }

    private static String userOf(String holder) {
        return "user-" + holder.replace('+', '-').toLowerCase(Locale.ROOT);
    }
}
