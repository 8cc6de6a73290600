package io.hadron.kafkaclients;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.Reader;
import io.hadron.client.StartAt;
import io.hadron.client.admin.ChangeSet;
import io.hadron.client.admin.ObjectRef;
import io.hadron.launch.Jvm;
import io.hadron.launch.LocalPorts;
import io.hadron.launch.NodeCommand;
import io.hadron.launch.NodeProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Producers of other languages sign in with SCRAM at one node that requires tokens. */
@Tag("slow")
class SecuredNodeTest {
    private static final String SHA_256 = "SCRAM-SHA-256";
    private static final String SHA_512 = "SCRAM-SHA-512";
    private static final String USER = "shop";

    private static NodeCommand command;
    private static NodeProcess node;
    private static HadronClient client;
    private static Path logs;
    private static String broker;
    private static String token;
    private static int topics;

    private final String topic = "orders-" + topics++;
    private final List<Program> programs = new ArrayList<>();

    @BeforeAll
    static void startNode(@TempDir Path data) throws Exception {
        int port = LocalPorts.free();
        int kafkaPort = LocalPorts.free();
        broker = "127.0.0.1:" + kafkaPort;
        logs = Scene.emptyFolder("secured");
        command =
                NodeCommand.java(Jvm.frugalFlags("-Xmx256m"), Jvm.ownClasses())
                        .dev(data, port, 0)
                        .arguments("--kafka-port", Integer.toString(kafkaPort), "--end-with-input")
                        .clearSettings()
                        .set("HADRON_SECURITY_MODE", "required")
                        .set("HADRON_KAFKA_AUTO_CREATE", "false")
                        .errors(
                                ProcessBuilder.Redirect.appendTo(
                                        logs.resolve("node.log").toFile()));
        node = command.start("node");
        node.awaitReady(Scene.PATIENCE);
        Path admin = data.resolve("admin-token");
        Awaitility.await().atMost(Scene.PATIENCE).until(() -> Files.exists(admin));
        client =
                HadronClient.builder("hadron://127.0.0.1:" + port)
                        .requestTimeout(Scene.PATIENCE)
                        .token(Files.readString(admin).strip())
                        .connect();
        token = client.admin().access().createToken(USER, List.of("admin")).secret();
    }

    @AfterAll
    static void stopNode() {
        try (HadronClient _ = client) {
            node.kill();
        }
    }

    @BeforeEach
    void createTopic() {
        client.admin()
                .apply(
                        ChangeSet.of(
                                "topic.yaml",
                                "{kind: Stream, metadata: {name: %s}, spec: {offsets: dense}}"
                                        .formatted(topic)));
    }

    @AfterEach
    void stopPrograms() {
        programs.forEach(Program::kill);
    }

    @ParameterizedTest
    @ValueSource(strings = {SHA_256, SHA_512})
    void kcatSignsIn(String mechanism) throws Exception {
        var _ = Client.kcat();
        assertWrites(
                start(
                        "kcat",
                        "-P",
                        "-b" + broker,
                        "-t" + topic,
                        "-Xsecurity.protocol=SASL_PLAINTEXT",
                        "-Xsasl.mechanism=" + mechanism,
                        "-Xsasl.username=" + USER,
                        "-Xsasl.password=" + token));
    }

    @ParameterizedTest
    @ValueSource(strings = {SHA_256, SHA_512})
    void kafkaPythonSignsIn(String mechanism) throws Exception {
        Client.need("kafka-python", Client.DEBIAN_PYTHON, "-c", "import kafka");
        assertWrites(script(Client.DEBIAN_PYTHON, "python/scram.py", mechanism));
    }

    @ParameterizedTest
    @ValueSource(strings = {SHA_256, SHA_512})
    void kafkaJsSignsIn(String mechanism) throws Exception {
        assertWrites(kafkaJs(mechanism));
    }

    @Test
    void kafkaJsGoesOnWhenThePartitionHasForgottenIt() throws Exception {
        Program producer = kafkaJs(SHA_512);
        send(producer, "a b");
        replaceTopic();
        send(producer, "c d e");
        assertThat(stored()).containsExactlyInAnyOrder("c", "d", "e");

        // A new leader refuses the first try.
        replaceTopic();
        node.kill();
        node = command.start("node");
        node.awaitReady(Scene.PATIENCE);
        send(producer, "f g h i j");
        assertThat(stored()).containsExactlyInAnyOrder("f", "g", "h", "i", "j");
    }

    private void replaceTopic() {
        client.admin().delete(List.of(new ObjectRef("Stream", "default", topic)), true);
        createTopic();
    }

    private Program kafkaJs(String mechanism) throws Exception {
        var _ = Client.kafkaJs();
        return script("node", "kafkajs/scram.js", mechanism);
    }

    private Program script(String runner, String file, String mechanism) throws IOException {
        return start(runner, Client.PROGRAMS + "/" + file, broker, topic, mechanism, USER, token);
    }

    private Program start(String... words) throws IOException {
        programs.add(new Program(logs.resolve(topic), List.of(words)));
        return programs.getLast();
    }

    private static void send(Program producer, String line) throws IOException {
        producer.write(line);
        Awaitility.await()
                .atMost(Scene.PATIENCE)
                .until(() -> {
                    producer.checkRuns();
                    return producer.lines("sent ").contains(line);
                });
    }

    private void assertWrites(Program producer) throws Exception {
        producer.write("a");
        producer.finish();
        assertThat(stored()).containsOnly("a");
    }

    /** Reads up to a record that it adds. */
    private List<String> stored() {
        try (var publisher = client.publisher(topic);
                Reader reader = client.reader(topic).from(StartAt.first()).open()) {
            long count = publisher.publish(Event.record("end", "")).offset();
            return Stream.generate(() -> Objects.requireNonNull(reader.poll(Scene.PATIENCE)))
                    .limit(count)
                    .map(record -> String.valueOf(record.valueText()))
                    .toList();
        }
    }
}
