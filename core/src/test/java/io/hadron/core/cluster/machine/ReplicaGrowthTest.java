package io.hadron.core.cluster.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.MetadataCommand.ApplyChangeSet;
import io.hadron.core.cluster.MetadataCommand.RaiseLevel;
import io.hadron.core.cluster.document.AppliedChange.ChangeAction;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.planner.ReplicaGrowth;
import io.hadron.core.cluster.planner.StreamDefaults;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.Managed;
import io.hadron.core.model.NodeMode;
import io.hadron.core.model.OmittedCounts;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject.StreamInfo;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A stream without {@code replicas} gets the cluster's default as nodes join. */
class ReplicaGrowthTest {
    private static final DesiredObject OMITTED =
            ClusterRig.wish("default/orders", 1, 1).omitting(OmittedCounts.BOTH);

    private final ClusterRig rig = new ClusterRig();

    @BeforeEach
    void startOneNode() {
        rig.join(1);
    }

    private void upgrade() {
        rig.scene.run(new RaiseLevel(Wishes.CLUSTER, FeatureLevel.SAFE_DEFAULTS, 9_000));
    }

    private void apply(DesiredObject stream, long timeMs) {
        rig.scene.applied(
                ApplyChangeSet.of(
                        ChangeSet.apply("", List.of(stream), ChangeSet.Options.NONE), timeMs));
    }

    private void adapt(int setting) {
        rig.scene.applied(
                ReplicaGrowth.adaptation(rig.scene.state, new StreamDefaults(1, setting), 9_500));
    }

    private StreamInfo stream(String name) {
        return rig.scene.state.stream(QualifiedName.of("default", name));
    }

    private int replicas(String name) {
        return stream(name).spec().replicas();
    }

    @Test
    void onlyAStreamWithoutANumberGrowsAndItStaysWithItsBranch() {
        upgrade();
        var branch = new ChangeSet.Options(new Managed("main", 1), false, new TreeSet<>(), 0);
        rig.scene.applied(Wishes.apply("first", branch, OMITTED));
        rig.stream("default/single", 1, 1);

        for (int expected : List.of(2, 3, 3)) {
            rig.join(1);
            adapt(0);
            assertThat(replicas("orders")).isEqualTo(expected);
        }

        assertThat(replicas("single")).isEqualTo(1);
        assertThat(stream("orders").meta().managed()).isEqualTo(branch.managed());
        assertThat(rig.scene.applied(Wishes.apply("again", branch, OMITTED)).changes())
                .allMatch(change -> change.action() == ChangeAction.NONE);
    }

    @Test
    void writingThePresentNumberEndsTheGrowth() {
        upgrade();
        apply(OMITTED, 9_100);
        rig.stream("default/orders", 1, 1);
        rig.join(2);
        adapt(0);
        assertThat(replicas("orders")).isEqualTo(1);
    }

    @Test
    void aSingleNodeCanBeReplaced() {
        upgrade();
        apply(OMITTED, 9_100);
        rig.join(1);
        adapt(0);
        rig.mode(ClusterRig.node(1), NodeMode.DRAINING);
        rig.scene.applied(ReplicaGrowth.beforeRemoval(rig.scene.state, 9_600));
        adapt(0);
        assertThat(replicas("orders")).isEqualTo(1);
        assertThat(stream("orders").spec().grows()).isTrue();
    }

    @Test
    void aStoredStreamGrowsUnlessTheClusterHadRoomForMoreAtItsCreation() {
        apply(OMITTED, 1_000);
        rig.join(2);
        apply(ClusterRig.wish("default/late", 1, 3), 2_000);
        apply(ClusterRig.wish("default/chosen", 1, 1), 3_000);
        upgrade();
        adapt(0);
        assertThat(replicas("orders")).isEqualTo(3);
        assertThat(replicas("chosen")).isEqualTo(1);
    }

    @Test
    void aLowerDefaultHoldsForStoredStreams() {
        rig.join(2);
        rig.stream("default/orders", 1, 1);
        upgrade();
        adapt(1);
        assertThat(replicas("orders")).isEqualTo(1);
        assertThat(stream("orders").spec().grows()).isFalse();
    }
}
