package io.hadron.server.api;

import io.hadron.control.node.Partitions;
import io.hadron.control.session.TrafficObserver;
import io.hadron.control.shard.ReadMemory;
import io.hadron.control.share.Shares;
import io.hadron.core.cluster.MetadataView;
import io.hadron.proto.wire.AllocateProducerResponse;
import io.hadron.server.api.batch.ProducerBatchChecks;
import io.hadron.server.api.calls.FreshMetadata;
import io.hadron.server.api.calls.PartitionLookup;
import io.hadron.server.api.calls.RequestFailure;
import io.hadron.server.api.calls.ServingWaiter;
import io.hadron.server.api.group.GroupAnswers;
import io.hadron.server.api.schema.CheckedSchemaChanges;
import io.hadron.server.api.schema.ControllerCommands;
import io.hadron.server.api.schema.NamespaceDiskUsage;
import io.hadron.server.api.schema.ProducerIdAllocator;
import io.hadron.server.api.schema.RecordSizeCheck;
import io.hadron.server.api.schema.ScheduleStartTime;
import io.hadron.server.api.schema.SystemStreamCreator;
import io.hadron.server.audit.AuditQueue;
import io.hadron.server.cluster.ClusterSight;
import io.hadron.server.config.ServerConfig;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/**
 * The handlers that {@link DataOperations}, {@link AdminOperations} and the doors of Kafka's
 * protocol share. Every other table builds its own.
 */
final class Handlers {
    final Executor virtualThreads =
            Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("request-", 0).factory());
    final Supplier<MetadataView> metadata;
    final FreshMetadata fresh;
    final ClusterSight sight;
    final AuditQueue audit;
    final DoorAudit door;
    final SystemStreamCreator system;
    final ProduceRequests produce;
    final ReadRequests read;
    final CopyRequests copies;
    final MirrorImports imports;

    /** At most 1/16 of direct memory holds batches for the next fetches. */
    final ReadMemory aheadMemory;

    /** Another 1/16 holds the batches from the tier that no fetch has taken yet. */
    final Shares tierMemory;

    final TransactionRequests transact;
    final TransactionAnswers transactions;
    final ConsumeRequests consume;
    final PipelineRequests pipelines;
    final InstanceRequests instances;
    final TopicRequests topics;
    final MetadataWatches watches;
    final ClusterAnswers cluster;
    final SchemaAnswers schema;
    final ScheduleAnswers schedules;
    final ScheduleOrders scheduleOrders;
    final ChangeAnswers changes;
    final GroupAnswers groups;
    final ProducerIdAllocator producerIds;
    private final boolean servesKafka;
    final AuthParts auth;
    final AccessChanges accessChanges;
    final NamespaceDiskUsage use;

    Handlers(
            ServerConfig config,
            Api.Node node,
            Supplier<MetadataView> metadata,
            Partitions partitions,
            ServingWaiter watch,
            TrafficObserver traffic) {
        ControllerCommands commands = new ControllerCommands(node.sender());
        this.metadata = metadata;
        this.sight = node.cluster();
        this.audit = new AuditQueue(sight.time());
        this.door = new DoorAudit(audit, metadata);
        this.fresh = new FreshMetadata(node.controller());
        this.system = new SystemStreamCreator(metadata, fresh, commands, watch);
        PartitionLookup lookup = new PartitionLookup(partitions, metadata);
        ProducerBatchChecks checks =
                new ProducerBatchChecks(
                        config.limits(),
                        sight.time(),
                        sight::latestTimeMs,
                        () -> metadata.get().featureLevel());
        this.produce = new ProduceRequests(lookup, checks, traffic);
        this.transact = new TransactionRequests(lookup, checks);
        this.transactions = new TransactionAnswers(lookup, system);
        this.read = new ReadRequests(lookup);
        this.copies = new CopyRequests(lookup, fresh);
        this.imports = new MirrorImports(lookup, checks);
        this.aheadMemory = new ReadMemory(config.limits().directMemory().bytes() / 16);
        this.tierMemory = new Shares(config.limits().directMemory().bytes() / 16);
        this.consume = new ConsumeRequests(lookup, fresh, traffic, virtualThreads);
        this.pipelines = new PipelineRequests(lookup, fresh, checks);
        this.instances = new InstanceRequests(pipelines, lookup, checks);
        this.topics = new TopicRequests(node.topics(), checks, metadata);
        this.cluster = new ClusterAnswers(metadata, fresh, config.limits().recordBytes());
        this.watches = new MetadataWatches(cluster, virtualThreads);
        this.groups = new GroupAnswers(node.self(), metadata, fresh, partitions, node.cluster());
        this.schema =
                new SchemaAnswers(
                        metadata,
                        new RecordSizeCheck(config.limits()),
                        watch,
                        new PartitionAnswers(
                                () -> metadata.get().without(node.cluster().missing()), partitions),
                        groups,
                        sight);
        this.schedules = new ScheduleAnswers(node, metadata, partitions, virtualThreads);
        this.changes =
                new ChangeAnswers(
                        schema,
                        config.cluster().streamDefaults(),
                        config.cluster().replicaMinimum(),
                        commands,
                        fresh,
                        new CheckedSchemaChanges(),
                        new ScheduleStartTime(sight::scheduleTimeMs));
        this.scheduleOrders =
                new ScheduleOrders(commands, fresh, watch, changes.start(), schedules);
        this.producerIds = new ProducerIdAllocator(commands);
        this.servesKafka = config.kafka().enabled();
        this.auth = new AuthParts(config, node, metadata);
        this.accessChanges = new AccessChanges(node, metadata, watch, config.security());
        this.use = new NamespaceDiskUsage(metadata, partitions.quotas());
    }

    AllocateProducerResponse newProducer() throws RequestFailure, InterruptedException {
        long id =
                servesKafka
                        ? producerIds.nextAfter(metadata.get().schemaVersion())
                        : producerIds.next();
        return AllocateProducerResponse.newBuilder().setProducerId(id).build();
    }
}
