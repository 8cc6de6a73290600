package io.hadron.core.cluster.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.document.Origin;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.cluster.state.Transition;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.GroupSpec;
import io.hadron.core.model.KafkaGroupConfig;
import io.hadron.core.model.Labels;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeProfile;
import io.hadron.core.model.NodeVersions;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.OmittedCounts;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.RoleSpec;
import io.hadron.core.model.StreamSpec;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class KafkaMetadataTest {
    private static final QualifiedName LONG = QualifiedName.parse("x".repeat(101));

    private MetadataState state = MetadataState.genesis();

    @BeforeEach
    void startBelowTheLevel() {
        var profile =
                new NodeProfile(
                        "host:7400",
                        "",
                        "",
                        new TreeMap<>(),
                        new NodeVersions("", FeatureLevel.KAFKA, 1));
        run(
                new MetadataCommand.NodeStarted(
                        Wishes.CLUSTER, new NodeId(1), profile, new UUID(2, 1), 1, 1, 1));
        raise(FeatureLevel.KAFKA - 1);
    }

    @Test
    void longNamesStayOutOfTheLogBelowTheirLevel() {
        var rule =
                new RoleSpec.Rule(
                        "default",
                        new TreeMap<>(Map.of(RoleSpec.Verb.PUBLISH, List.of(LONG.name().value()))));
        List<ObjectRef> refs = List.of(ObjectRef.stream(LONG));
        List<ChangeSet> changes =
                List.of(
                        applying(
                                new DesiredObject(
                                                LONG,
                                                Labels.NONE,
                                                StreamSpec.standard(),
                                                Origin.NONE)
                                        .omitting(OmittedCounts.BOTH)),
                        applying(
                                new DesiredObject(
                                        QualifiedName.parse("g"),
                                        Labels.NONE,
                                        GroupSpec.of(LONG.name()),
                                        Origin.NONE)),
                        applying(
                                new DesiredObject(
                                        "r",
                                        Labels.NONE,
                                        new RoleSpec(
                                                List.of(rule),
                                                RoleSpec.ClusterRight.NONE,
                                                RoleSpec.Quota.NONE),
                                        Origin.NONE)),
                        ChangeSet.deletion("", refs, ChangeSet.Options.NONE),
                        ChangeSet.apply("", List.of(), ChangeSet.Options.NONE.allowing(refs)));
        var commands =
                changes.stream().map(it -> MetadataCommand.ApplyChangeSet.of(it, 1)).toList();
        for (MetadataCommand command : commands) {
            assertThat(FeatureLevelGate.isTooNew(state, command)).isTrue();
            assertThat(FeatureLevelGate.refusal(state, command).toString()).contains("level 10");
        }
        raise(FeatureLevel.KAFKA);
        assertThat(commands).noneMatch(command -> FeatureLevelGate.isTooNew(state, command));
        run(commands.getFirst());
        assertThat(state.stream(LONG)).isNotNull();
    }

    @Test
    void configsOfGroupsMergeAndAreBounded() {
        assertThat(configure("g", "a", "1")).contains("level 10");
        raise(FeatureLevel.KAFKA);
        configure("g", "a", "1");
        configure("g", "b", "2");
        state = MetadataState.load(state.entries(), state.version());
        assertThat(state.kafkaGroupConfig("g").values()).isEqualTo(Map.of("a", "1", "b", "2"));
        for (int i = 1; i < KafkaGroupConfig.MAX_GROUPS; i++) {
            configure("g" + i, "a", "1");
        }
        assertThat(configure("more", "a", "1")).contains("10000 groups");
        configure("g1", "a", "");
        configure("more", "a", "1");
        assertThat(state.kafkaGroupConfig("more").values()).containsKey("a");
    }

    private static ChangeSet applying(DesiredObject object) {
        return ChangeSet.apply("", List.of(object), ChangeSet.Options.NONE);
    }

    private String configure(String group, String key, String value) {
        return run(
                new MetadataCommand.ConfigureKafkaGroup(
                        new KafkaGroupConfig(
                                group, new Labels(new TreeMap<>(Map.of(key, value))))));
    }

    private void raise(int level) {
        run(new MetadataCommand.RaiseLevel(Wishes.CLUSTER, level, 1));
    }

    private String run(MetadataCommand command) {
        Transition next = MetadataMachine.apply(state, state.version() + 1, command);
        state = next.state();
        return next.outcome().toString();
    }
}
