package io.hadron.client.internal;

import io.hadron.client.Consumer;
import io.hadron.client.Fault;
import io.hadron.client.HadronException;
import io.hadron.client.Message;
import io.hadron.client.Publisher;
import io.hadron.client.ReadMemory;
import io.hadron.client.Reader;
import io.hadron.client.StageBuilder;
import io.hadron.client.StartAt;
import io.hadron.client.SubscriptionBuilder;
import io.hadron.client.TopicMessage;
import io.hadron.client.Topics;
import io.hadron.client.admin.Admin;
import io.hadron.client.admin.InstanceInfo;
import io.hadron.client.admin.PipelineAdmin;
import io.hadron.client.internal.admin.AdminCalls;
import io.hadron.client.internal.admin.BackupCalls;
import io.hadron.client.internal.admin.CauseCalls;
import io.hadron.client.internal.admin.CredentialCopies;
import io.hadron.client.internal.admin.DiskCalls;
import io.hadron.client.internal.admin.LaggingReplica;
import io.hadron.client.internal.admin.LinkCalls;
import io.hadron.client.internal.admin.PartitionHistory;
import io.hadron.client.internal.admin.PromoteCalls;
import io.hadron.client.internal.admin.RegistryCalls;
import io.hadron.client.internal.admin.ReplicaCalls;
import io.hadron.client.internal.admin.SourceCalls;
import io.hadron.client.internal.admin.TierCalls;
import io.hadron.client.internal.consume.LostOffsets;
import io.hadron.client.internal.consume.SubscriptionRequest;
import io.hadron.client.internal.copy.Copies;
import io.hadron.client.internal.pipeline.AwaitedInstance;
import io.hadron.client.internal.pipeline.PipelineCalls;
import io.hadron.client.internal.pipeline.StageRequest;
import io.hadron.client.internal.pipeline.TaskPuller;
import io.hadron.client.internal.progress.ProgressCalls;
import io.hadron.client.internal.progress.StateTransfers;
import io.hadron.client.internal.publish.LazyPublisher;
import io.hadron.client.internal.publish.RecordCheck;
import io.hadron.client.internal.publish.StreamPublisher;
import io.hadron.client.internal.pull.Puller;
import io.hadron.client.internal.topic.TopicCalls;
import io.hadron.proto.ErrorCode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The client's interface for Hadron's own tools: commands, gateways, links, backups and workers.
 * They may use this class and the types that its methods lead to. A wall keeps them from the rest
 * of {@code internal}. Thread-safe.
 *
 * <p>Builders, topics and publishers must come from a real client. The memory of a puller pays for
 * each item until its offer is closed.
 */
public final class ClientTools {
    private final AdminCalls admin;

    private ClientTools(AdminCalls admin) {
        this.admin = admin;
    }

    /** Returns tools that share the connections and the request timeout of an admin. */
    public static ClientTools of(Admin admin) {
        if (admin instanceof AdminCalls own) {
            return new ClientTools(own);
        }
        throw HadronException.of(
                Fault.of(ErrorCode.INVALID_REQUEST, "this Admin does not come from a client"));
    }

    /**
     * Returns the ranges that a reader of one partition has passed because the tier has lost them:
     * the end of each, by its first offset.
     */
    public static Map<Long, Long> lostOffsets(Reader reader) {
        return reader instanceof LostOffsets own ? own.lostOffsets() : Map.of();
    }

    /** Returns an admin with another request timeout, on the same connections. */
    public Admin within(Duration timeout) {
        return admin.within(timeout);
    }

    /** As {@link Admin#offsets}, with the origins of each partition. */
    public List<PartitionHistory> histories(String stream, StartAt start) {
        return admin.histories(stream, start);
    }

    /** As {@link #histories}, for one partition. */
    public PartitionHistory history(String stream, int partition, StartAt start) {
        return admin.history(stream, partition, start);
    }

    /** Returns the bytes that each node can still store, without the silent nodes. Blocks. */
    public Map<String, Long> diskRoom(List<String> nodes) {
        return DiskCalls.room(admin.lane(), nodes);
    }

    /** Returns the followers that are behind their leaders. Blocks. */
    public List<LaggingReplica> laggingReplicas() {
        return ReplicaCalls.lagging(admin.lane());
    }

    public RecordCheck recordCheck(String stream) {
        return new RecordCheck(admin.lane(), stream);
    }

    public CauseCalls causes() {
        return new CauseCalls(admin.lane());
    }

    public LinkCalls links() {
        return new LinkCalls(admin.lane());
    }

    /** For a client that is connected to the source of a link. */
    public SourceCalls linkSource() {
        return new SourceCalls(admin.lane());
    }

    public RegistryCalls registry() {
        return new RegistryCalls(admin.lane());
    }

    public TierCalls tier() {
        return new TierCalls(admin.lane());
    }

    public PromoteCalls promotions() {
        return new PromoteCalls(admin.lane());
    }

    public BackupCalls backups() {
        return new BackupCalls(admin.lane());
    }

    public Copies copies() {
        return new Copies(admin.lane());
    }

    public ProgressCalls progress() {
        return new ProgressCalls(admin.lane());
    }

    /** As {@link PipelineAdmin#awaitEnd}, with the outputs. Blocks. */
    public Optional<AwaitedInstance> awaitOutputs(
            String pipeline, String id, Duration time, Predicate<InstanceInfo> enough) {
        return new PipelineCalls(admin.lane()).awaitOutputs(pipeline, id, time, enough);
    }

    public StateTransfers pipelineStates() {
        return new StateTransfers(admin.lane());
    }

    public CredentialCopies credentials() {
        return new CredentialCopies(admin.lane());
    }

    /** Joins a group as a member that gets messages only on demand. */
    public static Puller<Message> pullMessages(SubscriptionBuilder group, ReadMemory memory) {
        return ((SubscriptionRequest) group).puller(memory);
    }

    /** Starts a worker that gets tasks only on demand. It ends if the pipeline is deleted. */
    public static TaskPuller pullTasks(StageBuilder stage, ReadMemory memory) {
        return ((StageRequest) stage).puller(memory);
    }

    /** Starts a responder with any number of open requests. It ends with its connection. */
    public static Puller<TopicMessage> pullRequests(
            Topics topics, String pattern, ReadMemory memory) {
        return ((TopicCalls) topics).puller(pattern, memory);
    }

    /**
     * Lets an ordered group give this member several messages of one key, pulled or on credit. The
     * member must keep their order, and nack the later ones with any that it nacks.
     */
    public static void takeRuns(SubscriptionBuilder group) {
        ((SubscriptionRequest) group).takeRuns();
    }

    /**
     * Joins a group as a consumer that finds bad messages itself, so a batch may hold many retries.
     */
    public static Consumer openMixed(SubscriptionBuilder group) {
        return ((SubscriptionRequest) group).openMixed();
    }

    /**
     * Makes a poll without a wait for filling end at such a message, before the next one is
     * unpacked.
     */
    public static void endBatchesAfter(Consumer member, Predicate<Message> last) {
        SubscriptionRequest.endBatchesAfter(member, last);
    }

    /**
     * Runs code that publishes without waiting, and then starts a flush. Meanwhile, partly filled
     * batches wait for the batch delay. An idle publisher would send the first records at once, and
     * each further batch costs each replica a sync.
     */
    public static void burst(Publisher publisher, Runnable publishing) {
        Publisher opened = publisher instanceof LazyPublisher lazy ? lazy.open() : publisher;
        ((StreamPublisher) opened).burst(publishing);
    }
}
