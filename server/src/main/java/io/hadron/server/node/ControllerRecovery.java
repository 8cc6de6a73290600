package io.hadron.server.node;

import io.hadron.core.cluster.MetadataCommand.ForceController;
import io.hadron.core.cluster.MetadataEvent;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.controller.ControllerListener;
import io.hadron.core.model.AuditRecord;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.SecurityMode;
import io.hadron.raft.ControllerStartException;
import io.hadron.raft.controller.ForcedController;
import io.hadron.raft.controller.ForcedController.Others;
import io.hadron.server.cluster.Search;
import io.hadron.server.cluster.SecurityFit;
import io.hadron.server.cluster.Whereabouts;
import io.hadron.server.config.ServerConfig;
import io.hadron.server.network.NodePorts;
import io.hadron.storage.StoreIdentity;
import io.hadron.storage.rocksdb.RocksStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Recovers the cluster controller after the permanent loss of most of its voters: the metadata of
 * this stopped node become those of the cluster. The node's other data does not change.
 */
public final class ControllerRecovery {
    private ControllerRecovery() {}

    /** No other part of the node runs, so no part needs the events. */
    private static final class Nobody implements ControllerListener {
        @Override
        public void onOpened(MetadataView state) {}

        @Override
        public void onEvents(MetadataView state, List<MetadataEvent> events) {}
    }

    /**
     * Finds the lost voters. Recovers the controller only if the operator has given up these nodes.
     *
     * @param givenUp numbers of the permanently lost nodes; empty = only report
     * @param reason for the record
     * @return the changes made or planned, for people
     * @throws NodeStartException if there is nothing to recover, other nodes are lost, or another
     *     node has newer metadata
     */
    public static String run(ServerConfig config, Set<Integer> givenUp, String reason)
            throws NodeStartException, InterruptedException {
        if (reason.length() > AuditRecord.MAX_REASON) {
            throw new NodeStartException(
                    "the reason is longer than " + AuditRecord.MAX_REASON, "Shorten it.");
        }
        for (int number : givenUp) {
            if (number < 1) {
                throw new NodeStartException(
                        "there is no node " + number,
                        "Node numbers begin with 1. Without --give-up the command lists the lost nodes.");
            }
        }
        Path data = config.node().data();
        NodeIdentity identity =
                NodeIdentity.open(
                        data,
                        config.node().id(),
                        false,
                        store -> {
                            throw new IllegalStateException("a recovery never creates a node");
                        });
        StoreIdentity store = stopped(data);
        NodePorts ports = new NodePorts(config);
        OldCopyCheck check = new OldCopyCheck(config, ports, store, new Nobody(), false);
        Set<NodeId> lost = givenUp.stream().map(NodeId::new).collect(Collectors.toSet());
        try (ForcedController controller =
                ForcedController.open(
                        ControllerStart.settings(config, ports, identity, store.storeId()),
                        ControllerStart.openMetadata(data.resolve("metadata")),
                        check)) {
            checkSettings(config, controller.metadata(), identity.self(), check.search());
            Whereabouts others = check.whereabouts();
            if (others != null) {
                // A node that has moved is not lost.
                others.places()
                        .forEach(place -> {
                            if (!place.controller().isEmpty()) {
                                controller.located(
                                        place.node(), place.session(), place.controller());
                            }
                        });
            }
            return recover(controller, new NodeId(identity.node()), new TreeSet<>(lost), reason);
        } catch (ControllerStartException e) {
            NodeStartException refusal = check.refusal();
            throw refusal != null
                    ? refusal
                    : new NodeStartException(
                            String.valueOf(e.getMessage()), ControllerStart.advice(e.reason()));
        }
    }

    /**
     * Running nodes refuse a wrong mode or secret. They would count as lost, and the cluster would
     * split.
     */
    private static void checkSettings(
            ServerConfig config, MetadataView known, NodeId self, @Nullable Search search)
            throws NodeStartException, InterruptedException {
        String advice =
                "Nothing was done. Run the command with the node's own configuration and variables.";
        SecurityMode last = SecurityFit.registered(known, self);
        if (!config.security().mode().dialsTls()) {
            if (last.dialsTls()) {
                throw new NodeStartException(
                        "security.mode is open, but this node last ran in " + last.word(), advice);
            }
            return;
        }
        if (config.cluster().secret().isEmpty() && known.nodes().size() > 1) {
            throw new NodeStartException(
                    "cluster.secret is not set, so no other node would answer", advice);
        }
        if (search != null) {
            var _ = search.ask(); // the first handshakes of a process may have been too slow
            if (!search.otherKeys().isEmpty()) {
                throw new NodeStartException(
                        "a node with another cluster.secret runs at "
                                + String.join(", ", search.otherKeys()),
                        advice + " If that node belongs to another cluster, stop it meanwhile.");
            }
        }
    }

    private static StoreIdentity stopped(Path data) throws NodeStartException {
        try {
            Path store = data.resolve("store");
            long user = RocksStore.userOf(store);
            if (user != 0) {
                throw new NodeStartException(
                        data + " is in use" + (user < 0 ? "" : " by process " + user),
                        "Stop the node first.");
            }
            return RocksStore.identityOf(store);
        } catch (IOException e) {
            throw new NodeStartException(
                    "the store in " + data + " cannot be read: " + e, ControllerStart.WHOLE);
        }
    }

    private static String recover(
            ForcedController controller, NodeId self, Set<NodeId> givenUp, String reason)
            throws NodeStartException, ControllerStartException, InterruptedException {
        Others others = controller.ask();
        if (others.hasMajority()) {
            throw new NodeStartException(
                    "there is nothing to recover: a majority of the cluster controller's voters answers",
                    "Start this node as usual.");
        } else if (!others.further().isEmpty()) {
            throw new NodeStartException(
                    "node " + list(others.further()) + " has newer metadata than this node",
                    "Start this node again, and run the recovery on that node instead.");
        }
        String plan = plan(controller.metadata(), self, others);
        if (givenUp.isEmpty()) {
            return plan
                    + "\nNothing was done. If nodes that do not answer can come back, start them instead. To give them up: --give-up "
                    + list(others.lost());
        } else if (!givenUp.equals(others.lost())) {
            throw new NodeStartException(
                    "the voters that do not answer are node "
                            + list(others.lost())
                            + ", not "
                            + list(givenUp),
                    "Run the command without --give-up to see the lost nodes.");
        }
        controller.force(
                new ForceController(
                        self, List.copyOf(others.lost()), reason, System.currentTimeMillis()));
        return plan
                + "\nDone. Start this node, then recover the partitions that have lost their majority:"
                + "\n  hadron cluster recover --all-lost --leader "
                + self;
    }

    private static String plan(MetadataView known, NodeId self, Others others) {
        String nodes =
                known.nodes().stream()
                        .map(node -> node.id() + " (" + node.address() + ")")
                        .collect(Collectors.joining(", "));
        String silent =
                others.silent().isEmpty()
                        ? ""
                        : "\n- Node "
                                + list(others.silent())
                                + " does not answer either, and stays a member. If it has newer metadata than this node, replace it.";
        return """
        Voters of the cluster controller that do not answer: node %s
        Nodes that node %s knows: %s. If the cluster has other nodes, the metadata here is outdated: do not use this node.
        - Its metadata (streams: %d, groups: %d) becomes that of the cluster. Later changes are lost.
        - Revoked tokens, deleted users, old passwords and old roles may return. Afterwards, check hadron token list and hadron user list.
        - If a stream loses its retention.local, apply that again. Until then, its new records stay on the disks.
        - The voters that do not answer are removed permanently, with the data that only they hold.%s\
        """
                .formatted(
                        list(others.lost()),
                        self,
                        nodes,
                        known.streams().size(),
                        known.groups().size(),
                        silent);
    }

    private static String list(Collection<NodeId> nodes) {
        return nodes.stream().map(NodeId::toString).collect(Collectors.joining(","));
    }
}
