package io.hadron.rules;

import static io.hadron.rules.Project.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.model.SecurityMode;
import io.hadron.server.certs.CertificateFolder;
import io.hadron.server.config.ConfigLoader;
import io.hadron.server.config.ServerConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/**
 * What {@code deploy/docker/compose.yaml} tells its nodes is what this version understands, and
 * they find each other by it. No container engine is needed.
 */
class ComposeFileTest {
    private static final Path FILE = ROOT.resolve("deploy/docker/compose.yaml");
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{(\\w+):[-?]([^}]*)}");

    private final Map<String, ServerConfig> nodes = new LinkedHashMap<>();
    private Map<String, Object> services = Map.of();
    private Map<String, Object> volumes = Map.of();

    @BeforeEach
    void read() throws IOException {
        read(Map.of());
    }

    private void read(Map<String, String> shell) throws IOException {
        Map<String, Object> all =
                map(new Load(LoadSettings.builder().build()).loadFromString(text(FILE, shell)));
        services = map(all.get("services"));
        volumes = map(all.get("volumes"));
        services.forEach((name, service) -> {
            // As in the image.
            Map<String, String> environment =
                    new LinkedHashMap<>(Map.of("HADRON_LISTEN_HOST", "0.0.0.0"));
            merged(map(map(service).get("environment")))
                    .forEach((key, value) -> {
                        if (value != null) { // else it is not set
                            environment.put(key, value.toString());
                        }
                    });
            nodes.put(name, ConfigLoader.fromEnvironment(environment));
        });
    }

    private static String text(Path file, Map<String, String> shell) throws IOException {
        Matcher variables = VARIABLE.matcher(Files.readString(file));
        return variables.replaceAll(found ->
                Matcher.quoteReplacement(shell.getOrDefault(found.group(1), found.group(2))));
    }

    @SuppressWarnings("unchecked")
    private static Map<String, Object> map(Object value) {
        return (Map<String, Object>) value;
    }

    private static Map<String, Object> merged(Map<String, Object> settings) {
        Map<String, Object> all = new LinkedHashMap<>(map(settings.getOrDefault("<<", Map.of())));
        all.putAll(settings);
        all.remove("<<");
        return all;
    }

    @Test
    void everyNodeFindsTheOthersAndIsFound() {
        assertThat(nodes).hasSize(3);
        nodes.forEach((name, config) -> {
            assertThat(config.peer().advertised()).isEqualTo(name);
            assertThat(config.controller().advertised()).isEqualTo(name);
            assertThat(map(services.get(name)).get("hostname")).isEqualTo(name);
            config.cluster()
                    .joinTargets()
                    .forEach(address -> {
                        ServerConfig other = nodes.get(address.host());
                        assertThat(other).as("%s joins %s", name, address).isNotNull();
                        assertThat(address.port()).isEqualTo(other.listen().port());
                    });
        });
    }

    @Test
    void clientsOutsideReachEachNodeAtThePortThatItNames() {
        nodes.forEach((name, config) -> {
            int port = config.listen().port();
            assertThat(map(services.get(name)).get("ports"))
                    .asInstanceOf(InstanceOfAssertFactories.LIST)
                    .contains("127.0.0.1:" + port + ":" + port)
                    .allMatch(published -> published.toString().startsWith("127.0.0.1:"));
        });
        assertThat(nodes.values().stream().map(config -> config.listen().port()))
                .doesNotHaveDuplicates();
    }

    @Test
    void clientsInsideReachEachNodeByItsNameWithEitherProtocol() throws IOException {
        String text = text(FILE.resolveSibling("kafka.yaml"), Map.of());
        Map<String, Object> added =
                map(
                        map(new Load(LoadSettings.builder().build()).loadFromString(text))
                                .get("services"));
        assertThat(added.keySet()).isEqualTo(services.keySet());
        nodes.forEach((name, plain) -> {
            Map<String, String> environment = new LinkedHashMap<>();
            map(map(added.get(name)).get("environment"))
                    .forEach((key, value) -> environment.put(key, value.toString()));
            ServerConfig config = ConfigLoader.fromEnvironment(environment);
            assertThat(plain.listeners()).containsExactly(config.listeners().getFirst());
            assertThat(config.listeners())
                    .map(one ->
                            one.protocol()
                                    + " "
                                    + one.addressForClients(config.listen(), one.port()))
                    .containsExactly("HADRON " + name + ":7410", "KAFKA " + name + ":9102");
            int port = config.kafka().port();
            assertThat(map(added.get(name)).get("ports"))
                    .isEqualTo(List.of("127.0.0.1:" + port + ":" + port));
        });
    }

    @Test
    void onlyTheFirstNodeBeginsAClusterAndOnlyWhenTold() throws IOException {
        assertThat(nodes.values()).noneMatch(config -> config.cluster().bootstrap());
        read(Map.of("HADRON_BOOTSTRAP", "true"));
        assertThat(
                        nodes.entrySet().stream()
                                .filter(node -> node.getValue().cluster().bootstrap())
                                .map(Map.Entry::getKey))
                .containsExactly("node-1");
    }

    @Test
    void everyNodeKeepsItsDataInAVolumeOfItsOwn() {
        services.forEach((name, service) -> {
            assertThat(map(service).get("volumes")).isEqualTo(List.of(name + ":/data"));
            assertThat(volumes).containsKey(name);
        });
    }

    @Test
    void theSecretHasNoDefault() throws IOException {
        assertThat(Files.readString(FILE))
                .contains("HADRON_CLUSTER_SECRET: ${HADRON_CLUSTER_SECRET:?");
    }

    @Test
    void theSecondFileSecuresEveryNode() throws IOException {
        String text = text(FILE.resolveSibling("secure.yaml"), Map.of("HADRON_CERTS", "/mine"));
        Map<String, Object> secured =
                map(
                        map(new Load(LoadSettings.builder().build()).loadFromString(text))
                                .get("services"));
        assertThat(secured.keySet()).isEqualTo(services.keySet());
        CertificateFolder folder = new CertificateFolder(Path.of("/certs"));
        secured.forEach((name, service) -> {
            Map<String, String> environment = new LinkedHashMap<>();
            map(map(service).get("environment"))
                    .forEach((key, value) -> environment.put(key, value.toString()));
            ServerConfig config = ConfigLoader.fromEnvironment(environment);
            String host = nodes.get(name).listen().hostForClients();
            assertThat(config.security().mode()).isEqualTo(SecurityMode.REQUIRED);
            assertThat(config.listen().tls().certificate()).isEqualTo(folder.nodeCertificate(host));
            assertThat(config.listen().tls().key()).isEqualTo(folder.nodeKey(host));
            assertThat(map(service).get("volumes")).isEqualTo(List.of("/mine:/certs:ro"));
        });
    }
}
