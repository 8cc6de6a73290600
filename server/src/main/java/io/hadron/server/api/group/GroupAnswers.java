package io.hadron.server.api.group;

import io.hadron.control.consumer.ConsumerController;
import io.hadron.control.consumer.DelayedMessages;
import io.hadron.control.consumer.Explanations;
import io.hadron.control.consumer.GroupOperations;
import io.hadron.control.consumer.GroupSeek;
import io.hadron.control.consumer.ProgressInstaller;
import io.hadron.control.node.KnownLeaders;
import io.hadron.control.node.Partitions;
import io.hadron.control.session.Failures;
import io.hadron.control.session.LeaderHints;
import io.hadron.control.session.Reply;
import io.hadron.control.stream.KafkaOffsets;
import io.hadron.control.stream.ReadRules;
import io.hadron.control.stream.StreamController;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.consumer.model.ConsumerInput;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.NamingText;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject.GroupInfo;
import io.hadron.core.partition.Intent;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.FailureCause;
import io.hadron.proto.wire.DelayedRequest;
import io.hadron.proto.wire.DelayedResponse;
import io.hadron.proto.wire.ExplainRequest;
import io.hadron.proto.wire.ExplainResponse;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.GroupListRequest;
import io.hadron.proto.wire.GroupListResponse;
import io.hadron.proto.wire.GroupPartition;
import io.hadron.proto.wire.GroupRequest;
import io.hadron.proto.wire.GroupSeekRequest;
import io.hadron.proto.wire.SeekReport;
import io.hadron.proto.wire.Start;
import io.hadron.proto.wire.TrimRequest;
import io.hadron.server.api.access.Guard;
import io.hadron.server.api.access.Redaction;
import io.hadron.server.api.access.Redaction.Trimmed;
import io.hadron.server.api.calls.FreshMetadata;
import io.hadron.server.api.calls.PartitionLookup;
import io.hadron.server.api.calls.RequestFailure;
import io.hadron.server.api.calls.ShardCalls;
import io.hadron.server.cluster.ClusterSight;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Answers requests on consumer groups, and requests to trim a partition. */
public final class GroupAnswers {
    /** The wait for the tier in one request. Clients give up on a node after three seconds. */
    private static final long TIER_PATIENCE_MS = 1_000;

    private final NodeId self;
    private final Supplier<MetadataView> metadata;
    private final FreshMetadata fresh;
    private final Partitions partitions;
    private final GroupPartitionAnswers.Rounds rounds;
    private final BacklogCollector backlogs;
    private final ClusterSight cluster;

    public GroupAnswers(
            NodeId self,
            Supplier<MetadataView> metadata,
            FreshMetadata fresh,
            Partitions partitions,
            ClusterSight cluster) {
        this.self = self;
        this.fresh = fresh;
        this.metadata = metadata;
        this.partitions = partitions;
        this.cluster = cluster;
        this.rounds = new GroupPartitionAnswers.Rounds(self, metadata, partitions);
        this.backlogs = new BacklogCollector(self, metadata, partitions, cluster);
    }

    public BacklogCollector backlogs() {
        return backlogs;
    }

    public GroupListResponse list(GroupListRequest request, Guard guard)
            throws RequestFailure, InterruptedException {
        GroupListResponse.Builder response = GroupListResponse.newBuilder();
        if (request.getHolds()) {
            return response.addAllHolds(new HoldSurvey(backlogs).all(request.getNamespace(), guard))
                    .build();
        }
        long begunNanos = System.nanoTime();
        for (GroupInfo group : metadata.get().groups()) {
            String namespace = group.name().namespace().value();
            // The right comes first, or the time would tell whether a hidden name exists.
            if (guard.shows(group)
                    && !group.name().name().isOwned()
                    && (request.getNamespace().isEmpty()
                            || request.getNamespace().equals(namespace))) {
                long spentMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begunNanos);
                response.addGroups(info(group, Map.of(), TIER_PATIENCE_MS - spentMs));
            }
        }
        return response.build();
    }

    public GroupListResponse describe(GroupRequest request)
            throws RequestFailure, InterruptedException {
        return one(find(request.getNamespace(), request.getName()));
    }

    public GroupListResponse pause(GroupRequest request)
            throws RequestFailure, InterruptedException {
        GroupInfo group = find(request.getNamespace(), request.getName());
        return change(group, -1, step(new ConsumerInput.Pause(group.id())));
    }

    public GroupListResponse resume(GroupRequest request)
            throws RequestFailure, InterruptedException {
        GroupInfo group = find(request.getNamespace(), request.getName());
        boolean excuses = metadata.get().featureLevel() >= FeatureLevel.SAFE_DEFAULTS;
        return change(group, -1, step(new ConsumerInput.Resume(group.id(), excuses)));
    }

    public GroupListResponse seek(GroupSeekRequest request)
            throws RequestFailure, InterruptedException {
        try {
            return move(request);
        } catch (RequestFailure e) {
            if (request.getResumes()
                    || FailureCause.of(e.failure().getCause()) != FailureCause.SEEK_UNFINISHED) {
                throw e;
            }
            // An older client resumes the search by its ordinary retries.
            throw new RequestFailure(
                    Failures.builder(ErrorCode.UNAVAILABLE, e.failure().getMessage())
                            .setAdvice(e.failure().getAdvice())
                            .build());
        }
    }

    private GroupListResponse move(GroupSeekRequest request)
            throws RequestFailure, InterruptedException {
        GroupInfo group = find(request.getNamespace(), request.getName());
        requireMovable(group);
        Start start = request.getStart();
        Queue<SeekReport> reports = new ConcurrentLinkedQueue<>();
        GroupListResponse moved =
                change(
                        group,
                        request.getPartition(),
                        (consumers, reply) -> {
                            GroupSeek seek =
                                    new GroupSeek(
                                            consumers,
                                            group.id(),
                                            !request.getDropDelayed(),
                                            Reply.of(
                                                    report -> {
                                                        reports.add(report);
                                                        reply.answer(true);
                                                    },
                                                    reply::fail));
                            new ReadRules(consumers.partition())
                                    .resolve(
                                            start,
                                            new ReadRules(consumers.partition()).ownTeam(),
                                            Reply.of(seek::to, reply::fail));
                        });
        return moved.toBuilder().addAllSeeks(reports).build();
    }

    private static BiConsumer<ConsumerController, Reply<Boolean>> step(ConsumerInput input) {
        return (consumers, reply) -> GroupOperations.change(consumers, input, reply);
    }

    public ExplainResponse explain(ExplainRequest request, Redaction shown)
            throws RequestFailure, InterruptedException {
        Part part = part(request.getGroup(), request.getConsumerGroup());
        boolean withKey = shown.showsContents(request.getGroup());
        return part.ask(reply ->
                new Explanations(part.consumers(), part.group())
                        .explain(request.getOffset(), withKey, reply));
    }

    public DelayedResponse delayed(DelayedRequest request)
            throws RequestFailure, InterruptedException {
        new PartitionLookup(partitions, metadata).wakeAhead(request.getGroup());
        Part part = part(request.getGroup(), request.getConsumerGroup());
        return part.ask(reply -> part.delayed().list(Math.max(0, request.getOffset()), reply));
    }

    public DelayedResponse cancel(DelayedRequest request)
            throws RequestFailure, InterruptedException {
        Part part = part(request.getGroup(), request.getConsumerGroup());
        requireMovable(part.group());
        return part.ask(reply -> part.delayed().cancel(request.getOffset(), reply));
    }

    /**
     * A task is its only checkpoint: skipping it strands input, and repeating it doubles records.
     */
    private void requireMovable(GroupInfo group) throws RequestFailure {
        Failure readOnly = ProgressInstaller.readOnly(metadata.get(), group.id());
        if (readOnly != null) {
            throw new RequestFailure(readOnly);
        }
        if (group.spec().stream().isOwned()) {
            throw new RequestFailure(
                    Failures.builder(
                                    ErrorCode.INVALID_REQUEST,
                                    "the group "
                                            + group.name()
                                            + " holds the state of workers, so its messages cannot be skipped or repeated")
                            .setAdvice(
                                    "Use hadron connector reset, hadron connector discard, or hadron job cancel.")
                            .build());
        }
    }

    /** A group on one partition. */
    private record Part(GroupInfo group, ConsumerController consumers) {
        <T> T ask(Consumer<Reply<T>> question) throws RequestFailure, InterruptedException {
            return ShardCalls.await(ShardCalls.ask(consumers.partition().shard(), question));
        }

        DelayedMessages delayed() {
            return new DelayedMessages(consumers, group.id());
        }
    }

    private Part part(long controlGroup, String name) throws RequestFailure, InterruptedException {
        StreamController partition = partition(controlGroup);
        GroupInfo group = find(partition.place().name().namespace().value(), name);
        ConsumerController consumers = partitions.consumersOf(controlGroup);
        if (!group.streamId().equals(partition.place().stream())) {
            throw unknownGroup(group.name().toString());
        }
        if (consumers == null) {
            throw new RequestFailure(
                    ErrorCode.UNAVAILABLE, "the group is starting on " + partition.place());
        }
        return new Part(group, consumers);
    }

    public Trimmed trim(TrimRequest request) throws RequestFailure, InterruptedException {
        StreamController partition = partition(request.getGroup());
        PartitionLookup.requireWritable(partition.place());
        if (request.getBefore() < -1) {
            throw new RequestFailure(
                    ErrorCode.INVALID_REQUEST,
                    "cannot trim before offset "
                            + request.getBefore()
                            + "; only -1 stands for all records");
        }
        long before = request.getBefore() == -1 ? Long.MAX_VALUE : request.getBefore();
        return ShardCalls.await(
                ShardCalls.<Trimmed>ask(
                        partition.shard(), reply -> trim(partition, before, reply)));
    }

    private void trim(StreamController partition, long before, Reply<Trimmed> reply) {
        long earlier = partition.firstOffset();
        if (!partition.isServing()) {
            reply.fail(partition.notServing());
        } else if (partition.spec().isDense() || partition.tier() != null) {
            // By the time of the answer, the groups have forgotten the deleted messages.
            long start =
                    Math.max(earlier, Math.min(before, new KafkaOffsets(partition).lastStable()));
            List<NamingText> warnings = trimmed(partition, before, earlier, start).warnings();
            if (partition.spec().isDense()) {
                partition
                        .start()
                        .raise(
                                before,
                                Reply.of(
                                        mark -> reply.answer(new Trimmed(mark, warnings)),
                                        reply::fail));
            } else {
                // Only whole batches go, so the warnings may count too many.
                partition.trim(
                        before,
                        Reply.of(
                                mark ->
                                        reply.answer(
                                                mark > earlier
                                                        ? new Trimmed(mark, warnings)
                                                        : trimmed(
                                                                partition, before, earlier, mark)),
                                reply::fail));
            }
        } else {
            partition.trim(
                    before,
                    Reply.of(
                            mark -> reply.answer(trimmed(partition, before, earlier, mark)),
                            reply::fail));
        }
    }

    private Trimmed trimmed(StreamController partition, long wanted, long earlier, long mark) {
        List<NamingText> warnings = new ArrayList<>();
        ConsumerController consumers = partitions.consumersOf(partition.log().group());
        if (mark > earlier && consumers != null && consumers.isLeading()) {
            warnings.addAll(consumers.trimWarnings(mark));
        }
        SortedMap<Long, Intent> open = partition.intents().open();
        if (!open.isEmpty() && open.firstKey() < wanted) {
            warnings.add(
                    NamingText.of(
                            partition.place()
                                    + ": the records from offset "
                                    + mark
                                    + " on stay, because a transaction is open there; repeat this when it has ended (hadron tx list)"));
        }
        return new Trimmed(mark, warnings);
    }

    // ------------------------------------------------------------------ parts

    private GroupListResponse one(GroupInfo group) throws RequestFailure, InterruptedException {
        return GroupListResponse.newBuilder().addGroups(info(group)).build();
    }

    /** The group with its figures for every partition that this node leads. */
    public io.hadron.proto.wire.GroupInfo info(GroupInfo group)
            throws RequestFailure, InterruptedException {
        return info(group, Map.of(), TIER_PATIENCE_MS);
    }

    /**
     * Changes the group on all partitions that this node leads, or on one of them. The response
     * reports a partition as unanswered if its change has failed but may be retried.
     */
    private GroupListResponse change(
            GroupInfo group,
            int onlyPartition,
            BiConsumer<ConsumerController, Reply<Boolean>> action)
            throws RequestFailure, InterruptedException {
        AtomicBoolean begun = new AtomicBoolean();
        GroupPartitionAnswers<Boolean> done =
                rounds.onEach(
                        group,
                        onlyPartition,
                        (consumers, reply) -> {
                            begun.set(true);
                            action.accept(consumers, reply);
                        });
        for (Failure failure : done.failures().values()) {
            ErrorCode code = ErrorCode.of(failure.getCode());
            // Clients repeat a refused seek, but give up on an unanswered one.
            boolean refused = onlyPartition >= 0 && !begun.get() && code != ErrorCode.TIMEOUT;
            if (code == null || !code.retryable() || refused || Failures.isOfTier(failure)) {
                throw new RequestFailure(failure);
            }
        }
        // A seek asks each partition in turn, and then describes the group.
        long patienceMs = onlyPartition < 0 ? TIER_PATIENCE_MS : 0;
        return GroupListResponse.newBuilder()
                .addGroups(info(group, done.failures(), patienceMs))
                .build();
    }

    private io.hadron.proto.wire.GroupInfo info(
            GroupInfo group, Map<Integer, Failure> without, long patienceMs)
            throws RequestFailure, InterruptedException {
        GroupPartitionAnswers<GroupPartition> figures = rounds.figures(group, -1, patienceMs);
        return GroupWireCodec.info(
                group,
                metadata.get(),
                figures.without(rounds.outdated(group, cluster.missing())).without(without));
    }

    /** Finds a group. Asks the cluster controller before it reports a group as unknown. */
    private GroupInfo find(String namespace, String name)
            throws RequestFailure, InterruptedException {
        QualifiedName qualified;
        try {
            qualified = QualifiedName.of(namespace.isEmpty() ? "default" : namespace, name);
        } catch (IllegalArgumentException e) {
            throw new RequestFailure(ErrorCode.INVALID_NAME, String.valueOf(e.getMessage()));
        }
        GroupInfo group = metadata.get().group(qualified);
        if (group == null) {
            group = fresh.fresh().group(qualified);
        }
        if (group == null) {
            throw unknownGroup(qualified.toString());
        }
        return group;
    }

    private static RequestFailure unknownGroup(String name) {
        return new RequestFailure(ErrorCode.UNKNOWN_GROUP, "there is no consumer group " + name);
    }

    private StreamController partition(long group) throws RequestFailure {
        StreamController partition = partitions.partition(group);
        if (partition == null) {
            throw new RequestFailure(
                    ErrorCode.UNKNOWN_PARTITION,
                    "this node has no partition with control group " + group);
        }
        LeaderHints.Leader known = new KnownLeaders(metadata).leaderOf(group);
        if (known != null && !known.node().equals(self.toString())) {
            throw new RequestFailure(
                    Failures.builder(
                                    ErrorCode.NOT_LEADER,
                                    partition.place() + " is led by node " + known.node())
                            .setLeader(known.node())
                            .setKnownTerm(known.term())
                            .build());
        }
        return partition;
    }
}
