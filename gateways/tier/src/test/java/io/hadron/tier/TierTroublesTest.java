package io.hadron.tier;

import static io.hadron.server.fixture.InProcessBroker.patiently;
import static io.hadron.server.fixture.InProcessBroker.until;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.hadron.client.Event;
import io.hadron.client.Transaction;
import io.hadron.core.tier.PackName;
import io.hadron.fixtures.s3.MinioServer;
import io.hadron.operations.finding.Finding;
import io.hadron.operations.finding.Findings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Causes the findings of the tier on a running node, and ends them. */
@Tag("slow")
class TierTroublesTest {
    @Test
    @Tag("campaign")
    void aBucketThatHangsIsUnreachableUntilItAnswers(@TempDir Path keys) throws IOException {
        var back = new CompletableFuture<Void>();
        var server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(
                "/",
                exchange -> {
                    back.join();
                    try (exchange) {
                        exchange.sendResponseHeaders(403, -1);
                    }
                });
        server.start();
        try (var cluster =
                new TieredCluster(
                        1,
                        "tier.url=s3://bucket",
                        "tier.endpoint=http://127.0.0.1:" + server.getAddress().getPort(),
                        "tier.region=us-east-1",
                        "tier.credentials=" + MinioServer.credentials(keys))) {
            PackedStream idle = new PackedStream(cluster, "idle").tiered();
            PackedStream busy = new PackedStream(cluster, "busy").tiered().publish();

            awaitFinding(
                    cluster,
                    busy.name,
                    Finding.Kind.TIER_UNREACHABLE,
                    "s3://bucket has not answered a request for over 10 s");
            idle.awaitProblem("has not answered a request");

            back.complete(null);
            busy.awaitProblem("403");
            until(() -> idle.status().problem().isEmpty());
        } finally {
            back.complete(null);
            server.stop(0);
        }
    }

    @Test
    @Tag("campaign")
    void anOpenTransactionPutsTheTierBehind() {
        try (var cluster = new TieredCluster(1);
                Transaction open = cluster.client().begin(Duration.ofMinutes(5))) {
            PackedStream stream = new PackedStream(cluster, "held");
            open.publish(stream.name, Event.record("key", "undecided"));
            stream.tiered();

            awaitFinding(
                    cluster,
                    stream.name,
                    Finding.Kind.TIER_BEHIND,
                    "the transaction that is open at offset");

            open.rollback();
            stream.publish().moved().expectFrom(0);
            until(() -> findings(cluster, stream.name, Finding.Kind.TIER_BEHIND).isEmpty());
        }
    }

    @Test
    void aForeignPackStopsDeletionsUntilItIsMovedOut() throws IOException {
        TieredCluster cluster = TieredCluster.shared();
        PackedStream stream =
                new PackedStream(cluster, "shared-with-a-clone").tiered().publish().moved();
        Path expired = stream.packs().getFirst();
        stream.publish().moved();
        String name = new PackName(1_000, 1, 1).toString();
        Path foreign = Files.copy(expired, expired.resolveSibling(name));

        stream.trimBefore(1);

        awaitFinding(cluster, stream.name, Finding.Kind.TIER_CONFLICT, name);
        assertThat(expired).exists();
        stream.expectFrom(1);

        Files.delete(foreign);
        until(() -> Files.notExists(expired));
        until(() -> findings(cluster, stream.name, Finding.Kind.TIER_CONFLICT).isEmpty());
    }

    private static void awaitFinding(
            TieredCluster cluster, String stream, Finding.Kind kind, String cause) {
        patiently()
                .pollInterval(Duration.ofMillis(200))
                .untilAsserted(() ->
                        assertThat(findings(cluster, stream, kind))
                                .singleElement()
                                .asString()
                                .contains(cause));
    }

    private static List<Finding> findings(TieredCluster cluster, String stream, Finding.Kind kind) {
        return new Findings()
                .check(cluster, "default").json().stream()
                        .filter(finding ->
                                finding.kind() == kind
                                        && finding.object().equals("Stream/default/" + stream))
                        .toList();
    }
}
