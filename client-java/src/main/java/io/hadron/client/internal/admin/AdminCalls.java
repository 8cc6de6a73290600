package io.hadron.client.internal.admin;

import io.hadron.client.Publisher;
import io.hadron.client.PublisherOptions;
import io.hadron.client.StartAt;
import io.hadron.client.admin.AccessAdmin;
import io.hadron.client.admin.Admin;
import io.hadron.client.admin.AuditEntry;
import io.hadron.client.admin.ChangeResult;
import io.hadron.client.admin.ChangeSet;
import io.hadron.client.admin.ClusterStatus;
import io.hadron.client.admin.DelayedMessage;
import io.hadron.client.admin.Explanation;
import io.hadron.client.admin.GroupInfo;
import io.hadron.client.admin.KafkaGroupAdmin;
import io.hadron.client.admin.LeftoverPolicy;
import io.hadron.client.admin.LevelChange;
import io.hadron.client.admin.NodeGroup;
import io.hadron.client.admin.NodeMode;
import io.hadron.client.admin.NodeRole;
import io.hadron.client.admin.ObjectDescription;
import io.hadron.client.admin.ObjectInfo;
import io.hadron.client.admin.ObjectRef;
import io.hadron.client.admin.PartitionOffsets;
import io.hadron.client.admin.PipelineAdmin;
import io.hadron.client.admin.Recovery;
import io.hadron.client.admin.ScheduleAdmin;
import io.hadron.client.admin.SecurityStatus;
import io.hadron.client.admin.SeekOptions;
import io.hadron.client.admin.SeekResult;
import io.hadron.client.admin.StreamMetadata;
import io.hadron.client.admin.TransactionInfo;
import io.hadron.client.admin.TransactionList;
import io.hadron.client.internal.cluster.Lane;
import io.hadron.client.internal.pipeline.PipelineCalls;
import io.hadron.client.internal.transaction.TransactionQueries;
import io.hadron.proto.frame.Method;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

/** The implementation of {@link Admin}. */
public final class AdminCalls implements Admin {
    private static final int ALL_PARTITIONS = -1;

    private final Lane lane;
    private final BlockingCalls calls;
    private final SchemaCalls schema;
    private final StreamCalls streams;
    private final GroupCalls groups;
    private final ClusterCalls cluster;
    private final BiFunction<String, PublisherOptions, Publisher> publishers;

    public AdminCalls(Lane lane, BiFunction<String, PublisherOptions, Publisher> publishers) {
        this.publishers = publishers;
        this.lane = lane;
        this.calls = new BlockingCalls(lane);
        this.schema = new SchemaCalls(lane);
        this.streams = new StreamCalls(lane);
        this.groups = new GroupCalls(lane);
        this.cluster = new ClusterCalls(lane);
    }

    public Lane lane() {
        return lane;
    }

    /** Returns the calls with another request timeout, on the same connections. */
    public Admin within(Duration timeout) {
        return new AdminCalls(lane.withRequestTimeout(timeout), publishers);
    }

    @Override
    public ChangeResult plan(ChangeSet changes) {
        return plan(changes, LeftoverPolicy.REFUSE);
    }

    @Override
    public ChangeResult plan(ChangeSet changes, LeftoverPolicy leftovers) {
        return schema.change(Method.PLAN, changes, leftovers);
    }

    @Override
    public ChangeResult apply(ChangeSet changes) {
        return apply(changes, LeftoverPolicy.REFUSE);
    }

    @Override
    public ChangeResult apply(ChangeSet changes, LeftoverPolicy leftovers) {
        ChangeResult result = schema.apply(changes, leftovers);
        new PipelineCalls(lane).awaitLeaders(result.changes());
        return result;
    }

    @Override
    public PipelineAdmin pipelines() {
        return new PipelineCalls(lane);
    }

    @Override
    public ScheduleAdmin schedules() {
        return new ScheduleCalls(calls, publishers);
    }

    @Override
    public AccessAdmin access() {
        return new AccessCalls(lane);
    }

    @Override
    public ChangeResult lint(ChangeSet changes) {
        return schema.change(Method.LINT, changes, LeftoverPolicy.REFUSE);
    }

    @Override
    public ChangeResult delete(List<ObjectRef> objects, boolean allowDataLoss, boolean takeOver) {
        return schema.delete(objects, allowDataLoss, takeOver);
    }

    @Override
    public List<ObjectInfo> get(String kind, String namespace, String name) {
        return schema.get(kind, namespace, name);
    }

    @Override
    public ObjectDescription describe(ObjectRef object) {
        return schema.describe(object);
    }

    @Override
    public List<Integer> dormantPartitions(ObjectRef stream) {
        return schema.dormantPartitions(stream);
    }

    @Override
    public List<GroupInfo> groups(String namespace) {
        return groups.list(namespace);
    }

    @Override
    public GroupInfo group(String group) {
        return groups.describe(group);
    }

    @Override
    public long missedTombstones(String group) {
        return groups.missedTombstones(group);
    }

    @Override
    public GroupInfo pause(String group) {
        return groups.change(Method.GROUP_PAUSE, group);
    }

    @Override
    public GroupInfo resume(String group) {
        return groups.change(Method.GROUP_RESUME, group);
    }

    @Override
    public GroupInfo seek(String group, StartAt start) {
        return groups.seek(group, start, ALL_PARTITIONS);
    }

    @Override
    public GroupInfo seek(String group, StartAt start, int partition) {
        return groups.seek(group, start, partition);
    }

    @Override
    public SeekResult seek(String group, StartAt start, SeekOptions options) {
        return groups.seek(group, start, options);
    }

    @Override
    public List<DelayedMessage> delayed(String group, int limit) {
        return groups.delayed(group, limit);
    }

    @Override
    public void cancelDelayed(String group, int partition, long offset) {
        groups.cancelDelayed(group, partition, offset);
    }

    @Override
    public Explanation explain(String stream, int partition, long offset, String group) {
        return streams.explain(stream, partition, offset, group);
    }

    @Override
    public long trim(String stream, int partition, long before) {
        return streams.trim(stream, partition, before);
    }

    @Override
    public List<PartitionOffsets> offsets(String stream, StartAt start) {
        return streams.offsets(stream, start);
    }

    @Override
    public ClusterStatus status() {
        return cluster.status();
    }

    @Override
    public List<NodeGroup> nodeGroups(String node, NodeRole role, int limit) {
        return cluster.nodeGroups(node, role, limit);
    }

    @Override
    public List<StreamMetadata> metadata(List<String> names) {
        return streams.metadata(names);
    }

    @Override
    public ClusterStatus.Node nodeMode(String node, NodeMode mode) {
        return cluster.nodeMode(node, mode);
    }

    @Override
    public Instant announceMaintenance(Duration duration, String reason) {
        return cluster.announceMaintenance(duration, reason);
    }

    @Override
    public ClusterStatus.Node nodePlace(String node, Map<String, String> place) {
        return cluster.nodePlace(node, place);
    }

    @Override
    public List<String> removeNode(String node, boolean acceptLoss) {
        return cluster.removeNode(node, acceptLoss);
    }

    @Override
    public int rebalance() {
        return cluster.rebalance();
    }

    @Override
    public Recovery recover(
            String stream, int partition, String node, boolean acceptLoss, String reason) {
        return streams.recover(stream, partition, node, acceptLoss, reason);
    }

    @Override
    public LevelChange upgrade(boolean dryRun) {
        return cluster.upgrade(dryRun);
    }

    @Override
    public SecurityStatus security() {
        return cluster.security();
    }

    @Override
    public SecurityStatus undoSecured() {
        return cluster.undoSecured();
    }

    @Override
    public List<AuditEntry> audit(int limit) {
        return cluster.audit(limit);
    }

    @Override
    public TransactionList transactions() {
        return calls.await(new TransactionQueries(lane)::list);
    }

    @Override
    public TransactionInfo transaction(String id) {
        return calls.await(() -> new TransactionQueries(lane).describe(id));
    }

    @Override
    public TransactionInfo abortTransaction(String id) {
        return calls.await(() -> new TransactionQueries(lane).abort(id));
    }

    @Override
    public KafkaGroupAdmin kafkaGroups() {
        return new KafkaGroupCalls(calls);
    }

    /** As {@link #offsets}, with the origins of each partition. */
    public List<PartitionHistory> histories(String stream, StartAt start) {
        return streams.histories(stream, start, true);
    }

    public PartitionHistory history(String stream, int partition, StartAt start) {
        return streams.history(stream, partition, start, true);
    }
}
