package io.hadron.bench.compare;

import io.hadron.bench.load.HadronGreeting;
import io.hadron.bench.load.IdleConnections;
import io.hadron.launch.Jvm;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/** Measures the heap and the time of HELLO on a node with many tokens and roles. */
record ManyTokens(AccessRun run) {
    private static final int TOKENS_OF_ROLE = 100;
    private static final int CREATORS = 48;
    private static final int HELLOS = 500;
    private static final int ANSWER_MS = 30_000;
    private static final String ROLE =
"""
kind: Role
metadata: {name: team-%1$d}
spec:
  allow:
    - namespace: team-%1$d
      publish: [orders, "invoices*", refunds]
      consume: [orders, payments, "stock*"]
      groups: ["billing*", shipping]
      topics: ["team-%1$d.>", "prices.*"]
""";

    void measure() throws IOException {
        Findings findings = run.findings();
        try (SecuredNode node = SecuredNode.start(run, !run.settings().noSync)) {
            double emptyMb = liveMb(node.broker());
            double cpu = node.broker().cpuSeconds();
            long begin = System.nanoTime();
            List<String> secrets = fill(node);
            findings.add("tokens: creating them, s", List.of((System.nanoTime() - begin) / 1e9));
            findings.add(
                    "tokens: creating them, broker CPU s",
                    List.of(node.broker().cpuSeconds() - cpu));
            Rest.ofBroker(node.broker());
            hellos(node.broker(), secrets);
            double fullMb = liveMb(node.broker());
            findings.add("tokens: live heap, MB", List.of(fullMb));
            findings.add(
                    "tokens: growth of the live heap, MB",
                    List.of(fullMb - emptyMb),
                    new Bar.ValueAtMost(100));
        }
    }

    private List<String> fill(SecuredNode node) {
        int roles = run.settings().tokens / TOKENS_OF_ROLE;
        node.apply(
                IntStream.range(0, roles)
                        .mapToObj(ROLE::formatted)
                        .collect(Collectors.joining("---\n")));
        // The administrator has the first token.
        return IntStream.range(1, run.settings().tokens)
                .boxed()
                .gather(
                        Gatherers.mapConcurrent(
                                CREATORS,
                                i -> {
                                    if (i % 5_000 == 0) {
                                        System.err.println("  tokens: " + i);
                                    }
                                    return node.token("service-" + i, "team-" + i % roles);
                                }))
                .toList();
    }

    private void hellos(Broker broker, List<String> secrets) throws IOException {
        InetSocketAddress address = IdleConnections.firstAddress(broker.url());
        Random random = new Random(1);
        List<Double> p50 = new ArrayList<>();
        List<Double> p99 = new ArrayList<>();
        for (int round = -run.settings().warmPairs; round < run.settings().pairs; round++) {
            double[] ms = new double[HELLOS];
            for (int i = 0; i < HELLOS; i++) {
                ms[i] = helloMs(address, secrets.get(random.nextInt(secrets.size())));
            }
            if (round >= 0) {
                Arrays.sort(ms);
                p50.add(ms[HELLOS / 2]);
                p99.add(ms[HELLOS * 99 / 100]);
            }
        }
        run.findings().add("tokens: HELLO, ms p50", p50);
        run.findings().add("tokens: HELLO, ms p99", p99, new Bar.ValueAtMost(5));
    }

    private static double helloMs(InetSocketAddress address, String secret) throws IOException {
        try (Socket socket = new Socket(address.getAddress(), address.getPort())) {
            socket.setSoTimeout(ANSWER_MS);
            long begin = System.nanoTime();
            HadronGreeting.hello(socket, secret);
            return (System.nanoTime() - begin) / 1e6;
        }
    }

    /** The histogram follows a full collection, and its last word is the total in bytes. */
    private static double liveMb(Broker broker) {
        String pid = Long.toString(broker.nodes().getFirst().pid());
        String histogram =
                KafkaLauncher.run(List.of(Jvm.program("jcmd"), pid, "GC.class_histogram")).strip();
        return Long.parseLong(histogram.substring(histogram.lastIndexOf(' ') + 1)) / 1e6;
    }
}
