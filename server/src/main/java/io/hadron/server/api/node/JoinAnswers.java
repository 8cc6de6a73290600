package io.hadron.server.api.node;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.hadron.control.session.Failures;
import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.controller.MembershipResult;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeInfo;
import io.hadron.core.model.NodeProfile;
import io.hadron.core.model.NodeVersions;
import io.hadron.core.model.SecurityMode;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.JoinAnswer;
import io.hadron.proto.wire.JoinBody;
import io.hadron.proto.wire.JoinRequest;
import io.hadron.proto.wire.JoinResponse;
import io.hadron.server.api.calls.RequestFailure;
import io.hadron.server.api.schema.ControllerCommands;
import io.hadron.server.cluster.JoinProofs;
import io.hadron.server.cluster.Membership;
import io.hadron.server.cluster.SecurityFit;
import io.hadron.server.cluster.Whereabouts;
import io.hadron.server.config.HostPort;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;

/** Admits new nodes that know the cluster secret. On virtual threads. */
record JoinAnswers(
        Supplier<MetadataView> metadata,
        ControllerCommands commands,
        Membership membership,
        SecurityMode mode) {
    private static final int MAX_BODY_BYTES = 16 << 10;

    JoinResponse join(JoinRequest request) throws RequestFailure, InterruptedException {
        JoinProofs proofs = membership.proofs();
        if (proofs == null) {
            throw new RequestFailure(
                    ErrorCode.UNAUTHORIZED,
                    "this node was started without cluster.secret: no node can join it");
        }
        byte[] body = request.getBody().toByteArray();
        if (body.length > MAX_BODY_BYTES) {
            throw new RequestFailure(ErrorCode.INVALID_REQUEST, "the request is too large");
        }
        byte[] cookie = request.getCookie().toByteArray();
        long now = System.currentTimeMillis();
        if (!proofs.isGood(cookie, body, now)) {
            return JoinResponse.newBuilder()
                    .setCookie(ByteString.copyFrom(proofs.cookie(body, now)))
                    .build();
        }
        if (!proofs.provesAsking(request.getProof().toByteArray(), body, cookie)) {
            throw new RequestFailure(
                    ErrorCode.UNAUTHORIZED,
                    "the node that wants to join was started with another cluster.secret");
        }
        JoinBody asked = read(body);
        byte[] answer = (asked.getAsksSession() ? session(asked) : admit(asked)).toByteArray();
        return JoinResponse.newBuilder()
                .setAnswer(ByteString.copyFrom(answer))
                .setProof(ByteString.copyFrom(proofs.answering(body, answer)))
                .build();
    }

    private static JoinBody read(byte[] body) throws RequestFailure {
        try {
            return JoinBody.parseFrom(body);
        } catch (InvalidProtocolBufferException e) {
            throw new RequestFailure(
                    ErrorCode.INVALID_REQUEST, "the request cannot be read: " + e.getMessage());
        }
    }

    /** Answers with the last known session of a store, and with the addresses of all nodes. */
    private JoinAnswer session(JoinBody body) throws RequestFailure {
        UUID _ = storeId(body);
        Whereabouts whereabouts = membership.whereabouts();
        if (whereabouts == null) {
            throw new RequestFailure(ErrorCode.NOT_READY, "the node is starting");
        }
        return whereabouts.answer(cluster(), body).toBuilder().setSecurityMode(mode.word()).build();
    }

    private static UUID storeId(JoinBody body) throws RequestFailure {
        ByteBuffer store = body.getStoreId().asReadOnlyByteBuffer();
        if (store.remaining() != 16) {
            throw new RequestFailure(ErrorCode.INVALID_REQUEST, "a store id has 16 bytes");
        }
        return new UUID(store.getLong(), store.getLong());
    }

    private JoinAnswer admit(JoinBody body) throws RequestFailure, InterruptedException {
        if (!membership.staysFound()) {
            throw new RequestFailure(
                    ErrorCode.INVALID_REQUEST,
                    "this node was started with controller.port 0, which takes another port at each start: no node"
                            + " can join it until it is started with a fixed port");
        }
        int storage = membership.versions().storage();
        if (body.getStorageFormat() != storage) {
            throw new RequestFailure(
                    ErrorCode.INVALID_REQUEST,
                    "the node has storage format "
                            + body.getStorageFormat()
                            + ", this cluster has "
                            + storage
                            + "; start the version that the cluster runs");
        }
        SecurityFit.Misfit misfit = SecurityFit.ofNewNode(body, metadata.get());
        if (misfit != null) {
            throw new RequestFailure(
                    Failures.builder(ErrorCode.INVALID_REQUEST, misfit.message())
                            .setAdvice(misfit.advice())
                            .build());
        }
        NodeId node = register(body);
        boolean admitted = false;
        if (!body.getCrcAddress().isEmpty()) {
            admit(node, body.getCrcAddress());
            admitted = true;
        }
        JoinAnswer.Builder answer =
                JoinAnswer.newBuilder()
                        .setClusterId(bytes(cluster()))
                        .setNode(node.value())
                        .setAdmitted(admitted);
        membership.controllers().forEach((id, at) -> answer.putControllers(id.value(), at));
        return answer.build();
    }

    private NodeId register(JoinBody body) throws RequestFailure, InterruptedException {
        MetadataCommand command;
        UUID store = storeId(body);
        try {
            command =
                    new MetadataCommand.RegisterNode(
                            cluster(),
                            store,
                            new NodeProfile(
                                    body.getAddress(),
                                    "",
                                    "",
                                    new TreeMap<>(body.getPropertiesMap()),
                                    new NodeVersions(
                                            body.getVersion(),
                                            Math.max(body.getProtocol(), body.getFeatureLevel()),
                                            body.getStorageFormat())),
                            System.currentTimeMillis());
        } catch (RuntimeException e) {
            throw new RequestFailure(
                    ErrorCode.INVALID_REQUEST, "the node cannot be registered: " + e.getMessage());
        }
        return switch (commands.send(command)) {
            case MetadataOutcome.NodeRegistered(NodeId node, boolean _) -> node;
            case MetadataOutcome.Rejected rejected ->
                    throw new RequestFailure(
                            ErrorCode.INVALID_REQUEST, rejected.problems().getFirst().message());
            case MetadataOutcome other ->
                    throw new RequestFailure(ErrorCode.INTERNAL, "answered with " + other);
        };
    }

    private void admit(NodeId node, String address) throws RequestFailure, InterruptedException {
        requireFindable(node, address);
        try {
            MembershipResult result = membership.admit(node, address).toCompletableFuture().get();
            switch (result) {
                case MembershipResult.Changed _ -> {}
                case MembershipResult.Refused(String reason) ->
                        throw new RequestFailure(ErrorCode.INVALID_REQUEST, reason);
                case MembershipResult.Unfinished(String reason) ->
                        throw new RequestFailure(ErrorCode.CONTROLLER_UNAVAILABLE, reason);
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException("admitting must not fail with an exception", e);
        }
    }

    /**
     * Checks that all nodes can reach the new node's controller, and that it can reach theirs. With
     * the default settings, all controllers would have the same local address.
     */
    private void requireFindable(NodeId joining, String address) throws RequestFailure {
        boolean local = parse(address).isLocal();
        for (Map.Entry<NodeId, String> member : membership.controllers().entrySet()) {
            NodeInfo known = metadata.get().node(member.getKey());
            String there = member.getValue();
            if (member.getKey().equals(joining) || known == null || !known.isUp()) {
                continue; // a new node may replace a dead one at the same address
            }
            if (there.equals(address)) {
                throw new RequestFailure(
                        ErrorCode.CONTROLLER_UNAVAILABLE,
                        "node "
                                + known.id()
                                + " is up and has its controller at "
                                + address
                                + " as well. On one machine each node needs its own controller.port and"
                                + " peer.port; on several, all need a controller.host and peer.host that the"
                                + " others reach");
            }
            if (parse(there).isLocal() != local) {
                throw new RequestFailure(
                        ErrorCode.INVALID_REQUEST,
                        "the controller of "
                                + (local ? "the new node" : "node " + known.id())
                                + " is at "
                                + (local ? address : there)
                                + ", which other machines cannot reach: that node needs another"
                                + " controller.host and peer.host");
            }
        }
    }

    private static HostPort parse(String address) throws RequestFailure {
        try {
            return HostPort.parse("the controller's address", address);
        } catch (IllegalArgumentException e) {
            throw new RequestFailure(ErrorCode.INVALID_REQUEST, String.valueOf(e.getMessage()));
        }
    }

    private UUID cluster() throws RequestFailure {
        UUID cluster = metadata.get().clusterId();
        if (cluster == null) {
            throw new RequestFailure(ErrorCode.NOT_READY, "the cluster is being founded");
        }
        return cluster;
    }

    private static ByteString bytes(UUID id) {
        return ByteString.copyFrom(
                ByteBuffer.allocate(16)
                        .putLong(id.getMostSignificantBits())
                        .putLong(id.getLeastSignificantBits())
                        .flip());
    }
}
