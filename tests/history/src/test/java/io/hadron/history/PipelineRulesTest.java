package io.hadron.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.history.Observation.FinalPipeline;
import io.hadron.history.Observation.InstanceOrdered;
import io.hadron.history.Observation.OrderKind;
import io.hadron.history.Observation.PipelineEvent;
import io.hadron.history.Observation.Revised;
import io.hadron.history.Observation.StageAnswered;
import io.hadron.history.Observation.StageCompleted;
import io.hadron.history.Observation.StageDelayed;
import io.hadron.history.Observation.StageOutput;
import io.hadron.history.Observation.StagePlan;
import io.hadron.history.Observation.StageTask;
import io.hadron.history.Observation.Step;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Each rule finds the defect that it is there for. */
class PipelineRulesTest {
    private static final Map<String, StagePlan> CHAIN =
            Map.of(
                    "a",
                    new StagePlan(List.of(), List.of(), Map.of("x", "out")),
                    "b",
                    new StagePlan(List.of("a"), List.of("a.x"), Map.of("x", "out")));
    private static final StageTask FIRST = task(0, "a", 1, Map.of(), 10);

    private final History history = new History();

    private static StageTask task(
            long offset, String stage, long revision, Map<String, String> inputs, long time) {
        return new StageTask(
                new Step(offset, 1, stage), 1, revision, "event" + offset, inputs, time);
    }

    private void add(Observation... seen) {
        List.of(seen).forEach(history::add);
    }

    private void event(long offset, boolean matches) {
        add(new PipelineEvent(offset, "event" + offset, "key", matches, 0));
    }

    private void commit(StageTask task, String value) {
        add(
                task,
                new StageCompleted(value, task, Map.of("x", value), task.time() + 5),
                new StageOutput("out", value));
    }

    /** Runs both stages of an instance within 20 ms. */
    private void run(long offset, long time) {
        event(offset, true);
        commit(task(offset, "a", 1, Map.of(), time), "a" + offset);
        commit(task(offset, "b", 1, Map.of("a.x", "a" + offset), time + 10), "b" + offset);
    }

    private List<Rule> broken(long started) {
        add(new Revised(1, true, CHAIN), new Revised(2, true, CHAIN), new FinalPipeline(started));
        return new HistoryChecker(0)
                .check(history).stream().map(Violation::rule).distinct().toList();
    }

    @Test
    void aGoodHistoryPasses() {
        run(0, 10);
        event(1, false);
        run(2, 30);
        add(
                new StageCompleted("late", FIRST, Map.of("x", "late"), 50),
                new StageAnswered("late", false));
        assertThat(broken(2)).isEmpty();
    }

    @Test
    void aStageCompletesTwice() {
        run(0, 10);
        commit(task(0, "b", 1, Map.of("a.x", "a0"), 40), "again");
        assertThat(broken(1)).containsExactly(Rule.W1_ONE_COMPLETION);
    }

    @Test
    void anAcceptedCompletionHasNoOutputs() {
        run(0, 10);
        add(
                new StageCompleted("lost", FIRST, Map.of("x", "lost"), 12),
                new StageAnswered("lost", true));
        assertThat(broken(1)).containsExactly(Rule.W1_ONE_COMPLETION);
    }

    @Test
    void anInputIsNotTheCommittedOutput() {
        run(0, 10);
        add(task(0, "b", 1, Map.of("a.x", "other"), 20));
        assertThat(broken(1)).containsExactly(Rule.W2_TRUE_INPUTS);
    }

    @Test
    void anEventStartsNothing() {
        event(0, true);
        assertThat(broken(0)).containsExactly(Rule.W3_ONE_INSTANCE);
    }

    @Test
    void anEventThatDoesNotMatchGetsATask() {
        event(0, false);
        add(FIRST);
        assertThat(broken(0)).containsExactly(Rule.W3_ONE_INSTANCE);
    }

    @Test
    void anInstanceChangesItsRevision() {
        run(0, 10);
        add(task(0, "a", 2, Map.of(), 12));
        assertThat(broken(1)).containsExactly(Rule.W4_REVISION_KEPT);
    }

    @Test
    void anInstanceStopsHalfway() {
        event(0, true);
        commit(FIRST, "a0");
        assertThat(broken(1)).containsExactly(Rule.W5_ALL_END);
    }

    @Test
    void twoInstancesOfAKeyOverlap() {
        run(0, 10);
        run(1, 22);
        assertThat(broken(2)).containsExactly(Rule.W6_KEY_ORDER);
    }

    @Test
    void aStageCompletesAfterTheCancel() {
        run(0, 10);
        add(
                new InstanceOrdered(
                        OrderKind.CANCEL, new Step(0, 1, ""), new Span(20, 22), Outcome.OK));
        assertThat(broken(1)).containsExactly(Rule.W7_CANCEL_IS_FINAL);
    }

    @Test
    void aBackOffEndsEarly() {
        run(0, 10);
        add(
                new StageDelayed("no", FIRST, 100, 11),
                new StageAnswered("no", true),
                new StageTask(FIRST.step(), 2, 1, "event0", Map.of(), 12));
        assertThat(broken(1)).containsExactly(Rule.W8_DELAYS);
    }
}
