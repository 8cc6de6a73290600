package io.hadron.server.api;

import io.hadron.proto.wire.EndsRequest;
import io.hadron.proto.wire.EndsResponse;
import io.hadron.proto.wire.HoldRequest;
import io.hadron.proto.wire.HoldResponse;
import io.hadron.proto.wire.SurveyRequest;
import io.hadron.proto.wire.SurveyResponse;
import io.hadron.server.api.Operation.Unary;
import io.hadron.server.api.access.Needs;
import io.hadron.server.api.access.Right;

/** The operations with which {@code hadron backup run} finds its cut. */
final class BackupOperations {
    static final Table TABLE = new Table();

    /**
     * A hold delays every transaction. The right also shows every object, so no backup silently
     * lacks one.
     */
    private static final Needs OPERATE = Needs.cluster(Right.CLUSTER_OPERATE);

    static final Unary<SurveyRequest, SurveyResponse> BACKUP_SURVEY =
            TABLE.blocking(
                    "BACKUP_SURVEY",
                    SurveyRequest.parser(),
                    _ -> OPERATE,
                    (node, call) -> node.backups.survey(call.request(), call.guard()));
    static final Unary<HoldRequest, HoldResponse> BACKUP_HOLD =
            TABLE.blocking(
                    "BACKUP_HOLD",
                    HoldRequest.parser(),
                    _ -> OPERATE,
                    (node, call) -> node.backups.hold(call.request()));
    static final Unary<HoldRequest, HoldResponse> BACKUP_RELEASE =
            TABLE.blocking(
                    "BACKUP_RELEASE",
                    HoldRequest.parser(),
                    _ -> OPERATE,
                    (node, call) -> node.backups.release(call.request()));
    static final Unary<EndsRequest, EndsResponse> BACKUP_ENDS =
            TABLE.blocking(
                    "BACKUP_ENDS",
                    EndsRequest.parser(),
                    _ -> OPERATE,
                    (node, call) -> node.backups.ends(call.request()));

    private BackupOperations() {}
}
