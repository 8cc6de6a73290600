package io.hadron.bench.cost.work;

import io.hadron.bench.cost.count.CountedNode;
import io.hadron.bench.cost.count.Instruments;
import io.hadron.launch.Jvm;
import io.hadron.launch.LocalPorts;
import io.hadron.launch.NodeCommand;
import io.hadron.server.certs.CertificateFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** The measured nodes. Each of their ports serves TLS beside plain connections. */
public final class Cluster implements AutoCloseable {
    static final String HOST = "127.0.0.1";

    record Member(String id, int port, int kafkaPort, int httpPort, CountedNode node) {}

    private final Path dir;
    private final Instruments instruments;
    private final CertificateFolder certificates;
    private final List<Member> members = new CopyOnWriteArrayList<>();
    private int streams;

    public Cluster(Path dir, Instruments instruments) {
        this.dir = dir;
        this.instruments = instruments;
        certificates = new CertificateFolder(dir.resolve("certs"));
    }

    /** Starts the nodes, and waits until all serve. */
    public void start(int nodes, List<String> jvmFlags) throws IOException, InterruptedException {
        certificates.create(List.of(HOST), List.of());
        for (int i = 1; i <= nodes; i++) {
            members.add(launch("cost-" + i, jvmFlags));
        }
        for (Member member : members) {
            member.node().awaitReady();
        }
    }

    private Member launch(String id, List<String> jvmFlags) throws IOException {
        int port = LocalPorts.free();
        int kafka = LocalPorts.free();
        int http = LocalPorts.free();
        // With several shards or event loops, chance would decide which work meets on one thread.
        String text =
                """
                node: {id: %s}
                listen: {port: %s}
                kafka: {enabled: true, port: %s, initialRebalanceDelay: 0s}
                admin: {port: %s, maxConnections: 10000}
                controller: {port: %s, timeout: 60s}
                peer: {port: %s, timeout: 30s}
                cluster: {secret: secret-of-the-counted-nodes}
                shards: {count: 1}
                network: {ioThreads: 1, handshakeTimeout: 60s}
                storage: {reserve: 1MiB, scrubRate: 0, retentionInterval: 10m}
                """
                        .formatted(id, port, kafka, http, LocalPorts.free(), LocalPorts.free());
        Path config = Files.writeString(dir.resolve(id + ".yaml"), text);
        NodeCommand command =
                NodeCommand.java(jvmFlags, Jvm.ownClasses())
                        .arguments("start", "--config", config.toString())
                        .clearSettings()
                        .set("HADRON_NODE_DATA", dir.resolve(id).toString())
                        .set(
                                "HADRON_LISTEN_TLS_CERTIFICATE",
                                certificates.nodeCertificate(HOST).toString())
                        .set("HADRON_LISTEN_TLS_KEY", certificates.nodeKey(HOST).toString());
        if (!members.isEmpty()) {
            command.set("HADRON_CLUSTER_JOIN", HOST + ":" + members.getFirst().port());
        }
        return new Member(
                id,
                port,
                kafka,
                http,
                new CountedNode(id, command, instruments, dir.resolve(id + ".counts")));
    }

    public List<CountedNode> nodes() {
        return members.stream().map(Member::node).toList();
    }

    List<Member> members() {
        return members;
    }

    Path authority() {
        return certificates.authority();
    }

    /** Returns an unused name. All names are equally long, since their bytes count. */
    String nextStream() {
        return "s" + (1000 + streams++);
    }

    @Override
    public void close() throws IOException {
        for (Member member : members) {
            member.node().close();
        }
    }
}
