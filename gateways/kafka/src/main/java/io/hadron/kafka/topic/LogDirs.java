package io.hadron.kafka.topic;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.kafka.api.Exchange;
import io.hadron.server.api.Catalog;
import io.hadron.server.api.NodeFacts;
import io.hadron.server.api.access.Right;
import io.hadron.server.api.calls.RequestFailure;
import io.hadron.server.kafka.KafkaHost;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.kafka.common.message.AlterReplicaLogDirsResponseData;
import org.apache.kafka.common.message.AlterReplicaLogDirsResponseData.AlterReplicaLogDirPartitionResult;
import org.apache.kafka.common.message.AlterReplicaLogDirsResponseData.AlterReplicaLogDirTopicResult;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsPartition;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsResult;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsTopic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AlterReplicaLogDirsRequest;
import org.apache.kafka.common.requests.AlterReplicaLogDirsResponse;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.requests.DescribeLogDirsRequest;
import org.apache.kafka.common.requests.DescribeLogDirsResponse;

/** Answers DescribeLogDirs and AlterReplicaLogDirs. A node has one directory. Blocks. */
record LogDirs(KafkaHost host) {
    /** Bounds the time for which a shard reads sizes. */
    private static final int SIZES_PER_CALL = 1_000;

    void describe(Exchange<DescribeLogDirsRequest> exchange) throws InterruptedException {
        Catalog catalog = new Catalog(exchange.door());
        Refusals.requireClusterView(catalog);
        catalog.catchUpBriefly();
        var result = new DescribeLogDirsResult().setLogDir(directory());
        try {
            result.setTopics(sizes(exchange, catalog));
            FileStore disk = Files.getFileStore(host.config().node().data());
            result.setTotalBytes(disk.getTotalSpace()).setUsableBytes(disk.getUsableSpace());
        } catch (RequestFailure _) {
            result.setErrorCode(Errors.REQUEST_TIMED_OUT.code());
        } catch (IOException _) {
            result.setErrorCode(Errors.KAFKA_STORAGE_ERROR.code());
        }
        exchange.answer(
                new DescribeLogDirsResponse(
                        new DescribeLogDirsResponseData().setResults(List.of(result))));
    }

    private List<DescribeLogDirsTopic> sizes(
            Exchange<DescribeLogDirsRequest> exchange, Catalog catalog)
            throws RequestFailure, InterruptedException {
        MetadataView view = catalog.view();
        Map<ObjectId, DescribeLogDirsTopic> topics = new LinkedHashMap<>();
        List<ControlGroup> held = new ArrayList<>();
        for (StreamInfo stream : Topics.visible(catalog, view).toList()) {
            if (held.addAll(
                    asked(exchange.request(), view, stream)
                            .filter(group -> group.isHeldBy(host.self()))
                            .toList())) {
                topics.put(stream.id(), new DescribeLogDirsTopic().setName(Topics.name(stream)));
            }
        }
        for (int from = 0; from < held.size(); from += SIZES_PER_CALL) {
            List<ControlGroup> groups =
                    held.subList(from, Math.min(held.size(), from + SIZES_PER_CALL));
            var sizes = NodeFacts.of(exchange.door()).storedBytes(groups).iterator();
            for (ControlGroup group : groups) {
                Objects.requireNonNull(topics.get(group.stream()))
                        .partitions()
                        .add(
                                new DescribeLogDirsPartition()
                                        .setPartitionIndex(group.partition())
                                        .setPartitionSize(sizes.next()));
            }
        }
        return List.copyOf(topics.values());
    }

    private static Stream<ControlGroup> asked(
            DescribeLogDirsRequest request, MetadataView view, StreamInfo stream) {
        if (request.isAllTopicPartitions()) {
            return view.controlGroupsOf(ControlGroupKind.SPC, stream.id()).stream();
        }
        return request.data().topics().findAll(Topics.name(stream)).stream()
                .flatMap(topic -> topic.partitions().stream())
                .distinct()
                .flatMap(index -> Stream.ofNullable(Topics.partition(view, stream, index)));
    }

    /** Succeeds for a replica that is in the named directory already. */
    void alter(Exchange<AlterReplicaLogDirsRequest> exchange) throws InterruptedException {
        Catalog catalog = new Catalog(exchange.door());
        Refusals.requireClusterView(catalog);
        catalog.catchUpBriefly();
        MetadataView view = catalog.view();
        var response = new AlterReplicaLogDirsResponseData();
        for (var target : exchange.request().data().dirs()) {
            for (var topic : target.topics()) {
                ApiError refusal =
                        target.path().equals(directory())
                                ? Refusals.onTopic(catalog, "METADATA", Right.VIEW, topic.name())
                                : new ApiError(Errors.LOG_DIR_NOT_FOUND);
                StreamInfo stream = Topics.find(view, topic.name());
                var result = new AlterReplicaLogDirTopicResult().setTopicName(topic.name());
                for (int index : topic.partitions()) {
                    ControlGroup group =
                            stream == null ? null : Topics.partition(view, stream, index);
                    boolean here = group != null && group.isHeldBy(host.self());
                    Errors error =
                            here || refusal.isFailure()
                                    ? refusal.error()
                                    : Errors.REPLICA_NOT_AVAILABLE;
                    result.partitions()
                            .add(
                                    new AlterReplicaLogDirPartitionResult()
                                            .setPartitionIndex(index)
                                            .setErrorCode(error.code()));
                }
                response.results().add(result);
            }
        }
        exchange.answer(new AlterReplicaLogDirsResponse(response));
    }

    private String directory() {
        return host.config().node().data().toAbsolutePath().toString();
    }
}
