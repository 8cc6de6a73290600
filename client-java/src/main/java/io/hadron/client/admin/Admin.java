package io.hadron.client.admin;

import io.hadron.client.HadronException;
import io.hadron.client.StartAt;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * The administration API: schema, consumer groups and cluster state. Thread-safe.
 *
 * <p>Every call waits for its answer and retries until the client's request timeout is over.
 * Repeating a call is safe. Calls throw {@link HadronException} if they fail, and {@link
 * IllegalStateException} on a thread of the client, which must not wait.
 *
 * <p>Streams and groups are named {@code namespace/name}, or {@code name} in the namespace {@code
 * default}.
 */
public interface Admin {
    /**
     * Returns what {@link #apply} would do. Problems in the documents are part of the result, not
     * an exception.
     */
    ChangeResult plan(ChangeSet changes);

    /**
     * Applies all changes or none. The {@linkplain Change#warnings warnings} are also logged, on
     * the logger {@code io.hadron.client.apply}.
     *
     * @throws HadronException.InvalidDdl if the documents have problems
     * @throws HadronException.Conflict if the change would lose data that {@link
     *     ChangeSet#allowDataLoss} does not name, or if a newer revision was applied
     */
    ChangeResult apply(ChangeSet changes);

    /** As {@link #plan(ChangeSet)}, for a branch that may have objects which the files lack. */
    default ChangeResult plan(ChangeSet changes, LeftoverPolicy leftovers) {
        throw new UnsupportedOperationException("this client cannot prune or keep");
    }

    /** As {@link #apply(ChangeSet)}, for a branch that may have objects which the files lack. */
    default ChangeResult apply(ChangeSet changes, LeftoverPolicy leftovers) {
        throw new UnsupportedOperationException("this client cannot prune or keep");
    }

    /** Returns the API for access tokens, users and sessions. */
    default AccessAdmin access() {
        throw new UnsupportedOperationException("this client has no tokens and users");
    }

    /** Returns the API for pipelines and their instances. */
    default PipelineAdmin pipelines() {
        throw new UnsupportedOperationException("this client has no pipelines");
    }

    /** Returns the API that pauses, resumes and triggers schedules. */
    default ScheduleAdmin schedules() {
        throw new UnsupportedOperationException("this client has no schedules");
    }

    /** As {@link #createStream(String, StreamOptions)}, with the default settings. */
    default boolean createStream(String stream) {
        return createStream(stream, StreamOptions.defaults());
    }

    /**
     * Creates a stream. An existing stream keeps its settings, so a service can call this at each
     * start.
     *
     * @param stream {@code namespace/name}, or {@code name} in the namespace {@code default}
     * @return false if the stream existed
     * @throws HadronException.InvalidDdl if the name or a setting is not allowed, or the namespace
     *     does not exist
     */
    default boolean createStream(String stream, StreamOptions options) {
        int slash = stream.indexOf('/');
        String namespace = slash < 0 ? "default" : stream.substring(0, slash);
        String name = stream.substring(slash + 1);
        ObjectRef wanted = new ObjectRef("Stream", namespace, name);
        if (get("Stream", namespace, name).stream().anyMatch(found -> found.ref().equals(wanted))) {
            return false;
        }
        return apply(ChangeSet.generated(options.document(namespace, name))).changes().stream()
                .anyMatch(change -> change.action().equals("create"));
    }

    /**
     * Checks documents without comparing them to the existing schema. An object with warnings
     * appears as a change with the action {@code none}.
     */
    ChangeResult lint(ChangeSet changes);

    /**
     * Deletes all of these objects or none.
     *
     * @param allowDataLoss whether objects that hold data may be deleted
     * @throws HadronException.NotFound if an object does not exist
     * @throws HadronException.Conflict if data would be lost and {@code allowDataLoss} is false
     */
    default ChangeResult delete(List<ObjectRef> objects, boolean allowDataLoss) {
        return delete(objects, allowDataLoss, false);
    }

    /**
     * Deletes all of these objects or none, like {@link #delete(List, boolean)}.
     *
     * @param takeOver whether objects managed by a branch may be deleted
     */
    ChangeResult delete(List<ObjectRef> objects, boolean allowDataLoss, boolean takeOver);

    /**
     * Returns the objects that match. An empty argument matches everything.
     *
     * @param kind Namespace, Stream, Group, Pipeline, Schedule, Connector, Job, Account, Plugin,
     *     Link, Role or Issuer. Roles and issuers are returned only if their kind is named,
     *     whatever the namespace
     */
    List<ObjectInfo> get(String kind, String namespace, String name);

    /**
     * Returns an object and the state of its partitions.
     *
     * @throws HadronException.NotFound if the object does not exist
     */
    ObjectDescription describe(ObjectRef object);

    /**
     * Returns the dormant partitions of a stream, ascending. They have been unused for a while, so
     * a restart or a fail-over leaves them alone. Any use wakes them.
     */
    default List<Integer> dormantPartitions(ObjectRef stream) {
        throw new UnsupportedOperationException("dormantPartitions");
    }

    /** Returns the consumer groups of a namespace; empty = of all namespaces. */
    List<GroupInfo> groups(String namespace);

    /**
     * Returns the state of a consumer group.
     *
     * @throws HadronException.NotFound if the group does not exist
     */
    GroupInfo group(String group);

    /**
     * Counts the tombstones that key compaction has removed before a consumer group had finished
     * them, since its last seek. A table that the group keeps may still hold those keys.
     */
    default long missedTombstones(String group) {
        throw new UnsupportedOperationException("missedTombstones");
    }

    /** Stops deliveries to a consumer group until {@link #resume}. */
    GroupInfo pause(String group);

    /** Resumes deliveries to a paused consumer group. */
    GroupInfo resume(String group);

    /**
     * Moves a consumer group to another position in all partitions. The group skips the unfinished
     * messages before that position, except delayed ones that are not due. Warnings go to the
     * client's notice listener.
     */
    GroupInfo seek(String group, StartAt start);

    /**
     * Moves a consumer group to another position in one partition.
     *
     * @param partition partition, from 0
     */
    GroupInfo seek(String group, StartAt start, int partition);

    /**
     * Moves a consumer group, and returns what that has done to the messages before the position.
     */
    default SeekResult seek(String group, StartAt start, SeekOptions options) {
        throw new UnsupportedOperationException("this Admin knows no options of a seek");
    }

    /**
     * Explains the state of one message in a consumer group, for instance why it was not delivered.
     *
     * @param partition partition, from 0
     * @param group consumer group on the stream
     */
    Explanation explain(String stream, int partition, long offset, String group);

    /**
     * Deletes the records of a partition below an offset, up to the first one of an open
     * transaction. The client's notice listener is told of groups and pipelines that still needed
     * them. A stream with dense offsets is trimmed at the exact offset, and any other by whole
     * batches.
     *
     * @param before first offset to keep; -1 = delete all committed records
     * @return the first offset still available
     */
    long trim(String stream, int partition, long before);

    /** Returns the offset that a start position stands for in each partition. */
    List<PartitionOffsets> offsets(String stream, StartAt start);

    /** Returns the state of the cluster and its nodes. */
    ClusterStatus status();

    /**
     * Returns the control groups (replicated logs) for which a node has the given role.
     *
     * @param node node id
     * @param limit largest number of results, at least 1
     * @throws HadronException.Defect with {@code UNKNOWN_METHOD} if the answering node is too old
     *     for this call
     */
    List<NodeGroup> nodeGroups(String node, NodeRole role, int limit);

    /**
     * Returns streams and the leaders of their partitions.
     *
     * @param streams names; empty = all streams
     * @throws HadronException.NotFound if a stream does not exist
     */
    List<StreamMetadata> metadata(List<String> streams);

    /**
     * Sets the mode of a node. Returns at once; moving replicas and leaders takes longer.
     *
     * @param node node id
     * @return the node's current state
     */
    ClusterStatus.Node nodeMode(String node, NodeMode mode);

    /**
     * Announces maintenance, in place of an earlier announcement. Until its end the cluster neither
     * begins to heal nor removes a node. Needs feature level 14.
     *
     * @param duration from now, at most 30 days; zero ends the maintenance
     * @param reason for the audit; may be empty
     * @return the end of the maintenance
     */
    default Instant announceMaintenance(Duration duration, String reason) {
        throw new UnsupportedOperationException("this Admin knows no maintenance");
    }

    /**
     * Sets the location of a node. The cluster moves replicas if the new location leaves them badly
     * spread. The location survives restarts, until the node's configuration file is changed.
     *
     * @param node node id
     * @param place {@code zone} and {@code rack}. A missing entry keeps its value; an empty value
     *     removes it.
     * @return the node's current state
     */
    ClusterStatus.Node nodePlace(String node, Map<String, String> place);

    /**
     * Removes a node permanently.
     *
     * @param acceptLoss whether to remove the node even if data is lost
     * @return descriptions of the data that may be lost
     * @throws HadronException.Conflict if data would be lost and {@code acceptLoss} is false, or if
     *     the node is still running
     */
    List<String> removeNode(String node, boolean acceptLoss);

    /**
     * Spreads replicas and leaders evenly over the nodes.
     *
     * @return the number of changes started
     */
    int rebalance();

    /**
     * Restores a partition from the copy on one node, after the majority of its replicas is
     * permanently lost.
     *
     * @param node id of the node that holds the copy
     * @param acceptLoss whether records missing in the copy may be lost
     * @param reason stored in the audit log
     * @throws HadronException.Conflict if the loss is not accepted, or if the partition still has a
     *     majority
     */
    Recovery recover(String stream, int partition, String node, boolean acceptLoss, String reason);

    /**
     * Raises the cluster's feature level to the highest level that all nodes support. Afterwards,
     * nodes of older versions cannot join, and no node can be downgraded. Repeating the call
     * changes nothing.
     *
     * @param dryRun only return what the call would do
     * @throws HadronException.Conflict if some nodes do not support the next level; the message
     *     names them
     * @throws HadronException.Defect with {@code UNKNOWN_METHOD} if the answering node is too old
     *     for this call
     */
    default LevelChange upgrade(boolean dryRun) {
        throw new UnsupportedOperationException("this Admin cannot raise the feature level");
    }

    /**
     * Asks all nodes for their security modes, and for the callers that {@code required} would
     * refuse.
     *
     * @throws HadronException.Defect with {@code UNKNOWN_METHOD} if the answering node is too old
     *     for this call
     */
    default SecurityStatus security() {
        throw new UnsupportedOperationException("this Admin knows no security modes");
    }

    /**
     * Lets the nodes of a secured cluster start in weaker modes again. Running nodes keep their
     * mode. Repeating the call changes nothing.
     */
    default SecurityStatus undoSecured() {
        throw new UnsupportedOperationException("this Admin knows no security modes");
    }

    /**
     * Returns the newest entries of the audit log, the oldest of them first.
     *
     * @param limit largest number of entries, at least 1
     */
    List<AuditEntry> audit(int limit);

    /** Lists the unfinished transactions. */
    default TransactionList transactions() {
        throw new UnsupportedOperationException("this Admin knows no transactions");
    }

    /**
     * Describes a transaction without ending it.
     *
     * @throws HadronException.NotFound if the cluster has never given out the id
     */
    default TransactionInfo transaction(String id) {
        throw new UnsupportedOperationException("this Admin knows no transactions");
    }

    /**
     * Rolls back an open transaction. The call may be repeated.
     *
     * @throws HadronException.Invalid with the code {@code TRANSACTION_ENDED}, if it is committed
     */
    default TransactionInfo abortTransaction(String id) {
        throw new UnsupportedOperationException("this Admin knows no transactions");
    }

    /**
     * Lists the delayed messages of a group, by partition and offset. The broker reads the records
     * that the group has not reached, so this takes long if the group lags far behind.
     *
     * @param limit the most messages to return
     * @throws HadronException.NotFound if the group does not exist
     */
    default List<DelayedMessage> delayed(String group, int limit) {
        throw new UnsupportedOperationException("this Admin knows no delays");
    }

    /**
     * Finishes a delayed message in one group without delivering it. Other groups still get it.
     *
     * @throws HadronException.NotFound if the group does not exist, or the message is not delayed
     */
    default void cancelDelayed(String group, int partition, long offset) {
        throw new UnsupportedOperationException("this Admin knows no delays");
    }

    /** Returns the calls on the consumer groups of Kafka's clients. */
    default KafkaGroupAdmin kafkaGroups() {
        throw new UnsupportedOperationException("this Admin knows no groups of Kafka's clients");
    }
}
