package io.hadron.operations.pipeline;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.hadron.client.admin.InstanceInfo;
import io.hadron.client.admin.InstanceOverview;
import io.hadron.operations.Absent;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An instance with its stages and its timeline.
 *
 * @param stages the state of each stage
 * @param timeline oldest first. Of many failures in a row, the first and the last two are kept
 * @param caller the instance that has called this one
 * @param deadline when the pipeline's timeout cancels the instance
 * @param tenantFull whether the instance is queued because its tenant has all its places
 * @param values the event and the outputs; only on request
 */
public record InstanceHistory(
        @JsonUnwrapped InstanceRow instance,
        List<InstanceStage> stages,
        List<InstanceStep> timeline,
        @Absent @Nullable CallLink caller,
        @Absent @Nullable Instant deadline,
        boolean tenantFull,
        @Absent @Nullable List<InstanceValue> values) {

    static InstanceHistory of(String pipeline, InstanceOverview overview) {
        InstanceInfo info = overview.details().info();
        InstanceOverview.Link caller = overview.caller();
        return new InstanceHistory(
                InstanceRow.of(pipeline, info),
                info.stages().stream().map(stage -> InstanceStage.of(stage, overview)).toList(),
                info.timeline().stream().map(InstanceStep::of).toList(),
                caller == null ? null : CallLink.of(caller),
                overview.deadline(),
                overview.tenantFull(),
                null);
    }

    public InstanceHistory withValues(List<InstanceValue> shown) {
        return new InstanceHistory(instance, stages, timeline, caller, deadline, tenantFull, shown);
    }
}
