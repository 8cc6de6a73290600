package io.hadron.core.cluster.failure;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.MetadataCommand.LostNode;
import io.hadron.core.cluster.failure.JudgeInput.Link;
import io.hadron.core.model.NodeId;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SightingsTest {
    private static final List<NodeId> NODES = IntStream.range(0, 7).mapToObj(NodeId::new).toList();
    private final FailureJudge judge =
            new FailureJudge(NODES.getFirst(), FailureJudge.FailureSettings.DEFAULT);

    /** The digest comes from build 0a52e20e, which counted all reports at each input. */
    @Test
    void runningSumsDecideLikeAFullCount() {
        assertThat(IntStream.range(0, 18).mapToLong(RandomReports::play).sum())
                .isEqualTo(2545072819427905407L);
    }

    @Test
    void eachMissingConnectionHasOneSuspect() {
        connectAll();
        assertThat(judge.suspects()).isEmpty();
        allReport(NODES.get(4), Link.LOST);
        assertThat(judge.suspects()).containsExactly(NODES.get(4));
        judge.step(new JudgeInput.Seen(NODES.get(2), NODES.get(1), 1, Link.LOST), 0);
        assertThat(judge.suspects()).containsExactly(NODES.get(1), NODES.get(4));
    }

    @Test
    void nodesThatFailOneByOneAreLostTogetherUntilTheyAreSeen() {
        connectAll();
        allReport(NODES.get(5), Link.LOST);
        allReport(NODES.get(6), Link.GONE);
        assertThat(judge.lost()).extracting(LostNode::node).isEqualTo(NODES.subList(5, 7));
        allReport(NODES.get(5), Link.UP);
        assertThat(judge.lost()).extracting(LostNode::node).containsExactly(NODES.get(6));
    }

    private void connectAll() {
        judge.step(
                new JudgeInput.Members(
                        NODES.stream().map(node -> new JudgeInput.Member(node, 1, true)).toList()),
                0);
        NODES.forEach(node -> allReport(node, Link.UP));
    }

    private void allReport(NodeId subject, Link link) {
        NODES.stream()
                .filter(node -> !node.equals(subject))
                .forEach(node -> judge.step(new JudgeInput.Seen(node, subject, 1, link), 0));
    }
}
