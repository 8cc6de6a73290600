package io.hadron.core.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.hadron.core.model.Ordering;
import io.hadron.core.pipeline.decide.AssignedTask;
import io.hadron.core.pipeline.decide.ConnectedWorker;
import io.hadron.core.pipeline.decide.PipelineInput;
import io.hadron.core.pipeline.decide.PipelineOutcome.Refusal;
import io.hadron.core.pipeline.decide.RetryChoice;
import io.hadron.core.pipeline.model.InstancePhase;
import io.hadron.core.pipeline.model.PipelineEntry.Order;
import io.hadron.core.pipeline.model.PipelineLimits;
import io.hadron.core.pipeline.model.PipelineRules;
import io.hadron.core.pipeline.state.OutputLane;
import io.hadron.core.pipeline.state.PendingOutput;
import io.hadron.core.pipeline.view.InstanceView;
import io.hadron.core.pipeline.view.PayloadMove;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The limits of a pipeline, and what a new leader takes over. */
class PipelineMachineTest {
    private final Rig rig = new Rig(2, Ordering.KEY, 2);

    @Test
    void aStageGetsTheEventAndTheOutputsThatItNames() {
        rig.join("a", 1);
        rig.join("b", 1);
        rig.start(0);
        assertThat(rig.complete(rig.offer().getFirst())).isTrue();
        AssignedTask second = rig.offer().getFirst();
        assertThat(second.inputs()).extracting(rig::read).containsExactly("event 0", "a.x 0");
        assertThat(rig.complete(second)).isTrue();
        assertThat(rig.complete(second)).as("a second completion").isFalse();
        assertThat(rig.phases()).containsExactly(InstancePhase.DONE);
    }

    @Test
    void anEventThatHasPassedTooManyPipelinesIsParkedUntilARetry() {
        rig.join("a", 5);
        rig.start(0, PipelineLimits.HOPS - 1, 0, false);
        long looping = rig.start(0, PipelineLimits.HOPS, 0, false);
        assertThat(rig.phases()).containsExactly(InstancePhase.RUNNING, InstancePhase.PARKED);
        assertThat(rig.order(Order.RETRY, looping, "")).isNull();
        rig.offer().forEach(rig::complete);
        assertThat(rig.machine.view().lanes().getFirst().batches())
                .flatExtracting(OutputLane.Batch::outputs)
                .extracting(PendingOutput::hops)
                .containsExactly(PipelineLimits.HOPS, 1);
    }

    @Test
    void anOversizeEventCanOnlyBeCancelled() {
        rig.join("a", 5);
        long large = rig.start(5, 0, 0, true);
        rig.start(5);
        assertThat(rig.offer()).isEmpty();
        assertThat(rig.order(Order.RETRY, large, "")).isEqualTo(Refusal.TRUNCATED);
        assertThat(rig.order(Order.CANCEL, large, "")).isNull();
        assertThat(rig.order(Order.RERUN, large, "")).isEqualTo(Refusal.TRUNCATED);
        assertThat(rig.phases()).containsExactly(InstancePhase.CANCELLED, InstancePhase.RUNNING);
    }

    @Test
    void maxParallelIgnoresParkedInstancesAndThoseBehindThem() {
        rig.join("a", 5);
        rig.start(5);
        rig.fail(rig.offer().getFirst(), new RetryChoice.Never());
        rig.start(5);
        rig.start(5);
        assertThat(rig.view().room()).isEqualTo(2);
        rig.start(7);
        rig.start(9);
        assertThat(rig.view().room()).isZero();
        rig.order(Order.RETRY, 0, "");
        assertThat(rig.phases())
                .containsExactly(
                        InstancePhase.QUEUED,
                        InstancePhase.BEHIND_KEY,
                        InstancePhase.BEHIND_KEY,
                        InstancePhase.RUNNING,
                        InstancePhase.RUNNING);
    }

    @Test
    void anIdleWorkerGetsATaskThatAnotherHasNotTaken() {
        rig.join("a", 5);
        rig.start(0);
        rig.start(0);
        List<AssignedTask> first = rig.offer();
        rig.take(first.getFirst());
        ConnectedWorker idle = rig.join("a", 5);
        rig.now += 1_999;
        assertThat(rig.offer()).isEmpty();
        rig.now += 1;
        assertThat(rig.offer())
                .extracting(AssignedTask::worker, AssignedTask::offset, AssignedTask::attempt)
                .containsExactly(tuple(idle, 1L, 1));
        assertThat(rig.complete(first.getLast())).as("the stolen task").isFalse();
        assertThat(rig.complete(first.getFirst())).as("the taken task").isTrue();
    }

    @Test
    void aTaskMovesOnUntilAWorkerTakesIt() {
        rig.join("a", 1);
        rig.start(0);
        assertThat(rig.offer()).hasSize(1);
        for (int i = 0; i < 3; i++) {
            ConnectedWorker later = rig.join("a", 1);
            rig.now += i == 0 ? 2_000 : 500;
            assertThat(rig.offer())
                    .extracting(AssignedTask::worker, AssignedTask::attempt)
                    .containsExactly(tuple(later, 1));
        }
    }

    @Test
    void aTaskThatWaitsAtAWorkerDoesNotBeginInAPause() {
        ConnectedWorker worker = rig.join("a", 5);
        rig.start(0);
        AssignedTask held = rig.offer().getFirst();
        rig.step(new PipelineInput.SetPaused(Rig.ID, true));
        assertThat(rig.accepts(new PipelineInput.TakeDurably(worker, held.token()))).isFalse();
        rig.step(new PipelineInput.SetPaused(Rig.ID, false));
        assertThat(rig.offer()).extracting(AssignedTask::attempt).containsExactly(1);
    }

    @Test
    void aTaskThatBeganBeforeAPauseKeepsItsResult() {
        rig.join("a", 5);
        rig.start(0);
        AssignedTask begun = rig.offer().getFirst();
        rig.step(new PipelineInput.SetPaused(Rig.ID, true));
        rig.now += 500;
        rig.take(begun);
        assertThat(rig.complete(begun)).isTrue();
    }

    @Test
    void aCompletionAfterTheTimeLimitHasNoOutputs() {
        rig.join("a", 5);
        rig.start(0);
        AssignedTask late = rig.offer().getFirst();
        rig.take(late);
        rig.now += Rig.TIMEOUT_MS;
        rig.step(new PipelineInput.TimePassed(0));
        assertThat(rig.complete(late)).isFalse();
        assertThat(rig.machine.view().hasOutputs()).isFalse();
    }

    @Test
    void aDelayedEventJoinsTheLineOfItsKeyWhenItIsDue() {
        rig.step(new PipelineInput.RaiseRules(PipelineRules.DELAYS));
        rig.start(5, 0, rig.now + 500, false);
        rig.start(5, 0, rig.now - 500, false);
        rig.start(5);
        rig.unmatched(3);
        rig.failOver();
        assertThat(rig.phases())
                .containsExactly(
                        InstancePhase.DELAYED, InstancePhase.RUNNING, InstancePhase.BEHIND_KEY);
        assertThat(rig.view().room()).isEqualTo(1);
        assertThat(rig.view().unmatched()).isEqualTo(3);
        rig.now += 500;
        rig.step(new PipelineInput.TimePassed(0));
        assertThat(rig.instance(0).behind()).isEqualTo(2);
    }

    @Test
    void anUpgradeFreesTheKeysThatDelayedEventsHold() {
        rig.start(5, 0, rig.now + 500, false);
        rig.start(5, 0, rig.now + 900, false);
        rig.start(5);
        assertThat(rig.phases())
                .containsExactly(
                        InstancePhase.DELAYED, InstancePhase.BEHIND_KEY, InstancePhase.BEHIND_KEY);
        rig.step(new PipelineInput.RaiseRules(PipelineRules.DELAYS));
        assertThat(rig.phases())
                .containsExactly(
                        InstancePhase.DELAYED, InstancePhase.DELAYED, InstancePhase.RUNNING);
    }

    @Test
    void aRerunDoesNotWaitForTheDelayOfItsEvent() {
        long delayed = rig.start(0, 0, rig.now + 60_000, false);
        assertThat(rig.phases()).containsExactly(InstancePhase.DELAYED);
        rig.order(Order.CANCEL, delayed, "");
        rig.order(Order.RERUN, delayed, "");
        assertThat(rig.phases()).containsExactly(InstancePhase.RUNNING);
    }

    @Test
    void theHistoryKeepsTheInstancesThatEndedLast() {
        for (int i = 0; i < 3; i++) {
            rig.start(0);
            rig.seal();
        }
        List.of(2L, 0L, 1L).forEach(offset -> rig.order(Order.CANCEL, offset, ""));
        assertThat(rig.view().instances(0, false))
                .extracting(InstanceView::offset)
                .containsExactly(0L, 1L);
        assertThat(rig.order(Order.RERUN, 2, "")).isEqualTo(Refusal.UNKNOWN_INSTANCE);
        rig.define(2, Ordering.KEY, 0, false, Rig.CHAIN);
        assertThat(rig.machine.neededFrom()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void aNewLeaderKeepsBackOffsAndFailsRunningAttempts() {
        rig.join("a", 5);
        rig.start(0);
        rig.start(0);
        List<AssignedTask> tasks = rig.offer();
        rig.fail(tasks.getFirst(), new RetryChoice.After(500));
        rig.take(tasks.getLast());
        rig.failOver();
        rig.join("a", 5);
        assertThat(rig.offer())
                .extracting(AssignedTask::offset, AssignedTask::attempt)
                .containsExactly(tuple(1L, 2));
        rig.now += 500;
        assertThat(rig.offer())
                .extracting(AssignedTask::offset, AssignedTask::attempt)
                .containsExactly(tuple(0L, 2));
    }

    @Test
    void aNewLeaderSendsTheSameBatchesAndBeginsAnotherEpoch() {
        rig.define(9, Ordering.NONE, 0, false, Rig.CHAIN);
        rig.join("a", 5);
        rig.start(0);
        rig.start(0);
        rig.offer().forEach(rig::complete);
        rig.start(0);
        rig.offer().forEach(rig::complete);
        rig.failOver();
        rig.join("a", 5);
        rig.start(0);
        rig.offer().forEach(rig::complete);
        assertThat(rig.machine.view().lanes().getFirst().batches())
                .extracting(
                        OutputLane.Batch::epoch,
                        OutputLane.Batch::sequence,
                        batch -> batch.outputs().size())
                .containsExactly(tuple(1, 0L, 2), tuple(1, 2L, 1), tuple(2, 0L, 1));
    }

    @Test
    void thePayloadsOfAnOldInstanceMoveSoThatTheLogCanBeTrimmed() {
        rig.join("a", 1);
        rig.start(0);
        rig.complete(rig.offer().getFirst());
        rig.placeAll();
        assertThat(rig.machine.view().toMove(10_000, 10)).isEmpty();
        rig.machine.passed(20_000);
        PayloadMove move = rig.machine.view().toMove(10_000, 10).getFirst();
        List<ByteBuffer> bytes = move.blobs().stream().map(rig::read).map(Rig::bytes).toList();
        assertThat(rig.machine.neededFrom()).isZero();
        rig.step(new PipelineInput.MovePayloads(move, bytes));
        rig.seal();
        assertThat(rig.machine.neededFrom()).isEqualTo(rig.log.size() - 1);
        rig.step(new PipelineInput.MovePayloads(move, bytes));
        assertThat(rig.record.bytes()).as("an outdated move").isZero();
        rig.failOver();
        rig.join("b", 1);
        assertThat(rig.offer().getFirst().inputs())
                .extracting(rig::read)
                .containsExactly("event 0", "a.x 0");
    }
}
