package io.hadron.server.api;

import io.hadron.control.node.CommandSender;
import io.hadron.control.node.Partitions;
import io.hadron.control.session.Caller;
import io.hadron.control.session.Identity;
import io.hadron.control.session.TrafficObserver;
import io.hadron.control.share.Shares;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SecurityMode;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.RecordHold;
import io.hadron.proto.wire.ScheduleStatus;
import io.hadron.raft.ClusterController;
import io.hadron.server.api.access.Policy;
import io.hadron.server.api.access.RolePolicy;
import io.hadron.server.api.access.WouldRefuse;
import io.hadron.server.api.calls.ServingWaiter;
import io.hadron.server.api.group.HoldSurvey;
import io.hadron.server.api.schema.SchemaMemory;
import io.hadron.server.api.schema.SystemStreamCreator;
import io.hadron.server.audit.AuditQueue;
import io.hadron.server.cluster.ClusterSight;
import io.hadron.server.cluster.Membership;
import io.hadron.server.config.ServerConfig;
import io.hadron.server.quota.Quotas;
import io.hadron.server.topic.TopicRouter;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The operations of one node. Each protocol {@linkplain #connect connects} its clients here.
 * Thread-safe.
 */
public final class Api {
    /** The most blocking operations that run at a time. */
    static final int MAX_WAITING = 256;

    /** True in the mode {@code mixed}: a missing right is recorded, and the request runs. */
    final boolean onlyReports;

    final Handlers handlers;
    final RoleQuotas roleQuotas;
    private final NodeParts parts;
    private final Map<Function<NodeParts, ?>, Object> built = new HashMap<>();
    private final Admissions admissions;
    final Shares waiting = new Shares(MAX_WAITING);
    final SchemaMemory memory =
            new SchemaMemory(Runtime.getRuntime().maxMemory(), Duration.ofSeconds(10));
    private final Set<ApiConnection> connections = ConcurrentHashMap.newKeySet();
    private final WouldRefuse wouldRefuse = new WouldRefuse(System::currentTimeMillis);
    private final AtomicReference<Policy> checked = new AtomicReference<>(Policy.OPEN);
    private final Semaphore nextCheck = new Semaphore(1);
    private volatile Supplier<Policy> policy;
    private volatile boolean trustsAnonymous;
    private volatile @Nullable Failure suspension;

    /**
     * The node as its requests see it.
     *
     * @param version of the software
     * @param sender of commands to the cluster controller
     * @param controller null until the cluster controller has started
     * @param membership for nodes that want to join
     * @param cluster the state of the other nodes as far as this node knows it
     */
    public record Node(
            NodeId self,
            String version,
            CommandSender sender,
            Supplier<@Nullable ClusterController> controller,
            Membership membership,
            ClusterSight cluster,
            TopicRouter topics) {}

    public Api(
            ServerConfig config,
            Node node,
            Supplier<MetadataView> metadata,
            Partitions partitions,
            ServingWaiter watch,
            TrafficObserver traffic) {
        handlers = new Handlers(config, node, metadata, partitions, watch, traffic);
        parts = new NodeParts(this, config, node, watch);
        SecurityMode mode = config.security().mode();
        onlyReports = mode == SecurityMode.MIXED;
        trustsAnonymous = mode == SecurityMode.OPEN;
        policy = RolePolicy.following(metadata);
        roleQuotas = new RoleQuotas(new Quotas(), mode, metadata, wouldRefuse);
        watch.onChange(this::metadataChanged);
        admissions = new Admissions(this, handlers.auth);
        watch.onChange(admissions::changed);
        watch.onChange(handlers.watches::changed);
        node.cluster().whenAlone(handlers.watches::sendAway);
    }

    /** Returns the handlers of a table. One table's builder may ask for those of another. */
    @SuppressWarnings("unchecked") // each value was made by its key
    <H> H built(Function<NodeParts, H> build) {
        synchronized (built) {
            if (!built.containsKey(build)) {
                built.put(build, build.apply(parts));
            }
            return (H) built.get(build);
        }
    }

    /** The audit trail of this node. Operations are recorded without a call. */
    public AuditQueue audit() {
        return handlers.audit;
    }

    /** The cluster's time. */
    public InstantSource time() {
        return handlers.sight.time();
    }

    /** Returns the status of the schedules that this node leads. Blocks. */
    public Map<QualifiedName, ScheduleStatus> ledSchedules() {
        return handlers.schedules.led();
    }

    /** Returns the holders that are in the way of retention on this node's partitions. */
    public List<RecordHold> ledHolds() {
        return new HoldSurvey(handlers.groups.backlogs()).local("");
    }

    public MirrorImports mirrorImports() {
        return handlers.imports;
    }

    public SystemStreamCreator systemStreams() {
        return handlers.system;
    }

    /** Authenticates the clients of all protocols. */
    public Admissions admissions() {
        return admissions;
    }

    /**
     * Connects a caller whose identity is known. The protocol must close the connection when the
     * client is gone.
     */
    public ApiConnection connect(Caller caller) {
        ApiConnection connection = new ApiConnection(this, caller);
        connections.add(connection);
        connection.checkAgain(); // after the add, so that no change of a quota is missed
        return connection;
    }

    /**
     * Replaces the policy of the roles for good, and ends the open channels that the new one
     * refuses.
     */
    public void enforce(Policy next) {
        policy = () -> next;
        trustsAnonymous = false;
        connections.forEach(ApiConnection::checkAgain);
    }

    /**
     * Ends all channels and answers all requests with the failure, except those of operators and
     * nodes. Null ends the suspension.
     */
    public void suspend(@Nullable Failure failure) {
        suspension = failure;
        connections.forEach(ApiConnection::checkAgain);
    }

    public List<ApiConnection> connections() {
        return List.copyOf(connections);
    }

    public Quotas quotas() {
        return roleQuotas.quotas();
    }

    public WouldRefuse wouldRefuse() {
        return wouldRefuse;
    }

    @Nullable Failure suspension() {
        return suspension;
    }

    /** An open node allows everything, except to callers whose credentials name their roles. */
    Policy policy(Caller caller) {
        Identity.Kind kind = caller.identity().kind();
        return trustsAnonymous && (kind == Identity.Kind.ANONYMOUS || kind == Identity.Kind.NODE)
                ? Policy.OPEN
                : policy.get();
    }

    /**
     * Requests find a new policy by themselves. Channels need a check; at most one waits its turn.
     */
    private void metadataChanged() {
        Policy now = policy.get();
        if (!checked.getAndSet(now).equals(now) && nextCheck.tryAcquire()) {
            handlers.virtualThreads.execute(this::checkChannels);
        }
    }

    private synchronized void checkChannels() {
        nextCheck.release();
        connections.forEach(ApiConnection::checkAgain);
    }

    void closed(ApiConnection connection) {
        connections.remove(connection);
        admissions.closed(connection);
    }
}
