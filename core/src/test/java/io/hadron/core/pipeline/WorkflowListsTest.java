package io.hadron.core.pipeline;

import static io.hadron.core.pipeline.FlowRig.ORDER;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.pipeline.decide.AssignedTask;
import io.hadron.core.pipeline.decide.PipelineInput;
import io.hadron.core.pipeline.decide.RetryChoice;
import io.hadron.core.pipeline.model.PipelineEntry;
import io.hadron.core.pipeline.model.PipelineEntry.Order;
import io.hadron.core.pipeline.view.ListHeapBudget;
import io.hadron.core.pipeline.view.PipelinesView;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Branches, fan-out and joins. */
class WorkflowListsTest {
    @Test
    void aSkipPassesThroughDependenciesButNotThroughAfter() {
        FlowRig rig = new FlowRig("a out=x?", "b needs=a.x out=y", "c needs=b.y", "d after=c");
        rig.trigger(1);
        rig.run("a", -1);
        rig.expect(0, "RUNNING: DONE SKIPPED SKIPPED READY");
        assertThat(rig.instance(0).stages().get(2).detail()).isEqualTo("b.y is absent");
    }

    @Test
    void theJoinGetsTheResultsInTheOrderOfTheItems() {
        FlowRig rig = new FlowRig(ORDER);
        rig.trigger(1);
        rig.run("fraud", -1);
        rig.run("charge", 1, 3);
        List<AssignedTask> items = rig.due("pick");
        assertThat(rig.done(items.get(2), 1)).containsExactly("items2");
        rig.fail(items.get(0), new RetryChoice.After(0));
        rig.done(items.get(1), 1);
        assertThat(rig.due("ship")).isEmpty();
        assertThat(rig.run("pick", 1)).containsExactly("items0");
        assertThat(rig.run("ship")).containsExactly("box0", "box1", "box2");
        rig.expect(0, "DONE: DONE SKIPPED DONE DONE DONE SKIPPED");
    }

    @Test
    void anEmptyListGoesOn() {
        FlowRig rig = new FlowRig(ORDER);
        rig.trigger(1);
        rig.run("fraud", -1);
        rig.run("charge", 1, 0);
        assertThat(rig.task("ship").detail().counts()).containsExactly(0);
    }

    @Test
    void aRetryRepeatsOnlyTheParkedItem() {
        FlowRig rig = new FlowRig("a out=x*", "b each=a.x out=y!");
        rig.trigger(1);
        rig.run("a", 2);
        List<AssignedTask> items = rig.due("b");
        rig.reject(items.get(1));
        rig.done(items.get(0), 1);
        rig.placeAll();
        rig.expect(0, "PARKED: DONE PARKED");
        assertThat(rig.instance(0).stages().get(1).outputs().getFirst().offset()).isEqualTo(40);
        rig.give(Order.RETRY, 0, "");
        assertThat(rig.run("b", 1)).containsExactly("x1");
        rig.expect(0, "DONE: DONE DONE");
    }

    @Test
    void theLimitsCountAllItems() {
        FlowRig rig = new FlowRig("a out=x*", "b each=a.x out=y*", "c needs=b.y");
        rig.trigger(1);
        rig.run("a", 2);
        List<AssignedTask> items = rig.due("b");
        rig.done(items.get(0), 999);
        AssignedTask last = items.get(1);
        var small = new PipelineEntry.Piece(0, null, 1);
        PipelinesView all = rig.machine.view();
        assertThat(all.excess(last.worker().task(last.token()), List.of(small))).isNull();
        assertThat(all.excess(last.worker().task(last.token()), List.of(small, small)))
                .contains("1001 records over all items");
    }

    @Test
    void onlySmallOutputsCountTowardsTheKeptBytes() {
        FlowRig rig = new FlowRig("a out=x*", "b each=a.x out=y*", "c needs=b.y");
        rig.trigger(1);
        rig.run("a", 1);
        AssignedTask task = rig.due("b").getFirst();
        PipelinesView all = rig.machine.view();
        var small = new PipelineEntry.Piece(0, null, 1 << 20);
        var large = new PipelineEntry.Piece(0, null, 100 << 20);
        assertThat(all.excess(task.worker().task(task.token()), Collections.nCopies(16, small)))
                .contains("16 MiB");
        assertThat(all.excess(task.worker().task(task.token()), List.of(small, large))).isNull();
    }

    @Test
    void tasksThatReturnListsNeedHeap() {
        FlowRig rig = new FlowRig("a out=x*", "b each=a.x");
        rig.trigger(1);
        rig.trigger(2);
        rig.join("a", 10);
        ListHeapBudget full = new ListHeapBudget(0, 1, true);
        List<AssignedTask> first = Rig.tasks(rig.step(new PipelineInput.OfferTasks(10, full)));
        assertThat(first).hasSize(1);
        rig.done(first.getFirst(), 1);
        assertThat(rig.view().lacks(full)).isTrue();
        assertThat(Rig.tasks(rig.step(new PipelineInput.OfferTasks(10, full)))).isEmpty();
        rig.give(Order.CANCEL, 0, "");
        assertThat(Rig.tasks(rig.step(new PipelineInput.OfferTasks(10, full)))).hasSize(1);
    }

    @Test
    void aSecondListHasALimitToo() {
        FlowRig rig = new FlowRig("a out=x*", "b needs=a.x out=y*");
        rig.trigger(1);
        rig.run("a", 1);
        assertThat(rig.view().lacks(new ListHeapBudget(0, 1, true))).isFalse();
        assertThat(rig.view().lacks(new ListHeapBudget(0, 1, false))).isTrue();
    }
}
