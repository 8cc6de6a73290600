package io.hadron.harness.scenario;

import io.hadron.harness.access.Greeting;
import io.hadron.harness.access.LoginFlood;
import io.hadron.harness.access.Ports;
import io.hadron.harness.access.TimeGap;
import io.hadron.harness.cluster.Node;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.frame.FrameException;
import io.hadron.proto.wire.Hello;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;

/** F99: floods of wrong passwords beside a load, and then a search for all secrets of the run. */
final class WrongLogins {
    private static final String USER = "reader";
    private static final Duration WITHIN = Duration.ofSeconds(60);
    private static final int FROM_ONE = 8;

    /** More than the two hashes that run and the 32 that wait. */
    private static final int FROM_MANY = 64;

    private static final int TIMED_PAIRS = 30;

    private final Trial trial;
    private final GuardedStage secured;
    private final Stage stage;
    private final SecretTraces traces;
    private final String password;
    private final Hello wrongPassword;
    private final Hello unknownUser;
    private final Duration length;
    private final AtomicInteger addresses = new AtomicInteger();

    private WrongLogins(Trial trial) throws Exception {
        this.trial = trial;
        secured =
                GuardedStage.start(
                        trial,
                        node -> {
                            node.set("HADRON_LOG_LEVEL", "trace");
                            // The flood's own handshakes wait for the same processors as the
                            // hashes.
                            node.set("HADRON_NETWORK_HANDSHAKE_TIMEOUT", "60s");
                        });
        stage = secured.stage();
        traces = new SecretTraces(trial, secured);
        password = traces.password("the password");
        wrongPassword = Greeting.hello(USER, traces.password("a wrong password"));
        unknownUser = Greeting.hello(traces.password("a password given as the user"), password);
        length = Duration.ofSeconds(trial.isShort() ? 5 : 30);
    }

    static List<Scenario> all() {
        return List.of(
                Scenario.of(
                        "F99",
                        "floods of wrong passwords; a search for secrets in logs, errors, streams, metrics, files and heaps",
                        "P1 V3; logins are limited, no secret is found",
                        3,
                        trial -> new WrongLogins(trial).play()));
    }

    private void play() throws Exception {
        stage.client().admin().access().createUser(USER, password, List.of("viewer"));
        traces.plant();
        for (int round = 0; round < trial.rounds(); round++) {
            Node node = round % 2 == 0 ? stage.controllerLeader() : stage.leader();
            long began = System.nanoTime();
            fromOneAddress(node);
            fromManyAddresses(node);
            trial.outages().add(stage.recorder().acks().longestGap(began, System.nanoTime()));
        }
        compareRefusals(stage.leader());
        stage.finish(); // a heap dump stops a node for too long to keep a load
        new SecretUses(trial, secured, traces).useAll();
        traces.search();
    }

    private void fromOneAddress(Node node) throws Exception {
        String address = newAddress();
        long began = System.nanoTime();
        var flood = new LoginFlood(FROM_ONE, () -> greet(address, node, wrongPassword));
        try (flood) {
            endure(flood);
            expectLogin(newAddress(), node, "another address during a flood");
        }
        long allowed = LoginFlood.allowance(FROM_ONE, Duration.ofNanos(System.nanoTime() - began));
        trial.expect(
                flood.count(ErrorCode.UNAUTHORIZED) <= allowed,
                node.name() + " checked more than " + allowed + " passwords of one address");
        judge("one address", flood);
        expectLogin(address, node, "the address of a flood that has ended");
    }

    private void fromManyAddresses(Node node) throws Exception {
        var flood = new LoginFlood(FROM_MANY, () -> greet(newAddress(), node, wrongPassword));
        try (flood) {
            endure(flood);
            Greeting answer = greet(Ports.HOST, node, Greeting.hello("", secured.adminToken()));
            trial.expect(answer.code() == ErrorCode.OK, "during a flood a token gets " + answer);
        }
        judge("many addresses", flood);
        expectLogin(newAddress(), node, "a new address after a flood");
    }

    private void endure(LoginFlood flood) throws InterruptedException {
        Thread.sleep(length);
        trial.expect(
                Stage.await(WITHIN, () -> flood.count(ErrorCode.OVERLOADED) > 0),
                "a flood meets no limit");
        stage.awaitServing();
    }

    private void judge(String source, LoginFlood flood) {
        Set<ErrorCode> refusals =
                Set.of(ErrorCode.UNAUTHORIZED, ErrorCode.OVERLOADED, ErrorCode.NOT_READY);
        for (Greeting answer : flood.answers()) {
            trial.expect(refusals.contains(answer.code()), "a wrong password gets " + answer);
        }
        trial.note(
                "from %s, %d wrong passwords were checked and %d turned away"
                        .formatted(
                                source,
                                flood.count(ErrorCode.UNAUTHORIZED),
                                flood.count(ErrorCode.OVERLOADED)));
    }

    private void expectLogin(String address, Node node, String source) throws Exception {
        Greeting answer = greet(address, node, Greeting.hello(USER, password));
        trial.expect(
                answer.code() == ErrorCode.OK,
                "the right password from " + source + " gets " + answer);
    }

    private void compareRefusals(Node node) throws Exception {
        Set<String> texts = new TreeSet<>();
        TimeGap gap =
                TimeGap.measure(
                        TIMED_PAIRS,
                        trial.random(),
                        () -> texts.add(greet(newAddress(), node, unknownUser).text()),
                        () -> texts.add(greet(newAddress(), node, wrongPassword).text()));
        trial.expect(
                texts.size() == 1,
                "the text tells an unknown user from a wrong password: " + texts);
        trial.expect(!gap.tellsApart(), "the time tells an unknown user from a wrong password");
        trial.note("an unknown user and a wrong password differ by " + gap);
    }

    private Greeting greet(String address, Node node, Hello hello)
            throws IOException, FrameException {
        Greeting answer = Greeting.of(secured.ports().tls(address, node.port()), hello);
        traces.error(answer.text());
        return answer;
    }

    /** Linux has all of 127.0.0.0/8 on its loopback device. */
    private String newAddress() {
        int number = addresses.incrementAndGet();
        return "127.1." + (number / 256 % 256) + "." + (number % 256);
    }
}
