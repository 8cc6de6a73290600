package io.hadron.control.node;

import io.hadron.control.consumer.ConsumerServices;
import io.hadron.control.consumer.GroupDirectory;
import io.hadron.control.log.ArrivalRoom;
import io.hadron.control.log.DiskReads;
import io.hadron.control.log.LogHost;
import io.hadron.control.log.LogReader;
import io.hadron.control.log.LogServices;
import io.hadron.control.log.PeerPort;
import io.hadron.control.session.BufferPool;
import io.hadron.control.session.TrafficObserver;
import io.hadron.control.shard.ReadMemory;
import io.hadron.control.shard.Shard;
import io.hadron.control.share.Shares;
import io.hadron.control.stream.StreamClock;
import io.hadron.control.stream.StreamServices;
import io.hadron.control.stream.TransactionPost;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.NodeId;
import io.hadron.core.partition.PartitionLimits;
import java.util.List;
import java.util.function.Supplier;

/**
 * Creates the drivers of a node's control groups and connects them to disk, network and cluster
 * controller.
 */
public final class NodeGroups {

    /**
     * Access to the cluster controller.
     *
     * @param metadata the newest metadata that this node has received
     * @param timer delays commands that are retried or batched
     */
    public record Controller(
            Supplier<MetadataView> metadata, CommandSender sender, DelayedActions timer) {}

    /**
     * Disk and network access for the logs.
     *
     * @param catchUp threads for disk reads on behalf of other replicas
     * @param arrivals limits the memory for data that other replicas send
     */
    public record Logs(
            LogHost host,
            LogReader reader,
            PeerPort peers,
            DiskReads catchUp,
            ArrivalRoom arrivals,
            BackgroundPace pace) {}

    /**
     * Settings and services for partitions and consumer groups that serve clients.
     *
     * @param keptBytes memory for batches kept between two deliveries; the same amount again is
     *     used for batches that wait for a new leader
     */
    public record Clients(
            PartitionLimits limits,
            BufferPool buffers,
            TrafficObserver traffic,
            StreamClock clock,
            long keptBytes,
            TransactionPost post) {}

    private NodeGroups() {}

    /**
     * Creates the director, which opens groups when it receives the controller's events.
     *
     * @param partitions lists the open groups; only the director changes it
     */
    public static ReplicaDirector direct(
            Controller controller,
            Logs logs,
            Clients clients,
            Partitions partitions,
            GroupDirectory directory,
            List<? extends Shard> shards) {
        NodeId self = logs.host().node();
        EstablishedReports reports =
                new EstablishedReports(
                        self,
                        controller.sender(),
                        new TermRequests(
                                self,
                                controller.sender(),
                                controller.metadata(),
                                controller.timer()),
                        partitions::answer,
                        controller.timer());
        LogServices services =
                new LogServices(
                        logs.host(),
                        reports,
                        logs.reader(),
                        logs.peers(),
                        logs.catchUp(),
                        logs.arrivals());
        partitions.sendStartsBy(new StartRequests(controller.sender(), controller.timer()));
        partitions.requestLettersBy(new LetterStreamRequests(controller, clients.clock()));
        KnownLeaders leaders = new KnownLeaders(controller.metadata());
        return new ReplicaDirector(
                self,
                shards,
                partitions,
                directory,
                new StreamServices(
                        services,
                        leaders,
                        clients.limits(),
                        clients.traffic(),
                        new Shares(clients.keptBytes()),
                        clients.clock(),
                        clients.post()),
                new ConsumerServices(
                        services,
                        leaders,
                        clients.buffers(),
                        new ReadMemory(clients.keptBytes()),
                        clients.traffic(),
                        clients.clock()),
                controller,
                logs.pace());
    }
}
