package io.hadron.server.node;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.planner.SystemStreams;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.storage.Store;
import io.hadron.storage.UserData;

/**
 * Tells users' records from bookkeeping. Acks and metrics are deleted all the time, so erasing them
 * would copy every file of a node.
 */
record ErasureScope(MetadataView view, Store store) {
    /** The prefix of the pipelines' snapshot, which stays after the last pipeline is deleted. */
    private static final byte[] PIPELINES = {'c', 'p'};

    /** A group that the metadata lack may have held anything. */
    UserData of(long id) {
        ControlGroup group = id > 0 ? view.controlGroup(new ControlGroupId(id)) : null;
        StreamInfo stream = group == null ? null : view.stream(group.stream());
        if (group == null || stream == null) {
            return UserData.LOG_AND_STATE;
        }
        if (group.kind() == ControlGroupKind.SPC) {
            return SystemStreams.isBookkeeping(stream.name()) ? UserData.NONE : UserData.LOG;
        }
        boolean pipelines = !view.pipelinesOf(group.stream()).isEmpty() || hasHadPipelines(id);
        return pipelines ? UserData.LOG_AND_STATE : UserData.NONE;
    }

    private boolean hasHadPipelines(long id) {
        boolean[] found = {false};
        store.forEachState(
                id,
                PIPELINES,
                (_, _) -> {
                    found[0] = true;
                    return false;
                });
        return found[0];
    }
}
