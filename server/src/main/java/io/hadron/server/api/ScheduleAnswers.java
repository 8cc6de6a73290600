package io.hadron.server.api;

import io.hadron.control.node.Partitions;
import io.hadron.control.schedule.ScheduleEvents;
import io.hadron.control.schedule.ScheduleSight;
import io.hadron.control.stream.StreamController;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.JsonText;
import io.hadron.core.model.Kind;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeInfo;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.Reserve;
import io.hadron.core.model.ScheduleSpec;
import io.hadron.core.model.SchemaObject.ScheduleInfo;
import io.hadron.proto.wire.DescribeResponse;
import io.hadron.proto.wire.GetRequest;
import io.hadron.proto.wire.GetResponse;
import io.hadron.proto.wire.ObjectInfo;
import io.hadron.proto.wire.ScheduleNodeRequest;
import io.hadron.proto.wire.ScheduleNodeResponse;
import io.hadron.proto.wire.ScheduleStatus;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/** Collects the status of schedules from the leaders of their partitions. The methods block. */
record ScheduleAnswers(
        Api.Node node, Supplier<MetadataView> metadata, Partitions partitions, Executor threads) {
    private static final long SHARD_PATIENCE_MS = 2_000;
    private static final long NODE_PATIENCE_MS = 3_000;

    /** Keeps an answer between nodes below its limit of 1 MB. */
    private static final int SCHEDULES_PER_CALL = 500;

    /** Lists of several kinds do not wait for other nodes. */
    GetResponse withStatus(GetRequest request, GetResponse response) {
        return request.getKind().equals(Kind.SCHEDULE.text())
                ? GetResponse.newBuilder()
                        .addAllObjects(withStatus(response.getObjectsList()))
                        .build()
                : response;
    }

    DescribeResponse withStatus(DescribeResponse response) {
        ObjectInfo object = response.getObject();
        return object.getRef().getKind().equals(Kind.SCHEDULE.text())
                ? response.toBuilder().setObject(withStatus(List.of(object)).getFirst()).build()
                : response;
    }

    private List<ObjectInfo> withStatus(List<ObjectInfo> objects) {
        MetadataView view = metadata.get();
        List<ScheduleInfo> schedules = find(view, objects.stream().map(ObjectInfo::getId).toList());
        Map<Long, ScheduleStatus> answers = askLeaders(view, schedules);
        Map<Long, String> facts = new HashMap<>();
        for (ScheduleInfo schedule : schedules) {
            ControlGroup partition = ScheduleEvents.partition(view, schedule);
            ScheduleStatus status = answers.get(schedule.id().value());
            if (status == null) {
                String reason = "its leader, node " + partition.leader() + ", has not answered";
                status = status(unknown(schedule, reason));
            }
            facts.put(status.getId(), json(schedule, status, partition));
        }
        return objects.stream()
                .map(object ->
                        object.toBuilder()
                                .setJson(facts.getOrDefault(object.getId(), "{}"))
                                .build())
                .toList();
    }

    /** Returns the state that the schedule has on its leader. */
    String stateAtLeader(MetadataView view, ScheduleInfo schedule) {
        ScheduleStatus status = askLeaders(view, List.of(schedule)).get(schedule.id().value());
        return status == null ? ScheduleSight.UNKNOWN : status.getState();
    }

    private Map<Long, ScheduleStatus> askLeaders(MetadataView view, List<ScheduleInfo> schedules) {
        Map<NodeId, List<Long>> byLeader = new HashMap<>();
        for (ScheduleInfo schedule : schedules) {
            NodeId leader = ScheduleEvents.partition(view, schedule).leader();
            byLeader.computeIfAbsent(leader, _ -> new ArrayList<>()).add(schedule.id().value());
        }
        List<CompletableFuture<List<ScheduleStatus>>> calls = new ArrayList<>();
        for (var led : byLeader.entrySet()) {
            NodeInfo leader = view.node(led.getKey());
            led.getValue().stream()
                    .gather(Gatherers.windowFixed(SCHEDULES_PER_CALL))
                    .map(ids -> CompletableFuture.supplyAsync(() -> ask(leader, ids), threads))
                    .map(call ->
                            call.completeOnTimeout(
                                    List.of(), NODE_PATIENCE_MS, TimeUnit.MILLISECONDS))
                    .forEach(calls::add);
        }
        return calls.stream()
                .flatMap(call -> call.join().stream())
                .collect(Collectors.toMap(ScheduleStatus::getId, status -> status));
    }

    /** Returns nothing if the leader is out of reach. */
    private List<ScheduleStatus> ask(@Nullable NodeInfo leader, List<Long> ids) {
        if (leader == null || !leader.isUp()) {
            return List.of();
        }
        ScheduleNodeRequest request = ScheduleNodeRequest.newBuilder().addAllSchedules(ids).build();
        try {
            return leader.id().equals(node.self())
                    ? answer(request).getSchedulesList()
                    : node.cluster().schedules(leader, request).getSchedulesList();
        } catch (IOException e) {
            return List.of();
        }
    }

    ScheduleNodeResponse answer(ScheduleNodeRequest request) {
        MetadataView view = metadata.get();
        return ScheduleNodeResponse.newBuilder()
                .addAllSchedules(read(view, find(view, request.getSchedulesList())).values())
                .build();
    }

    Map<QualifiedName, ScheduleStatus> led() {
        MetadataView view = metadata.get();
        return read(
                view,
                view.schedules().stream()
                        .filter(each ->
                                ScheduleEvents.partition(view, each).leader().equals(node.self()))
                        .toList());
    }

    private Map<QualifiedName, ScheduleStatus> read(
            MetadataView view, List<ScheduleInfo> schedules) {
        var sights = schedules.stream().map(schedule -> sight(view, schedule)).toList();
        return sights.stream()
                .map(CompletableFuture::join)
                .collect(Collectors.toMap(sight -> sight.schedule().name(), this::status));
    }

    private ScheduleStatus status(ScheduleSight sight) {
        return sight.status(partitions.schedules().past(sight.schedule().id()));
    }

    private CompletableFuture<ScheduleSight> sight(MetadataView view, ScheduleInfo schedule) {
        StreamController partition =
                partitions.partition(ScheduleEvents.partition(view, schedule).id().value());
        if (partition == null) {
            return CompletableFuture.completedFuture(
                    unknown(schedule, "its partition is not open"));
        }
        String problem = partitions.schedules().problem(schedule.id());
        return CompletableFuture.supplyAsync(
                        () -> ScheduleSight.of(schedule, partition, problem), partition.shard())
                .completeOnTimeout(
                        unknown(schedule, "its partition has not answered"),
                        SHARD_PATIENCE_MS,
                        TimeUnit.MILLISECONDS);
    }

    private static List<ScheduleInfo> find(MetadataView view, List<Long> ids) {
        Set<Long> wanted =
                ids.stream()
                        .limit(Reserve.ceiling(ScheduleSpec.MAX_SCHEDULES))
                        .collect(Collectors.toSet());
        return view.schedules().stream()
                .filter(each -> wanted.contains(each.id().value()))
                .toList();
    }

    private static ScheduleSight unknown(ScheduleInfo schedule, String reason) {
        return new ScheduleSight(schedule, System.currentTimeMillis(), reason);
    }

    private static String json(
            ScheduleInfo schedule, ScheduleStatus status, ControlGroup partition) {
        JsonText json =
                new JsonText()
                        .put("state", status.getState())
                        .put("paused", schedule.paused())
                        .put("problem", status.getProblem())
                        .putTexts(
                                "next",
                                status.getNextMsList().stream().map(ScheduleAnswers::text).toList())
                        .put("partition", partition.partition())
                        .put("leader", partition.leader().toString())
                        .put("skipped", status.getSkipped());
        putTime(json, "pausedSince", schedule.pausedSinceMs());
        putTime(json, "skippedFrom", status.getSkippedFromMs());
        putTime(json, "overdueSince", status.getOverdueSinceMs());
        putTime(json, "last", status.getLastMs());
        if (status.hasLastOffset()) {
            json.put("lastOffset", status.getLastOffset());
        }
        return json.toString();
    }

    private static void putTime(JsonText json, String name, long timeMs) {
        if (timeMs > 0) {
            json.put(name, text(timeMs));
        }
    }

    private static String text(long timeMs) {
        return Instant.ofEpochMilli(timeMs).toString();
    }
}
