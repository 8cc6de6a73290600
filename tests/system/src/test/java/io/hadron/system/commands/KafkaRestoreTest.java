package io.hadron.system.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hadron.cli.CliRun;
import io.hadron.server.config.ConfigLoader;
import io.hadron.server.node.HadronNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Restores a stored backup of format 1, whose records and offsets come from kcat. */
@Tag("slow")
@Timeout(600)
class KafkaRestoreTest {
    private static final String RESTORE =
            "backup restore ../../operations/src/test/resources/backup-format-1-kafka";

    @TempDir private Path data;

    @Test
    void everyVersionRestoresOffsetsBranchesAndCompactedStreams() throws Exception {
        try (HadronNode node = start()) {
            assertThat(run(node, RESTORE, 0).err()).doesNotContain("warning");
            assertThat(run(node, "peek prices -o table", 0).out().lines())
                    .containsExactly("default/prices/0/2  b  2", "default/prices/0/3  a  3");
            assertThat(run(node, "get stream visits", 0).json().path("branchRevision").asInt())
                    .isEqualTo(5);
            assertThat(run(node, "get group count", 0).json().path("branchRevision").asInt())
                    .isEqualTo(6);

            try (var reports = consumer(node)) {
                reports.subscribe(List.of("visits"));
                List<String> values = new ArrayList<>();
                await().pollInSameThread()
                        .atMost(Duration.ofMinutes(1))
                        .until(() -> {
                            reports.poll(Duration.ofMillis(100))
                                    .forEach(each -> values.add(each.value().strip()));
                            return values.contains("delayed");
                        });
                assertThat(values).containsExactly("lz4", "delayed");

                run(
                        node,
                        "delete Stream/default/visits Group/default/count --take-over --allow-data-loss",
                        0);
                assertThat(run(node, RESTORE + " --stream visits", 4).err())
                        .contains("kafka:reports");
                run(node, "get stream visits", 3);
            }
            assertThat(run(node, RESTORE + " --stream visits", 0).err())
                    .contains("the branch main has a newer revision than Stream/default/visits.")
                    .doesNotContain("not restored");
        }
    }

    private HadronNode start() throws Exception {
        Map<String, String> settings = new HashMap<>();
        settings.put("HADRON_NODE_DATA", data.toString());
        settings.put("HADRON_KAFKA_ENABLED", "true");
        settings.put("HADRON_KAFKA_INITIAL_REBALANCE_DELAY", "0s");
        List.of("LISTEN", "ADMIN", "CONTROLLER", "PEER", "KAFKA")
                .forEach(port -> settings.put("HADRON_" + port + "_PORT", "0"));
        return HadronNode.start(ConfigLoader.fromEnvironment(settings), "test");
    }

    private static KafkaConsumer<String, String> consumer(HadronNode node) {
        Map<String, Object> config = new HashMap<>();
        config.put("bootstrap.servers", "127.0.0.1:" + node.kafkaPort());
        config.put("group.id", "reports");
        config.put("enable.auto.commit", "false");
        return new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
    }

    private static CliRun run(HadronNode node, String line, int code) {
        CliRun run =
                CliRun.at("hadron://127.0.0.1:" + node.port())
                        .run((line + " --timeout 1m").split(" "));
        assertThat(run.code()).as("%s: %s", line, run).isEqualTo(code);
        return run;
    }
}
