package io.hadron.kafka.topic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.core.fields.CopiedTopic;
import io.hadron.core.fields.StreamHazard;
import io.hadron.core.fields.TopicLabels;
import io.hadron.core.fields.TopicMapping;
import io.hadron.core.fields.TopicSegments;
import io.hadron.core.fields.TopicTier;
import io.hadron.core.model.DataSize;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.Labels;
import io.hadron.core.model.LocalRetention;
import io.hadron.core.model.Retention;
import io.hadron.core.model.StreamSpec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TopicConfigsTest {
    private static final long LARGEST = 8 << 20;
    private static final TopicMapping MAPPING = new TopicMapping(LARGEST, FeatureLevel.NEWEST);
    private static final TopicConfigs PLAIN =
            new TopicConfigs(StreamSpec.standard(), Labels.NONE, MAPPING);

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
        assertThat(configs.with(configs.explicit())).isEqualTo(configs);
    }

    @Test
    void debeziumsSchemaHistoryIsKeptForEver() {
        TopicConfigs configs =
                change(PLAIN, OpType.SET, "retention.ms=9223372036854775807 retention.bytes=-1");
        assertThat(configs.spec().retention()).isEqualTo(Retention.UNLIMITED);
    }

    @Test
    void valuesOutsideTheRangeAreShownUntilADocumentChangesThem() {
        String asked = "retention.ms=0 retention.bytes=1 max.message.bytes=2147483647";
        TopicConfigs configs = change(PLAIN, OpType.SET, asked);
        assertThat(configs.explicit()).isEqualTo(pairs(asked));
        assertThat(configs.spec().retention())
                .isEqualTo(new Retention(Retention.MIN_TIME, Retention.MIN_SIZE));
        assertThat(configs.spec().maxRecordSize().bytes()).isEqualTo(LARGEST);

        StreamSpec edited =
                configs.spec()
                        .withRetention(new Retention(Duration.ofMinutes(1), Retention.MIN_SIZE));
        assertThat(new TopicConfigs(edited, configs.labels(), MAPPING).explicit())
                .containsEntry("retention.ms", "60000")
                .containsEntry("retention.bytes", "1");
    }

    @Test
    void aChangeOfConfigsKeepsTheRuleForUnfinishedRecords() {
        Retention hasty = new Retention(Duration.ofDays(1), null).withDeletesUnfinished(true);
        TopicConfigs stream =
                new TopicConfigs(StreamSpec.standard().withRetention(hasty), Labels.NONE, MAPPING);
        assertThat(change(stream, OpType.SET, "retention.ms=5000").spec().retention())
                .isEqualTo(new Retention(Duration.ofSeconds(5), null).withDeletesUnfinished(true));
        assertThat(change(stream, OpType.SET, "retention.ms=-1").spec().retention())
                .isEqualTo(Retention.UNLIMITED);
    }

    @Test
    void anyConfigsComeBackOverAnyDefaultsAndLeaveTheFieldsOfDocumentsAlone() {
        Random random = new Random(17);
        for (int round = 0; round < 500; round++) {
            var inherited = new Labels(new TopicLabels(Map.of(), drawn(random)).labels());
            Map<String, String> asked = drawn(random);
            TopicConfigs configs =
                    new TopicConfigs(StreamSpec.standard(), inherited, MAPPING)
                            .with(drawn(random))
                            .with(asked);
            assertThat(configs.explicit()).as("over %s", inherited).isEqualTo(asked);

            StreamSpec edited = PLAIN.with(drawn(random)).spec();
            StreamSpec after =
                    change(
                                    new TopicConfigs(edited, configs.labels(), MAPPING),
                                    OpType.SET,
                                    "flush.ms=1")
                            .spec();
            assertThat(after.retention())
                    .as("with %s", configs.labels())
                    .isEqualTo(edited.retention());
            assertThat(after.maxRecordSize()).isEqualTo(edited.maxRecordSize());
        }
    }

    private static Map<String, String> drawn(Random random) {
        Map<String, String> configs = new TreeMap<>();
        List<String> values =
                List.of(
                        "-1",
                        "0",
                        "100",
                        "1000",
                        "60000",
                        "600000",
                        "1048576",
                        "1048588",
                        "86400000",
                        Long.toString(Long.MAX_VALUE),
                        "",
                        "compact",
                        "delete",
                        "delete,compact",
                        "CreateTime",
                        "LogAppendTime");
        if (random.nextBoolean()) {
            configs.put(TopicTier.ENABLE, Boolean.toString(random.nextBoolean()));
        }
        Stream.concat(
                        TopicMapping.DEFAULTS.keySet().stream(),
                        Stream.of(TopicMapping.DIFFERENCE, TopicTier.TIME, TopicTier.SIZE))
                .forEach(name -> {
                    String value =
                            values.get(
                                    name.equals(TopicMapping.POLICY)
                                            ? random.nextInt(10, 15)
                                            : random.nextInt(values.size()));
                    if (TopicConfigs.KEYS.accepts(name, value)) {
                        configs.put(name, value);
                    }
                });
        return TopicMapping.hasConflictingLags(configs) ? drawn(random) : configs;
    }

    @Test
    void anOlderClusterGetsNoNewField() {
        var old =
                new TopicConfigs(StreamSpec.standard(), Labels.NONE, new TopicMapping(LARGEST, 16));
        TopicConfigs limited = change(old, OpType.SET, "message.timestamp.after.max.ms=5");
        assertThat(limited.spec()).isEqualTo(old.spec());
        assertThat(limited.explicit()).containsOnlyKeys("message.timestamp.after.max.ms");
        assertThatThrownBy(() -> change(old, OpType.SET, "message.timestamp.type=LogAppendTime"))
                .hasMessageContaining("cluster upgrade");
        assertThatThrownBy(() -> change(old, OpType.SET, "remote.storage.enable=true"))
                .hasMessageContaining("cluster upgrade");
        var reset = new ConfigChange((byte) 2, "t", List.of(), true);
        assertThat(
                        change(old, OpType.SET, "cleanup.policy=compact")
                                .changed(reset)
                                .spec()
                                .retention())
                .isEqualTo(Retention.COMPACTED);

        var raised = new TopicConfigs(limited.spec(), limited.labels(), MAPPING);
        assertThat(StreamHazard.of(raised.spec(), raised.labels()))
                .containsExactly(StreamHazard.TIMESTAMP_LABELS);
        assertThat(raised.explicit()).isEmpty();
        TopicConfigs altered = change(raised, OpType.SET, "segment.ms=7");
        assertThat(altered.spec().timestamps().future()).hasMillis(5);
        assertThat(altered.explicit()).containsEntry("message.timestamp.after.max.ms", "5");
    }

    @Test
    void aCopiedTopicKeepsTheDefaultsOfItsBroker() {
        Map<String, String> source = TopicConfigs.KEYS.defaults();
        assertThat(CopiedTopic.of(source, Set.of(), 3, 3, LARGEST).differences()).isEmpty();

        Map<String, String> own =
                pairs(
                        "retention.bytes=5 min.insync.replicas=3 segment.ms=7 max.message.bytes=9000000");
        source.putAll(own);
        CopiedTopic copy = CopiedTopic.of(source, own.keySet(), 2, 3, LARGEST);
        var shown = new TopicConfigs(copy.spec(), copy.labels(), MAPPING);
        assertThat(shown.explicit()).isEqualTo(own);
        assertThat(List.of(shown.factor(), copy.spec().replicas())).containsExactly(2, 3);
        assertThat(shown.with(Map.of()).spec().retention().time()).hasDays(7);
        assertThat(copy.differences())
                .map(CopiedTopic.Difference::config)
                .containsExactlyElementsOf(own.keySet());
    }

    @ParameterizedTest
    @CsvSource({
        "flush.ms=1, PT24H,",
        "retention.ms=5000 local.retention.ms=-2, PT5S,",
        "retention.bytes=2097152, , 2097152",
        "retention.ms=5000 local.retention.bytes=1, PT5S, 1048576",
        "retention.ms=5000 local.retention.ms=0, PT1S,",
        "local.retention.ms=-1, P36525D,"
    })
    void unsetLocalLimitsEqualTheTotalOnes(String text, Duration time, Long bytes) {
        TopicConfigs off = change(PLAIN, OpType.SET, text);
        TopicConfigs on = change(off, OpType.SET, "remote.storage.enable=true");

        assertThat(off.spec().retention().local()).isNull();
        assertThat(on.spec().retention().local())
                .isEqualTo(new LocalRetention(time, bytes == null ? null : new DataSize(bytes)));
        assertThat(change(on, OpType.DELETE, "remote.storage.enable=")).isEqualTo(off);
    }

    @Test
    void theLocalLimitsOfADocumentOutlastOtherChanges() {
        var local = new LocalRetention(Duration.ofDays(1), null);
        var tiered =
                new TopicConfigs(
                        StreamSpec.standard().withRetention(Retention.UNLIMITED.withLocal(local)),
                        Labels.NONE,
                        MAPPING);

        TopicConfigs limited =
                change(tiered, OpType.SET, "retention.ms=900000000 retention.bytes=5000000");

        assertThat(limited.spec().retention().local()).isEqualTo(local);
        assertThat(limited.labels()).isEqualTo(Labels.NONE);
        assertThat(limited.changed(new ConfigChange((byte) 2, "t", List.of(), true)))
                .isEqualTo(tiered);
    }

    @Test
    void aCopiedTopicIsTieredOnlyWhereThereIsATier() {
        Map<String, String> source = pairs("remote.storage.enable=true local.retention.ms=5000");
        CopiedTopic with = CopiedTopic.of(source, Set.of(TopicTier.ENABLE), 3, 3, LARGEST, true);
        CopiedTopic without = CopiedTopic.of(source, source.keySet(), 3, 3, LARGEST, false);

        assertThat(with.spec().retention().local().time()).hasSeconds(5);
        assertThat(with.differences()).isEmpty();
        assertThat(without.differences()).hasSize(2);
        assertThat(
                        change(
                                        new TopicConfigs(without.spec(), without.labels(), MAPPING),
                                        OpType.SET,
                                        "flush.ms=1")
                                .spec()
                                .retention())
                .isEqualTo(without.spec().retention())
                .isEqualTo(Retention.UNLIMITED);
    }

    @Test
    void retentionAppliesOnlyWithThePolicyDelete() {
        TopicConfigs compact =
                change(PLAIN, OpType.SET, "cleanup.policy=compact retention.ms=5000");
        assertThat(compact.spec().retention()).isEqualTo(Retention.COMPACTED);
        assertThat(TopicConfigs.isCompactOnly(compact.spec(), compact.labels())).isTrue();
        TopicConfigs both = change(compact, OpType.APPEND, "cleanup.policy=delete");
        assertThat(both.spec().retention().time()).hasSeconds(5);
        assertThat(change(both, OpType.SUBTRACT, "cleanup.policy=delete")).isEqualTo(compact);
    }

    @Test
    void aListChangesFromItsInheritedValue() {
        var defaults = new TopicLabels(Map.of(), pairs("cleanup.policy=compact retention.ms=5000"));
        TopicConfigs table =
                new TopicConfigs(StreamSpec.standard(), new Labels(defaults.labels()), MAPPING)
                        .with(Map.of());

        assertThat(change(table, OpType.APPEND, "cleanup.policy=compact").spec().retention())
                .isEqualTo(Retention.COMPACTED);
        assertThat(change(table, OpType.SUBTRACT, "cleanup.policy=delete").spec().retention())
                .isEqualTo(Retention.COMPACTED);
        assertThat(change(table, OpType.APPEND, "cleanup.policy=delete").explicit())
                .containsEntry("cleanup.policy", "compact,delete");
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
                                        "kafka/cleanup.policy=compact kafka/retention.ms=1000 kafka/retention.bytes=x team=a")),
                        MAPPING);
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
                "remote.storage.enable=true remote.log.copy.disable=true",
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
        return configs.changed(new ConfigChange((byte) 2, "t", steps, false));
    }

    private static SortedMap<String, String> pairs(String text) {
        SortedMap<String, String> pairs = new TreeMap<>();
        for (String pair : text.split(" ", -1)) {
            String[] parts = pair.split("=", 2);
            pairs.put(parts[0], parts[1]);
        }
        return pairs;
    }

    @Test
    void aShortSegmentLowersOnlyTheDefaultLag() {
        TopicConfigs quick = change(PLAIN, OpType.SET, "cleanup.policy=compact segment.ms=5000");
        assertThat(quick.spec().retention().compactAfter()).hasSeconds(5);
        assertThat(quick.explicit()).doesNotContainKey(TopicMapping.LAG);
        assertThat(quick.defaults()).containsEntry(TopicMapping.LAG, "5000");
        assertThat(
                        change(quick, OpType.SET, "min.compaction.lag.ms=600000")
                                .spec()
                                .retention()
                                .compactAfter())
                .hasMinutes(10);

        // A released version stored the label, and left the lag at ten minutes.
        var older =
                new TopicConfigs(
                        quick.spec().withRetention(Retention.COMPACTED), quick.labels(), MAPPING);
        assertThat(change(older, OpType.SET, "flush.ms=1").spec().retention().compactAfter())
                .hasMinutes(10);
    }

    @Test
    void theMirrorOfACompactedTopicInheritsTheBrokersSegments() {
        Map<String, String> inForce =
                pairs(
                        "cleanup.policy=compact segment.ms=5000 segment.bytes=1073741824 min.cleanable.dirty.ratio=0.1");
        CopiedTopic copy =
                CopiedTopic.of(inForce, Set.of("min.cleanable.dirty.ratio"), 1, 1, LARGEST);
        assertThat(TopicSegments.ofLabels(copy.labels().values()))
                .isEqualTo(new TopicSegments(Duration.ofSeconds(5), 1 << 30, 0.1));
        assertThat(copy.differences()).isEmpty();
    }
}
