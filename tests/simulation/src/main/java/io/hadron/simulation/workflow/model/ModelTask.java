package io.hadron.simulation.workflow.model;

import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.StageSpec;
import io.hadron.core.pipeline.model.InstancePhase;
import io.hadron.core.pipeline.view.InstanceView.StageState;
import io.hadron.history.Rule;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** The attempts at one task. */
record ModelTask(ModelInstance instance, StageSpec stage, int index) {
    void take() {
        ModelStage.Item item = item(StageState.READY);
        item.state = StageState.RUNNING;
        item.attempts++;
    }

    void fail() {
        ModelStage.Item item = item(StageState.RUNNING);
        instance.require(
                item.attempts < stage.maxAttempts(),
                Rule.G1_STATES_FOLLOW_RULES,
                "too many attempts");
        item.state = instance.isCancelled(stage.name()) ? StageState.STOPPED : StageState.READY;
    }

    void giveUp(boolean letters) {
        var _ = item(StageState.RUNNING);
        instance.giveUp(stage.name(), index, letters);
    }

    /**
     * @param absent one bit for each output
     * @param owners the output of each record
     */
    void complete(long absent, IntStream owners, Iterator<String> values) {
        ModelStage.Item item = item(StageState.RUNNING);
        Map<String, List<String>> outputs = new TreeMap<>();
        for (int i = 0; i < stage.outputs().size(); i++) {
            if ((absent >> i & 1) == 0) {
                outputs.put(stage.outputs().get(i).name(), new ArrayList<>());
            }
        }
        for (StageSpec.Output output : owners.mapToObj(stage.outputs()::get).toList()) {
            instance.require(
                    values.hasNext(),
                    Rule.G3_OUTPUTS_ONCE,
                    "an output is stored twice, or without its bytes");
            String value = values.next();
            outputs.computeIfAbsent(output.name(), _ -> new ArrayList<>()).add(value);
            QualifiedName stream = output.stream();
            if (stream != null) {
                instance.witness.expect(stream, value);
            }
        }
        instance.witness.completed(
                new TaskId(instance.offset(), instance.run, stage.name(), index), outputs);
        item.outputs = outputs;
        item.state = StageState.DONE;
    }

    private ModelStage.Item item(StageState expected) {
        ModelStage begun = instance.begun.get(stage.name());
        if (instance.phase != InstancePhase.RUNNING
                || begun == null
                || index >= begun.items.size()
                || begun.items.get(index).state != expected) {
            throw new BrokenRule(
                    Rule.G1_STATES_FOLLOW_RULES,
                    "task %d of %s is not %s: %s"
                            .formatted(index, stage.name(), expected, instance));
        }
        return begun.items.get(index);
    }
}
