package io.hadron.server.peer;

import io.hadron.control.session.BufferPool;
import io.hadron.core.model.NodeId;
import io.hadron.server.config.PeerConfig;
import java.util.Map;
import java.util.function.Supplier;

/** The state that all connections to other nodes share. */
record PeerContext(
        PeerConfig config,
        ClusterSecret secret,
        PeerTls tls,
        PeerSelf self,
        BufferPool buffers,
        Supplier<Map<NodeId, PeerPlace>> members) {}
