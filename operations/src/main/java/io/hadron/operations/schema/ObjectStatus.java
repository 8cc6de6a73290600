package io.hadron.operations.schema;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.hadron.operations.connector.AccountStatus;
import io.hadron.operations.connector.ConnectorRow;
import io.hadron.operations.group.GroupDetails;
import io.hadron.operations.job.JobRow;
import io.hadron.operations.pipeline.PipelineStatus;
import java.util.List;

/** The state of an object. Its form depends on the kind of the object. */
public sealed interface ObjectStatus
        permits NamespaceStatus,
                StreamStatus,
                ZonedScheduleStatus,
                ObjectStatus.OfGroup,
                ObjectStatus.OfPipeline,
                ObjectStatus.OfConnector,
                ObjectStatus.OfJob,
                ObjectStatus.OfAccount,
                ObjectStatus.OfPlugin,
                ObjectStatus.Empty {
    /** The state of a group. */
    record OfGroup(@JsonUnwrapped GroupDetails group) implements ObjectStatus {}

    /** The state of a pipeline. */
    record OfPipeline(@JsonUnwrapped PipelineStatus pipeline) implements ObjectStatus {}

    /**
     * The state of a connector.
     *
     * @param owned the objects that Hadron keeps for it, and deletes with it
     */
    record OfConnector(@JsonUnwrapped ConnectorRow connector, List<String> owned)
            implements ObjectStatus {}

    /**
     * The state of a job.
     *
     * @param owned the objects that Hadron keeps for it, and deletes with it
     */
    record OfJob(@JsonUnwrapped JobRow job, List<String> owned) implements ObjectStatus {}

    /**
     * The state of an account.
     *
     * @param owned the objects that Hadron keeps for it, and deletes with it
     */
    record OfAccount(@JsonUnwrapped AccountStatus account, List<String> owned)
            implements ObjectStatus {}

    /**
     * The state of a plugin.
     *
     * @param owned the objects that Hadron keeps for it, and deletes with it
     */
    record OfPlugin(List<String> owned) implements ObjectStatus {}

    /** The state of an object that has only its document, such as a role. */
    record Empty() implements ObjectStatus {}
}
