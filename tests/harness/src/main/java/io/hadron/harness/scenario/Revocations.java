package io.hadron.harness.scenario;

import static io.hadron.harness.workload.WorkloadSpec.USUAL;

import io.hadron.client.HadronClient;
import io.hadron.client.admin.TransactionInfo.Phase;
import io.hadron.fixtures.proxy.LinkKind;
import io.hadron.harness.cluster.ClusterOptions;
import io.hadron.harness.cluster.Contact;
import io.hadron.harness.cluster.Node;
import io.hadron.harness.workload.Recorder;
import io.hadron.harness.workload.RevocationChecker;
import io.hadron.harness.workload.RevocationChecker.Cut;
import io.hadron.harness.workload.TokenLoad;
import io.hadron.harness.workload.TokenUse;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One round of F96: revokes a token that clients of all nodes use. In every second round, one node
 * is cut off from the cluster controller. A bystander with the same role keeps its access, and its
 * records feed the subscriptions of the revoked token.
 */
final class Revocations {
    /** Leaves time for a revocation that waits for the node behind the cut. */
    private static final Duration MAX_STALE = Duration.ofSeconds(20);

    /** Longer than the five seconds that X5 allows. */
    private static final Duration WATCHED = Duration.ofSeconds(6);

    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final Trial trial;
    private final Stage stage;
    private final Node victim;
    private final String token;
    private final HadronClient admin;
    private final TokenLoad bystander;
    private final List<TokenLoad> holders;

    private Revocations(Trial trial, Stage stage, int round) throws InterruptedException {
        this.trial = trial;
        this.stage = stage;
        Node leader = stage.controllerLeader();
        victim = round % 4 == 1 ? leader : stage.another(leader);
        token = "revoked-" + round;
        admin = trial.closing(through(stage.another(victim)).builder().connect());
        String kept = "kept-" + round;
        bystander = load(kept, victim, create(kept));
        String secret = create(token);
        holders = stage.cluster().nodes().stream().map(node -> load(token, node, secret)).toList();
    }

    static void play(Trial trial) throws Exception {
        Stage stage =
                trial.stage(
                        ClusterOptions.proxied(3)
                                .secured()
                                .with("HADRON_SECURITY_MAX_STALE", MAX_STALE.toSeconds() + "s"),
                        trial.isShort() ? USUAL.withRate(20) : USUAL);
        stage.apply(TokenLoad.DDL);
        for (int round = 0; round < trial.rounds(); round++) {
            stage.awaitWhole();
            stage.client().admin().rebalance();
            trial.expect(
                    Stage.await(
                            PATIENCE,
                            () ->
                                    Arrays.stream(stage.view().leaders(TokenLoad.STREAM))
                                            .allMatch(count -> count > 0)),
                    "not every node leads a partition");
            new Revocations(trial, stage, round).play(round % 2 == 1);
        }
        stage.finish();
    }

    private void play(boolean withCut) throws Exception {
        for (TokenLoad holder : holders) {
            awaitServed(holder, "a holder of the valid token");
        }
        List<String> open = holders.stream().map(TokenLoad::leaveTransactionOpen).toList();
        awaitPhase(open, Phase.OPEN, PATIENCE);
        List<String> silent = withCut ? List.of(stage.view().describe(victim).id()) : List.of();
        Cut cut = withCut ? cutOff() : null;

        RevocationChecker checker = revoke(cut, silent);

        if (cut != null) {
            outlast(cut);
        }
        awaitPhase(open, Phase.ROLLED_BACK, Duration.ofSeconds(5));
        Thread.sleep(WATCHED);
        stage.cluster().network().heal();
        stage.awaitWhole();
        awaitServed(bystander, "the bystander");

        for (TokenLoad holder : holders) {
            holder.close();
        }
        bystander.close();
        admin.close();
        List<TokenUse> uses = holders.stream().flatMap(each -> each.uses().stream()).toList();
        checker.check(uses).forEach(trial::problem);
        trial.note(checker.summary(uses));
        trial.operated(uses.size());
    }

    private RevocationChecker revoke(@Nullable Cut cut, List<String> silent) {
        long called = Recorder.now();
        List<String> named = admin.admin().access().revokeToken(token).silentNodes();
        var checker = new RevocationChecker(called, Recorder.now(), cut);
        trial.expect(named.equals(silent), "X5: the silent nodes are " + named + ", not " + silent);
        return checker;
    }

    private Cut cutOff() {
        trial.say(victim.name() + " is cut off from the cluster controller");
        for (int other : stage.cluster().others(victim.index())) {
            stage.cluster().network().cut(victim.index(), other, LinkKind.CONTROLLER);
        }
        return new Cut(victim.index(), Recorder.now(), MAX_STALE);
    }

    /** Waits until the node behind the cut must refuse. */
    private void outlast(Cut cut) throws InterruptedException {
        Thread.sleep(Duration.ofNanos((cut.deadline() - Recorder.now()) * 1_000));
        trial.expect(
                Stage.await(WATCHED, () -> victim.log().contains("security.maxStale")),
                victim.name() + " does not log why it refuses");
    }

    private void awaitServed(TokenLoad load, String who) throws InterruptedException {
        long now = Recorder.now();
        awaitNone(PATIENCE, "V1: " + who + " is not served", () -> load.idleSince(now).entrySet());
    }

    private void awaitPhase(List<String> ids, Phase phase, Duration limit)
            throws InterruptedException {
        awaitNone(
                limit,
                "X5: transactions are not " + phase,
                () ->
                        ids.stream()
                                .map(admin.admin()::transaction)
                                .filter(each -> each.state() != phase)
                                .toList());
    }

    private void awaitNone(Duration limit, String problem, Supplier<Collection<?>> faults)
            throws InterruptedException {
        if (!Stage.await(limit, () -> faults.get().isEmpty())) {
            trial.problem(problem + ": " + faults.get());
        }
    }

    private String create(String name) {
        return admin.admin().access().createToken(name, List.of(TokenLoad.ROLE)).secret();
    }

    private TokenLoad load(String name, Node node, String secret) {
        return trial.closing(
                new TokenLoad(name + "-" + node.name(), node.index(), through(node), secret));
    }

    private Contact through(Node node) {
        return stage.cluster().contact(each -> each == node.index());
    }
}
