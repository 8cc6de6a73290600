package io.hadron.server.api.kafkagroup;

import io.hadron.proto.wire.KafkaGroupListRequest;
import io.hadron.proto.wire.KafkaGroupPage;
import io.hadron.proto.wire.KafkaGroupRequest;
import io.hadron.proto.wire.KafkaGroupState;
import io.hadron.proto.wire.KafkaNodeRequest;
import io.hadron.proto.wire.KafkaNodeResponse;
import io.hadron.server.api.AuditSubject;
import io.hadron.server.api.Operation.Unary;
import io.hadron.server.api.Table;
import io.hadron.server.api.access.KafkaGroupNeeds;
import io.hadron.server.api.access.Needs;
import io.hadron.server.api.access.Right;

/** The operations behind {@code hadron group} for the groups of Kafka's clients. */
public final class KafkaGroupOperations {
    public static final Table<KafkaGroupHost> TABLE = Table.building(KafkaGroupHost::new);

    public static final Unary<KafkaGroupListRequest, KafkaGroupPage> KAFKA_GROUP_LIST =
            TABLE.row("KAFKA_GROUP_LIST", KafkaGroupListRequest.parser())
                    .needs(Needs.FILTERED_LIST)
                    .unaudited()
                    .blocking((node, call) -> node.answers.list(call.request(), call.guard()));

    public static final Unary<KafkaGroupRequest, KafkaGroupState> KAFKA_GROUP_DESCRIBE =
            TABLE.row("KAFKA_GROUP_DESCRIBE", KafkaGroupRequest.parser())
                    .needs(request -> KafkaGroupNeeds.view(request.getId()))
                    .unaudited()
                    .subject((asked, _) -> subject(asked))
                    .blocking((node, call) -> node.answers.describe(call.request(), call.guard()));

    public static final Unary<KafkaGroupRequest, KafkaGroupState> KAFKA_GROUP_SEEK =
            TABLE.row("KAFKA_GROUP_SEEK", KafkaGroupRequest.parser())
                    .needs(request -> KafkaGroupNeeds.manage(request.getId()))
                    .subject((asked, _) -> subject(asked))
                    .blocking((node, call) -> node.answers.seek(call.request(), call.guard()));

    public static final Unary<KafkaGroupRequest, KafkaGroupState> KAFKA_GROUP_DELETE =
            TABLE.row("KAFKA_GROUP_DELETE", KafkaGroupRequest.parser())
                    .needs(request -> KafkaGroupNeeds.manage(request.getId()))
                    .subject((asked, _) -> subject(asked))
                    .blocking((node, call) -> node.answers.delete(call.request().getId()));

    public static final Unary<KafkaNodeRequest, KafkaNodeResponse> KAFKA_GROUP_NODE =
            TABLE.row("KAFKA_GROUP_NODE", KafkaNodeRequest.parser())
                    .needs(Needs.cluster(Right.NODE))
                    .unaudited() // the node that the client has asked records the change
                    .fromMembers()
                    .blocking((node, call) -> node.nodes().answer(call.request()));

    private KafkaGroupOperations() {}

    private static AuditSubject subject(KafkaGroupRequest group) {
        return AuditSubject.of(KafkaGroupNeeds.subject(group.getId()), move(group));
    }

    private static String move(KafkaGroupRequest seek) {
        return (seek.getStream().isEmpty() ? "" : seek.getStream() + ", ")
                + (seek.hasPartition() ? "partition " + seek.getPartition() + ", " : "")
                + (seek.hasStart() ? "to " + AuditSubject.start(seek.getStart()) : "");
    }
}
