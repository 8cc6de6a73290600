package io.hadron.server.api.group;

import io.hadron.control.node.Partitions;
import io.hadron.control.stream.StreamController;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.proto.wire.BacklogRequest;
import io.hadron.proto.wire.BacklogResponse;
import io.hadron.proto.wire.ObjectBacklog;
import io.hadron.server.api.calls.RequestFailure;
import io.hadron.server.api.calls.ShardCalls;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Tells whether streams have records, from the answers of their leaders. A stream's entry in a
 * backlog counts its records as unread. On virtual threads.
 */
public final class StoredRecords {
    /** Covers the start of a new partition, or of a new leader. */
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    private static final Duration PAUSE = Duration.ofMillis(50);

    private final Set<Long> filled = new HashSet<>();
    private final Map<Long, Set<Integer>> answered = new HashMap<>();

    private StoredRecords() {}

    /** Returns the entries of the streams, for the partitions that this node answers for. */
    static List<ObjectBacklog> local(MetadataView view, Partitions partitions, List<Long> streams)
            throws RequestFailure, InterruptedException {
        List<ObjectBacklog> entries = new ArrayList<>();
        for (long stream : streams.stream().filter(id -> id > 0).distinct().toList()) {
            List<CompletableFuture<ObjectBacklog>> questions = new ArrayList<>();
            for (ControlGroup group :
                    view.controlGroupsOf(ControlGroupKind.SPC, new ObjectId(stream))) {
                StreamController partition = partitions.peek(group.id().value());
                if (partition != null) {
                    questions.add(
                            ShardCalls.ask(
                                    partition.shard(), reply -> reply.answer(count(partition))));
                }
            }
            ObjectBacklog.Builder sum = ObjectBacklog.newBuilder().setObject(stream);
            for (ObjectBacklog part : ShardCalls.await(questions)) {
                sum.addAllPartitions(part.getPartitionsList())
                        .setUnread(sum.getUnread() + part.getUnread());
            }
            entries.add(sum.build());
        }
        return entries;
    }

    private static ObjectBacklog count(StreamController partition) {
        if (!partition.dormancy().hasFigures()) {
            return ObjectBacklog.getDefaultInstance();
        }
        long first = partition.firstOffset();
        long end = partition.log().committedEnd();
        return ObjectBacklog.newBuilder()
                .addPartitions(partition.place().index())
                .setUnread(
                        first < end
                                ? Math.max(0, partition.visible().recordsBetween(first, end))
                                : 0)
                .build();
    }

    /** Asks all nodes, and repeats that for a moment while a partition has not answered. */
    public static StoredRecords ask(
            BacklogCollector nodes, MetadataView view, Collection<StreamInfo> streams)
            throws InterruptedException {
        StoredRecords records = new StoredRecords();
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        for (List<Long> open = records.open(streams); !open.isEmpty(); ) {
            BacklogRequest request = BacklogRequest.newBuilder().addAllStreams(open).build();
            for (BacklogResponse answer : nodes.askAll(view, request, PATIENCE)) {
                answer.getObjectsList().forEach(records::add);
            }
            open = deadline - System.nanoTime() > 0 ? records.open(streams) : List.of();
            if (!open.isEmpty()) {
                Thread.sleep(PAUSE);
            }
        }
        return records;
    }

    private List<Long> open(Collection<StreamInfo> streams) {
        return streams.stream()
                .filter(stream -> !areIn(stream) && !areKnown(stream))
                .map(stream -> stream.id().value())
                .distinct()
                .toList();
    }

    private void add(ObjectBacklog entry) {
        answered.computeIfAbsent(entry.getObject(), _ -> new HashSet<>())
                .addAll(entry.getPartitionsList());
        if (entry.getUnread() > 0) {
            filled.add(entry.getObject());
        }
    }

    /** Returns true if a partition of the stream has reported records. */
    public boolean areIn(StreamInfo stream) {
        return filled.contains(stream.id().value());
    }

    /** Returns true if all partitions of the stream have answered. */
    public boolean areKnown(StreamInfo stream) {
        return answered.getOrDefault(stream.id().value(), Set.of()).size()
                >= stream.spec().partitions();
    }
}
