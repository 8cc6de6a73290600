package io.hadron.core.cluster.machine;

import io.hadron.core.cluster.MetadataCommand.GroupTerm;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.RaiseStarts;
import io.hadron.core.cluster.state.MetadataEditor;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupId;
import java.util.ArrayList;
import java.util.List;

/**
 * Raises the starts of partitions. Only the current term may do so: a leader reads the start once,
 * and after a loss an older leader's offsets may name other records.
 */
record StartApplier() {

    static MetadataOutcome apply(MetadataEditor editor, RaiseStarts command) {
        List<ControlGroupId> accepted = new ArrayList<>();
        List<GroupTerm> refused = new ArrayList<>();
        for (RaiseStarts.Start start : command.starts()) {
            ControlGroup group = editor.controlGroup(start.group());
            if (group == null || group.term() != start.term()) {
                refused.add(new GroupTerm(start.group(), group == null ? 0 : group.term()));
                continue;
            }
            if (start.offset() > group.start()) {
                editor.put(group.withStart(start.offset()));
            }
            accepted.add(group.id());
        }
        return new MetadataOutcome.EstablishedReported(accepted, refused);
    }
}
