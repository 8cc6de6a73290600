package io.hadron.system.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.cli.CliRun;
import io.hadron.server.fixture.InProcessNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class KafkaGroupTest {
    private static final String GROUP = "kafka:shop..billing/eu";

    @Test
    void fourCommandsTakeTheGroupAndOthersRefuseIt(@TempDir Path data) throws Exception {
        try (var node = new InProcessNode(data, "kafka.enabled=true")) {
            CliRun.Setup cli = CliRun.at(node.url());
            assertThat(whole(cli, "cluster", "status", "-o", "table").out().lines())
                    .contains("  kafka: 127.0.0.1:" + node.kafkaPort());
            for (String stream : List.of("orders", "refunds")) {
                cli.run("stream", "create", stream);
                cli.run("pub", stream, "a", "b", "c");
                commit(node, stream, 2);
            }
            JsonNode rows = whole(cli, "group", "list", "-n", "shop").json();
            assertThat(rows.findValuesAsText("name")).containsExactly(GROUP, GROUP);
            assertThat(rows.findValuesAsText("stream"))
                    .containsExactly("default/orders", "default/refunds");
            assertThat(rows.findValuesAsText("lag")).containsExactly("2", "2");
            assertThat(whole(cli, "group", "describe", GROUP, "-o", "table").out())
                    .contains("lag: 4 messages")
                    .containsPattern("default/orders +0 +2 +4 +2 ");

            assertThat(cli.run("group", "seek", GROUP, "--to", "1").err()).contains("--stream");
            assertThat(
                            whole(
                                            cli,
                                            "group",
                                            "seek",
                                            GROUP,
                                            "--to",
                                            "1",
                                            "--stream",
                                            "default/orders")
                                    .json()
                                    .path("lag")
                                    .asInt())
                    .isEqualTo(5);
            assertThat(whole(cli, "group", "seek", GROUP, "--to", "1h").json().path("lag").asInt())
                    .isEqualTo(6);
            assertThat(
                            whole(cli, "group", "seek", "shop/" + GROUP, "--to", "latest")
                                    .json()
                                    .path("lag")
                                    .asInt())
                    .isZero();

            for (String verb : List.of("pause", "resume", "next", "delayed")) {
                assertThat(cli.run("group", verb, GROUP).err())
                        .contains("is a group of Kafka's clients");
            }
            assertThat(cli.run("group", "delete", GROUP, "-y", "-n", "other").err())
                    .contains("is not in the namespace other");
            assertThat(cli.run("group", "delete", GROUP, "-y").code()).isZero();
            assertThat(cli.run("group", "describe", GROUP).err()).contains("there is no group");
        }
    }

    /** A busy machine gives partial answers. */
    private static CliRun whole(CliRun.Setup cli, String... arguments) {
        return await().atMost(Duration.ofSeconds(60))
                .until(() -> cli.run(arguments), run -> run.code() == 0);
    }

    private static void commit(InProcessNode node, String topic, long offset) {
        Map<String, Object> config =
                Map.of(
                        "bootstrap.servers",
                        "127.0.0.1:" + node.kafkaPort(),
                        "group.id",
                        GROUP.substring("kafka:".length()));
        try (var consumer =
                new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            consumer.commitSync(
                    Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(offset)));
        }
    }
}
