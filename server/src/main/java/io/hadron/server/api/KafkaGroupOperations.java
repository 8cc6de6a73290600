package io.hadron.server.api;

import io.hadron.proto.wire.KafkaGroupListRequest;
import io.hadron.proto.wire.KafkaGroupPage;
import io.hadron.proto.wire.KafkaGroupRequest;
import io.hadron.proto.wire.KafkaGroupState;
import io.hadron.proto.wire.KafkaNodeRequest;
import io.hadron.proto.wire.KafkaNodeResponse;
import io.hadron.server.api.Operation.Unary;
import io.hadron.server.api.access.KafkaGroupNeeds;
import io.hadron.server.api.access.Needs;
import io.hadron.server.api.access.Right;

/** The operations behind {@code hadron group} for the groups of Kafka's clients. */
public final class KafkaGroupOperations {
    static final Table TABLE = new Table();

    public static final Unary<KafkaGroupListRequest, KafkaGroupPage> KAFKA_GROUP_LIST =
            TABLE.blocking(
                    "KAFKA_GROUP_LIST",
                    KafkaGroupListRequest.parser(),
                    _ -> Needs.FILTERED_LIST,
                    (node, call) -> node.kafkaGroups.answers.list(call.request(), call.guard()));

    public static final Unary<KafkaGroupRequest, KafkaGroupState> KAFKA_GROUP_DESCRIBE =
            TABLE.blocking(
                    "KAFKA_GROUP_DESCRIBE",
                    KafkaGroupRequest.parser(),
                    request -> KafkaGroupNeeds.view(request.getId()),
                    (node, call) ->
                            node.kafkaGroups.answers.describe(call.request(), call.guard()));

    public static final Unary<KafkaGroupRequest, KafkaGroupState> KAFKA_GROUP_SEEK =
            TABLE.blocking(
                    "KAFKA_GROUP_SEEK",
                    KafkaGroupRequest.parser(),
                    request -> KafkaGroupNeeds.manage(request.getId()),
                    (node, call) -> node.kafkaGroups.answers.seek(call.request(), call.guard()));

    public static final Unary<KafkaGroupRequest, KafkaGroupState> KAFKA_GROUP_DELETE =
            TABLE.blocking(
                    "KAFKA_GROUP_DELETE",
                    KafkaGroupRequest.parser(),
                    request -> KafkaGroupNeeds.manage(request.getId()),
                    (node, call) -> node.kafkaGroups.answers.delete(call.request().getId()));

    public static final Unary<KafkaNodeRequest, KafkaNodeResponse> KAFKA_GROUP_NODE =
            TABLE.blocking(
                    "KAFKA_GROUP_NODE",
                    KafkaNodeRequest.parser(),
                    _ -> Needs.cluster(Right.NODE),
                    (node, call) -> node.kafkaGroups.nodes.answer(call.request()));

    private KafkaGroupOperations() {}
}
