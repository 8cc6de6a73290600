package io.hadron.core.cluster.machine;

import static io.hadron.core.cluster.machine.ClusterRig.node;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataCommand.ForceRecovery;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.MetadataOutcome.RecoveryForced;
import io.hadron.core.cluster.quorum.GroupPair;
import io.hadron.core.cluster.quorum.LostMajority;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.cluster.state.StateEntry;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeInfo;
import io.hadron.core.model.ProblemCode;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Sets of which so many have forgotten that those who count are no majority. */
class ForceRecoveryTest {
    private final ClusterRig rig = new ClusterRig();

    /** A partition on so many nodes, of which the last ones have forgotten what they held. */
    private void cluster(int nodes, int forgetful) {
        rig.join(nodes);
        rig.stream("orders", 1, nodes);
        rig.settle();
        for (int i = nodes - forgetful + 1; i <= nodes; i++) {
            rig.start(node(i), 1);
        }
        assertThat(group().learners()).hasSize(forgetful);
        assertThat(group().wasEstablished()).isTrue();
    }

    private ControlGroup group() {
        return rig.partitions().getFirst();
    }

    private ForceRecovery force(int survivor) {
        return new ForceRecovery(group().id(), group().term(), node(survivor), "fire", 9);
    }

    private void isRefused(int survivor) {
        assertThat(LostMajority.of(rig.scene.state, node(survivor))).isEmpty();
        assertThat(rig.scene.refused(force(survivor)))
                .containsExactly(ProblemCode.RECOVERY_NOT_POSSIBLE);
    }

    private void isTaken(int survivor) {
        assertThat(LostMajority.of(rig.scene.state, node(survivor)))
                .extracting(lost -> lost.data().id())
                .containsExactly(group().id());
        isTakenWhenNamed(survivor);
    }

    /** A copy that has forgotten something is nobody's choice but an operator's. */
    private void isTakenOnlyWhenNamed(int survivor) {
        assertThat(LostMajority.of(rig.scene.state, node(survivor))).isEmpty();
        isTakenWhenNamed(survivor);
    }

    private void isTakenWhenNamed(int survivor) {
        assertThat(rig.scene.run(force(survivor))).isInstanceOf(RecoveryForced.class);
        assertThat(group().replicas()).isEqualTo(List.of(node(survivor)));
    }

    @Test
    void anUnsureMajorityWaitsForTheThirdAndKeepsBothCopiesWhenForced() {
        cluster(3, 0);
        rig.lose(node(3));
        isRefused(1);

        NodeInfo two = rig.scene.state.node(node(2));
        rig.scene.run(
                new MetadataCommand.NodeStarted(
                        rig.scene.state.clusterId(),
                        two.id(),
                        two.profile(),
                        two.storeId(),
                        two.session() + 1,
                        two.incarnation(),
                        false,
                        true,
                        9));
        assertThat(group().unsure()).containsExactly(node(2));
        assertThat(GroupPair.lacksWitness(group(), rig.scene.state::isUp)).isTrue();
        assertThat(GroupPair.lacksWitness(group(), _ -> true)).isFalse();

        assertThat(rig.scene.run(force(1))).isInstanceOf(RecoveryForced.class);
        assertThat(group().replicas()).containsExactlyInAnyOrder(node(1), node(2));
        assertThat(group().unsure()).isEmpty();
    }

    /** The controller repeats a command whose answer is late. */
    @Test
    void aRepeatedCommandGetsTheFirstAnswer() {
        cluster(2, 0);
        rig.lose(node(2));
        ForceRecovery command = force(1);
        MetadataOutcome first = rig.scene.run(command);
        ControlGroup recovered = group();

        assertThat(rig.scene.run(command)).isInstanceOf(RecoveryForced.class).isEqualTo(first);
        assertThat(group()).isEqualTo(recovered);
        assertThat(rig.scene.state.audit()).hasSize(1);

        var later = new ForceRecovery(command.group(), command.expectedTerm(), node(1), "fire", 10);
        assertThat(rig.scene.refused(later)).containsExactly(ProblemCode.RECOVERY_NOT_POSSIBLE);
    }

    @Test
    void aSetOfTwoThatRecoversByItselfIsLeftAlone() {
        cluster(2, 1);
        isRefused(1);
        isRefused(2);
    }

    @Test
    void ifTheOneThatHasForgottenDoesNotComeBackTheOtherIsAllThereIs() {
        cluster(2, 1);
        rig.lose(node(2));
        isTaken(1);
    }

    @Test
    void ifTheOneThatCountsDoesNotComeBackALearnerIsAllThereIs() {
        cluster(2, 1);
        rig.lose(node(1));
        isTakenOnlyWhenNamed(2);
    }

    @Test
    void aSetOfFourWaitsForAsManyAsItTakes() {
        cluster(4, 2);
        isRefused(1);
        rig.lose(node(4));
        isRefused(1);
        rig.lose(node(3));
        isTaken(1);
    }

    @Test
    void aSetOfFourNeedsAllThatCount() {
        cluster(4, 2);
        rig.lose(node(1));
        isTaken(2);
    }

    @Test
    void noneThatHasForgottenSurvivesOneThatHasNot() {
        cluster(3, 2);
        isRefused(2);
        isRefused(3);
        isTaken(1);
    }

    @Test
    void copiesThatAreAsGoodAChoiceAreNamed() {
        cluster(5, 1);
        assertThat(LostMajority.of(rig.scene.state, node(1))).isEmpty();
        rig.lose(node(1), node(2));
        assertThat(LostMajority.of(rig.scene.state, node(1))).as("it is down").isEmpty();
        assertThat(LostMajority.of(rig.scene.state, node(5))).as("it has forgotten").isEmpty();
        assertThat(LostMajority.of(rig.scene.state, node(3)))
                .extracting(LostMajority.Survivor::others)
                .containsExactly(List.of(node(4)));
    }

    /** Node 1 has forgotten, node 2 has caught up from node 3, and that is gone. */
    @Test
    void whoHasCaughtUpSinceTheLastEstablishedTermIsAChoice() {
        MetadataState state = joined(List.of(node(1)));
        assertThat(LostMajority.of(state, node(1))).isEmpty();
        assertThat(LostMajority.of(state, node(2))).hasSize(1);
        assertThat(forced(state, 1)).isInstanceOf(MetadataOutcome.Rejected.class);
        assertThat(forced(state, 2)).isInstanceOf(RecoveryForced.class);
    }

    @Test
    void whoIsStillBeingFilledIsNone() {
        MetadataState state = joined(List.of(node(2)));
        assertThat(LostMajority.of(state, node(2))).isEmpty();
        assertThat(LostMajority.of(state, node(1))).hasSize(1);
        assertThat(forced(state, 2)).isInstanceOf(MetadataOutcome.Rejected.class);
        assertThat(forced(state, 1)).isInstanceOf(RecoveryForced.class);
    }

    /** Nodes 1 and 3 were the last established set, 2 has joined, 3 is down. */
    private MetadataState joined(List<NodeId> learners) {
        cluster(3, 0);
        rig.lose(node(3));
        List<StateEntry> entries = new ArrayList<>(rig.scene.state.entries());
        entries.replaceAll(entry ->
                entry instanceof StateEntry.ControlGroupEntry(ControlGroup old)
                        ? new StateEntry.ControlGroupEntry(
                                new ControlGroup(
                                        old.id(),
                                        old.kind(),
                                        old.stream(),
                                        old.partition(),
                                        List.of(node(1), node(2), node(3)),
                                        node(1),
                                        old.term() + 1,
                                        old.term(),
                                        List.of(node(1), node(3)),
                                        learners,
                                        List.of(),
                                        List.of(),
                                        List.of(),
                                        null,
                                        0,
                                        null,
                                        List.of()))
                        : entry);
        return MetadataState.load(entries, rig.scene.state.version());
    }

    private static MetadataOutcome forced(MetadataState state, int survivor) {
        ControlGroup group = state.controlGroups().iterator().next();
        ForceRecovery command =
                new ForceRecovery(group.id(), group.term(), node(survivor), "fire", 9);
        return MetadataMachine.apply(state, state.version() + 1, command).outcome();
    }
}
