package io.hadron.harness.scenario;

import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.Publisher;
import io.hadron.client.admin.StreamOptions;
import io.hadron.harness.access.CertificateFiles;
import io.hadron.harness.access.Ports;
import io.hadron.harness.cluster.Node;
import io.hadron.server.certs.CertificateFolder;
import io.hadron.server.certs.CertificateFolder.Issued;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * F98: certificates are renewed, go wrong and change their authority, under a load that must see no
 * error.
 */
final class TlsFaults {
    private static final Duration WITHIN = Duration.ofSeconds(30);
    private static final Duration SHORT_LIFE = Duration.ofSeconds(8);

    private final Trial trial;
    private final CertificateFiles files;
    private final GuardedStage secured;
    private final Stage stage;
    private final UnfitConnections unfit;
    private CertificateFolder authority;

    private TlsFaults(Trial trial) throws Exception {
        this.trial = trial;
        files = new CertificateFiles(trial.work().resolve("renewed"));
        CertificateFolder ofClients = files.newAuthority();
        secured =
                GuardedStage.start(
                        trial,
                        node -> {
                            files.adopt(node);
                            node.set("HADRON_LISTEN_TLS_CLIENTS", "optional");
                            node.set(
                                    "HADRON_LISTEN_TLS_AUTHORITIES",
                                    ofClients.authority().toString());
                        });
        stage = secured.stage();
        authority = secured.certificates();
        unfit = new UnfitConnections(trial, secured, files, ofClients);
    }

    static List<Scenario> all() {
        return List.of(
                Scenario.of(
                        "F98",
                        "plain connections, old TLS, foreign keys and a forged node id; certificates renewed, expired and from a new authority",
                        "P1; refused, no downgrade, no failed call",
                        3,
                        trial -> new TlsFaults(trial).play()));
    }

    private void play() throws Exception {
        unfit.tryAll();
        for (int round = 0; round < trial.rounds(); round++) {
            Issued renewed = renewAll();
            Node node = stage.leader();
            offerUnusable(node, renewed);
            serveWrongOnes(node);
            changeAuthority();
        }
        stage.finish();
    }

    private Issued renewAll() throws Exception {
        Issued issued = files.forNode(authority, Ports.HOST, CertificateFiles.DAY);
        long began = System.nanoTime();
        for (Node node : stage.cluster().nodes()) {
            CertificateFiles.install(node, issued.certificate(), issued.key());
        }
        for (Node node : stage.cluster().nodes()) {
            awaitServed(node, issued);
        }
        trial.note(
                "all nodes served a new key after "
                        + (System.nanoTime() - began) / 1_000_000
                        + " ms");
        produceAnew();
        trial.outages().add(stage.recorder().acks().longestGap(began, System.nanoTime()));
        return issued;
    }

    /** The load keeps its connections, so only a new client meets the new certificates. */
    private void produceAnew() throws InterruptedException {
        try (HadronClient client = secured.admin(stage.leader()).connect()) {
            client.admin()
                    .createStream(
                            "renewed", StreamOptions.defaults().withPartitions(trial.nodes()));
            try (Publisher publisher = client.publisher("renewed")) {
                for (int partition = 0; partition < trial.nodes(); partition++) {
                    publisher.publishAsync(Event.record("k", "v").partition(partition)).join();
                }
            }
        }
        stage.awaitServing();
    }

    private void offerUnusable(Node node, Issued kept) throws Exception {
        Issued expired = files.forNode(authority, Ports.HOST, Duration.ofMinutes(-1));
        expectKept(
                node,
                kept,
                "does not match",
                () -> CertificateFiles.install(node, kept.certificate(), expired.key()));
        expectKept(
                node,
                kept,
                "expired at",
                () -> CertificateFiles.install(node, expired.certificate(), expired.key()));
    }

    private void expectKept(Node node, Issued kept, String cause, Stage.Step fault)
            throws Exception {
        long before = warnings(node, cause);
        fault.run();
        trial.expect(
                Stage.await(WITHIN, () -> warnings(node, cause) > before),
                node.name() + " does not log '" + cause + "' for its new files");
        trial.expect(
                CertificateFiles.serves(node.port(), kept),
                node.name() + " gave up a good certificate after '" + cause + "'");
    }

    private static long warnings(Node node, String cause) {
        return node.log()
                .lines()
                .filter(line -> line.contains("stays in use") && line.contains(cause))
                .count();
    }

    private void serveWrongOnes(Node node) throws Exception {
        serve(node, "elsewhere.invalid", CertificateFiles.DAY);
        unfit.expectRefused(secured.admin(node), "does not match the host name");
        Issued brief = serve(node, Ports.HOST, SHORT_LIFE);
        Thread.sleep(Duration.between(Instant.now(), brief.expires().plusSeconds(1)));
        unfit.expectRefused(secured.admin(node), "expired at");
        stage.awaitServing();
    }

    private Issued serve(Node node, String host, Duration life) throws Exception {
        Issued issued = files.forNode(authority, host, life);
        CertificateFiles.install(node, issued.certificate(), issued.key());
        awaitServed(node, issued);
        return issued;
    }

    /** Follows the three steps of docs/guide/tls.md. */
    private void changeAuthority() throws Exception {
        Path trusted = secured.certificates().authority();
        authority = files.newAuthority();
        files.trust(trusted, trusted, authority.authority());
        renewAll();
        files.trust(trusted, authority.authority());
        produceAnew();
    }

    private void awaitServed(Node node, Issued issued) throws InterruptedException {
        long deadline = System.nanoTime() + WITHIN.toNanos();
        while (!CertificateFiles.serves(node.port(), issued)
                || !CertificateFiles.serves(node.adminPort(), issued)) {
            if (System.nanoTime() > deadline) {
                throw new IllegalStateException(node.name() + " does not serve " + issued);
            }
            Thread.sleep(250); // each look costs a handshake
        }
    }
}
