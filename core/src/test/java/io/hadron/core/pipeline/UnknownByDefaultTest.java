package io.hadron.core.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.model.OnUnknown;
import io.hadron.core.model.PipelineSpec;
import io.hadron.core.pipeline.copy.CopyPage;
import io.hadron.core.pipeline.copy.StateExport;
import io.hadron.core.pipeline.decide.AssignedTask;
import io.hadron.core.pipeline.decide.DefiniteTaskResult;
import io.hadron.core.pipeline.decide.PipelineInput;
import io.hadron.core.pipeline.model.PipelineEntry;
import io.hadron.core.pipeline.model.PipelineEntry.Order;
import io.hadron.core.pipeline.model.PipelineLogCodec;
import io.hadron.core.pipeline.model.PipelineRules;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

/** From feature level 20 on, nothing acts on an unknown outcome unless the document says so. */
class UnknownByDefaultTest {
    private static final String[] ORDER = {
        "charge out=paid", "ship after=charge", "refund on=ship needs=charge.paid"
    };

    private static FlowRig charged(FlowRig rig) {
        rig.trigger(1);
        rig.run("charge", 1);
        return rig;
    }

    private static FlowRig failing(String... stages) {
        FlowRig rig = FlowRig.with(PipelineRules.SAFE_DEFAULTS, false, stages);
        PipelineSpec spec = rig.view().graph().spec();
        rig.define(
                spec.with(
                        spec.ordering(),
                        spec.start(),
                        spec.stages().stream()
                                .map(stage -> stage.withOnUnknown(OnUnknown.FAIL))
                                .toList(),
                        spec.choices()));
        return rig;
    }

    @Test
    void anOrderFromBeforeTheUpgradeIsRefundedOnlyAfterAReject() {
        FlowRig rig = charged(FlowRig.with(PipelineRules.HANDLERS, true, ORDER));
        rig.lose("ship", 2);
        rig.upgrade();
        rig.lose("ship", 1);
        rig.expect(0, "PARKED: DONE PARKED PENDING");

        rig.resolve("ship", -1, new DefiniteTaskResult.Rejected("never left"));
        rig.expect(0, "RUNNING: DONE FAILED READY");
    }

    @Test
    void theOldRuleHoldsBelowTheLevelAndForAStageThatChoosesIt() {
        for (FlowRig rig :
                List.of(FlowRig.with(PipelineRules.HANDLERS, false, ORDER), failing(ORDER))) {
            charged(rig).lose("ship", 3);
            rig.expect(0, "RUNNING: DONE FAILED READY");
        }
    }

    @Test
    void aCancellationAsksAgainAndTakesALateResult() {
        FlowRig rig = charged(FlowRig.with(PipelineRules.SAFE_DEFAULTS, false, ORDER));
        rig.lose("ship", 1);
        rig.give(Order.COMPENSATE, 0, "");
        rig.lose("ship", 1);
        AssignedTask last = rig.task("ship");
        rig.take(last);
        rig.tick(Rig.TIMEOUT_MS);
        rig.expect(0, "PARKED: DONE PARKED PENDING");

        rig.done(rig.resumed(last));
        rig.expect(0, "DONE: DONE DONE SKIPPED");
    }

    @Test
    void aDeadLetterIsWrittenUnlessACallerWouldTakeItForAFailure() {
        FlowRig rig = FlowRig.with(PipelineRules.SAFE_DEFAULTS, true, "a");
        rig.trigger(1);
        rig.lose("a", 3);
        rig.expect(0, "DEAD_LETTERED: PENDING");

        rig.call();
        rig.lose("a", 3);
        rig.expect(1, "PARKED: PARKED");
    }

    @Test
    void aPlainPipelineLogsNoMoreThanBefore() {
        assertThat(entriesOfAnInstance(PipelineRules.SAFE_DEFAULTS))
                .isNotEmpty()
                .isEqualTo(entriesOfAnInstance(PipelineRules.HANDLERS));
    }

    private static List<List<PipelineEntry>> entriesOfAnInstance(PipelineRules rules) {
        FlowRig rig = FlowRig.with(rules, false, "a");
        rig.seal();
        int from = rig.log.size();
        rig.trigger(1);
        rig.complete(rig.pushed("a"));
        rig.seal();
        return rig.log.stream().skip(from).map(PipelineLogCodec::entries).toList();
    }

    /** The upgrade makes {@code undo} wait for {@code b}, where it was skipped before. */
    @Test
    void aRowFromBeforeTheUpgradeLeavesNoCountBehind() {
        RowRig rig = RowRig.begun("some out=x?", "a", "b", "undo on=a,b needs=some.x", "mail on=a");
        rig.trigger(1);
        rig.run("some", -1);
        rig.lose("b", 3);
        rig.reject(rig.task("a"));
        rig.run("mail");
        rig.checkpoint();
        assertThat(rig.view().rows()).isOne();

        rig.upgrade();
        rig.give(Order.CANCEL, 0, "");

        assertThat(rig.view().stagesLeft()).isEmpty();
    }

    @Test
    void aCopyOfAStageThatChoosesTheOldRuleIsRefusedBelowTheLevel() {
        FlowRig source = failing("a");
        source.seal();
        StateExport export = source.machine.startExport(Rig.ID);
        export.freeze(0);
        ByteBuffer page = export.read(CopyPage.BODY_BYTES).encode(List.of());
        FlowRig target = FlowRig.with(PipelineRules.HANDLERS, false, "a");
        target.step(new PipelineInput.Follow(Rig.ID));

        assertThat(target.machine.startImport(Rig.ID).take(CopyPage.decode(page), _ -> true))
                .contains("needs feature level 20");
        target.upgrade();
        assertThat(target.machine.startImport(Rig.ID).take(CopyPage.decode(page), _ -> true))
                .isNull();
    }
}
