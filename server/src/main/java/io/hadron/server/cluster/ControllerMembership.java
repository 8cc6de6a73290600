package io.hadron.server.cluster;

import io.hadron.core.cluster.controller.ControllerMember;
import io.hadron.core.cluster.controller.MembershipResult;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeInfo;
import io.hadron.core.model.NodeVersions;
import io.hadron.raft.ClusterController;
import io.hadron.server.config.ServerConfig;
import io.hadron.server.peer.ClusterSecret;
import io.hadron.server.peer.PeerVersions;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Membership by the state of the cluster controller. */
public record ControllerMembership(
        @Nullable JoinProofs proofs,
        boolean staysFound,
        NodeVersions versions,
        Supplier<ClusterController> controller,
        Supplier<@Nullable Whereabouts> places)
        implements Membership {
    /** The membership that follows from a node's settings. */
    public static Membership of(
            ServerConfig config,
            String version,
            Supplier<ClusterController> controller,
            Supplier<@Nullable Whereabouts> places) {
        List<String> secrets = config.cluster().secrets();
        return new ControllerMembership(
                secrets.isEmpty() ? null : new JoinProofs(new ClusterSecret(secrets)),
                config.controller().port() != 0,
                PeerVersions.of(version),
                controller,
                places);
    }

    @Override
    public @Nullable Whereabouts whereabouts() {
        return places.get();
    }

    @Override
    public CompletionStage<MembershipResult> admit(NodeId node, String controllerAddress) {
        return controller.get().addListener(node, controllerAddress);
    }

    @Override
    public Map<NodeId, String> controllers() {
        Map<NodeId, String> found = new TreeMap<>();
        for (ControllerMember member : controller.get().members()) {
            NodeInfo node = controller.get().current().node(member.node());
            // The address in the metadata is newer: the node reports it at each start.
            String address = node == null ? "" : node.controllerAddress();
            found.put(member.node(), address.isEmpty() ? member.address() : address);
        }
        found.values().removeIf(String::isEmpty);
        return found;
    }
}
