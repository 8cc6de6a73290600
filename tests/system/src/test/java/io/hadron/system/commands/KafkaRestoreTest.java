package io.hadron.system.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hadron.cli.CliRun;
import io.hadron.server.fixture.InProcessNode;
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

/** Restores a stored backup of format 1, whose records and offsets come from kcat. */
@Tag("slow")
@Timeout(600)
class KafkaRestoreTest {
    private static final String RESTORE =
            "backup restore ../../operations/src/test/resources/backup-format-1-kafka";

    @Test
    void everyVersionRestoresOffsetsBranchesAndCompactedStreams() throws Exception {
        try (var node = new InProcessNode("kafka.enabled=true", "kafka.initialRebalanceDelay=0s")) {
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

    private static KafkaConsumer<String, String> consumer(InProcessNode node) {
        Map<String, Object> config = new HashMap<>();
        config.put("bootstrap.servers", "127.0.0.1:" + node.kafkaPort());
        config.put("group.id", "reports");
        config.put("enable.auto.commit", "false");
        return new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
    }

    private static CliRun run(InProcessNode node, String line, int code) {
        CliRun run = CliRun.at(node.url()).run((line + " --timeout 1m").split(" "));
        assertThat(run.code()).as("%s: %s", line, run).isEqualTo(code);
        return run;
    }
}
