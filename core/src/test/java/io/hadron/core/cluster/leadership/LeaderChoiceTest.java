package io.hadron.core.cluster.leadership;

import static io.hadron.core.cluster.machine.ClusterRig.node;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataCommand.LostNode;
import io.hadron.core.cluster.MetadataCommand.NewLeader;
import io.hadron.core.cluster.MetadataCommand.StartTerms;
import io.hadron.core.cluster.MetadataCommand.TermChange;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.leadership.LeaderChoice.LogEnd;
import io.hadron.core.cluster.machine.ClusterRig;
import io.hadron.core.cluster.machine.Wishes;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LeaderChoiceTest {
    private final ClusterRig rig = new ClusterRig();

    @BeforeEach
    void cluster() {
        rig.join(3);
        rig.stream("orders", 500, 3);
        rig.settle();
    }

    @Test
    void whatALostNodeLedIsSpreadEvenlyByOneCommand() {
        List<LostNode> lost = List.of(new LostNode(node(1), 1));
        var commands = LeaderChoice.commands(rig.scene.state, lost, Map.of(), Set.of());
        assertThat(commands).hasSize(1);
        rig.scene.run(commands.getFirst());
        assertThat(rig.isUp(node(1))).isFalse();
        Map<NodeId, Integer> led = new TreeMap<>();
        rig.partitions().forEach(group -> led.merge(group.leader(), 1, Integer::sum));
        assertThat(led).isEqualTo(Map.of(node(2), 250, node(3), 250));
        assertThat(rig.scene.run(commands.getFirst()))
                .as("again")
                .isInstanceOfSatisfying(
                        MetadataOutcome.NodesDown.class,
                        down -> assertThat(down.terms().started()).isEmpty());
    }

    @Test
    void thousandsOfLeadersAreNamedInSeveralCommands() {
        rig.stream("many", 3 * MetadataCommand.STEP, 3);
        List<LostNode> lost = List.of(new LostNode(node(1), 1));

        var commands = LeaderChoice.commands(rig.scene.state, lost, Map.of(), Set.of());

        assertThat(commands)
                .hasSize(2)
                .allMatch(command -> command.leaders().size() <= MetadataCommand.STEP);
        commands.forEach(rig.scene::run);
        assertThat(rig.partitions()).noneMatch(group -> group.leader().equals(node(1)));
    }

    @Test
    void theLongestLogLeads() {
        Map<ControlGroupId, LogEnd> two = new TreeMap<>();
        Map<ControlGroupId, LogEnd> three = new TreeMap<>();
        for (ControlGroup group : rig.partitions()) {
            two.put(group.id(), new LogEnd(1, 900));
            three.put(group.id(), new LogEnd(2, 10));
        }
        List<NewLeader> chosen =
                LeaderChoice.choose(
                        rig.scene.state, List.of(node(1)), Map.of(node(2), two, node(3), three));
        assertThat(chosen).hasSizeGreaterThan(160).allMatch(c -> c.leader().equals(node(3)));
    }

    @Test
    void whatClientsUseGetsItsLeaderByACommandOfItsOwn() {
        rig.scene.applied(Wishes.apply("g", Wishes.group("billing", "orders")));
        rig.settle();
        List<LostNode> lost = List.of(new LostNode(node(1), 1));
        List<ControlGroup> led =
                rig.partitions().stream().filter(g -> g.leader().equals(node(1))).toList();
        ControlGroup written = led.get(1);
        ControlGroup read = led.getLast();
        ControlGroupId consumers =
                rig.scene
                        .state
                        .controlGroup(ControlGroupKind.SCC, read.stream(), read.partition())
                        .id();

        var commands =
                LeaderChoice.commands(
                        rig.scene.state, lost, Map.of(), Set.of(written.id(), consumers));

        assertThat(commands).hasSize(2);
        assertThat(commands.getFirst().leaders())
                .extracting(NewLeader::group)
                .containsExactly(written.id(), read.id());
        assertThat(commands.getLast().leaders()).hasSize(led.size() - 2);
        commands.forEach(rig.scene::run);
        assertThat(rig.partitions()).noneMatch(group -> group.leader().equals(node(1)));
    }

    @Test
    void aNewProcessIsNotDeposedForTheOldOne() {
        var commands =
                LeaderChoice.commands(
                        rig.scene.state, List.of(new LostNode(node(1), 1)), Map.of(), Set.of());
        rig.start(node(1), 0);
        rig.scene.run(commands.getFirst());
        assertThat(rig.isUp(node(1))).isTrue();
        assertThat(rig.scene.last.events()).isEmpty();
    }

    @Test
    void aLeaderThatReachesNoMajorityGivesWay() {
        var changes =
                LeaderChoice.cutOff(
                        rig.scene.state, (a, b) -> !a.equals(node(1)) && !b.equals(node(1)));
        assertThat(changes).hasSizeGreaterThan(160).noneMatch(c -> c.leader().equals(node(1)));
        assertThat(LeaderChoice.cutOff(rig.scene.state, (a, b) -> a.value() + b.value() != 3))
                .as("1 and 2 do not reach each other, both reach 3")
                .isEmpty();
    }

    @Test
    void aLeaderGivesWayToOneThatReachesTheLearnersWithoutWhichThereIsNoMajority() {
        ClusterRig four = new ClusterRig();
        four.join(4);
        four.stream("orders", 1, 4);
        four.settle();
        four.start(node(3), 1);
        four.start(node(4), 1);
        ControlGroup group = four.partitions().getFirst();
        assertThat(group.isEstablished()).isFalse();
        assertThat(group.learners()).containsExactly(node(3), node(4));
        NodeId other = group.leader().equals(node(1)) ? node(2) : node(1);
        assertThat(LeaderChoice.cutOff(four.scene.state, (a, b) -> true)).isEmpty();
        assertThat(
                        LeaderChoice.cutOff(
                                four.scene.state,
                                (a, b) -> a.value() + b.value() == 3 || a.equals(other)))
                .containsExactly(MetadataCommand.TermChange.leader(group, other));
        assertThat(LeaderChoice.cutOff(four.scene.state, (a, b) -> a.value() + b.value() == 3))
                .as("nobody reaches a learner")
                .isEmpty();
        assertThat(LeaderChoice.cutOff(four.scene.state, (a, b) -> a.value() + b.value() != 3))
                .as("nobody reaches the other one that counts")
                .isEmpty();
    }

    @Test
    void theSetBeforeComesBackWhereTheTwoThatAreLeftDoNotReachEachOther() {
        ClusterRig three = new ClusterRig();
        three.join(3);
        three.stream("orders", 1, 3);
        three.settle();
        ControlGroup group = three.partitions().getFirst();
        List<NodeId> two = List.of(node(1), node(2));
        three.scene.run(new StartTerms(List.of(TermChange.after(group, node(1), two, List.of()))));
        List<TermChange> changes =
                LeaderChoice.cutOff(three.scene.state, (a, b) -> a.value() + b.value() != 3);
        assertThat(changes).hasSize(1);
        three.scene.run(new StartTerms(changes));
        group = three.partitions().getFirst();
        assertThat(group.replicas()).containsExactlyInAnyOrder(node(1), node(2), node(3));
        assertThat(group.isEstablished()).isFalse();
        three.settle();
        assertThat(three.partitions().getFirst().isEstablished()).isTrue();
    }

    @Test
    void aLeaderThatGivesUpIsFollowedByAnotherThatIsUp() {
        ControlGroup group =
                rig.partitions().stream()
                        .filter(g -> g.leader().equals(node(1)))
                        .findFirst()
                        .orElseThrow();
        rig.lose(node(2));
        assertThat(LeaderChoice.another(rig.scene.state, group))
                .isEqualTo(MetadataCommand.TermChange.leader(group, node(3)));
        rig.lose(node(3));
        assertThat(LeaderChoice.another(rig.scene.state, group)).isNull();
    }
}
