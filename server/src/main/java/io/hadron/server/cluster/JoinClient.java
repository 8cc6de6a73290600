package io.hadron.server.cluster;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeProfile;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.JoinAnswer;
import io.hadron.proto.wire.JoinBody;
import io.hadron.proto.wire.JoinRequest;
import io.hadron.proto.wire.JoinResponse;
import io.hadron.server.config.HostPort;
import io.hadron.server.network.NodePorts;
import io.hadron.server.nodekey.KeyMismatchException;
import io.hadron.server.peer.ClusterSecret;
import java.io.IOException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the members of a cluster to admit this node, in turn, until one admits it or refuses for
 * good. Blocks.
 */
public final class JoinClient {
    private static final Logger LOG = LoggerFactory.getLogger(JoinClient.class);

    /** Version of the exchange. Nodes of feature level 1 accept only this one. */
    private static final int PROTOCOL = 1;

    private static final long FIRST_PAUSE_MS = 50;
    private static final long LONGEST_PAUSE_MS = 1_000;

    /**
     * The answer of a member that has admitted this node.
     *
     * @param controllers addresses of the members' controllers, by node
     * @param admitted whether this node's controller is a member of the cluster controller now
     */
    public record Joined(
            UUID cluster, NodeId node, Map<NodeId, String> controllers, boolean admitted) {}

    private final NodePorts ports;
    private final JoinProofs proofs;
    private final List<HostPort> targets;
    private final Duration patience;

    public JoinClient(
            NodePorts ports, ClusterSecret secret, List<HostPort> targets, Duration patience) {
        this.ports = ports;
        this.proofs = new JoinProofs(secret);
        this.targets = List.copyOf(targets);
        this.patience = patience;
    }

    /**
     * Makes this node a member, or returns its existing membership.
     *
     * @param storeId of the store that the node has or will have
     * @param profile with a controller address once the controller listens: then the controller is
     *     admitted, too
     * @throws JoinException if a member refuses for good, or none answers in time
     */
    public Joined join(UUID storeId, NodeProfile profile)
            throws JoinException, InterruptedException {
        long deadline = System.nanoTime() + patience.toNanos();
        long pause = FIRST_PAUSE_MS;
        String last = "";
        String told = "";
        while (true) {
            for (HostPort target : targets) {
                try {
                    return ask(target, storeId, profile);
                } catch (WireCall.FailedException e) {
                    last = refused(target, e);
                } catch (KeyMismatchException e) {
                    throw new JoinException(
                            target + ": " + e.getMessage(),
                            "Check cluster.join and cluster.secret. A proxy between nodes must pass TLS through.");
                } catch (IOException e) {
                    last = target + ": " + inWords(e);
                }
            }
            if (!last.equals(told)) {
                LOG.info(
                        "waiting up to {} s to be admitted to the cluster: {}",
                        patience.toSeconds(),
                        last);
                told = last;
            }
            if (System.nanoTime() > deadline) {
                throw new JoinException(
                        "no node of the cluster has admitted this node within "
                                + patience.toSeconds()
                                + " s; last: "
                                + last,
                        "Check that cluster.join is right, and that the nodes there run and have a majority.");
            }
            TimeUnit.MILLISECONDS.sleep(pause);
            pause = Math.min(LONGEST_PAUSE_MS, 2 * pause);
        }
    }

    private static String inWords(IOException failure) {
        if (failure instanceof UnknownHostException) {
            return "unknown host";
        }
        return failure instanceof SocketException
                        || failure instanceof SocketTimeoutException
                        || failure instanceof SSLException
                ? String.valueOf(failure.getMessage())
                : failure.toString();
    }

    /**
     * Describes a temporary refusal.
     *
     * @throws JoinException for a permanent one
     */
    private static String refused(HostPort target, WireCall.FailedException e)
            throws JoinException {
        ErrorCode code = ErrorCode.of(e.failure().getCode());
        if (code == null || !code.retryable()) {
            throw new JoinException(
                    target + " does not admit this node: " + e.getMessage(),
                    e.failure().getAdvice());
        }
        return target + ": " + e.getMessage();
    }

    /**
     * The session of the last process that a member knows for a store; 0 = none. Makes one attempt.
     *
     * @throws IOException if the member cannot answer now
     */
    public long sessionOf(HostPort target, UUID storeId) throws IOException {
        return ask(target, question(storeId)).getSession();
    }

    /**
     * Asks a member for the addresses of all nodes, and reports this process to it. Makes one
     * attempt.
     *
     * @throws IOException if the member cannot answer now
     */
    JoinAnswer whereabouts(HostPort target, Place self) throws IOException {
        return ask(target, question(self.store()).setPlace(self.write(true)));
    }

    private static JoinBody.Builder question(UUID storeId) {
        return JoinBody.newBuilder()
                .setNonce(ByteString.copyFrom(ClusterSecret.nonce()))
                .setStoreId(bytes(storeId))
                .setAsksSession(true);
    }

    private JoinAnswer ask(HostPort target, JoinBody.Builder question) throws IOException {
        try {
            return JoinAnswer.parseFrom(exchange(target, question.build().toByteArray()));
        } catch (WireCall.FailedException | JoinException e) {
            throw new IOException(target + ": " + e.getMessage(), e);
        }
    }

    private Joined ask(HostPort target, UUID storeId, NodeProfile profile)
            throws IOException, WireCall.FailedException, JoinException {
        return read(exchange(target, body(storeId, profile)));
    }

    /** Both sides prove that they know the secret. */
    private byte[] exchange(HostPort target, byte[] body)
            throws IOException, WireCall.FailedException, JoinException {
        JoinRequest first = JoinRequest.newBuilder().setBody(ByteString.copyFrom(body)).build();
        byte[] cookie =
                WireCall.call(ports, target, Method.JOIN, first, JoinResponse.parser())
                        .getCookie()
                        .toByteArray();
        JoinRequest second =
                first.toBuilder()
                        .setCookie(ByteString.copyFrom(cookie))
                        .setProof(ByteString.copyFrom(proofs.asking(body, cookie)))
                        .build();
        JoinResponse response =
                WireCall.call(ports, target, Method.JOIN, second, JoinResponse.parser());
        byte[] answer = response.getAnswer().toByteArray();
        if (!proofs.provesAnswering(response.getProof().toByteArray(), body, answer)) {
            throw new JoinException(
                    target + " does not know the cluster secret",
                    "Check cluster.join and cluster.secret; this may be another cluster.");
        }
        return answer;
    }

    private byte[] body(UUID storeId, NodeProfile profile) {
        return JoinBody.newBuilder()
                .setNonce(ByteString.copyFrom(ClusterSecret.nonce()))
                .setStoreId(bytes(storeId))
                .setAddress(profile.address())
                .setCrcAddress(profile.controllerAddress())
                .putAllProperties(profile.properties())
                .setVersion(profile.versions().build())
                .setProtocol(PROTOCOL)
                .setSecurityMode(ports.mode().word())
                .setFeatureLevel(profile.versions().level())
                .setStorageFormat(profile.versions().storage())
                .build()
                .toByteArray();
    }

    private static Joined read(byte[] bytes) throws IOException {
        try {
            JoinAnswer answer = JoinAnswer.parseFrom(bytes);
            ByteBuffer cluster = answer.getClusterId().asReadOnlyByteBuffer();
            Map<NodeId, String> controllers = new TreeMap<>();
            answer.getControllersMap()
                    .forEach((node, address) -> controllers.put(new NodeId(node), address));
            return new Joined(
                    new UUID(cluster.getLong(), cluster.getLong()),
                    new NodeId(answer.getNode()),
                    controllers,
                    answer.getAdmitted());
        } catch (InvalidProtocolBufferException | RuntimeException e) {
            throw new IOException("the answer cannot be read: " + e, e);
        }
    }

    private static ByteString bytes(UUID id) {
        return ByteString.copyFrom(
                ByteBuffer.allocate(16)
                        .putLong(id.getMostSignificantBits())
                        .putLong(id.getLeastSignificantBits())
                        .flip());
    }
}
