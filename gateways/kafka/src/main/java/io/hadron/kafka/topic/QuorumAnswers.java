package io.hadron.kafka.topic;

import io.hadron.core.cluster.controller.ControllerMember;
import io.hadron.kafka.api.Exchange;
import io.hadron.server.api.Catalog;
import io.hadron.server.api.NodeFacts;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.DescribeQuorumRequestData;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeQuorumRequest;
import org.apache.kafka.common.requests.DescribeQuorumResponse;

/**
 * Answers DescribeQuorum with the members of the cluster controller. Offsets are versions of the
 * metadata, and the epoch is always 0. Blocks.
 */
final class QuorumAnswers {
    private static final String LOG = "__cluster_metadata";

    private QuorumAnswers() {}

    static void describe(Exchange<DescribeQuorumRequest> exchange) throws InterruptedException {
        Catalog catalog = new Catalog(exchange.door());
        Refusals.requireClusterView(catalog);
        DescribeQuorumRequestData request = exchange.request().data();
        if (!request.equals(DescribeQuorumRequest.singletonRequest(new TopicPartition(LOG, 0)))) {
            exchange.answer(
                    new DescribeQuorumResponse(
                            DescribeQuorumRequest.getPartitionLevelErrorResponse(
                                    request, Errors.UNKNOWN_TOPIC_OR_PARTITION)));
            return;
        }
        if (!catalog.catchUpOnce()) {
            throw Errors.REQUEST_TIMED_OUT.exception();
        }
        long end = catalog.view().version();
        var log =
                new DescribeQuorumResponseData.PartitionData()
                        .setLeaderId(-1)
                        .setHighWatermark(end);
        for (ControllerMember member : NodeFacts.of(exchange.door()).controllerMembers()) {
            var replica =
                    new DescribeQuorumResponseData.ReplicaState()
                            .setReplicaId(member.node().value())
                            .setLogEndOffset(
                                    member.lag() < 0 ? -1 : Math.max(0, end - member.lag()));
            boolean votes = member.role() == ControllerMember.MemberRole.VOTER;
            (votes ? log.currentVoters() : log.observers()).add(replica);
            if (member.leader()) {
                log.setLeaderId(member.node().value());
            }
        }
        var topic =
                new DescribeQuorumResponseData.TopicData()
                        .setTopicName(LOG)
                        .setPartitions(List.of(log));
        exchange.answer(
                new DescribeQuorumResponse(
                        new DescribeQuorumResponseData().setTopics(List.of(topic))));
    }
}
