package io.hadron.server.api.progress;

import io.hadron.proto.wire.ProgressFindRequest;
import io.hadron.proto.wire.ProgressFindResponse;
import io.hadron.proto.wire.ProgressInstall;
import io.hadron.proto.wire.ProgressInstallRequest;
import io.hadron.proto.wire.ProgressInstallResponse;
import io.hadron.proto.wire.ProgressOwner;
import io.hadron.proto.wire.ProgressReadRequest;
import io.hadron.proto.wire.ProgressReadResponse;
import io.hadron.server.api.NodeParts;
import io.hadron.server.api.Operation.Unary;
import io.hadron.server.api.Table;
import io.hadron.server.api.access.KafkaGroupNeeds;
import io.hadron.server.api.access.Needs;
import io.hadron.server.api.access.Right;
import io.hadron.server.api.kafkagroup.KafkaGroupHost;
import io.hadron.server.api.kafkagroup.KafkaGroupNodes;
import java.util.stream.Stream;

/** The operations with which links and backups copy progress. */
public final class ProgressOperations {
    public static final Table<ProgressOperations> TABLE = Table.building(ProgressOperations::new);

    public static final Unary<ProgressFindRequest, ProgressFindResponse> PROGRESS_FIND =
            TABLE.row("PROGRESS_FIND", ProgressFindRequest.parser())
                    .needs(request ->
                            Needs.each(
                                    request.getStreamsList(),
                                    name -> Needs.stream(Right.VIEW, name)))
                    .unaudited()
                    .blocking((node, call) -> node.reads.find(call.request(), call.guard()));

    public static final Unary<ProgressReadRequest, ProgressReadResponse> PROGRESS_READ =
            TABLE.row("PROGRESS_READ", ProgressReadRequest.parser())
                    .needs(request ->
                            Needs.each(
                                    request.getPartitionsList(),
                                    asked -> Needs.partition(Right.VIEW, asked.getGroup())))
                    .unaudited()
                    .blocking((node, call) -> node.reads.read(call.request(), call.guard()));

    public static final Unary<ProgressInstallRequest, ProgressInstallResponse> PROGRESS_INSTALL =
            TABLE.row("PROGRESS_INSTALL", ProgressInstallRequest.parser())
                    .needs(request ->
                            new Needs.All(
                                    request.getInstallsList().stream()
                                            .flatMap(ProgressOperations::needs)
                                            .distinct()
                                            .toList()))
                    .blocking((node, call) -> node.installs.restore(call.request()));

    private final ProgressReads reads;
    final ProgressInstalls installs;

    private ProgressOperations(NodeParts parts) {
        KafkaGroupNodes kafka = KafkaGroupHost.of(parts.api()).nodes();
        reads = new ProgressReads(parts.lookup(), parts.fresh(), kafka);
        installs =
                new ProgressInstalls(
                        parts.lookup(), kafka, parts.api().systemStreams(), parts.commands());
    }

    private static Stream<Needs> needs(ProgressInstall install) {
        Needs stream = Needs.partition(Right.MANAGE, install.getGroup());
        return install.getEntry().getOwner() == ProgressOwner.OWNER_KAFKA_GROUP
                ? Stream.of(stream, KafkaGroupNeeds.manage(install.getEntry().getName()))
                : Stream.of(stream);
    }
}
