package io.hadron.core.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.pipeline.decide.AssignedTask;
import io.hadron.core.pipeline.decide.ConnectedWorker;
import io.hadron.core.pipeline.decide.PipelineInput;
import io.hadron.core.pipeline.model.PipelineLimits;
import io.hadron.core.pipeline.model.PipelineRules;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The leader takes a task for a worker that pulls, in the record that has made the task ready. */
class TakeAheadTest {
    private final FlowRig rig = rig("a", "b after=a out=x?");

    private static FlowRig rig(String... stages) {
        FlowRig rig = FlowRig.safeguarded(false, stages);
        rig.step(new PipelineInput.RaiseRules(PipelineRules.HANDLERS));
        return rig;
    }

    private static ConnectedWorker demand(FlowRig rig, String stage, boolean takeDue) {
        ConnectedWorker worker = rig.join(stage, 0);
        rig.step(new PipelineInput.WorkerDemands(worker, 5, 7, takeDue));
        return worker;
    }

    private AssignedTask ahead() {
        ConnectedWorker worker = demand(rig, "a", true);
        AssignedTask task = rig.offer().getFirst();
        assertThat(worker.takeId(task.token())).isEqualTo(7);
        rig.expect(0, "RUNNING: RUNNING PENDING");
        return task;
    }

    @Test
    void theTakeSharesTheRecordOfTheResultBeforeItAndEndsTheDemand() {
        demand(rig, "b", false);
        AssignedTask first = rig.task("a");
        int records = rig.log.size();
        rig.done(first);
        AssignedTask second = rig.offer().getFirst();
        rig.expect(0, "RUNNING: DONE RUNNING");
        assertThat(rig.log).hasSize(records + 1);
        assertThat(second.attempt()).isOne();

        rig.trigger(2);
        rig.done(rig.task("a"));
        assertThat(rig.offer()).isEmpty();
    }

    @Test
    void aBacklogIsOnlyOfferedIfOtherPartitionsAreAskedToo() {
        demand(rig, "a", false);
        assertThat(rig.offer()).hasSize(1);
        rig.expect(0, "RUNNING: READY PENDING");
    }

    @Test
    void tasksThatAreNotHarmlessToRepeatNeedTheirOwnTake() {
        rig.lose("a", 1);
        FlowRig older = FlowRig.safeguarded(false, "a", "b after=a out=x?");
        for (FlowRig each :
                List.of(rig, older, rig("a parks", "b after=a out=x?"), rig("a", "b on=a"))) {
            demand(each, "a", true);
            assertThat(each.offer()).hasSize(1);
            each.expect(0, "RUNNING: READY PENDING");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"silence", "close", "return", "leader"})
    void aTaskThatHasNotArrivedPaysNoAttempt(String cause) {
        AssignedTask task = ahead();
        switch (cause) {
            case "close" -> rig.step(new PipelineInput.WorkerLeft(task.worker(), false));
            case "return" -> rig.step(new PipelineInput.GiveBack(task.worker(), task.token()));
            case "leader" -> rig.failOver();
            default -> {}
        }
        rig.tick(PipelineLimits.GRACE_MS);
        AssignedTask again = rig.task("a");

        assertThat(again.attempt()).isOne();
        assertThat(again.confirm()).isTrue();
    }

    @Test
    void theNextLeaderWaitsForTheWorkerOfAnUnconfirmedTask() {
        AssignedTask task = ahead();
        rig.failOver();
        rig.tick(PipelineLimits.GRACE_MS - 1);
        rig.expect(0, "RUNNING: RUNNING PENDING");
        rig.done(rig.resumed(task));
        rig.expect(0, "RUNNING: DONE READY");
    }

    @Test
    void aConfirmedTaskHasItsWholeTimeAndItsAttemptCounts() {
        AssignedTask task = ahead();
        rig.take(task);
        rig.tick(Rig.TIMEOUT_MS);
        rig.tick(FlowRig.WAIT_MS);

        assertThat(rig.task("a").attempt()).isEqualTo(2);
    }

    @Test
    void anExtendedTaskOutlastsTheWaitOfTheNextLeader() {
        AssignedTask task = ahead();
        rig.step(
                new PipelineInput.Extend(task.worker(), task.token(), 3 * PipelineLimits.GRACE_MS));
        rig.failOver();
        rig.tick(2 * PipelineLimits.GRACE_MS);
        rig.expect(0, "RUNNING: RUNNING PENDING");
    }

    @Test
    void aTaskThatHasWaitedAtItsWorkerGetsItsTimeAnew() {
        AssignedTask task = ahead();
        rig.tick(1_000);
        assertThat(rig.accepts(new PipelineInput.TakeDurably(task.worker(), task.token())))
                .isTrue();
        rig.tick(Rig.TIMEOUT_MS - 1);
        rig.expect(0, "RUNNING: RUNNING PENDING");
    }

    @Test
    void aPauseReachesATaskThatWaitsAtItsWorker() {
        AssignedTask task = ahead();
        rig.step(new PipelineInput.SetPaused(Rig.ID, true));
        assertThat(rig.accepts(new PipelineInput.TakeDurably(task.worker(), task.token())))
                .isFalse();
        rig.step(new PipelineInput.SetPaused(Rig.ID, false));

        assertThat(rig.task("a").attempt()).isOne();
    }
}
