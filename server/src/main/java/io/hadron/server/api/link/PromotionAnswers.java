package io.hadron.server.api.link;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.MirrorCommand;
import io.hadron.core.cluster.document.AppliedChange;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.Range;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.PromoteRequest;
import io.hadron.proto.wire.PromoteResponse;
import io.hadron.proto.wire.PromotedMirror;
import io.hadron.server.api.AuditSubject;
import io.hadron.server.api.calls.RequestFailure;
import io.hadron.server.api.calls.ServingWaiter;
import io.hadron.server.api.schema.ControllerCommands;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;

/** Promotes mirrors. The caller has compared them with their source. */
final class PromotionAnswers {
    private final ControllerCommands commands;
    private final ServingWaiter serving;
    private final InstantSource time;

    PromotionAnswers(ControllerCommands commands, ServingWaiter serving, InstantSource time) {
        this.commands = commands;
        this.serving = serving;
        this.time = time;
    }

    /** Waits a moment until the new terms serve. */
    PromoteResponse promote(PromoteRequest request) throws RequestFailure, InterruptedException {
        var applied = (MetadataOutcome.ChangeSetApplied) commands.commit(command(request));
        serving.await(
                applied.changes().stream().map(AppliedChange::ref).toList(), applied.version());
        return PromoteResponse.newBuilder().setVersion(applied.version()).build();
    }

    private MirrorCommand command(PromoteRequest request) throws RequestFailure {
        try {
            Range.check("streams", request.getStreamsCount(), 1, MetadataCommand.MAX_BATCH);
            Range.check(
                    "ends",
                    request.getStreamsList().stream().mapToLong(PromotedMirror::getEndsCount).sum(),
                    0,
                    MirrorCommand.Promote.MAX_ENDS);
            List<MirrorCommand.Promoted> mirrors = new ArrayList<>();
            for (PromotedMirror mirror : request.getStreamsList()) {
                mirrors.add(
                        new MirrorCommand.Promoted(
                                new ObjectId(mirror.getId()),
                                mirror.getRevision(),
                                mirror.getEndsList()));
            }
            return new MirrorCommand.Promote(mirrors, request.getAcceptLoss(), time.millis());
        } catch (IllegalArgumentException e) {
            throw new RequestFailure(ErrorCode.INVALID_REQUEST, String.valueOf(e.getMessage()));
        }
    }

    static AuditSubject subject(PromoteRequest request, MetadataView view) {
        return new AuditSubject(
                names(request, view), request.getAcceptLoss() ? "accepts loss" : "");
    }

    private static List<String> names(PromoteRequest request, MetadataView view) {
        return request.getStreamsList().stream()
                .map(mirror ->
                        mirror.getId() < 1 ? null : view.stream(new ObjectId(mirror.getId())))
                .map(stream -> stream == null ? "Stream/?" : stream.ref().toString())
                .distinct()
                .toList();
    }
}
