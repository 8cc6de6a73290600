package io.hadron.client.internal.admin;

import io.hadron.client.Fault;
import io.hadron.client.HadronException;
import io.hadron.client.admin.Change;
import io.hadron.client.admin.ChangeResult;
import io.hadron.client.admin.ChangeSet;
import io.hadron.client.admin.LeftoverPolicy;
import io.hadron.client.admin.ObjectDescription;
import io.hadron.client.admin.ObjectInfo;
import io.hadron.client.admin.ObjectRef;
import io.hadron.client.internal.cluster.Lane;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.ChangeRequest;
import io.hadron.proto.wire.ChangeResponse;
import io.hadron.proto.wire.DeleteRequest;
import io.hadron.proto.wire.DescribeRequest;
import io.hadron.proto.wire.DescribeResponse;
import io.hadron.proto.wire.GetRequest;
import io.hadron.proto.wire.GetResponse;
import io.hadron.proto.wire.PartitionStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Changes and describes the objects of the schema. */
final class SchemaCalls {
    /** A logger of its own, so that a program that shows the warnings itself can turn it off. */
    private static final Logger APPLY_LOG = LoggerFactory.getLogger("io.hadron.client.apply");

    /** How long {@link #describe} waits for partitions without a leader. */
    private static final Duration PARTIAL_AFTER = Duration.ofSeconds(3);

    private final Lane lane;
    private final BlockingCalls calls;

    SchemaCalls(Lane lane) {
        this.lane = lane;
        this.calls = new BlockingCalls(lane);
    }

    ChangeResult change(Method method, ChangeSet changes, LeftoverPolicy leftovers) {
        if (leftovers != LeftoverPolicy.REFUSE && changes.branch().isEmpty()) {
            throw new IllegalArgumentException(leftovers + " needs a change set with a branch");
        }
        ChangeRequest request =
                FromWire.request(changes).toBuilder()
                        .setKeep(leftovers == LeftoverPolicy.KEEP)
                        .build();
        return FromWire.result(
                calls.call(
                        method,
                        leftovers == LeftoverPolicy.PRUNE ? pruning(request) : request,
                        ChangeResponse.parser()));
    }

    /** Names each deletion, so that the node authorizes and audits it. A retry deletes no more. */
    private ChangeRequest pruning(ChangeRequest request) {
        ChangeResponse plan = calls.call(Method.PLAN, request, ChangeResponse.parser());
        if (!plan.hasLeftovers()) {
            throw HadronException.of(
                    Fault.of(ErrorCode.NOT_AVAILABLE_YET, "pruning needs feature level 20")
                            .withAdvice("Upgrade all nodes, then run: hadron cluster upgrade"));
        }
        return request.toBuilder().addAllDeletes(plan.getLeftovers().getObjectsList()).build();
    }

    ChangeResult apply(ChangeSet changes, LeftoverPolicy leftovers) {
        ChangeResult result = change(Method.APPLY, changes, leftovers);
        for (Change change : result.changes()) {
            change.warnings().forEach(text -> APPLY_LOG.warn("{}: {}", change.object(), text));
        }
        return result;
    }

    ChangeResult delete(List<ObjectRef> objects, boolean allowDataLoss, boolean takeOver) {
        DeleteRequest.Builder request =
                DeleteRequest.newBuilder()
                        .setAllowDataLoss(allowDataLoss)
                        .setTakeOver(takeOver)
                        .setRequestId(UUID.randomUUID().toString());
        objects.forEach(object -> request.addObjects(FromWire.wire(object)));
        return FromWire.result(calls.call(Method.DELETE, request.build(), ChangeResponse.parser()));
    }

    List<ObjectInfo> get(String kind, String namespace, String name) {
        GetRequest request =
                GetRequest.newBuilder().setKind(kind).setNamespace(namespace).setName(name).build();
        return calls.call(Method.GET, request, GetResponse.parser()).getObjectsList().stream()
                .map(FromWire::object)
                .toList();
    }

    ObjectDescription describe(ObjectRef object) {
        DescribeRequest request =
                DescribeRequest.newBuilder().setObject(FromWire.wire(object)).build();
        DescribeResponse first = calls.call(Method.DESCRIBE, request, DescribeResponse.parser());
        if (first.getPartitionsCount() == 0) {
            return description(first, List.of());
        }
        EachLeader leaders =
                new EachLeader(
                        lane, List.of(object.namespace() + "/" + object.name()), PARTIAL_AFTER);
        List<DescribeResponse> all = new ArrayList<>();
        try {
            all.addAll(
                    calls.await(() ->
                            leaders.ask(
                                    new EachLeader.Question<>(
                                            Method.DESCRIBE,
                                            request,
                                            DescribeResponse.parser(),
                                            answers -> answers))));
        } catch (HadronException.Unavailable e) {
            // Without the leaders, return the state that the first node knows.
            all.add(first);
        }
        return description(first, all);
    }

    List<Integer> dormantPartitions(ObjectRef stream) {
        DescribeRequest request =
                DescribeRequest.newBuilder().setObject(FromWire.wire(stream)).build();
        return calls
                .call(Method.DESCRIBE, request, DescribeResponse.parser())
                .getPartitionsList()
                .stream()
                .filter(PartitionStatus::getDormant)
                .map(PartitionStatus::getIndex)
                .toList();
    }

    private static ObjectDescription description(
            DescribeResponse first, List<DescribeResponse> answers) {
        Map<Integer, PartitionStatus> partitions = new TreeMap<>();
        first.getPartitionsList().forEach(p -> partitions.put(p.getIndex(), p));
        for (DescribeResponse answer : answers) {
            for (PartitionStatus partition : answer.getPartitionsList()) {
                if (partition.getServing()) {
                    partitions.put(partition.getIndex(), partition);
                }
            }
        }
        return new ObjectDescription(
                FromWire.object(first.getObject()),
                partitions.values().stream().map(FromWire::partition).toList());
    }
}
