package io.hadron.harness.scenario;

import io.hadron.client.internal.ClientTools;
import io.hadron.client.internal.admin.LinkCalls;
import io.hadron.client.internal.admin.MirrorRow;
import io.hadron.fixtures.proxy.LinkKind;
import io.hadron.fixtures.proxy.WayFault;
import io.hadron.harness.cluster.Network;
import io.hadron.harness.cluster.Node;
import io.hadron.harness.cluster.Secrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiConsumer;

/** A link over TLS between two clusters: its network, and the commands of the mirror's operator. */
final class SlowLink {
    static final String NAME = "east";

    /** A round trip of 100 ms or more, with losses, at 2 Mbit/s. */
    private static final WayFault SLOW =
            new WayFault(false, Duration.ofMillis(50), Duration.ofMillis(20), 1, 256 << 10);

    private final Stage source;
    private final Stage mirror;
    private final Path folder;

    /** The folder is the {@code links.directory} of the mirror's nodes. */
    SlowLink(Stage source, Stage mirror, Path folder) throws IOException {
        this.source = source;
        this.mirror = mirror;
        this.folder = folder;
        Secrets secrets = source.cluster().secrets();
        Path credentials = Files.createDirectories(folder.resolve(NAME));
        Files.writeString(credentials.resolve("token"), secrets.adminToken());
        Files.copy(secrets.certificates().authority(), credentials.resolve("ca.pem"));
        open();
        mirror.apply(
                """
                kind: Link
                metadata: {name: %1$s}
                spec: {url: "%2$s", credentials: %1$s}
                """
                        .formatted(NAME, source.cluster().url()));
    }

    /** Lets traffic pass slowly. Must follow each start of a node of the mirror. */
    void open() {
        set(SLOW);
    }

    void block() {
        set(WayFault.BLOCKED);
    }

    void reset() {
        eachWay(source.cluster().network()::reset);
    }

    private void set(WayFault fault) {
        Network network = source.cluster().network();
        eachWay((from, to) -> {
            network.fault(from, to, LinkKind.CLIENT, fault);
            network.fault(to, from, LinkKind.CLIENT, fault);
        });
    }

    private void eachWay(BiConsumer<Integer, Integer> action) {
        for (Node node : mirror.cluster().nodes()) {
            if (node.isAlive()) {
                int from = source.cluster().network().client(node.pid());
                source.cluster().nodes().forEach(to -> action.accept(from, to.index()));
            }
        }
    }

    /** Returns the partitions of a mirror, in order. */
    List<MirrorRow> status(String stream) {
        return ClientTools.of(mirror.client().admin())
                .links()
                .status(NAME, List.of(stream), LinkCalls.Probe.LAST_SEEN)
                .stream()
                .sorted(Comparator.comparingInt(MirrorRow::partition))
                .toList();
    }

    /** Waits until the mirror has the records and the progress that the source has at the call. */
    void awaitCaughtUp() throws IOException, InterruptedException {
        hadron(0, "wait", "Link/" + NAME, "--for", "caught-up", "--timeout", "2m");
    }

    /** Runs a command on the mirror's cluster, and throws at another exit code. */
    void hadron(int expected, String... words) throws IOException, InterruptedException {
        new Operator(mirror.cluster(), folder).hadron(expected, words);
    }
}
