package io.hadron.server.api.group;

import io.hadron.control.consumer.ConsumerController;
import io.hadron.control.node.Partitions;
import io.hadron.core.cluster.Dormancy;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.planner.Backlog;
import io.hadron.core.cluster.planner.Consequences;
import io.hadron.core.cluster.planner.OpenWork;
import io.hadron.core.cluster.planner.Plan;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeInfo;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.replication.StopReason;
import io.hadron.proto.wire.BacklogRequest;
import io.hadron.proto.wire.BacklogResponse;
import io.hadron.proto.wire.GroupPartition;
import io.hadron.proto.wire.NeededResult;
import io.hadron.proto.wire.ObjectBacklog;
import io.hadron.server.api.calls.RequestFailure;
import io.hadron.server.api.calls.ShardCalls;
import io.hadron.server.cluster.ClusterSight;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Collects the unfinished work that a plan concerns from the leaders. On virtual threads. */
public record BacklogCollector(
        NodeId self, Supplier<MetadataView> metadata, Partitions partitions, ClusterSight cluster) {
    private static final Logger LOG = LoggerFactory.getLogger(BacklogCollector.class);
    private static final Duration PLAN_PATIENCE = Duration.ofSeconds(2);

    /** Answers for the partitions that this node leads. */
    public BacklogResponse local(BacklogRequest request)
            throws RequestFailure, InterruptedException {
        List<CompletableFuture<List<ObjectBacklog>>> questions = new ArrayList<>();
        for (long stream :
                request.getStreamsList().stream().filter(id -> id > 0).distinct().toList()) {
            for (ControlGroup group :
                    metadata.get().controlGroupsOf(ControlGroupKind.SPC, new ObjectId(stream))) {
                ConsumerController consumers = partitions.consumersOf(group.id().value());
                if (consumers != null && Dormancy.contact(metadata.get(), group).equals(self)) {
                    questions.add(
                            ShardCalls.ask(
                                    consumers.partition().shard(),
                                    reply -> reply.answer(backlog(consumers, group))));
                }
            }
        }
        BacklogResponse.Builder response = BacklogResponse.newBuilder();
        ShardCalls.await(questions).forEach(response::addAllObjects);
        response.addAllObjects(
                StoredRecords.local(metadata.get(), partitions, request.getStreamsList()));
        if (request.hasHoldsOf()) {
            response.addAllHolds(new HoldSurvey(this).local(request.getHoldsOf()));
        }
        SchemaObject.GroupInfo asked =
                request.getGroup() < 1
                        ? null
                        : metadata.get().group(new ObjectId(request.getGroup()));
        if (asked != null) {
            response.mergeFrom(GroupStatusPages.page(figures(asked, -1), request));
        }
        return response.build();
    }

    /**
     * A partition whose log has lost records reports empty backlogs. Its pipelines are stuck, and
     * without an answer they could not be deleted.
     */
    private List<ObjectBacklog> backlog(ConsumerController consumers, ControlGroup partition) {
        MetadataView view = metadata.get();
        if (consumers.gaveUp() != StopReason.LOG_LOST
                || view.featureLevel() < FeatureLevel.SAFE_DEFAULTS) {
            return consumers.backlog();
        }
        ObjectId stream = consumers.partition().place().stream();
        return view.pipelinesOf(stream).stream()
                .map(pipeline ->
                        ObjectBacklog.newBuilder()
                                .setObject(pipeline.id().value())
                                .addPartitions(partition.partition())
                                .build())
                .toList();
    }

    /** Returns a group's figures on one partition, or with -1 on all that this node leads. */
    public List<GroupPartition> figures(SchemaObject.GroupInfo group, int index)
            throws RequestFailure, InterruptedException {
        GroupPartitionAnswers<GroupPartition> round =
                new GroupPartitionAnswers.Rounds(self, metadata, partitions).figures(group, index);
        // Keys are contents of records, which need another right.
        return round.answers().values().stream()
                .map(it -> it.toBuilder().clearBlockedKeys().clearDeadLetterProblem().build())
                .toList();
    }

    public Consequences consequences(MetadataView view, Plan plan) throws InterruptedException {
        // A first pass finds the streams of interest, so that each node is asked once.
        Set<ObjectId> streams = new TreeSet<>();
        Consequences blind =
                new Consequences(
                        view,
                        plan,
                        object -> {
                            streams.add(streamOf(object));
                            return sum(List.of(), 1);
                        });
        if (streams.isEmpty()) {
            return blind;
        }
        Map<Long, List<ObjectBacklog>> parts = ask(view, streams);
        return new Consequences(
                view,
                plan,
                object ->
                        sum(
                                parts.getOrDefault(object.id().value(), List.of()),
                                view.controlGroupsOf(ControlGroupKind.SPC, streamOf(object))
                                        .size()));
    }

    private static ObjectId streamOf(SchemaObject object) {
        return object instanceof SchemaObject.OnStream user ? user.streamId() : object.id();
    }

    private Map<Long, List<ObjectBacklog>> ask(MetadataView view, Set<ObjectId> streams)
            throws InterruptedException {
        BacklogRequest request =
                BacklogRequest.newBuilder()
                        .addAllStreams(streams.stream().map(ObjectId::value).toList())
                        .build();
        return askAll(view, request, PLAN_PATIENCE).stream()
                .flatMap(answer -> answer.getObjectsList().stream())
                .collect(Collectors.groupingBy(ObjectBacklog::getObject));
    }

    /** Returns the answers of the nodes that answer in time. */
    public List<BacklogResponse> askAll(
            MetadataView view, BacklogRequest request, Duration patience)
            throws InterruptedException {
        List<FutureTask<BacklogResponse>> calls = new ArrayList<>();
        for (NodeInfo node : view.nodes()) {
            if (node.id().equals(self)) {
                calls.add(start(() -> local(request)));
            } else if (node.isUp()) {
                calls.add(
                        start(() ->
                                GroupStatusPages.collect(
                                        page -> cluster.backlog(node, page), request)));
            }
        }
        long deadline = System.nanoTime() + patience.toNanos();
        List<BacklogResponse> answers = new ArrayList<>();
        for (FutureTask<BacklogResponse> call : calls) {
            try {
                answers.add(call.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS));
            } catch (ExecutionException | TimeoutException e) {
                call.cancel(true);
                LOG.debug("a node has not told its backlog", e);
            }
        }
        return answers;
    }

    private static FutureTask<BacklogResponse> start(Callable<BacklogResponse> call) {
        FutureTask<BacklogResponse> task = new FutureTask<>(call);
        Thread.ofVirtual().name("backlog").start(task);
        return task;
    }

    private static Backlog sum(List<ObjectBacklog> parts, int partitions) {
        return new Backlog(
                parts.stream().flatMap(part -> part.getPartitionsList().stream()).distinct().count()
                        >= partitions,
                parts.stream().anyMatch(ObjectBacklog::getPaused),
                parts.stream().mapToLong(ObjectBacklog::getUnfinished).sum(),
                parts.stream().mapToLong(ObjectBacklog::getDelayed).sum(),
                parts.stream().mapToLong(ObjectBacklog::getLocked).sum(),
                summed(parts, ObjectBacklog::getOutputsMap),
                summed(parts, ObjectBacklog::getStagesMap),
                parts.stream().mapToLong(ObjectBacklog::getKeyedOpen).sum(),
                parts.stream().mapToLong(ObjectBacklog::getUnread).sum(),
                summed(parts, ObjectBacklog::getCallsMap),
                openWork(parts));
    }

    private static OpenWork openWork(List<ObjectBacklog> parts) {
        Map<OpenWork.Result, Long> results = new HashMap<>();
        for (ObjectBacklog part : parts) {
            for (NeededResult each : part.getResultsList()) {
                results.merge(
                        new OpenWork.Result(each.getCallee(), each.getName(), each.getMayLack()),
                        each.getInstances(),
                        Long::sum);
            }
        }
        return new OpenWork(
                summed(parts, ObjectBacklog::getCalleesMap),
                results,
                summed(parts, ObjectBacklog::getAwaitedMap),
                parts.stream().mapToLong(ObjectBacklog::getOwing).sum(),
                parts.stream().anyMatch(ObjectBacklog::getRemembersIds));
    }

    private static Map<String, Long> summed(
            List<ObjectBacklog> parts, Function<ObjectBacklog, Map<String, Long>> counts) {
        Map<String, Long> sums = new TreeMap<>();
        for (ObjectBacklog part : parts) {
            counts.apply(part).forEach((name, count) -> sums.merge(name, count, Long::sum));
        }
        return sums;
    }
}
