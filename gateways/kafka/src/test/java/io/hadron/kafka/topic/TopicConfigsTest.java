package io.hadron.kafka.topic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.core.model.Labels;
import io.hadron.core.model.Retention;
import io.hadron.core.model.StreamSpec;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TopicConfigsTest {
    private static final long LARGEST = 8 << 20;
    private static final TopicConfigs PLAIN = new TopicConfigs(StreamSpec.standard(), Labels.NONE);

    @ParameterizedTest
    @ValueSource(
            strings = {
                // Kafka Streams: repartition, changelog, windowed and versioned stores.
                "cleanup.policy=delete segment.bytes=52428800 retention.ms=-1 message.timestamp.type=CreateTime",
                "cleanup.policy=compact message.timestamp.type=CreateTime",
                "cleanup.policy=compact,delete retention.ms=172800000",
                "cleanup.policy=compact min.compaction.lag.ms=86460000",
                "cleanup.policy=compact max.compaction.lag.ms=3600000",
                "cleanup.policy=compact max.compaction.lag.ms=9223372036854775807",
                // MirrorMaker copies any config of its source.
                "cleanup.policy=delete,compact message.format.version=2.8-IV1 min.insync.replicas=2",
                "cleanup.policy=compact retention.ms=5 retention.bytes=5 compression.type=zstd",
                "cleanup.policy= retention.ms=5",
                "delete.retention.ms=900 max.message.bytes=1048576 retention.bytes=2097153"
            })
    void configsComeBackAsTheyWereSet(String text) {
        TopicConfigs configs = change(PLAIN, OpType.SET, text);
        assertThat(configs.explicit()).isEqualTo(pairs(text));
        assertThat(configs.with(configs.explicit(), LARGEST)).isEqualTo(configs);
    }

    @Test
    void debeziumsSchemaHistoryIsKeptForEver() {
        TopicConfigs configs =
                change(PLAIN, OpType.SET, "retention.ms=9223372036854775807 retention.bytes=-1");
        assertThat(configs.spec().retention()).isEqualTo(Retention.UNLIMITED);
    }

    @Test
    void valuesOutsideTheRangeAreShownAsTheyApply() {
        assertThat(
                        change(
                                        PLAIN,
                                        OpType.SET,
                                        "retention.ms=0 retention.bytes=1 max.message.bytes=2147483647")
                                .explicit())
                .isEqualTo(
                        pairs(
                                "retention.ms=1000 retention.bytes=1048576 max.message.bytes=8388608"));
    }

    @Test
    void retentionAppliesOnlyWithThePolicyDelete() {
        TopicConfigs compact =
                change(PLAIN, OpType.SET, "cleanup.policy=compact retention.ms=5000");
        assertThat(compact.spec().retention()).isEqualTo(Retention.COMPACTED);
        assertThat(compact.isCompactOnly()).isTrue();
        TopicConfigs both = change(compact, OpType.APPEND, "cleanup.policy=delete");
        assertThat(both.spec().retention().time()).hasSeconds(5);
        assertThat(change(both, OpType.SUBTRACT, "cleanup.policy=delete")).isEqualTo(compact);
    }

    @Test
    void aShortMaximumLagOverridesTheDefaultMinimum() {
        TopicConfigs first =
                change(PLAIN, OpType.SET, "cleanup.policy=compact max.compaction.lag.ms=60000");
        Retention kept = change(first, OpType.SET, "max.compaction.lag.ms=5000").spec().retention();
        assertThat(kept.compactAfter()).hasSeconds(1);
        assertThat(kept.compactWithin()).hasSeconds(5);
        assertThat(kept.tombstoneTime()).hasDays(1);
    }

    @Test
    void labelsThatContradictTheSpecChangeNothing() {
        var labelled =
                new TopicConfigs(
                        StreamSpec.standard(),
                        new Labels(
                                pairs(
                                        "kafka/cleanup.policy=compact kafka/retention.ms=1000 kafka/retention.bytes=x team=a")));
        TopicConfigs changed = change(labelled, OpType.SET, "flush.ms=1");
        assertThat(changed.spec()).isEqualTo(StreamSpec.standard());
        assertThat(changed.labels().values()).containsEntry("team", "a");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "nonsense=1",
                "retention.ms=x",
                "retention.ms=-2",
                "cleanup.policy=zip",
                "message.timestamp.type=LogAppendTime",
                "remote.storage.enable=true",
                "min.compaction.lag.ms=9000 max.compaction.lag.ms=8000"
            })
    void badConfigsAreRefused(String text) {
        assertThatThrownBy(() -> change(PLAIN, OpType.SET, text))
                .isInstanceOf(InvalidConfigurationException.class);
    }

    private static TopicConfigs change(TopicConfigs configs, OpType operation, String text) {
        var steps =
                pairs(text).entrySet().stream()
                        .map(it -> new ConfigChange.Step(it.getKey(), operation, it.getValue()))
                        .toList();
        return configs.changed(new ConfigChange((byte) 2, "t", steps, false), LARGEST);
    }

    private static SortedMap<String, String> pairs(String text) {
        SortedMap<String, String> pairs = new TreeMap<>();
        for (String pair : text.split(" ", -1)) {
            String[] parts = pair.split("=", 2);
            pairs.put(parts[0], parts[1]);
        }
        return pairs;
    }
}
