package io.hadron.operations.pipeline;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.hadron.client.admin.InstanceDetails;
import io.hadron.client.admin.InstanceInfo;
import io.hadron.operations.Absent;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An instance with its stages and its timeline.
 *
 * @param stages the state of each stage
 * @param timeline oldest first. Of many failures in a row, the first and the last two are kept
 * @param values the event and the outputs; only on request
 */
public record InstanceHistory(
        @JsonUnwrapped InstanceRow instance,
        List<InstanceStage> stages,
        List<InstanceStep> timeline,
        @Absent @Nullable List<InstanceValue> values) {

    static InstanceHistory of(String pipeline, InstanceDetails details) {
        InstanceInfo info = details.info();
        return new InstanceHistory(
                InstanceRow.of(pipeline, info),
                info.stages().stream()
                        .map(stage -> InstanceStage.of(stage, details.task(stage.name())))
                        .toList(),
                info.timeline().stream().map(InstanceStep::of).toList(),
                null);
    }

    public InstanceHistory withValues(List<InstanceValue> shown) {
        return new InstanceHistory(instance, stages, timeline, shown);
    }
}
