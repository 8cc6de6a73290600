package io.hadron.system.kubernetes;

import static io.hadron.system.kubernetes.Shell.JSON;
import static io.hadron.system.kubernetes.Shell.ROOT;
import static io.hadron.system.kubernetes.Shell.quote;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.server.config.ConfigLoader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** Tests what {@code helm template} makes of the chart. */
@Tag("slow")
class ChartTest {
    private static final String TEMPLATE =
            "helm template hadron $CHART -n shop --kube-version 1.28.0 ";
    private static final String EVERYTHING = "-f given/everything.yaml ";
    private static final String POD = "/spec/template/spec";

    /** The settings that the chart sets itself, or that must come from a Secret. */
    private static final String RESERVED =
            "listeners|(node|listen|admin\\.tls)\\..*|.*\\.(host|port|enabled|advertised.*|.*[sS]ecret|password|join|bootstrap|mode|allowPlain)";

    private Shell shell;

    @BeforeEach
    void prepare(@TempDir Path home) throws IOException {
        shell = new Shell(home).withSources();
    }

    @Test
    void theManifestIsMadeFromTheChart() throws Exception {
        assertThat(ROOT.resolve("deploy/kubernetes/hadron.yaml"))
                .as("run deploy/kubernetes/generate > deploy/kubernetes/hadron.yaml")
                .hasContent(shell.run("deploy/kubernetes/generate"));
        // Some installations of the manifest have a single node.
        assertThat(ROOT.resolve("deploy/kubernetes/hadron.yaml"))
                .content()
                .doesNotContain("MIN_DEFAULT_REPLICAS");
    }

    @Test
    void theManifestDemandsItsModeAndStopsNoPodByItself() throws Exception {
        JsonNode set = parse(shell.run("deploy/kubernetes/generate")).getLast();
        assertThat(set.at("/spec/updateStrategy/type").asText()).isEqualTo("OnDelete");
        assertThat(set.findValues("secretKeyRef"))
                .contains(JSON.createObjectNode().put("name", "hadron").put("key", "mode"));
    }

    @Test
    void theChartHasTheVersionOfTheProject() throws Exception {
        String version = Files.readString(ROOT.resolve("pom.xml")).split("</?version>", 3)[1];
        assertThat(shell.run("helm show chart deploy/helm/hadron").lines())
                .contains("version: " + version, "appVersion: " + version);
    }

    @Test
    void aPackagedChartRendersTheSameTextAndNoSecret() throws Exception {
        shell.run(
                "helm lint --strict $CHART --kube-version 1.28.0 "
                        + EVERYTHING
                        + "; helm package deploy/helm/hadron");
        assertThat(shell.run("CHART=${CHART/deploy?helm?hadron/*.tgz}; " + TEMPLATE + EVERYTHING))
                .isEqualTo(shell.run(TEMPLATE + EVERYTHING))
                .doesNotContain("kind: Secret");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    replicaCount=5                                | replicaCount
                    zones.enable=true                             | enable
                    config.storage.synch=os                       | synch
                    workers.a.tokenSecret=t,workers.a.slot=2      | slot
                    replicas=2                                    | replicas
                    image.repository=                             | Set image.repository
                    heap=2Gi                                      | at least 3264Mi
                    config.limits.directMemory=2GiB               | at least 3648Mi
                    jvmOptions=-Xmx8g                             | jvmOptions
                    config.cluster.bootstrap=true                 | bootstrap
                    extraEnv[0].name=HADRON_NODE_DATA             | extraEnv
                    podLabels.app=other                           | app
                    podSecurityContext.runAsUser=0                | runAsUser
                    persistence.size=1Gi                          | size
                    fullnameOverride=a.b                          | DNS label
                    tls.certManager.enabled=true                  | issuerRef
                    zones.source=podLabel,zones.label=rack        | topology.kubernetes.io/zone
                    workers.a.slots=2                             | workers.a.tokenSecret
                    workers.a.slots=2,security.mode=fromSecret    | whether to use TLS
                    monitoring.podMonitor=true                    | monitoring.tokenSecret
                    tier.secretName=keys                          | Set config.tier.url
                    config.tier.url=bucket/prefix                 | url
                    config.tier.url=/var/lib/hadron/tier          | each pod would have for itself
                    monitoring.alerts=true                        | podMonitor
                    external.enabled=true                         | Set external.host
                    external.enabled=true,external.host=a         | needs {n}
                    external.host=a b                             | host
                    external.enabled=true,external.host=a{n},security.mode=mixed | allowUnsecured
                    external.enabled=true,external.host=a{n},extraEnv[0].name=HADRON_LISTENERS | itself
                    external.enabled=true,external.host=a,external.type=NodePort,external.sourceRanges[0]=::/0 | Only a load balancer
                    external.enabled=true,external.host=a,external.type=NodePort,kafka.enabled=true,external.firstNodePort=31498 | overlap
                    """)
    void typosAndHarmfulValuesAreRejected(String values, String message) throws Exception {
        assertThat(shell.failure(TEMPLATE + "--set " + quote(values))).contains(message);
    }

    @Test
    void taintedMachinesDoNotCountForSpreading() throws Exception {
        assertThat(
                        render("--set zones.enabled=true")
                                .at("/StatefulSet hadron" + POD + "/topologySpreadConstraints"))
                .extracting(each -> each.path("nodeTaintsPolicy").asText())
                .containsExactly("Honor", "Honor");
    }

    @Test
    void theSchemaKnowsEverySetting() throws Exception {
        List<String> known = new ArrayList<>();
        JsonNode schema =
                JSON.readTree(ROOT.resolve("deploy/helm/hadron/values.schema.json").toFile());
        for (var section : schema.at("/properties/config/properties").properties()) {
            section.getValue()
                    .path("properties")
                    .fieldNames()
                    .forEachRemaining(key -> known.add(section.getKey() + "." + key));
        }
        assertThat(known)
                .containsExactlyInAnyOrderElementsOf(
                        Pattern.compile("(?m)^\\| `([\\w.]+)`")
                                .matcher(Files.readString(ROOT.resolve("docs/reference/config.md")))
                                .results()
                                .map(row -> row.group(1))
                                .filter(name -> !name.matches(RESERVED))
                                .toList());
    }

    @Test
    void aNodeUnderstandsItsVariables() throws Exception {
        Map<String, String> variables = new HashMap<>();
        for (JsonNode each :
                render(EVERYTHING).at("/StatefulSet hadron" + POD + "/containers/0/env")) {
            variables.put(
                    each.path("name").asText(),
                    each.path("value").asText("x".repeat(32)).replaceAll("[$()]", ""));
        }
        variables.remove("HADRON_CLUSTER_OTHER_SECRET");
        var config = ConfigLoader.fromEnvironment(variables);
        assertThat(config.limits().maxRequests()).isEqualTo(1_000_000);
        assertThat(config.cluster().minDefaultReplicas()).isEqualTo(3);
        assertThat(config.storage().writeOnce()).isFalse();
        assertThat(config.schemaRegistry().url()).isEqualTo("https://registry.example.org");
        assertThat(variables)
                .containsEntry("HADRON_KAFKA_TOPIC_DEFAULTS", "{\"retention.ms\":604800000}")
                .containsEntry("HADRON_HEAP", "-Xmx2048m")
                .containsEntry("HADRON_JVM_OPTS", "-XX:MaxDirectMemorySize=1088m");
    }

    @Test
    void scalingWorkersAndBootstrapRestartNoNode() throws Exception {
        String template = "/StatefulSet hadron/spec/template";
        assertThat(
                        render("--set replicas=5,bootstrap=true,workers.a.tokenSecret=t")
                                .requiredAt(template))
                .isEqualTo(render("").at(template));
    }

    @Test
    void onlyNodesGetTheKeysAndTheIdentityForTheTier() throws Exception {
        JsonNode all =
                render(
                        "--set config.tier.url=s3://bucket,tier.secretName=keys,serviceAccountName=cloud,zones.enabled=true");
        JsonNode pod = all.at("/StatefulSet hadron" + POD);
        assertThat(pod.findValuesAsText("secretName")).contains("keys");
        assertThat(pod.findValuesAsText("mountPath")).contains("/tier-credentials");
        assertThat(pod.findValuesAsText("value")).contains("s3://bucket", "/tier-credentials");
        assertThat(all.findValuesAsText("serviceAccountName")).containsExactly("cloud");
        assertThat(all.findValue("subjects").findValuesAsText("name")).containsExactly("cloud");
    }

    @Test
    void zeroAndNullAreValues() throws Exception {
        JsonNode all = render(EVERYTHING + "--set podSecurityContext.fsGroup=null");
        assertThat(all.requiredAt("/Deployment hadron-worker-paused/spec/replicas").asInt())
                .isZero();
        assertThat(all.findValues("fsGroup")).isEmpty();
    }

    @Test
    void monitoringHasTheProjectsAlertsAndDashboard() throws Exception {
        JsonNode all = render(EVERYTHING);
        assertThat(ROOT.resolve("deploy/grafana/hadron.json"))
                .hasContent(all.at("/ConfigMap hadron-dashboard/data/hadron.json").asText());
        JsonNode rules = all.at("/PrometheusRule hadron/spec");
        JsonNode source =
                parse(Files.readString(ROOT.resolve("deploy/prometheus/alerts.yaml"))).getFirst();
        String scope = "broker_cluster=\"shop/hadron\"";
        assertThat(rules.findValuesAsText("summary")).isEqualTo(source.findValuesAsText("summary"));
        assertThat(rules.findValuesAsText("expr"))
                .allMatch(rule -> rule.contains(scope))
                .map(rule -> rule.replace("{" + scope + "}", "").replace(scope + ",", ""))
                .isEqualTo(source.findValuesAsText("expr"));
        Map.of(
                        "/PodMonitor hadron",
                        "/StatefulSet hadron",
                        "/PodMonitor hadron-worker",
                        "/Deployment hadron-worker-shop")
                .forEach((monitor, pods) -> {
                    assertThat(all.at(pods + POD + "/containers/0/ports").findValues("name"))
                            .contains(all.at(monitor + "/spec/podMetricsEndpoints/0/port"));
                    assertThat(all.at(pods + "/spec/template/metadata/labels").properties())
                            .containsAll(
                                    all.requiredAt(monitor + "/spec/selector/matchLabels")
                                            .properties());
                });
    }

    /**
     * The downward API writes the label without a line break, and an empty file if it is missing.
     */
    @Test
    void aPodWithoutAZoneDoesNotStart() throws Exception {
        shell.run("printf '#!/bin/sh\\necho $HADRON_NODE_PROPERTIES' > hadron; chmod +x hadron");
        String start =
                "PATH=.:$PATH HADRON_NODE_ID=hadron-1 HADRON_NODE_DATA=. ZONE_FILE=zone bash -e deploy/helm/hadron/files/start.sh";
        assertThat(shell.failure(": > zone; " + start)).contains("has no zone");
        assertThat(shell.run("printf b > zone; " + start)).startsWith("zone=b");
    }

    @ParameterizedTest
    @CsvSource({"LoadBalancer, port, ''", "NodePort, nodePort, public"})
    void aPodAdvertisesTheAddressOfItsExternalService(String type, String port, String secret)
            throws Exception {
        String flags =
                "--set 'external.enabled=true,external.host=h{n}.example.org,kafka.enabled=true,external.type=%s,external.tlsSecretName=%s' --set tls.certManager.enabled=true,tls.certManager.issuerRef.name=ca "
                        .formatted(type, secret);
        JsonNode all = render(flags + "--set replicas=12");
        JsonNode container = all.at("/StatefulSet hadron" + POD + "/containers/0");
        StringBuilder start =
                new StringBuilder(
                        "printf '#!/bin/sh\\necho $HADRON_LISTENERS' > hadron; chmod +x hadron; touch session; ");
        for (JsonNode each : container.path("env")) {
            if (each.path("name").asText().startsWith("EXTERNAL_")) {
                start.append(
                        each.path("name").asText()
                                + "="
                                + quote(each.path("value").asText())
                                + " ");
            }
        }
        start.append(
                "PATH=.:$PATH HADRON_NODE_ID=hadron-11 HADRON_NODE_DATA=. bash -ec "
                        + quote(container.at("/command/2").asText()));
        var config =
                ConfigLoader.fromEnvironment(
                        Map.of(
                                "HADRON_KAFKA_ENABLED",
                                "true",
                                "HADRON_LISTENERS",
                                shell.run(start.toString())));

        JsonNode service = all.at("/Service hadron-11-external/spec");
        assertThat(service.path("selector").findValuesAsText("statefulset.kubernetes.io/pod-name"))
                .containsExactly("hadron-11");
        assertThat(config.listeners()).hasSize(2);
        for (int i = 0; i < 2; i++) {
            var listener = config.listeners().get(i);
            JsonNode forwarded = service.path("ports").get(i);
            assertThat(listener.addressForClients(config.listen(), 0))
                    .hasToString("h11.example.org:" + forwarded.path(port));
            assertThat(container.path("ports"))
                    .contains(
                            JSON.createObjectNode()
                                    .put("name", forwarded.path("targetPort").asText())
                                    .put("containerPort", listener.port()));
            assertThat(listener.tls().isSet()).isEqualTo(!secret.isEmpty());
        }
        assertThat(
                        all.at("/Certificate hadron/spec/dnsNames")
                                .toString()
                                .contains("h11.example.org"))
                .isEqualTo(secret.isEmpty());
        assertThat(render(flags).at("/StatefulSet hadron" + POD + "/containers/0"))
                .as("scaling restarts no pod")
                .isEqualTo(container);
    }

    /** Returns the objects by kind and name. */
    private JsonNode render(String flags) throws Exception {
        var all = JSON.createObjectNode();
        for (JsonNode object : parse(shell.run(TEMPLATE + flags))) {
            all.set(
                    object.path("kind").asText() + " " + object.at("/metadata/name").asText(),
                    object);
        }
        return all;
    }

    private static List<JsonNode> parse(String yaml) {
        List<JsonNode> documents = new ArrayList<>();
        new Load(LoadSettings.builder().build())
                .loadAllFromString(yaml)
                .forEach(each -> documents.add(JSON.valueToTree(each)));
        return documents;
    }
}
