package io.hadron.kafkaclients;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.kafka.clients.admin.NewTopic;

/** The trials of {@code kafka-tools}: Kafka's commands, and the programs of its system tests. */
final class ToolTrials {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String TOOLS = "org.apache.kafka.tools.";

    private final Scene scene;
    private final JavaProgram tools;

    ToolTrials(Scene scene, String version) throws IOException, InterruptedException {
        this.scene = scene;
        tools = JavaProgram.of("tools", version);
    }

    /** What the commands create before a kill, they show and change after it. */
    void commands() throws Exception {
        run(
                "TopicCommand",
                "--create --topic NAME --partitions 6 --replication-factor 3 --config retention.ms=3600000");
        Topic topic = scene.follow(scene.name);
        Feed feed = scene.feed(topic);
        run(
                "consumer.ConsoleConsumer",
                "--topic NAME --group NAME --from-beginning --max-messages 10");
        scene.killLeader(topic, scene.name);
        topic.awaitKeys(feed.ahead());
        topic.awaitKeys(feed.stop());

        assertThat(groups("--list").lines()).contains(scene.name);
        groups("--reset-offsets --to-latest --execute --group NAME --topic NAME");
        assertThat(groups("--describe --group NAME").lines())
                .filteredOn(line -> line.startsWith(scene.name))
                .map(line -> line.split(" +")[5])
                .as("lags")
                .hasSize(Scene.PARTITIONS)
                .containsOnly("0");
        assertThat(groups("--delete --group NAME")).contains("was successful");

        run("ConfigCommand", "--alter --topic NAME --add-config max.message.bytes=200000");
        assertThat(run("ConfigCommand", "--describe --topic NAME"))
                .contains("max.message.bytes=200000", "retention.ms=3600000");
        assertThat(run("ConfigCommand", "--describe --all --entity-type brokers"))
                .contains("default.replication.factor=3");
        scene.cluster.heal();
        run("TopicCommand", "--alter --topic NAME --partitions 8");
        assertThat(run("TopicCommand", "--describe --topic NAME"))
                .contains(
                        "PartitionCount: 8",
                        "ReplicationFactor: 3",
                        "max.message.bytes=200000",
                        "retention.ms=3600000");
        run("TopicCommand", "--delete --topic NAME");
        assertThat(run("TopicCommand", "--list").lines()).doesNotContain(scene.name);
    }

    /** The program allows itself ten seconds, so the leader dies before its start. */
    void compatibility() throws Exception {
        scene.admin.createTopics(List.of(new NewTopic(scene.name, 1, (short) 3))).all().get();
        scene.killLeader(scene.follow(scene.name));
        scene.await("two brokers", () -> scene.admin.describeCluster().nodes().get().size() == 2);
        String output =
                run(
                        "ClientCompatibilityTest",
                        """
                        --topic NAME --num-cluster-nodes 2 --offsets-for-times-supported true
                        --cluster-id-supported true --expect-record-too-large-exception false
                        --create-topics-supported true --describe-acls-supported true
                        --describe-configs-supported true --idempotent-producer-supported true
                        """);
        assertThat(output).contains("SUCCESS");
        // The program leaves a topic with one replica, which the next kill could take down.
        scene.admin.deleteTopics(List.of("newtopic")).all().get();
    }

    void verifiable() throws Exception {
        Topic topic = scene.create(scene.name);
        // This producer turns retries off by default.
        Files.writeString(
                scene.folder.resolve("retry.properties"),
                "retries=1000000\nenable.idempotence=true");
        Program producer =
                start(
                        "VerifiableProducer",
                        "--topic NAME --throughput 25 --repeating-keys 1000000 --command-config retry.properties");
        Program consumer = start("VerifiableConsumer", "--topic NAME --group-id NAME --verbose");
        scene.await("the consumer", () -> !rows(consumer, "record_data").isEmpty());
        scene.killLeader(topic, scene.name);
        topic.awaitKeys(rows(producer, "producer_send_success").size() + 100);
        producer.stop();

        List<Row> acked = rows(producer, "producer_send_success");
        assertThat(events(producer, "producer_send_error")).isEmpty();
        List<Row> stored = topic.readAll();
        assertThat(stored).hasSameElementsAs(acked);
        Promise.EXACTLY_ONCE.check(stored, acked.size());
        scene.awaitCommitted(scene.name, stored);
        Promise.AT_LEAST_ONCE.check(rows(consumer, "record_data"), acked.size());
    }

    void share() throws Exception {
        Topic topic = scene.create(scene.name);
        Program consumer =
                start(
                        "VerifiableShareConsumer",
                        "--topic NAME --group-id NAME --verbose --acknowledgement-mode sync --offset-reset-strategy earliest");
        Feed feed = scene.feed(topic);
        scene.await(
                "an acknowledgement", () -> !events(consumer, "offsets_acknowledged").isEmpty());
        scene.killLeader(topic);
        topic.awaitKeys(feed.ahead() + 100);
        topic.awaitKeys(feed.stop());
        Set<Row> stored = Set.copyOf(topic.readAll());
        scene.await("all records", () -> Set.copyOf(rows(consumer, "record_data")).equals(stored));
        consumer.stop();

        List<String> acknowledged = new ArrayList<>();
        for (JsonNode event : events(consumer, "offsets_acknowledged")) {
            if (event.path("success").asBoolean()) {
                for (JsonNode part : event.path("partitions")) {
                    part.path("offsets")
                            .forEach(offset ->
                                    acknowledged.add(part.path("partition") + "@" + offset));
                }
            }
        }
        assertThat(acknowledged).isNotEmpty().doesNotHaveDuplicates();
    }

    void copier() throws Exception {
        int count = 3_000;
        Topic input = scene.create(scene.name);
        Topic output = scene.create(scene.copies);
        Feed.Target writer = scene.writer(input);
        for (int key = 0; key < count; key++) {
            writer.accept(key);
        }
        input.awaitKeys(count);
        Program copier =
                scene.start(
                        "copier",
                        tools.command(
                                TOOLS + "TransactionalMessageCopier",
                                "--broker-list",
                                scene.brokers()),
                        words(
                                """
                                --input-topic NAME --input-partition 0 --output-topic NAME-copies --consumer-group NAME
                                --transactional-id NAME --transaction-size 10 --enable-random-aborts --group-mode --use-group-metadata
                                """));
        scene.await("the first copies", () -> !output.poll().isEmpty());
        scene.killLeader(output, scene.transactionCoordinator(scene.name));
        assertThat(output.poll()).as("copies at the kill").hasSizeLessThan(count);
        // The copier ends when it has seen a record for every offset.
        copier.finish();
        Promise.EXACTLY_ONCE.check(output.readAll(), count);
    }

    private String groups(String arguments) throws IOException, InterruptedException {
        String output = run("consumer.group.ConsumerGroupCommand", "--timeout 120000 " + arguments);
        // This command reports a failure with the exit code 0.
        assertThat(output).doesNotContain("Error:");
        return output;
    }

    private String run(String tool, String arguments) throws IOException, InterruptedException {
        return start(tool, arguments).finish();
    }

    private Program start(String tool, String arguments) throws IOException {
        return scene.start(
                tool,
                tools.command(TOOLS + tool, "--bootstrap-server", scene.brokers()),
                words(arguments));
    }

    private String[] words(String arguments) {
        return arguments.replace("NAME", scene.name).split("\\s+");
    }

    private static List<JsonNode> events(Program tool, String name) throws IOException {
        List<JsonNode> events = new ArrayList<>();
        for (String line : tool.lines("")) {
            if (line.contains("\"name\":\"" + name + '"')) {
                events.add(JSON.readTree(line));
            }
        }
        return events;
    }

    private static List<Row> rows(Program tool, String name) throws IOException {
        return events(tool, name).stream()
                .map(event ->
                        new Row(
                                event.path("topic").asText(),
                                event.path("partition").asInt(),
                                event.path("offset").asLong(),
                                event.path("key").asInt(),
                                event.path("value").asText(),
                                ""))
                .toList();
    }
}
