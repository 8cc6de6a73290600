package io.hadron.core.cluster.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.controller.ControllerMember.MemberRole;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeInfo;
import io.hadron.core.model.NodeMode;
import io.hadron.core.model.NodeProfile;
import io.hadron.core.model.NodeState;
import io.hadron.core.model.NodeVersions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class VoterPolicyTest {
    private final List<NodeInfo> nodes = new ArrayList<>();
    private final List<ControllerMember> members = new ArrayList<>();

    @Test
    void oneVotesUntilThereAreThree() {
        member(1, MemberRole.VOTER);
        member(2, MemberRole.LISTENER);
        assertThat(next()).isNull();

        member(3, MemberRole.LISTENER);
        assertThat(next()).isEqualTo(new VoterStep.Promote(new NodeId(2)));
        promote(2);
        assertThat(next()).isEqualTo(new VoterStep.Promote(new NodeId(3)));
        promote(3);
        assertThat(next()).isNull();
    }

    @Test
    void fiveVoteFromFiveOn() {
        for (int id = 1; id <= 6; id++) {
            member(id, id <= 3 ? MemberRole.VOTER : MemberRole.LISTENER);
        }
        assertThat(next()).isEqualTo(new VoterStep.Promote(new NodeId(4)));
        promote(4);
        promote(5);
        assertThat(next()).isNull();
    }

    @Test
    void aVoterThatIsLostMakesRoom() {
        member(1, MemberRole.VOTER);
        member(2, MemberRole.VOTER);
        member(3, MemberRole.VOTER);
        member(4, MemberRole.LISTENER);
        down(2);
        assertThat(next()).isNull();
        VoterStep demote = VoterPolicy.next(nodes, members, Set.of(new NodeId(2)), false);
        assertThat(demote).isEqualTo(new VoterStep.Demote(new NodeId(2)));
        replace(2, MemberRole.LISTENER);
        assertThat(next()).isEqualTo(new VoterStep.Promote(new NodeId(4)));
    }

    @Test
    void oneOfFiveThatIsLostMakesRoomForTheSixth() {
        for (int id = 1; id <= 6; id++) {
            member(id, id <= 5 ? MemberRole.VOTER : MemberRole.LISTENER);
        }
        down(4);
        Set<NodeId> lost = Set.of(new NodeId(4));
        assertThat(VoterPolicy.next(nodes, members, lost, false))
                .isEqualTo(new VoterStep.Demote(new NodeId(4)));
        replace(4, MemberRole.LISTENER);
        assertThat(VoterPolicy.next(nodes, members, lost, false))
                .isEqualTo(new VoterStep.Promote(new NodeId(6)));
        replace(6, MemberRole.VOTER);
        assertThat(VoterPolicy.next(nodes, members, lost, true)).isNull();
    }

    @Test
    void aLostVoterStaysWhileNobodyCanTakeItsPlace() {
        member(1, MemberRole.VOTER);
        member(2, MemberRole.VOTER);
        member(3, MemberRole.VOTER);
        down(2);
        assertThat(VoterPolicy.next(nodes, members, Set.of(new NodeId(2)), false)).isNull();
    }

    @Test
    void whoIsNoNodeAnyMoreIsRemoved() {
        member(1, MemberRole.VOTER);
        member(2, MemberRole.LISTENER);
        nodes.removeLast();
        assertThat(next()).isEqualTo(new VoterStep.Remove(new NodeId(2)));
    }

    @Test
    void ofTwoRemovedVotersTheOneThatLagsMoreIsFirst() {
        member(1, MemberRole.VOTER);
        member(4, MemberRole.LISTENER);
        member(5, MemberRole.LISTENER);
        members.add(new ControllerMember(new NodeId(2), "", MemberRole.VOTER, false, 0));
        members.add(new ControllerMember(new NodeId(3), "", MemberRole.VOTER, false, 7));
        assertThat(next()).isEqualTo(new VoterStep.Remove(new NodeId(3)));
        members.removeLast();
        assertThat(next()).isEqualTo(new VoterStep.Remove(new NodeId(2)));
    }

    @Test
    void theOnlyVoterIsRemovedWhenAnotherNodeVotes() {
        member(1, MemberRole.VOTER);
        member(2, MemberRole.LISTENER);
        nodes.removeFirst();
        assertThat(next()).isEqualTo(new VoterStep.Promote(new NodeId(2)));
        promote(2);
        assertThat(next()).isEqualTo(new VoterStep.Remove(new NodeId(1)));
    }

    @Test
    void listenersInOtherRacksComeFirst() {
        member(1, MemberRole.VOTER, Map.of("rack", "a"));
        member(2, MemberRole.LISTENER, Map.of("rack", "a"));
        member(3, MemberRole.LISTENER, Map.of("rack", "b"));
        assertThat(next()).isEqualTo(new VoterStep.Promote(new NodeId(3)));
    }

    @Test
    void listenersInOtherZonesComeFirst() {
        zoned("a a b", 1);
        assertThat(next()).isEqualTo(new VoterStep.Promote(new NodeId(3)));
    }

    @Test
    void votersThatStandTogetherChangePlacesWhenAllIsCalm() {
        zoned("a a a b c", 5);
        assertThat(settle(0)).as("all vote").isZero();

        nodes.clear();
        members.clear();
        zoned("a a b b", 3);
        assertThat(settle(0)).as("two zones, three voters").isZero();

        nodes.clear();
        members.clear();
        zoned("a a b c", 3);
        assertThat(next()).as("not calm").isNull();
        down(2);
        assertThat(nextWhenCalm()).as("a voter is down").isNull();
        nodes.set(1, nodes.get(1).withState(NodeState.UP));
        assertThat(nextWhenCalm()).isEqualTo(new VoterStep.Promote(new NodeId(4)));
        assertThat(settle(2)).isEqualTo(2);
        assertThat(zonesOfVoters()).containsExactly("a", "b", "c");
    }

    @Test
    void fiveVotersMakeRoomFirst() {
        zoned("a a a a b b c c", 5);
        assertThat(nextWhenCalm()).isInstanceOf(VoterStep.Demote.class);
        assertThat(settle(4)).isPositive();
        assertThat(zonesOfVoters()).containsExactly("a", "a", "b", "b", "c");
    }

    @Test
    void whereverVotersAreTheyComeToRest() {
        long seed = System.nanoTime();
        Random random = new Random(seed);
        for (int round = 0; round < 300; round++) {
            nodes.clear();
            members.clear();
            int size = 3 + random.nextInt(7);
            for (int id = 1; id <= size; id++) {
                MemberRole role =
                        id <= VoterPolicy.voters(size) ? MemberRole.VOTER : MemberRole.LISTENER;
                member(
                        id,
                        role,
                        Map.of("zone", "z" + random.nextInt(3), "rack", "r" + random.nextInt(4)));
            }
            settle(20);
            long voters = members.stream().filter(m -> m.role() == MemberRole.VOTER).count();
            assertThat(voters).as("seed %d", seed).isEqualTo(VoterPolicy.voters(size));
        }
    }

    /** Nodes in these zones; the first ones vote, node 1 leads. */
    private void zoned(String zones, int voters) {
        int id = 0;
        for (String zone : zones.split(" ")) {
            id++;
            member(id, id <= voters ? MemberRole.VOTER : MemberRole.LISTENER, Map.of("zone", zone));
        }
    }

    @Test
    void whoHasMovedIsFoundAgain() {
        member(1, MemberRole.VOTER);
        member(2, MemberRole.LISTENER);
        members.set(1, new ControllerMember(new NodeId(2), "old:1", MemberRole.LISTENER, false, 0));
        assertThat(next()).isEqualTo(new VoterStep.Locate(new NodeId(2), "host2:1"));
    }

    private @Nullable VoterStep next() {
        return VoterPolicy.next(nodes, members, Set.of(), false);
    }

    private @Nullable VoterStep nextWhenCalm() {
        return VoterPolicy.next(nodes, members, Set.of(), true);
    }

    /** Carries out one step after the other until there is none; returns how many there were. */
    private int settle(int most) {
        for (int steps = 0; steps <= most; steps++) {
            switch (nextWhenCalm()) {
                case VoterStep.Promote(NodeId node) -> replace(node.value(), MemberRole.VOTER);
                case VoterStep.Demote(NodeId node) -> replace(node.value(), MemberRole.LISTENER);
                case null -> {
                    return steps;
                }
                case VoterStep.Remove _, VoterStep.Locate _ ->
                        throw new AssertionError("nobody has moved");
            }
        }
        throw new AssertionError("it does not come to rest");
    }

    private List<String> zonesOfVoters() {
        return members.stream()
                .filter(member -> member.role() == MemberRole.VOTER)
                .map(member -> nodes.get(member.node().value() - 1).profile().zone())
                .sorted()
                .toList();
    }

    private void member(int id, MemberRole role) {
        member(id, role, Map.of());
    }

    private void member(int id, MemberRole role, Map<String, String> properties) {
        nodes.add(
                new NodeInfo(
                        new NodeId(id),
                        new NodeProfile(
                                "host" + id + ":0",
                                "",
                                "host" + id + ":1",
                                new TreeMap<>(properties),
                                NodeVersions.UNKNOWN),
                        new UUID(0, id),
                        1,
                        1,
                        0,
                        NodeState.UP,
                        NodeMode.ACTIVE,
                        Collections.emptySortedMap()));
        members.add(new ControllerMember(new NodeId(id), "host" + id + ":1", role, id == 1, 0));
    }

    private void promote(int id) {
        replace(id, MemberRole.VOTER);
    }

    private void replace(int id, MemberRole role) {
        members.set(
                id - 1, new ControllerMember(new NodeId(id), "host" + id + ":1", role, id == 1, 0));
    }

    private void down(int id) {
        nodes.set(id - 1, nodes.get(id - 1).withState(NodeState.DOWN));
    }
}
