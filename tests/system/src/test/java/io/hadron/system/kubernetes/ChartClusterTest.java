package io.hadron.system.kubernetes;

import static io.hadron.system.kubernetes.Shell.JSON;
import static io.hadron.system.kubernetes.Shell.ROOT;
import static io.hadron.system.kubernetes.Shell.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.fixtures.os.Commands;
import io.hadron.server.certs.CertificateFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Takes real nodes through the tasks of the guide. After a failure, the logs of the pods stay.
 *
 * <p>There is no kubelet. Test code runs each pod's command in the image's file system, in Linux
 * namespaces, with a hosts file as DNS. Resource limits, seccomp and liveness probes are therefore
 * untested. So are enlarging a volume, a rollback, a change of mode or secret, and cert-manager.
 */
@Tag("slow")
@Tag("campaign")
class ChartClusterTest {
    private static final Path IMAGE =
            ROOT.resolve(System.getProperty("hadron.image.file", "target/image.tar"));
    private static final String UPGRADE = "helm upgrade hadron $CHART --reuse-values --set ";

    /** Many JVMs start at once on few processors. */
    private static final String INSTALL =
            "helm install hadron $CHART --set minReadySeconds=0,config.peer.timeout=10s,"
                    + "config.network.handshakeTimeout=60s,jvmOptions=-XX:TieredStopAtLevel=1,";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path home;

    private final List<AutoCloseable> started = new ArrayList<>();
    private Shell shell;
    private ControlPlane plane;
    private FakeKubelet kubelet;
    private String token = "";

    @BeforeEach
    void start() throws Exception {
        shell = new Shell(home).withSources();
        assumeTrue(Commands.isRoot(), "needs root");
        assumeTrue(Commands.exists("kcat"), "needs kcat");
        assumeTrue(Files.exists(IMAGE), "needs ./hadron package --image target/image.tar");
        plane = new ControlPlane(shell);
        started.add(plane);
        plane.start();
        kubelet = new FakeKubelet(shell, plane, IMAGE);
        started.add(kubelet);
        issueCertificate();
        shell.run(
                "kubectl create secret generic hadron --from-file=secret=certs/cluster.secret --from-literal=mode=required");
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable part : started.reversed()) {
            part.close();
        }
    }

    @Test
    void aSecuredClusterKeepsItsRecordsThroughEveryChange() throws Exception {
        shell.run(INSTALL + "bootstrap=true,zones.enabled=true,kafka.enabled=true");
        awaitPods(3);
        createStream();
        assertThat(hadron("node list")).contains("zone-a", "zone-b", "zone-c");
        assertThat(shell.failure(kubelet.exec("hadron-0", "hadron peek orders")))
                .contains("UNAUTHORIZED");
        aMissingZoneLabelIsAnError();
        aRenewalRestartsNothing();
        String worker = addWorkerAndNode();
        removeNode();
        List<String> published = upgradeUnderLoad(worker);
        replaceTheFoundersVolume();
        String kcat =
                "kcat -b hadron.shop.svc:9092 -X security.protocol=SASL_SSL -X ssl.ca.location=certs/ca.pem"
                        + " -X sasl.mechanism=PLAIN -X sasl.username=any -X sasl.password="
                        + token
                        + " -m 60 -C -e -t orders";
        assertThat(shell.run(kubelet.network.inside(kcat)).lines())
                .containsExactlyInAnyOrderElementsOf(published);
        shell.run(
                "helm uninstall hadron; kubectl get pvc/data-hadron-{0,1,2} secret/hadron{,-tls}");
    }

    @Test
    void aClusterOfTheReleasedManifestKeepsItsRecords() throws Exception {
        shell.run(
                """
                kubectl create configmap hadron-first-start --from-literal=founder=hadron-0
                kubectl apply -f given/released.yaml\
                """);
        awaitPods(3);
        createStream();
        hadron("pub orders kept");
        shell.run(
                "kubectl delete configmap hadron-first-start; kubectl apply -f deploy/kubernetes/hadron.yaml");
        shell.run("timeout 20m deploy/kubernetes/restart");
        awaitPods(3);
        assertThat(hadron("peek orders")).contains("kept");
        shell.run(ChartInstallTest.HAND_OVER.formatted("shop") + INSTALL + "zones.enabled=true");
        awaitPods(3);
        assertThat(hadron("peek orders")).contains("kept");
        assertThat(hadron("node list"))
                .contains("zone-a", "zone-b", "zone-c")
                .doesNotContain("down");
    }

    private void issueCertificate() throws Exception {
        new CertificateFolder(shell.file("certs"))
                .create(List.of("hadron,hadron.shop.svc,*.hadron.shop.svc,localhost"), List.of());
        shell.run(
                """
                kubectl create secret generic hadron-tls --from-file=ca.crt=certs/ca.pem --dry-run=client -o yaml \
                --from-file=tls.crt=certs/node-hadron.pem --from-file=tls.key=certs/node-hadron.key | kubectl apply -f -\
                """);
    }

    private void createStream() throws Exception {
        token = shell.run(kubelet.exec("hadron-0", "cat /data/node/admin-token")).strip();
        hadron("stream create orders --partitions 3");
    }

    private void aMissingZoneLabelIsAnError() throws Exception {
        JsonNode pod = plane.pods("hadron").getFirst();
        String lookup =
                new PodContents(shell, plane, pod).command(pod.at("/spec/initContainers/0"), "");
        assertThat(shell.failure(lookup.replace("topology.kubernetes.io/zone", "room")))
                .contains("has no label room");
    }

    private void aRenewalRestartsNothing() throws Exception {
        issueCertificate();
        String renewed = shell.run("openssl x509 -in certs/node-hadron.pem");
        String scrape =
                "curl -sSf --cacert certs/ca.pem -w '%{certs}' --oauth2-bearer "
                        + token
                        + " https://hadron-0.hadron.shop.svc:7480/metrics";
        eventually()
                .untilAsserted(() ->
                        assertThat(shell.run(kubelet.network.inside(scrape)))
                                .contains(renewed, "hadron_build_info"));
        assertThat(shell.file("hadron-0.log")).content().containsOnlyOnce("ready hadron+tls://");
    }

    private String addWorkerAndNode() throws Exception {
        hadron(
                "apply -f - <<END\n{kind: Role, metadata: {name: worker}, spec: {allow: [{namespace: default, work: true}]}}\nEND");
        shell.run(
                kubelet.exec(
                                "hadron-0",
                                "hadron --token-file /data/node/admin-token token create worker --role worker -o table")
                        + " | kubectl create secret generic worker --from-file=token=/dev/stdin");
        shell.run(UPGRADE + "replicas=4,workers.main.tokenSecret=worker");
        awaitPods(4);
        shell.run("kubectl rollout status deployment/hadron-worker-main --timeout=5m");
        String worker = plane.pods("hadron-worker-main").getFirst().at("/metadata/name").asText();
        eventually()
                .untilAsserted(() -> assertThat(hadron("worker list")).contains(worker, "ALIVE"));
        return worker;
    }

    private void removeNode() throws Exception {
        shell.failure(UPGRADE + "replicas=3");
        assertThat(shell.run("cat hadron-rollout-check-*.log")).contains("hadron node drain 4");
        assertThat(plane.pods("hadron")).hasSize(4);
        hadron("node drain 4");
        hadron("node remove 4 --yes");
        shell.run(UPGRADE + "replicas=3");
        awaitPods(3);
        assertThat(shell.file("hadron-2.log")).content().containsOnlyOnce("ready hadron+tls://");
    }

    private List<String> upgradeUnderLoad(String worker) throws Exception {
        List<String> published = new ArrayList<>();
        Process publisher =
                shell.start(
                        "publisher", kubelet.exec(worker, "hadron pub orders --token " + token));
        started.add(() -> Shell.kill(publisher));
        shell.run(UPGRADE + "config.cluster.healAfter=1h");
        try (var lines = publisher.outputWriter(UTF_8)) {
            eventually()
                    .until(() -> {
                        published.add("order-" + published.size());
                        lines.append(published.getLast()).append('\n').flush();
                        return isRolledOut(3);
                    });
        }
        assertThat(publisher.waitFor()).as(Files.readString(shell.file("publisher.log"))).isZero();
        return published;
    }

    /** The operator has forgotten to turn bootstrap off. */
    private void replaceTheFoundersVolume() throws Exception {
        shell.run("kubectl delete pvc/data-hadron-0 pod/hadron-0");
        String probe = kubelet.network.inside("curl -s -m 5 'hadron-0:7480/ready?caught-up'");
        eventually()
                .untilAsserted(() ->
                        assertThat(shell.attempt(probe).out()).contains("hadron node remove 1"));
        assertThat(plane.evict("hadron-1")).isEqualTo(429);
        shell.failure(UPGRADE + "heap=512Mi");
        assertThat(shell.run("cat hadron-rollout-check-*.log"))
                .contains("would stop a second node");
        hadron("node remove 1 --yes");
        awaitPods(3);
        assertThat(
                        JSON.readTree(hadron("cluster status -o json"))
                                .findValuesAsText("underReplicated"))
                .containsExactly("0");
    }

    private String hadron(String arguments) throws Exception {
        return shell.run(
                kubelet.exec(
                        "hadron-1",
                        "hadron --url hadron+tls://localhost --ca /tls/ca.crt --token "
                                + token
                                + " "
                                + arguments));
    }

    private void awaitPods(int count) {
        eventually().until(() -> isRolledOut(count));
    }

    private boolean isRolledOut(int count) throws Exception {
        JsonNode set = plane.get("/apis/apps/v1/namespaces/shop/statefulsets/hadron");
        return set.at("/metadata/generation").equals(set.at("/status/observedGeneration"))
                && Stream.of("replicas", "readyReplicas", "updatedReplicas")
                        .allMatch(field -> set.path("status").path(field).asInt() == count);
    }
}
