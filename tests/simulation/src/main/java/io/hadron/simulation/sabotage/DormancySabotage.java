package io.hadron.simulation.sabotage;

import io.hadron.control.log.ReplicaLog;
import io.hadron.control.node.CommandSender;
import io.hadron.control.node.Partitions;
import io.hadron.core.cluster.Dormancy;
import io.hadron.core.cluster.DormancyCommand;
import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.controller.SubmitResult;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupId;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Plants bugs between the replicas of dormant partitions and the controller. */
public record DormancySabotage(
        CommandSender sender,
        Supplier<MetadataView> metadata,
        Partitions partitions,
        PlantedBug bug)
        implements CommandSender {
    @Override
    public CompletionStage<SubmitResult> submit(MetadataCommand command) {
        if (bug == PlantedBug.DORMANT_MARK_IS_TRUSTED
                && command instanceof DormancyCommand.Wake wake) {
            return sender.submit(
                    new DormancyCommand.Wake(
                            wake.groups().stream().filter(id -> !isOvertaken(id)).toList()));
        }
        return sender.submit(command);
    }

    private boolean isOvertaken(ControlGroupId id) {
        ControlGroup group = metadata.get().controlGroup(id);
        ReplicaLog log = partitions.log(id.value());
        return group != null
                && group.dormant() != null
                && log != null
                && Dormancy.isVacant(metadata.get(), group)
                && log.endOffset() > group.dormant().end();
    }
}
