package io.hadron.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.hadron.storage.StorageLimits;
import io.hadron.storage.SyncMode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConfigTest {
    @Test
    void defaultsMakeAConfiguration() {
        ServerConfig config = ServerConfig.defaults();
        assertThat(config.listen().port()).isEqualTo(7400);
        assertThat(config.listen().portForClients(4711)).isEqualTo(4711);
        assertThat(config.listen().hostForClients()).isEqualTo("127.0.0.1");
        assertThat(config.storage().sync()).isEqualTo(SyncMode.ALWAYS);
        assertThat(config.shards().threads()).isPositive();
    }

    @Test
    void theStoreTakesWhatAnyOtherNodeMayHaveTaken() {
        for (String limit : List.of("2MiB", "256MiB")) {
            ServerConfig config =
                    ConfigLoader.parse(
                            "t",
                            "limits: {maxRecord: 1MiB, maxBatch: "
                                    + limit
                                    + ", maxFrame: 300MiB, inboundPerConnection: 300MiB, inbound: 300MiB, outboundPerConnection: 300MiB}");
            assertThat(config.storage().engine(Path.of("x"), 512).limits().maxBatch())
                    .isEqualTo(StorageLimits.MOST_BATCH);
        }
    }

    @Test
    void readsAFileAndLetsVariablesWin(@TempDir Path folder) throws Exception {
        Path file =
                Files.writeString(
                        folder.resolve("hadron.yaml"),
                        """
                        # a comment
                        listen:
                          port: 17400
                          host: 0.0.0.0
                        security: {mode: open}
                        storage: {sync: interval, syncInterval: 1s}
                        shards:
                        """);
        ServerConfig config =
                ConfigLoader.load(
                        file, Map.of("HADRON_LISTEN_PORT", "1", "HADRON_URL", "x", "PATH", "y"));
        assertThat(config.listen())
                .isEqualTo(new ListenConfig("0.0.0.0", 1, "", 0, TlsConfig.NONE));
        assertThat(config.storage().syncInterval()).isEqualTo(Duration.ofSeconds(1));
        assertThat(
                        ConfigLoader.fromEnvironment(Map.of("HADRON_LIMITS_MAX_REQUESTS", "5"))
                                .limits()
                                .maxRequests())
                .isEqualTo(5);
    }

    @Test
    void aHundredMebibyteRecordNeedsNoSetting() {
        LimitsConfig limits = ConfigLoader.parse("test", "").limits();
        assertThat(limits.recordBytes()).isEqualTo(100 << 20);
        assertThat(limits.batchBytes(100 << 20)).isGreaterThan(100 << 20);
        assertThat(limits.batchBytes(1 << 20)).isEqualTo(8 << 20);
    }

    @Test
    void aRecordMustFitIntoTheMemoryForRequests() {
        LimitsConfig limits = ConfigLoader.parse("test", "limits: {inbound: 64MiB}").limits();
        assertThat(limits.recordBytes()).isLessThan(64 << 20).isGreaterThan(63 << 20);
    }

    @Test
    void reportsAllProblemsWithTheirLines() {
        assertThat(
                        problems(
                                """
                                listen:
                                  prot: 7400
                                  port: 99999
                                storrage: {sync: always}
                                storage:
                                  sync: sometimes
                                  syncInterval: 5
                                limits:
                                  maxRecord: 10MiB
                                  maxRequests: many
                                admin: 5
                                log: {level: [info]}
                                network: {heartbeat: 5s, heartbeat: 6s}
                                """))
                .containsExactlyInAnyOrder(
                        "t:2: unknown setting listen.prot; did you mean listen.port?",
                        "t:3: listen.port must be between 0 and 65535, not 99999",
                        "t:4: unknown section storrage; did you mean storage?",
                        "t:6: storage.sync: \"sometimes\" is none of always, interval, os",
                        "t:7: storage.syncInterval: \"5\" is not a duration: write for example 250ms, 5s, 10m, 2h or 7d",
                        "t:10: limits.maxRequests: \"many\" is not a whole number",
                        "t:11: admin must hold settings, one a line",
                        "t:12: log.level must have one plain value",
                        "t:13: network.heartbeat is given twice");
    }

    @Test
    void checksRelations() {
        assertThat(problems("limits: {maxBatch: 16MiB}"))
                .containsExactly(
                        "t:1: limits.maxFrame (16MiB) must be at least limits.maxBatch + 64KiB (16448KiB)");
        assertThat(problems("limits: {maxRecord: 200MiB}"))
                .containsExactly(
                        "t:1: limits.maxRecord must be between 1KiB and 100MiB, not 200MiB");
        assertThat(problems("admin:\n  port: 7400"))
                .containsExactly("t:2: admin.port and listen.port must differ, both are 7400");
        assertThat(problems("cluster: {secret: 12345678}\npeer: {host: 0.0.0.0}"))
                .containsExactly(
                        "t:2: peer.advertised must name this machine: other nodes cannot connect to peer.host 0.0.0.0");
        assertThat(problems("shards: {tailCache: 1GiB}").getFirst())
                .contains("limits.directMemory");
        assertThat(problems("storage: {lowBelow: 1MiB}").getFirst()).contains("storage.fullBelow");
    }

    @Test
    void reportsVariables() {
        ConfigException e =
                catchThrowableOfType(
                        ConfigException.class,
                        () ->
                                ConfigLoader.fromEnvironment(
                                        Map.of(
                                                "HADRON_LISTEN_PROT",
                                                "1",
                                                "HADRON_ADMIN_PORT",
                                                "x")));
        assertThat(e.problems())
                .extracting(ConfigProblem::toString)
                .containsExactly(
                        "HADRON_LISTEN_PROT: unknown variable; did you mean HADRON_LISTEN_PORT?",
                        "HADRON_ADMIN_PORT: admin.port: \"x\" is not a whole number");
    }

    @Test
    void refusesHostileYaml() {
        String bomb =
                "a: &a [x,x,x,x,x,x,x,x,x]\nb: &b [*a,*a,*a,*a,*a,*a,*a,*a,*a]\nc: &c [*b,*b,*b,*b,*b,*b]\n";
        assertThat(problems(bomb).getFirst()).contains("aliases are not supported");
        assertThat(problems("a: " + "[".repeat(100_000)).getFirst()).contains("nested too deeply");
        assertThat(problems("{".repeat(100_000)).getFirst()).contains("nested too deeply");
        assertThat(problems("listen: {port: [1\n").getFirst()).contains("not YAML");
        assertThat(problems("- 1\n- 2\n").getFirst()).contains("expected sections");
        assertThat(problems("hello").getFirst()).contains("expected sections");
        assertThat(problems("? [a]\n: 1\n").getFirst()).contains("keys must be plain words");
        assertThat(problems("listen: !!javax.script.ScriptEngineManager {port: 1}"))
                .hasSizeLessThan(2);
        assertThat(problems("x".repeat(2 << 20)).getFirst()).contains("longer than");
        assertThat(problems("\"bad\\nkey: x\": 1").getFirst()).doesNotContain("\n");
        assertThat(problems("listen: {host: \"a\\nb\"}").getFirst()).doesNotContain("\n");
    }

    @Test
    void neverFailsOtherThanByProblems() {
        long seed = Long.getLong("hadron.seed", System.nanoTime());
        System.out.println("ConfigTest seed " + seed);
        Random random = new Random(seed);
        String pieces = "listen: {port} 7400\n -&*!|>'\"%@`#,[]?:\t~storage.sync\u0000\u2028é";
        for (int i = 0; i < 250; i++) {
            String text =
                    random.ints(random.nextInt(60), 0, pieces.length())
                            .mapToObj(at ->
                                    pieces.substring(
                                            at,
                                            Math.min(pieces.length(), at + 1 + random.nextInt(6))))
                            .collect(Collectors.joining());
            problems(text);
        }
    }

    @Test
    void missingFileIsAProblem(@TempDir Path folder) {
        assertThatThrownBy(() -> ConfigLoader.load(folder.resolve("none.yaml"), Map.of()))
                .isInstanceOf(ConfigException.class)
                .hasMessageEndingWith("none.yaml: no such file");
    }

    @Test
    void theReferenceShowsEverySetting() {
        assertThat(ConfigReference.markdown())
                .contains("| `storage.sync` | `always` (or interval, os) |")
                .contains("It has the same keys as `listen.tls`.")
                .contains("`HADRON_LIMITS_INBOUND_PER_CONNECTION`");
    }

    @Test
    void wrongSizesAndDurationsAreExplained() {
        assertThat(
                        problems(
                                "shards: {tailCache: 1.5GiB}\nstorage: {reserve: 999999999TiB}\npeer: {heartbeat: 1m30s}"))
                .containsExactly(
                        "t:1: shards.tailCache: \"1.5GiB\" is not a size: write for example 64KiB, 8MiB or 10GiB",
                        "t:2: storage.reserve: \"999999999TiB\" is larger than any disk",
                        "t:3: peer.heartbeat must be between 10ms and 1m, not 90s");
    }

    private static List<String> problems(String yaml) {
        try {
            ConfigLoader.parse("t", yaml);
            return List.of();
        } catch (ConfigException e) {
            return e.problems().stream().map(ConfigProblem::toString).toList();
        }
    }

    @Test
    void clusterSettingsAreReadAndJudged() {
        ServerConfig config =
                ConfigLoader.parse(
                        "t",
                        """
                        cluster: {secret: "abcdefgh-1", join: "n1:7400, [::1]:7401"}
                        node: {properties: "rack=r1, zone=a"}
                        peer: {advertised: "n9:9000"}
                        controller: {advertised: n9}
                        """);

        assertThat(config.cluster().joinTargets())
                .containsExactly(new HostPort("n1", 7400), new HostPort("::1", 7401));
        assertThat(config.cluster().toString()).doesNotContain("abcdefgh");
        assertThat(config.node().propertyMap()).isEqualTo(Map.of("rack", "r1", "zone", "a"));
        assertThat(config.peer().addressForPeers(1)).isEqualTo(new HostPort("n9", 9000));
        assertThat(config.controller().addressForPeers(5)).isEqualTo(new HostPort("n9", 5));
        for (String wrong :
                List.of(
                        "cluster: {join: \"n1:7400\"}",
                        "cluster: {secret: short}",
                        "cluster: {secret: abcdefgh, join: n1}",
                        "node: {properties: rack}",
                        "peer: {port: 7490}",
                        "peer: {timeout: 200ms}")) {
            assertThatThrownBy(() -> ConfigLoader.parse("t", wrong))
                    .as(wrong)
                    .isInstanceOf(ConfigException.class);
        }
    }

    /** From services named hadron, hadron-admin, hadron-node-1 and hadron-listen. */
    @Test
    void variablesOfKubernetesAreNoSettings() {
        Map<String, String> environment = new HashMap<>();
        for (String service : List.of("HADRON", "HADRON_ADMIN", "HADRON_NODE_1", "HADRON_LISTEN")) {
            environment.put(service + "_SERVICE_HOST", "10.43.7.1");
            environment.put(service + "_SERVICE_PORT", "7400");
            environment.put(service + "_SERVICE_PORT_BROKER", "7400");
            environment.put(service + "_PORT", "tcp://10.43.7.1:7400");
            environment.put(service + "_PORT_7400_TCP", "tcp://10.43.7.1:7400");
            environment.put(service + "_PORT_7400_TCP_PROTO", "tcp");
            environment.put(service + "_PORT_7400_TCP_PORT", "7400");
            environment.put(service + "_PORT_7400_TCP_ADDR", "10.43.7.1");
            environment.put(service + "_NAME", "/web/hadron");
            environment.put(service + "_ENV_TZ", "UTC");
        }
        assertThat(ConfigLoader.fromEnvironment(environment)).isEqualTo(ServerConfig.defaults());
        assertThat(ConfigLoader.ownVariables(environment)).isEmpty();

        environment.put("HADRON_ADMIN_PROT", "1");
        environment.put("HADRON_LISTEN_PORT", "tcp");
        assertThat(
                        catchThrowableOfType(
                                        ConfigException.class,
                                        () -> ConfigLoader.fromEnvironment(environment))
                                .problems())
                .extracting(ConfigProblem::source)
                .containsExactly("HADRON_ADMIN_PROT", "HADRON_LISTEN_PORT");
        assertThat(
                        catchThrowableOfType(
                                        ConfigException.class,
                                        () ->
                                                ConfigLoader.fromEnvironment(
                                                        Map.of("HADRON_ADMIN_SERVICE_PORT", "1")))
                                .problems())
                .hasSize(1);
    }

    @Test
    void aTildeIsTheHomeDirectory() {
        Map<String, String> environment = Map.of("HOME", "/home/ann", "HADRON_NODE_DATA", "~/data");
        assertThat(ConfigLoader.fromEnvironment(environment).node().data())
                .isEqualTo(Path.of("/home/ann/data"));
        for (String name : List.of("~bob/data", "$HOME/data", "\u201c/data\u201d")) {
            assertThatThrownBy(() -> ConfigLoader.fromEnvironment(Map.of("HADRON_NODE_DATA", name)))
                    .as(name)
                    .isInstanceOf(ConfigException.class)
                    .hasMessageContaining("node.data");
        }
    }

    /** What a node of an earlier version wrote into a directory named ~ stays its data. */
    @Test
    void aDirectoryOfThatVeryNameWins(@TempDir Path folder) throws Exception {
        Path there = Files.createDirectories(folder.resolve("$x"));
        assertThat(HomePath.of(there.toString(), Map.of())).isEqualTo(there);
        Path here = Path.of("~hadron-test");
        Files.createDirectory(here);
        try {
            assertThat(HomePath.of("~hadron-test", Map.of())).isEqualTo(here);
        } finally {
            Files.delete(here);
        }
    }

    @Test
    void filesMayBeSavedInAnyWay(@TempDir Path folder) throws Exception {
        String text = "listen:\r\n  port: \"17400\"\r\nnode: {id: ann}\r\n";
        Path file = folder.resolve("hadron.yaml");
        for (var charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE)) {
            Files.write(file, ("\ufeff" + text).getBytes(charset));
            ServerConfig config =
                    ConfigLoader.load(file, Map.of("HADRON_ADMIN_HOST", "localhost\r"));
            assertThat(config.listen().port()).as(charset.name()).isEqualTo(17400);
            assertThat(config.node().id()).isEqualTo("ann");
            assertThat(config.admin().host()).isEqualTo("localhost");
        }
        Files.write(file, "a: 1\nnode: {id: ä}\n".getBytes(StandardCharsets.ISO_8859_1));
        assertThatThrownBy(() -> ConfigLoader.load(file, Map.of()))
                .hasMessageContaining("line 2 is not UTF-8 text");
    }

    @Test
    void settingsMayUseYamlThatDocumentsRefuse() {
        ServerConfig config =
                ConfigLoader.parse(
                        "t",
                        "%YAML 1.2\n---\nlisten: &a {port: !!int 1}\nnode: {id: !!str null, data: ~}");
        assertThat(config.listen().port()).isEqualTo(1);
        assertThat(config.node().id()).isEqualTo("null");
        assertThat(config.node().data()).isEqualTo(Path.of(System.getProperty("user.home")));
    }

    @Test
    void theNodesToJoinMayBeAList() {
        assertThat(ConfigLoader.parse("t", "cluster: {secret: abcdefgh, join: [a:1, b:2]}"))
                .isEqualTo(
                        ConfigLoader.parse("t", "cluster: {secret: abcdefgh, join: 'a:1, b:2,'}"));
    }

    @Test
    void problemsComeInTheOrderOfTheFile() {
        assertThat(problems("storage: {sync: x}\nlisten: {port: y}\nadmin: {prot: 1}\n"))
                .extracting(problem -> problem.substring(0, 4))
                .containsExactly("t:1:", "t:2:", "t:3:");
    }

    @Test
    void documentsAroundTheSettingsMayBeEmpty() {
        String text = "---\nlisten: {port: 1}\nstorage: {sync: ALWAYS, syncInterval: 1m}\n---\n";
        assertThat(ConfigLoader.parse("t", text).listen().port()).isEqualTo(1);
        assertThat(problems("listen: {port: 1}\n---\nadmin: {port: 2}\n"))
                .containsExactly("t:3: a second document begins here: all settings must be in one");
        assertThat(problems("listen:\u00a0\n  port: 1\n").getFirst())
                .contains("line 1 holds a space that YAML does not accept (U+00A0)");
    }
}
