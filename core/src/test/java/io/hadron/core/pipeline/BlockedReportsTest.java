package io.hadron.core.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.model.EndRules;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.pipeline.decide.AssignedTask;
import io.hadron.core.pipeline.decide.CallInput;
import io.hadron.core.pipeline.decide.PipelineInput;
import io.hadron.core.pipeline.decide.RetryChoice;
import io.hadron.core.pipeline.model.PipelineLimits;
import io.hadron.core.pipeline.model.PipelineRules;
import io.hadron.core.pipeline.view.ListHeapBudget;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A pipeline stops while a stream does not take the records that Hadron writes for it. */
class BlockedReportsTest {
    private static final QualifiedName OUT = QualifiedName.parse("n/out");

    @Test
    void waitingEndEventsHoldTasksBackUntilTheyArePlaced() {
        FlowRig rig = FlowRig.with(PipelineRules.HANDLERS, false, "ship");
        var events = new EndRules.Events(new ObjectName("out"), List.of());
        rig.define(
                rig.view()
                        .graph()
                        .spec()
                        .with(new EndRules(List.of(), events, null, null), null, false));
        for (int key = 1; key <= PipelineLimits.UNPLACED_BYTES >> 20; key++) {
            rig.trigger(key);
            rig.run("ship");
            rig.step(new CallInput.Send(Rig.ID, Rig.TARGET, OUT, ByteBuffer.allocate(1 << 20)));
            rig.seal();
        }
        rig.trigger(100);

        assertThat(rig.due("ship")).isEmpty();
        assertThat(rig.machine.view().awaitsOutputs(Rig.ID)).as("time limits wait").isTrue();

        rig.placeAll();
        assertThat(rig.due("ship")).hasSize(1);
    }

    @Test
    void oneDeadLetterThatAQuotaRefusesHoldsTasksBack() {
        FlowRig rig = FlowRig.with(PipelineRules.HANDLERS, true, "ship");
        rig.trigger(1);
        AssignedTask task = rig.task("ship");
        assertThat(rig.fail(task, new RetryChoice.Never())).isTrue();
        rig.trigger(2);
        rig.step(new PipelineInput.WorkerDemands(task.worker(), 100));
        var whileFull = new PipelineInput.OfferTasks(100, ListHeapBudget.ANY, Set.of(OUT));

        assertThat(Rig.tasks(rig.step(whileFull))).isEmpty();
        assertThat(rig.view().isHeldByOutputs()).isTrue();

        assertThat(rig.due("ship")).hasSize(1);
    }
}
