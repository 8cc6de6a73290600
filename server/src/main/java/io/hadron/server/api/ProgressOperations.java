package io.hadron.server.api;

import io.hadron.proto.wire.ProgressFindRequest;
import io.hadron.proto.wire.ProgressFindResponse;
import io.hadron.proto.wire.ProgressInstall;
import io.hadron.proto.wire.ProgressInstallRequest;
import io.hadron.proto.wire.ProgressInstallResponse;
import io.hadron.proto.wire.ProgressOwner;
import io.hadron.proto.wire.ProgressReadRequest;
import io.hadron.proto.wire.ProgressReadResponse;
import io.hadron.server.api.Operation.Unary;
import io.hadron.server.api.access.KafkaGroupNeeds;
import io.hadron.server.api.access.Needs;
import io.hadron.server.api.access.Right;
import java.util.stream.Stream;

/** The operations with which links and backups copy progress. */
public final class ProgressOperations {
    static final Table TABLE = new Table();

    public static final Unary<ProgressFindRequest, ProgressFindResponse> PROGRESS_FIND =
            TABLE.blocking(
                    "PROGRESS_FIND",
                    ProgressFindRequest.parser(),
                    request ->
                            Needs.each(
                                    request.getStreamsList(),
                                    name -> Needs.stream(Right.VIEW, name)),
                    (node, call) -> node.progressReads.find(call.request(), call.guard()));

    public static final Unary<ProgressReadRequest, ProgressReadResponse> PROGRESS_READ =
            TABLE.blocking(
                    "PROGRESS_READ",
                    ProgressReadRequest.parser(),
                    request ->
                            Needs.each(
                                    request.getPartitionsList(),
                                    asked -> Needs.partition(Right.VIEW, asked.getGroup())),
                    (node, call) -> node.progressReads.read(call.request(), call.guard()));

    public static final Unary<ProgressInstallRequest, ProgressInstallResponse> PROGRESS_INSTALL =
            TABLE.blocking(
                    "PROGRESS_INSTALL",
                    ProgressInstallRequest.parser(),
                    request ->
                            new Needs.All(
                                    request.getInstallsList().stream()
                                            .flatMap(ProgressOperations::needs)
                                            .distinct()
                                            .toList()),
                    (node, call) -> node.progressInstalls.restore(call.request()));

    private ProgressOperations() {}

    private static Stream<Needs> needs(ProgressInstall install) {
        Needs stream = Needs.partition(Right.MANAGE, install.getGroup());
        return install.getEntry().getOwner() == ProgressOwner.OWNER_KAFKA_GROUP
                ? Stream.of(stream, KafkaGroupNeeds.manage(install.getEntry().getName()))
                : Stream.of(stream);
    }
}
