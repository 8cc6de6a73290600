package io.hadron.harness.scenario;

import io.hadron.client.ClientBuilder;
import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.TlsOptions;
import io.hadron.harness.access.CertificateFiles;
import io.hadron.harness.access.Downgrades;
import io.hadron.harness.access.NodeEntrances;
import io.hadron.harness.access.NodeEntrances.Entrance;
import io.hadron.harness.access.NodeEntrances.Visitor;
import io.hadron.harness.access.Ports;
import io.hadron.harness.cluster.ClusterView;
import io.hadron.harness.cluster.Node;
import io.hadron.proto.AccessTokens;
import io.hadron.proto.tls.TlsVersions;
import io.hadron.proto.wire.peer.PeerRefusal;
import io.hadron.server.certs.CertificateFolder;
import io.hadron.server.certs.CertificateFolder.Issued;
import io.hadron.server.nodekey.NodeKey;
import io.hadron.server.nodekey.NodeTls;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import javax.net.ssl.KeyManager;
import org.jspecify.annotations.Nullable;

/**
 * The connections of F98 that must be refused. A good one beside each kind shows that the attempt
 * could succeed.
 */
final class UnfitConnections {
    private static final Duration BRIEFLY = Duration.ofSeconds(1);
    private static final int UNUSED_ID = 999;

    private final Trial trial;
    private final GuardedStage secured;
    private final Ports ports;
    private final CertificateFiles files;
    private final CertificateFolder ofClients;
    private int tried;

    UnfitConnections(
            Trial trial,
            GuardedStage secured,
            CertificateFiles files,
            CertificateFolder ofClients) {
        this.trial = trial;
        this.secured = secured;
        this.ports = secured.ports();
        this.files = files;
        this.ofClients = ofClients;
    }

    void tryAll() throws Exception {
        for (Node node : secured.stage().cluster().nodes()) {
            asClient(node);
            withOldTls(node);
            atAdminPort(node);
            asNode(node);
        }
        atWrongPorts(secured.stage().controllerLeader());
        trial.note(tried + " kinds of connection were judged");
    }

    private void asClient(Node node) throws IOException {
        expectRefused(plainClient(node.port()), "requires TLS");
        expectRefused(
                secured.admin(node)
                        .tls(TlsOptions.defaults().withAuthorities(ofClients.authority())),
                "is not trusted");
        expectRefused(
                secured.admin(node).tls(certified(Duration.ofMinutes(-1))),
                "refused the client certificate");
        expectRefused(
                ports.client(node.port()).tls(certified(CertificateFiles.DAY)), "requires a token");
        secured.admin(node).tls(certified(CertificateFiles.DAY)).connect().close();
    }

    private TlsOptions certified(Duration life) throws IOException {
        Issued issued = files.forClient(ofClients, life);
        return ports.trust().withCertificate(issued.certificate(), issued.key());
    }

    private ClientBuilder plainClient(int port) {
        return HadronClient.builder("hadron://" + Ports.HOST + ":" + port)
                .token(secured.adminToken());
    }

    private void withOldTls(Node node) throws IOException {
        for (int port : List.of(node.port(), node.adminPort())) {
            String where = " on port " + port + " of " + node.name();
            expect(
                    Downgrades.accepts(port, Downgrades.TLS_1_2, Downgrades.ECDSA_AES_GCM),
                    "TLS 1.2 with AES-GCM is refused" + where);
            for (int version :
                    List.of(Downgrades.TLS_1_0, Downgrades.TLS_1_1, Downgrades.TLS_1_2)) {
                expect(
                        !Downgrades.accepts(port, version, Downgrades.ECDSA_AES_CBC),
                        "TLS 1."
                                + (version - Downgrades.TLS_1_0)
                                + " with AES-CBC is accepted"
                                + where);
            }
        }
    }

    private void atAdminPort(Node node) throws IOException {
        String token = secured.adminToken();
        expectStatus(200, ports.page("https", node, "/metrics", token), "/metrics");
        expectStatus(401, ports.page("https", node, "/metrics", ""), "/metrics without a token");
        expectStatus(403, ports.page("http", node, "/metrics", token), "/metrics without TLS");
        expectStatus(200, ports.page("http", node, "/health", ""), "/health without TLS");
    }

    private void expectStatus(int status, Ports.Page page, String request) {
        expect(page.status() == status, request + " gets " + page.status() + ", not " + status);
    }

    private void asNode(Node node) throws Exception {
        ClusterView view = secured.stage().view();
        var entrances =
                new NodeEntrances(
                        node,
                        Integer.parseInt(view.describe(node).id()),
                        UUID.fromString(view.status().clusterId()));
        NodeTls key = new NodeKey(List.of(node.setting("HADRON_CLUSTER_SECRET"))).await();
        Visitor member = NodeEntrances.showing(key, NodeTls.PROTOCOL, key.keyManager());
        Map<String, Visitor> strangers = strangers(key);
        for (Entrance entrance : Entrance.values()) {
            String where = "the " + entrance + " port of " + node.name();
            expect(entrances.admits(entrance, member), where + " refuses the node key");
            for (var stranger : strangers.entrySet()) {
                expect(
                        !entrances.admits(entrance, stranger.getValue()),
                        where + " admits " + stranger.getKey());
            }
        }
        Map<Integer, PeerRefusal> claims =
                new TreeMap<>(Map.of(UNUSED_ID, PeerRefusal.UNKNOWN_NODE));
        for (int other : secured.stage().cluster().others(node.index())) {
            claims.put(
                    Integer.parseInt(view.describe(secured.stage().cluster().node(other)).id()),
                    PeerRefusal.WRONG_STORE);
        }
        for (var claim : claims.entrySet()) {
            try (Socket socket = member.open(Entrance.PEER.port(node))) {
                PeerRefusal refusal = entrances.claim(socket, claim.getKey());
                expect(
                        refusal == claim.getValue(),
                        node.name()
                                + " answers the forged id "
                                + claim.getKey()
                                + " with "
                                + refusal);
            }
        }
    }

    private Map<String, Visitor> strangers(NodeTls key)
            throws IOException, GeneralSecurityException {
        KeyManager client = NodeEntrances.keyOf(files.forClient(ofClients, CertificateFiles.DAY));
        KeyManager server =
                NodeEntrances.keyOf(
                        files.forNode(secured.certificates(), Ports.HOST, CertificateFiles.DAY));
        KeyManager foreign = new NodeKey(List.of(AccessTokens.draw())).await().keyManager();
        Map<String, Visitor> all = new LinkedHashMap<>();
        all.put("a plain connection", Ports::plain);
        all.put("TLS without a certificate", NodeEntrances.showing(key, NodeTls.PROTOCOL));
        all.put("a client's certificate", NodeEntrances.showing(key, NodeTls.PROTOCOL, client));
        all.put("a server's certificate", NodeEntrances.showing(key, NodeTls.PROTOCOL, server));
        all.put(
                "the key of another cluster",
                NodeEntrances.showing(key, NodeTls.PROTOCOL, foreign));
        all.put(
                "the node key with TLS 1.2",
                NodeEntrances.showing(key, "TLSv1.2", key.keyManager()));
        return all;
    }

    private void atWrongPorts(Node node) throws IOException, InterruptedException {
        for (Entrance entrance : List.of(Entrance.PEER, Entrance.CONTROLLER)) {
            expectNoConnection(
                    plainClient(entrance.port(node)), "the " + entrance + " port, plain");
            expectRefused(ports.client(entrance.port(node)), "is a node key");
        }
        List<Integer> seen =
                Downgrades.firstBytes(
                        port -> expectNoConnection(ports.client(port), "a port without TLS"));
        expect(
                !seen.isEmpty()
                        && seen.stream().allMatch(first -> first == TlsVersions.HANDSHAKE_RECORD),
                "a client with TLS began its connections with the bytes " + seen);
    }

    private void expectNoConnection(ClientBuilder client, String where) {
        HadronException failure =
                failureOf(client.token(secured.adminToken()).connectTimeout(BRIEFLY));
        expect(failure != null, "a client connects to " + where);
    }

    void expectRefused(ClientBuilder client, String cause) {
        HadronException failure = failureOf(client);
        expect(
                failure instanceof HadronException.Unauthorized
                        && failure.toString().contains(cause),
                "instead of '"
                        + cause
                        + "', a client got "
                        + (failure == null ? "a connection" : failure));
    }

    private static @Nullable HadronException failureOf(ClientBuilder client) {
        try {
            client.connect().close();
            return null;
        } catch (HadronException e) {
            return e;
        }
    }

    private void expect(boolean holds, String problem) {
        tried++;
        trial.expect(holds, problem);
    }
}
