package io.hadron.kafka.share;

import io.hadron.kafka.api.Exchange;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData.PartitionData;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData.ShareAcknowledgeTopicResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.requests.ShareAcknowledgeRequest;
import org.apache.kafka.common.requests.ShareAcknowledgeResponse;

/** Answers ShareAcknowledge when its settlements are durable. Event loop. */
final class ShareAcknowledge {
    private ShareAcknowledge() {}

    static void handle(Exchange<ShareAcknowledgeRequest> exchange) {
        ShareAcknowledgeRequestData request = exchange.request().data();
        if (request.shareSessionEpoch() == ShareSessions.OPENING) {
            throw Errors.INVALID_SHARE_SESSION_EPOCH.exception();
        }
        ShareSession session =
                ShareSessions.enter(
                        exchange,
                        request.groupId(),
                        request.memberId(),
                        request.shareSessionEpoch());
        var response =
                new ShareAcknowledgeResponseData().setAcquisitionLockTimeoutMs(session.lockMs());
        List<CompletableFuture<?>> steps = new ArrayList<>();
        for (var topic : request.topics()) {
            var results = new ShareAcknowledgeTopicResponse().setTopicId(topic.topicId());
            response.responses().add(results);
            for (var partition : topic.partitions()) {
                PartitionData result =
                        new PartitionData().setPartitionIndex(partition.partitionIndex());
                results.partitions().add(result);
                List<Acknowledgement> batches =
                        partition.acknowledgementBatches().stream()
                                .map(ShareAcknowledge::read)
                                .toList();
                if (!batches.isEmpty()) {
                    PartitionId id = new PartitionId(topic.topicId(), partition.partitionIndex());
                    steps.add(
                            session.acknowledge(id, batches, request.isRenewAck())
                                    .thenAccept(error -> note(result, error)));
                }
            }
        }
        Runnable send =
                () -> {
                    session.finish(request.shareSessionEpoch());
                    exchange.answer(new ShareAcknowledgeResponse(response));
                };
        var _ =
                CompletableFuture.allOf(steps.toArray(CompletableFuture<?>[]::new))
                        .thenRun(send)
                        .exceptionally(defect -> {
                            exchange.fail(defect);
                            return null;
                        });
    }

    private static Acknowledgement read(ShareAcknowledgeRequestData.AcknowledgementBatch batch) {
        return new Acknowledgement(
                batch.firstOffset(), batch.lastOffset(), batch.acknowledgeTypes());
    }

    /** Names no other leader: locks end with their term, so nobody else could take the request. */
    private static void note(PartitionData result, ApiError error) {
        if (error.isFailure()) {
            result.setErrorCode(error.error().code()).setErrorMessage(error.message());
            result.currentLeader().setLeaderId(-1).setLeaderEpoch(-1);
        }
    }
}
