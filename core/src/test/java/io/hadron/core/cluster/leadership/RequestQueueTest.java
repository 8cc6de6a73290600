package io.hadron.core.cluster.leadership;

import static io.hadron.core.cluster.leadership.Groups.ONE;
import static io.hadron.core.cluster.leadership.Groups.TWO;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataCommand.CaughtUp;
import io.hadron.core.cluster.MetadataCommand.ReportCaughtUp;
import io.hadron.core.cluster.MetadataCommand.StartTerms;
import io.hadron.core.cluster.MetadataCommand.TermChange;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;

class RequestQueueTest {
    private final RequestQueue queue = new RequestQueue(ONE);

    private static TermChange term(long group, long expected, NodeId leader) {
        return new TermChange(
                new ControlGroupId(group),
                expected,
                leader,
                List.of(ONE, TWO),
                List.of(),
                List.of());
    }

    @Test
    void requestsOfAMomentShareACommand() {
        CaughtUp learner = new CaughtUp(new ControlGroupId(4), 7, TWO);
        assertThat(queue.add(term(4, 7, ONE))).as("the first one").isTrue();
        assertThat(queue.add(term(5, 1, ONE))).isFalse();
        assertThat(queue.add(term(4, 7, TWO))).as("replaces the first one").isFalse();
        assertThat(queue.add(learner)).isFalse();
        assertThat(queue.add(learner)).isFalse();
        assertThat(queue.next())
                .containsExactly(
                        new StartTerms(List.of(term(4, 7, TWO), term(5, 1, ONE))),
                        new ReportCaughtUp(ONE, List.of(learner)));
        assertThat(queue.next()).isEmpty();
        assertThat(queue.add(learner)).as("the next command").isTrue();
    }

    @Test
    void aCommandTakesNoMoreThanItMayHold() {
        for (int group = 1; group <= MetadataCommand.STEP + 1; group++) {
            queue.add(term(group, 1, ONE));
        }
        List<MetadataCommand> commands = queue.next();
        assertThat(commands).hasSize(2);
        assertThat(commands.getLast())
                .isEqualTo(new StartTerms(List.of(term(MetadataCommand.STEP + 1, 1, ONE))));
    }

    @Test
    void onlyRequestsForCurrentTermsAreRepeated() {
        ControlGroup group =
                Groups.group(ControlGroupKind.SPC, 4, List.of(ONE, TWO), List.of(ONE, TWO));
        StartTerms outdated = new StartTerms(List.of(term(4, 6, TWO)));
        StartTerms mixed = new StartTerms(List.of(term(4, 7, TWO), term(5, 1, TWO)));
        assertThat(queue.repeat(outdated, Groups.state(2, group))).isFalse();
        assertThat(queue.next()).isEmpty();
        assertThat(queue.repeat(mixed, Groups.state(2, group))).isTrue();
        assertThat(queue.next()).containsExactly(new StartTerms(List.of(term(4, 7, TWO))));
    }
}
