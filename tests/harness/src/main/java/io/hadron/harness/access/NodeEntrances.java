package io.hadron.harness.access;

import com.google.protobuf.ByteString;
import io.hadron.harness.cluster.Node;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.tls.TlsFiles;
import io.hadron.proto.tls.TlsMaterial;
import io.hadron.proto.wire.peer.PeerHello;
import io.hadron.proto.wire.peer.PeerIdentity;
import io.hadron.proto.wire.peer.PeerRefusal;
import io.hadron.proto.wire.peer.PeerRefused;
import io.hadron.server.certs.CertificateFolder;
import io.hadron.server.nodekey.NodeKey;
import io.hadron.server.nodekey.NodeTls;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.UUID;
import java.util.zip.CRC32C;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/** Speaks to one node as another node would, with or without the node key. */
public final class NodeEntrances {
    private static final int PEER_HELLO = 1;
    private static final int PEER_REFUSED = 5;
    private static final int HTTP2_SETTINGS = 4;
    private static final byte[] HTTP2_OPENING =
            "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\4\0\0\0\0\0"
                    .getBytes(StandardCharsets.US_ASCII);

    /** A port that nodes dial. */
    public enum Entrance {
        PEER,
        CONTROLLER,
        LISTEN;

        public int port(Node node) {
            return Integer.parseInt(node.setting("HADRON_" + name() + "_PORT"));
        }
    }

    /** Opens a connection to a port. */
    @FunctionalInterface
    public interface Visitor {
        Socket open(int port) throws IOException, GeneralSecurityException;
    }

    private final Node node;
    private final int number;
    private final UUID cluster;

    /**
     * @param number the node's id in the metadata
     */
    public NodeEntrances(Node node, int number, UUID cluster) {
        this.node = node;
        this.number = number;
        this.cluster = cluster;
    }

    /** Returns a visitor that trusts the node key, so that only the node can end the handshake. */
    public static Visitor showing(NodeTls nodes, String protocol, KeyManager... own) {
        return port -> {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(own, new TrustManager[] {nodes.trustManager()}, null);
            var socket =
                    (SSLSocket)
                            context.getSocketFactory()
                                    .createSocket(Ports.plain(port), Ports.HOST, port, true);
            SSLParameters parameters = socket.getSSLParameters();
            parameters.setProtocols(new String[] {protocol});
            parameters.setServerNames(List.of(new SNIHostName(NodeKey.SERVER_NAME)));
            parameters.setApplicationProtocols(new String[] {"h2"});
            socket.setSSLParameters(parameters);
            return socket;
        };
    }

    public static KeyManager keyOf(CertificateFolder.Issued files)
            throws IOException, GeneralSecurityException {
        TlsMaterial material = TlsFiles.read(files.certificate(), files.key(), null).parse();
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        store.setKeyEntry(
                "own",
                material.key(),
                new char[0],
                material.chain().toArray(X509Certificate[]::new));
        // Unlike PKIX, this kind also shows a certificate that was made for another purpose.
        KeyManagerFactory factory = KeyManagerFactory.getInstance("SunX509");
        factory.init(store, new char[0]);
        return factory.getKeyManagers()[0];
    }

    /**
     * Returns true if the visitor reaches the protocol behind the port. Silence is an exception.
     */
    public boolean admits(Entrance entrance, Visitor visitor) throws Exception {
        Socket socket = visitor.open(entrance.port(node));
        try (socket) {
            return switch (entrance) {
                case PEER -> claim(socket, number) != PeerRefusal.TLS_REQUIRED;
                case CONTROLLER -> {
                    socket.getOutputStream().write(HTTP2_OPENING);
                    yield (new DataInputStream(socket.getInputStream()).readInt() & 0xFF)
                            == HTTP2_SETTINGS;
                }
                case LISTEN -> Greeting.of(socket, Greeting.hello("", "")).code() == ErrorCode.OK;
            };
        } catch (SSLException | SocketException | EOFException e) {
            return false;
        }
    }

    /**
     * Claims a node id on the peer port, without that node's store. Returns the refusal, or null.
     */
    public @Nullable PeerRefusal claim(Socket socket, int id) throws IOException {
        PeerIdentity identity =
                PeerIdentity.newBuilder()
                        .setMinProtocol(1)
                        .setMaxProtocol(Integer.MAX_VALUE)
                        .setStorageFormat(1)
                        .setClusterId(bytes(cluster))
                        .setNode(id)
                        .setTo(number)
                        .setStoreId(bytes(UUID.randomUUID()))
                        .setSession(Long.MAX_VALUE)
                        .setNonce(ByteString.copyFrom(new byte[32]))
                        .build();
        socket.getOutputStream()
                .write(frame(PeerHello.newBuilder().setIdentity(identity.toByteString()).build()));
        var in = new DataInputStream(socket.getInputStream());
        in.skipNBytes(2 * Integer.BYTES); // length and checksum
        int kindAndLength = in.readInt();
        return kindAndLength >>> 24 == PEER_REFUSED
                ? PeerRefused.parseFrom(in.readNBytes(kindAndLength & 0xFFFFFF)).getReason()
                : null;
    }

    private static byte[] frame(PeerHello hello) {
        byte[] head = hello.toByteArray();
        byte[] covered =
                ByteBuffer.allocate(Integer.BYTES + head.length)
                        .putInt((PEER_HELLO << 24) | head.length)
                        .put(head)
                        .array();
        var checksum = new CRC32C();
        checksum.update(covered);
        return ByteBuffer.allocate(2 * Integer.BYTES + covered.length)
                .putInt(Integer.BYTES + covered.length)
                .putInt((int) checksum.getValue())
                .put(covered)
                .array();
    }

    private static ByteString bytes(UUID id) {
        return ByteString.fromHex(id.toString().replace("-", ""));
    }
}
