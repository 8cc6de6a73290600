package io.hadron.server.api.backup;

import io.hadron.proto.wire.AccessExportRequest;
import io.hadron.proto.wire.AccessExportResponse;
import io.hadron.proto.wire.AccessInstallResponse;
import io.hadron.proto.wire.EndsRequest;
import io.hadron.proto.wire.EndsResponse;
import io.hadron.proto.wire.HoldRequest;
import io.hadron.proto.wire.HoldResponse;
import io.hadron.proto.wire.SavedCredential;
import io.hadron.proto.wire.StateExportRequest;
import io.hadron.proto.wire.StateExportResponse;
import io.hadron.proto.wire.StateInstallRequest;
import io.hadron.proto.wire.StateInstallResponse;
import io.hadron.proto.wire.StateQuestion;
import io.hadron.proto.wire.StateStep;
import io.hadron.proto.wire.SurveyRequest;
import io.hadron.proto.wire.SurveyResponse;
import io.hadron.server.api.AuditSubject;
import io.hadron.server.api.NodeParts;
import io.hadron.server.api.Operation.Unary;
import io.hadron.server.api.Table;
import io.hadron.server.api.access.Needs;
import io.hadron.server.api.access.Right;

/** The operations of backups and restores. Links export the state of pipelines too. */
public final class BackupOperations {
    public static final Table<BackupOperations> TABLE = Table.building(BackupOperations::new);

    /**
     * A hold delays every transaction. The right also shows every object, so no backup silently
     * lacks one.
     */
    private static final Needs OPERATE = Needs.cluster(Right.CLUSTER_OPERATE);

    private static final Needs ADMIN = Needs.cluster(Right.CLUSTER_ADMIN);

    static final Unary<SurveyRequest, SurveyResponse> BACKUP_SURVEY =
            TABLE.row("BACKUP_SURVEY", SurveyRequest.parser())
                    .needs(OPERATE)
                    .unaudited() // the hold records the backup
                    .blocking((node, call) -> node.backups.survey(call.request(), call.guard()));

    static final Unary<HoldRequest, HoldResponse> BACKUP_HOLD =
            TABLE.row("BACKUP_HOLD", HoldRequest.parser())
                    .needs(OPERATE)
                    .blocking((node, call) -> node.backups.hold(call.request()));

    static final Unary<HoldRequest, HoldResponse> BACKUP_RELEASE =
            TABLE.row("BACKUP_RELEASE", HoldRequest.parser())
                    .needs(OPERATE)
                    .unaudited() // the hold records the backup
                    .blocking((node, call) -> node.backups.release(call.request()));

    static final Unary<EndsRequest, EndsResponse> BACKUP_ENDS =
            TABLE.row("BACKUP_ENDS", EndsRequest.parser())
                    .needs(OPERATE)
                    .unaudited() // the hold records the backup
                    .blocking((node, call) -> node.backups.ends(call.request()));

    /** {@link PipelineStates} also checks the rights on the pipeline, and on its outputs. */
    static final Unary<StateExportRequest, StateExportResponse> STATE_EXPORT =
            TABLE.row("STATE_EXPORT", StateExportRequest.parser())
                    .needs(request ->
                            Needs.each(request.getQuestionsList(), BackupOperations::needs))
                    .auditedAsRead()
                    .blocking((node, call) ->
                            node.pipelineStates.export(call.request(), call.guard()));

    /** A state has revisions and outputs, which may name any stream. */
    static final Unary<StateInstallRequest, StateInstallResponse> STATE_INSTALL =
            TABLE.row("STATE_INSTALL", StateInstallRequest.parser())
                    .needs(ADMIN)
                    .unaudited() // creation and promotion of the mirrors record a restore
                    .blocking((node, call) -> node.pipelineStates.restore(call.request()));

    static final Unary<AccessExportRequest, AccessExportResponse> ACCESS_EXPORT =
            TABLE.row("ACCESS_EXPORT", AccessExportRequest.parser())
                    .needs(ADMIN)
                    .detail((asked, _) ->
                            "hashes of " + (asked.getUsers() ? "passwords" : "tokens"))
                    .blocking((node, call) -> node.accessCopies.export(call.request()));

    static final Unary<SavedCredential, AccessInstallResponse> ACCESS_INSTALL =
            TABLE.row("ACCESS_INSTALL", SavedCredential.parser())
                    .needs(ADMIN)
                    .subject((saved, _) -> subject(saved))
                    .blocking((node, call) ->
                            node.accessCopies.install(
                                    call.request(), call.caller().identity().id()));

    private final BackupAnswers backups;
    final PipelineStates pipelineStates;
    private final AccessCopies accessCopies;

    private BackupOperations(NodeParts parts) {
        backups = new BackupAnswers(parts);
        pipelineStates = new PipelineStates(parts.lookup(), parts.fresh());
        accessCopies = new AccessCopies(parts.auth(), parts.accessChanges());
    }

    /** A hold delays the outputs of all pipelines on the partition. */
    private static Needs needs(StateQuestion question) {
        Needs input = Needs.partition(Right.CONSUME, question.getGroup());
        return question.getStep() == StateStep.STATE_HOLD ? input.and(OPERATE) : input;
    }

    private static AuditSubject subject(SavedCredential saved) {
        return AuditSubject.withRoles(
                (saved.hasPasswordHash() ? "User/" : "Token/") + saved.getName(),
                saved.getRolesList());
    }
}
