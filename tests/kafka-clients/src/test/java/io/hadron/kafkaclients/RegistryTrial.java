package io.hadron.kafkaclients;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.cli.CliRun;
import io.hadron.fixtures.os.Commands;
import io.hadron.launch.Jvm;
import io.hadron.launch.LocalPorts;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.ConfigResource;

/**
 * Apicurio Registry keeps its schemas in a topic, over a killed leader, a compaction and its own
 * death. Confluent's serializers register them, and {@code hadron peek} decodes their records.
 */
final class RegistryTrial {
    private static final String JOURNAL = "kafkasql-journal";
    private static final String PYTHON =
            Client.CONDA_PYTHON.replace("kafka-python", "kafka-serializers");
    private static final String VALUES =
            """
            {"to":{"city":"Tromsø"},"price":12.50,"day":"2024-02-29"}
            {"to":{"city":"Tromsø"},"at":"1970-01-01T00:01:00Z"}
            {"city":"Tromsø"}
            """;

    private final Scene scene;
    private final int port = LocalPorts.free();
    private final String url = "http://127.0.0.1:" + port + "/apis/ccompat/v7";

    RegistryTrial(Scene scene) throws IOException {
        this.scene = scene;
    }

    void run(String version) throws Exception {
        Client.need(
                "Confluent's serializers",
                PYTHON,
                "-c",
                "import confluent_kafka.schema_registry.protobuf");
        Path jar = unpack(version);
        scene.admin.createTopics(List.of(new NewTopic(scene.name, 1, (short) 3))).all().get();
        Program registry = start(jar);
        write("before");

        var journal =
                scene.admin.describeTopics(List.of(JOURNAL)).allTopicNames().get().get(JOURNAL);
        scene.cluster.kill(journal.partitions().getFirst().leader().id());
        write("meanwhile");
        scene.cluster.heal();

        registry.kill();
        compact();
        start(jar);
        write("after");

        for (String key : List.of("before", "meanwhile", "after")) {
            assertThat(peek(scene.name, "--schema-registry", url, "--key", key, "--values").out())
                    .isEqualTo(VALUES);
        }
        assertThat(peek(scene.name, "--schema-registry", url, "--contains", "12.50").lines())
                .hasSize(3);
    }

    private static Path unpack(String version) throws IOException, InterruptedException {
        Path folder = Path.of("target", "programs", "apicurio-" + version).toAbsolutePath();
        Commands.run(
                "mvn",
                "-q",
                "-B",
                "-f",
                Client.PROGRAMS + "/java/class-paths.xml",
                "dependency:unpack",
                "-Dartifact=io.apicurio:apicurio-registry-app:" + version + ":tar.gz:all",
                "-DoutputDirectory=" + folder,
                "-DmarkersDirectory=" + folder);
        return folder.resolve("quarkus-run.jar");
    }

    /** Its database is in memory, so each start reads the whole topic. */
    private Program start(Path jar) throws IOException {
        List<String> flags =
                List.of(
                        "-Xmx512m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-Djava.io.tmpdir=" + scene.folder,
                        "-Dquarkus.http.host=127.0.0.1",
                        "-Dquarkus.http.port=" + port,
                        "-Dquarkus.management.host=127.0.0.1",
                        "-Dquarkus.management.port=" + LocalPorts.free(),
                        "-Dapicurio.storage.kind=kafkasql",
                        "-Dapicurio.kafkasql.bootstrap.servers=" + scene.brokers());
        Program registry =
                scene.start(
                        "registry",
                        Jvm.command(
                                flags,
                                Jvm.classes(jar.toString()),
                                "io.quarkus.bootstrap.runner.QuarkusEntryPoint"));
        scene.await(
                "the registry",
                () ->
                        registry.lines("").stream()
                                        .anyMatch(line ->
                                                line.contains("KafkaSQL storage bootstrapped"))
                                && answers());
        return registry;
    }

    private boolean answers() {
        try {
            URI.create(url + "/subjects").toURL().openStream().close();
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private void write(String name) throws IOException, InterruptedException {
        scene.start(
                        name,
                        List.of(PYTHON, Client.PROGRAMS + "/python/with_serializers.py"),
                        scene.brokers(),
                        url,
                        scene.name,
                        name)
                .finish();
    }

    /** Each start writes a tombstone, which goes. Apicurio starts only with the policy "delete". */
    private void compact() throws Exception {
        assertThat(tombstones()).isPositive();
        configure(
                Map.of(
                        "cleanup.policy",
                        "compact",
                        "max.compaction.lag.ms",
                        "1000",
                        "delete.retention.ms",
                        "1000"));
        scene.await("the compaction", () -> tombstones() == 0);
        configure(Map.of("cleanup.policy", "delete"));
    }

    private void configure(Map<String, String> configs) throws Exception {
        List<AlterConfigOp> changes = new ArrayList<>();
        configs.forEach((name, value) ->
                changes.add(
                        new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET)));
        scene.admin
                .incrementalAlterConfigs(
                        Map.of(new ConfigResource(ConfigResource.Type.TOPIC, JOURNAL), changes))
                .all()
                .get();
    }

    private long tombstones() {
        return peek(JOURNAL, "--count", "10000").lines().stream()
                .filter(record -> record.path("value").isNull())
                .count();
    }

    private CliRun peek(String... arguments) {
        CliRun run =
                CliRun.at(scene.cluster.url())
                        .run(
                                Stream.concat(Stream.of("peek"), Stream.of(arguments))
                                        .toArray(String[]::new));
        assertThat(run.code()).as(run.err()).isZero();
        return run;
    }
}
