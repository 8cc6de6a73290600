package io.hadron.links;

import io.hadron.control.session.Failures;
import io.hadron.control.session.Reply;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeInfo;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.KafkaNodeRequest;
import io.hadron.proto.wire.KafkaNodeResponse;
import io.hadron.server.api.ApiConnection;
import io.hadron.server.api.Input;
import io.hadron.server.api.kafkagroup.KafkaGroupOperations;
import io.hadron.server.api.link.LinkAccess;
import io.hadron.server.link.LinkHost;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Asks the nodes of this cluster about the Kafka groups that they coordinate. */
record GroupCalls(LinkHost host, ApiConnection door) {
    private static final long PATIENCE_SECONDS = 3;
    private static final KafkaNodeResponse NO_ANSWER =
            KafkaNodeResponse.newBuilder()
                    .setFailure(Failures.of(ErrorCode.UNAVAILABLE, "the node does not answer"))
                    .build();

    MetadataView metadata() {
        return host.metadata();
    }

    /** Blocks. A failure is part of the answer. */
    KafkaNodeResponse ask(NodeId id, KafkaNodeRequest.Builder question) {
        KafkaNodeRequest request = question.build();
        CompletableFuture<KafkaNodeResponse> answer =
                id.equals(host.self()) ? own(request) : LinkThread.aside(() -> other(id, request));
        return answer.completeOnTimeout(NO_ANSWER, PATIENCE_SECONDS, TimeUnit.SECONDS).join();
    }

    private CompletableFuture<KafkaNodeResponse> own(KafkaNodeRequest request) {
        CompletableFuture<KafkaNodeResponse> answer = new CompletableFuture<>();
        Reply<KafkaNodeResponse> reply =
                Reply.of(answer::complete, _ -> answer.complete(NO_ANSWER));
        door.call(KafkaGroupOperations.KAFKA_GROUP_NODE, Input.of(request), reply);
        return answer;
    }

    private KafkaNodeResponse other(NodeId id, KafkaNodeRequest request) {
        NodeInfo node = metadata().node(id);
        if (node == null || !node.isUp()) {
            return NO_ANSWER;
        }
        try {
            return LinkAccess.of(host.api()).node().cluster().kafkaGroups(node, request);
        } catch (IOException _) {
            return NO_ANSWER;
        }
    }
}
