package io.hadron.bench.load;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.hadron.client.ClientOptions;
import io.hadron.client.TlsOptions;
import io.hadron.proto.frame.FrameCodec;
import io.hadron.proto.frame.FrameException;
import io.hadron.proto.frame.FrameHead;
import io.hadron.proto.frame.FrameKind;
import io.hadron.proto.tls.TlsFiles;
import io.hadron.proto.tls.TlsMaterial;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.Hello;
import io.hadron.proto.wire.Welcome;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.Objects;
import java.util.function.Supplier;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/** Takes a bare socket through TLS and HELLO, and lets it rest as the Java client does. */
public final class HadronGreeting implements IdleConnections.Greeting {
    private static final int MAX_ANSWER_BYTES = 64 << 10;
    private static final int BEAT_BYTES = 64;

    private final ClientOptions options;
    private final InetSocketAddress node;
    private final @Nullable SSLSocketFactory tls;

    private HadronGreeting(ClientOptions options, InetSocketAddress node) {
        this.options = options;
        this.node = node;
        this.tls = options.tls() == null ? null : sockets(options.tls());
    }

    public static IdleConnections.Script script(String url, AccessOptions access) {
        InetSocketAddress node = IdleConnections.firstAddress(url);
        return new IdleConnections.Script(
                node, new HadronGreeting(access.builder(url).options(), node));
    }

    @Override
    public Socket greet(Socket connected) throws IOException {
        Socket socket = tls == null ? connected : secure(tls, connected);
        Supplier<String> source = options.tokenSource();
        Welcome welcome =
                hello(
                        socket,
                        source == null ? Objects.toString(options.token(), "") : source.get());
        int beatMs = welcome.getHeartbeatMs();
        socket.setSoTimeout(Math.max(3 * beatMs, welcome.getRestMs() + beatMs));
        return socket;
    }

    @Override
    public void attend(Socket greeted) throws IOException {
        DataInputStream in =
                new DataInputStream(new BufferedInputStream(greeted.getInputStream(), BEAT_BYTES));
        try {
            while (true) {
                if (headOf(read(in)).kind() == FrameKind.PING) {
                    greeted.getOutputStream().write(frame(FrameKind.PONG, null).array());
                }
            }
        } catch (FrameException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Sends HELLO, and waits for WELCOME. Throws if the node refuses the token. */
    public static Welcome hello(Socket socket, String token) throws IOException {
        Hello hello =
                Hello.newBuilder()
                        .setMinVersion(1)
                        .setMaxVersion(1)
                        .setKnowsRest(true)
                        .setClientName("hadron-bench")
                        .setToken(ByteString.copyFromUtf8(token))
                        .build();
        socket.getOutputStream().write(frame(FrameKind.HELLO, hello).array());
        ByteBuffer answer = read(new DataInputStream(socket.getInputStream()));
        try {
            return FrameCodec.header(answer, 0, headOf(answer), Welcome.parser());
        } catch (FrameException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private static ByteBuffer read(DataInputStream in) throws IOException {
        int length = in.readInt();
        if (length < 0 || length > MAX_ANSWER_BYTES) {
            throw new IOException("the node's answer is not a frame");
        }
        ByteBuffer frame = ByteBuffer.allocate(Integer.BYTES + length).putInt(0, length);
        in.readFully(frame.array(), Integer.BYTES, length);
        return frame;
    }

    /** Throws the message of an ERROR. */
    private static FrameHead headOf(ByteBuffer frame) throws IOException, FrameException {
        FrameHead head = FrameCodec.read(frame, 0);
        if (head.kind() == FrameKind.ERROR) {
            throw new IOException(FrameCodec.header(frame, 0, head, Failure.parser()).getMessage());
        }
        return head;
    }

    private static ByteBuffer frame(FrameKind kind, @Nullable MessageLite header) {
        ByteBuffer frame = ByteBuffer.allocate(FrameCodec.headBytes(header));
        FrameCodec.write(frame, kind, null, 0, header, 0);
        return frame.flip();
    }

    private Socket secure(SSLSocketFactory factory, Socket plain) throws IOException {
        SSLSocket socket =
                (SSLSocket) factory.createSocket(plain, node.getHostString(), node.getPort(), true);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        socket.setSSLParameters(parameters);
        return socket;
    }

    private static SSLSocketFactory sockets(TlsOptions files) {
        try {
            TlsMaterial material =
                    TlsFiles.read(files.certificate(), files.key(), files.authorities()).parse();
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            for (X509Certificate authority : material.authorities()) {
                store.setCertificateEntry("authority-" + store.size(), authority);
            }
            TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
            trust.init(material.authorities().isEmpty() ? null : store);
            char[] noPassword = {};
            if (material.key() != null) {
                store.setKeyEntry(
                        "own",
                        material.key(),
                        noPassword,
                        material.chain().toArray(X509Certificate[]::new));
            }
            KeyManagerFactory keys =
                    KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(store, noPassword);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
            return context.getSocketFactory();
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalArgumentException("cannot set up TLS: " + e.getMessage(), e);
        }
    }
}
