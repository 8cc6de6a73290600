package io.hadron.bench.compare;

import io.hadron.launch.LocalPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Compares TLS with plain connections to the same broker. Each method returns the ratio. */
record TlsCost(AccessRun run) {
    private static final String CERTIFICATE = "node-localhost.pem";
    private static final String KEY = "node-localhost.key";

    double throughput() {
        return ofHadron(batches("tls", new Bar.RatioAtLeast(0.7)));
    }

    double latency() {
        return ofHadron(run.latency("latency", new Bar.RatioAtMost(1.3)));
    }

    double throughput(KafkaLauncher kafka) throws IOException {
        Path certs = createCertificates();
        Path keyStore =
                Files.writeString(
                        certs.resolve("kafka.pem"),
                        Files.readString(certs.resolve(KEY))
                                + Files.readString(certs.resolve(CERTIFICATE)));
        int port = LocalPorts.free();
        try (Broker broker = kafka.startWithTls(run.dir(), port, keyStore)) {
            Variant tls = tls(broker.at("127.0.0.1:" + port), certs);
            return run.pairs(
                            kafka,
                            batches("kafka", new Bar.None()),
                            new Variant("plain", broker),
                            tls)
                    .report(run.findings());
        }
    }

    private double ofHadron(Step step) {
        Path certs = createCertificates();
        Map<String, String> variables =
                Map.of(
                        "HADRON_LISTEN_TLS_CERTIFICATE",
                        certs.resolve(CERTIFICATE).toString(),
                        "HADRON_LISTEN_TLS_KEY",
                        certs.resolve(KEY).toString());
        try (Broker node = run.start("open", !run.settings().noSync, variables)) {
            Variant tls = tls(node.at(node.url().replace("hadron:", "hadron+tls:")), certs);
            return run.pairs(step, new Variant("plain", node), tls).report(run.findings());
        }
    }

    private Step batches(String id, Bar bar) {
        int records = run.settings().records;
        return AccessRun.produce(
                id,
                Metric.MIB_PER_SECOND,
                bar,
                "--batch-size 64KiB --records %d --warmup %d".formatted(records, records / 4));
    }

    private static Variant tls(Broker broker, Path certs) {
        return new Variant("TLS", broker, "--ca", certs.resolve("ca.pem").toString());
    }

    private Path createCertificates() {
        Path certs = run.dir().resolve("certs");
        KafkaLauncher.run(
                List.of(
                        "env",
                        "HADRON_NO_BUILD=1",
                        run.script().toString(),
                        "certs",
                        "create",
                        certs.toString(),
                        "--node",
                        "localhost"));
        return certs;
    }
}
