package io.hadron.server.cluster;

import io.hadron.core.cluster.controller.MembershipResult;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeVersions;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The functions of this node that admit new nodes to the cluster. Any thread. */
public interface Membership {
    /** Null without a cluster secret: then no node can join. */
    @Nullable JoinProofs proofs();

    /** Whether this node's controller keeps its address after a restart. */
    boolean staysFound();

    /** The addresses of members that cannot register yet; null without a cluster secret. */
    @Nullable Whereabouts whereabouts();

    /** The protocol and storage versions of this node. */
    NodeVersions versions();

    /** Admits a new node's controller to the cluster controller. Never completes exceptionally. */
    CompletionStage<MembershipResult> admit(NodeId node, String controllerAddress);

    /** The addresses of the members' controllers. */
    Map<NodeId, String> controllers();
}
