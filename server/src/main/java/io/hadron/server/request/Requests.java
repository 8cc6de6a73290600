package io.hadron.server.request;

import static io.hadron.server.request.Route.atOnce;
import static io.hadron.server.request.Route.blocking;
import static io.hadron.server.request.Route.takingOver;

import com.google.protobuf.MessageLite;
import io.hadron.control.node.CommandSender;
import io.hadron.control.node.Partitions;
import io.hadron.control.session.TrafficObserver;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.NodeId;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.AllocateProducerResponse;
import io.hadron.proto.wire.AuditRequest;
import io.hadron.proto.wire.BacklogRequest;
import io.hadron.proto.wire.ChangeRequest;
import io.hadron.proto.wire.DelayedRequest;
import io.hadron.proto.wire.DeleteRequest;
import io.hadron.proto.wire.DescribeRequest;
import io.hadron.proto.wire.ExplainRequest;
import io.hadron.proto.wire.GetRequest;
import io.hadron.proto.wire.GroupListRequest;
import io.hadron.proto.wire.GroupRequest;
import io.hadron.proto.wire.GroupSeekRequest;
import io.hadron.proto.wire.JoinRequest;
import io.hadron.proto.wire.MetadataRequest;
import io.hadron.proto.wire.NodeGroupsRequest;
import io.hadron.proto.wire.NodeModeRequest;
import io.hadron.proto.wire.NodeRemoveRequest;
import io.hadron.proto.wire.NodeSetRequest;
import io.hadron.proto.wire.PipelineFindRequest;
import io.hadron.proto.wire.RecoverRequest;
import io.hadron.proto.wire.TrimRequest;
import io.hadron.proto.wire.TxListRequest;
import io.hadron.proto.wire.TxQuestion;
import io.hadron.proto.wire.UpgradeRequest;
import io.hadron.raft.ClusterController;
import io.hadron.server.cluster.ClusterSight;
import io.hadron.server.cluster.Membership;
import io.hadron.server.config.ServerConfig;
import io.hadron.server.session.RequestHandler;
import io.hadron.server.topic.TopicRouter;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The table of requests, and the parts of a node that answer them. */
public final class Requests {
    private final Executor virtualThreads =
            Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("request-", 0).factory());
    private final Supplier<MetadataView> metadata;
    private final FreshMetadata fresh;
    private final ProduceRequests produce;
    private final ReadRequests read;
    private final TransactionRequests transact;
    private final TransactionAnswers transactions;
    private final ConsumeRequests consume;
    private final PipelineRequests pipelines;
    private final TopicRequests topics;
    private final MetadataWatches watches;
    private final ClusterAnswers cluster;
    private final SchemaAnswers schema;
    private final GroupAnswers groups;
    private final ProducerIds producerIds;
    private final StatusAnswers status;
    private final NodeAnswers nodes;
    private final RebalanceAnswers rebalance;
    private final UpgradeAnswers upgrades;
    private final JoinAnswers joins;

    private Requests(
            ServerConfig config,
            Node node,
            Supplier<MetadataView> metadata,
            Partitions partitions,
            ServingWatch watch,
            TrafficObserver traffic) {
        Commands commands = new Commands(node.sender());
        this.metadata = metadata;
        this.fresh = new FreshMetadata(node.controller());
        PartitionLookup lookup = new PartitionLookup(partitions, metadata);
        BatchChecks checks =
                new BatchChecks(
                        config.limits(),
                        node.cluster()::latestTimeMs,
                        () -> metadata.get().featureLevel());
        this.produce = new ProduceRequests(lookup, checks, traffic);
        this.transact = new TransactionRequests(lookup, checks);
        this.transactions = new TransactionAnswers(lookup, fresh, commands, watch);
        this.read = new ReadRequests(lookup);
        this.consume = new ConsumeRequests(lookup, fresh, traffic, virtualThreads);
        this.pipelines = new PipelineRequests(lookup, fresh, checks);
        this.topics = new TopicRequests(node.topics(), checks, metadata);
        this.cluster = new ClusterAnswers(metadata, fresh, config.limits().recordBytes());
        this.watches = new MetadataWatches(cluster, virtualThreads);
        this.groups = new GroupAnswers(node.self(), metadata, fresh, partitions, node.cluster());
        this.schema =
                new SchemaAnswers(
                        metadata,
                        new RecordSizes(config.limits()),
                        commands,
                        watch,
                        new PartitionAnswers(
                                () -> metadata.get().without(node.cluster().missing()), partitions),
                        groups);
        this.producerIds = new ProducerIds(commands);
        this.status = new StatusAnswers(node);
        this.nodes = new NodeAnswers(node, commands, fresh, status);
        this.rebalance = new RebalanceAnswers(commands, fresh, node.cluster());
        this.upgrades = new UpgradeAnswers(commands, fresh);
        this.joins = new JoinAnswers(metadata, commands, node.membership());
    }

    /** A handler for all requests of clients and of nodes that join. */
    public static RequestHandler handler(
            ServerConfig config,
            Node node,
            Supplier<MetadataView> metadata,
            Partitions partitions,
            ServingWatch watch,
            TrafficObserver traffic) {
        Requests requests = new Requests(config, node, metadata, partitions, watch, traffic);
        watch.onChange(requests.watches::changed);
        node.cluster().whenAlone(requests.watches::sendAway);
        return new Dispatcher(
                requests.routes(), requests.produce::judgeLarge, requests.virtualThreads);
    }

    /** The table: one row for each method. */
    private List<Route> routes() {
        return List.of(
                // Clients
                blocking(Method.METADATA, MetadataRequest.parser(), cluster::sureMetadata),
                atOnce(Method.WATCH_METADATA, watches::watch),
                blocking(Method.ALLOCATE_PRODUCER, _ -> newProducer()),
                takingOver(Method.PRODUCE, (request, _) -> produce.produce(request)),
                atOnce(Method.OFFSET, (request, _) -> read.offset(request)),
                atOnce(Method.FETCH, (request, _) -> read.fetch(request)),
                atOnce(Method.READ_OPEN, read::readOpen),
                atOnce(Method.SUBSCRIBE, consume::subscribe),
                atOnce(Method.SETTLE, consume::settle),
                atOnce(Method.CLOSE, (_, _) -> refuseClose()),
                // Transactions
                blocking(Method.TX_PREPARE, _ -> transactions.prepare()),
                atOnce(Method.TX_OPEN, transact::open),
                atOnce(Method.TX_LEASE, transact::lease),
                takingOver(Method.TX, transact::statements),
                blocking(Method.TX_STATUS, TxQuestion.parser(), transactions::status),
                blocking(Method.TX_LIST, TxListRequest.parser(), transactions::list),
                blocking(Method.TX_DESCRIBE, TxQuestion.parser(), transactions::describe),
                blocking(Method.TX_ABORT, TxQuestion.parser(), transactions::abort),
                // Pipelines
                atOnce(Method.STAGE_OPEN, pipelines::open),
                atOnce(Method.STAGE_REPORT, pipelines::report),
                blocking(Method.PIPELINE_FIND, PipelineFindRequest.parser(), pipelines::find),
                atOnce(Method.PIPELINE_FIGURES, (request, _) -> pipelines.figures(request)),
                atOnce(Method.PIPELINE_INSTANCES, (request, _) -> pipelines.instances(request)),
                atOnce(Method.PIPELINE_ORDER, (request, _) -> pipelines.order(request)),
                // Topics
                atOnce(Method.TOPIC_PUBLISH, (request, _) -> topics.publish(request)),
                atOnce(Method.TOPIC_OPEN, topics::open),
                atOnce(Method.TOPIC_ASK, (request, _) -> topics.ask(request)),
                atOnce(Method.TOPIC_REPLY, (request, _) -> topics.reply(request)),
                // Schema
                blocking(Method.PLAN, ChangeRequest.parser(), schema::plan),
                blocking(Method.APPLY, ChangeRequest.parser(), schema::apply),
                blocking(Method.LINT, ChangeRequest.parser(), schema::lint),
                blocking(Method.DELETE, DeleteRequest.parser(), schema::delete),
                blocking(Method.GET, GetRequest.parser(), schema::get),
                blocking(Method.DESCRIBE, DescribeRequest.parser(), schema::describe),
                blocking(Method.BACKLOG, BacklogRequest.parser(), groups.backlogs()::local),
                // Consumer groups
                blocking(Method.GROUP_LIST, GroupListRequest.parser(), groups::list),
                blocking(Method.GROUP_DESCRIBE, GroupRequest.parser(), groups::describe),
                blocking(Method.GROUP_PAUSE, GroupRequest.parser(), groups::pause),
                blocking(Method.GROUP_RESUME, GroupRequest.parser(), groups::resume),
                blocking(Method.GROUP_SEEK, GroupSeekRequest.parser(), groups::seek),
                blocking(Method.GROUP_DELAYED, DelayedRequest.parser(), groups::delayed),
                blocking(Method.GROUP_CANCEL, DelayedRequest.parser(), groups::cancel),
                blocking(Method.EXPLAIN, ExplainRequest.parser(), groups::explain),
                blocking(Method.TRIM, TrimRequest.parser(), groups::trim),
                // Nodes and the cluster
                blocking(Method.STATUS, _ -> status.status(metadata.get())),
                blocking(Method.NODE_GROUPS, NodeGroupsRequest.parser(), this::nodeGroups),
                blocking(Method.NODE_MODE, NodeModeRequest.parser(), nodes::mode),
                blocking(Method.NODE_SET, NodeSetRequest.parser(), nodes::set),
                blocking(Method.NODE_REMOVE, NodeRemoveRequest.parser(), nodes::remove),
                blocking(Method.RECOVER, RecoverRequest.parser(), nodes::recover),
                blocking(Method.AUDIT, AuditRequest.parser(), this::audit),
                blocking(Method.REBALANCE, _ -> rebalance.rebalance()),
                blocking(Method.UPGRADE, UpgradeRequest.parser(), upgrades::upgrade),
                blocking(Method.JOIN, JoinRequest.parser(), joins::join));
    }

    private MessageLite newProducer() throws RequestFailure, InterruptedException {
        return AllocateProducerResponse.newBuilder().setProducerId(producerIds.next()).build();
    }

    private static void refuseClose() throws RequestFailure {
        throw new RequestFailure(ErrorCode.UNKNOWN_METHOD, "CLOSE is a frame, not a request");
    }

    /** Only survivors need the newest metadata; the rest is answered without other nodes, too. */
    private MessageLite nodeGroups(NodeGroupsRequest request)
            throws RequestFailure, InterruptedException {
        boolean survivor = request.getRole().equals("survivor");
        return status.groups(survivor ? fresh.fresh() : metadata.get(), request);
    }

    private MessageLite audit(AuditRequest request) throws RequestFailure, InterruptedException {
        return AuditAnswer.of(fresh.fresh().audit(), request.getLimit());
    }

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
}
