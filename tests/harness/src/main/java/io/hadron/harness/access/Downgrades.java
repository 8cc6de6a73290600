package io.hadron.harness.access;

import io.hadron.proto.tls.TlsVersions;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Consumer;

/** Offers a node or a client less protection than it should accept. */
public final class Downgrades {
    public static final int TLS_1_0 = 0x0301;
    public static final int TLS_1_1 = 0x0302;
    public static final int TLS_1_2 = 0x0303;
    public static final int ECDSA_AES_CBC = 0xC009;
    public static final int ECDSA_AES_GCM = 0xC02B;

    /** The curve P-256, uncompressed points, and ECDSA with SHA-256. */
    private static final byte[] EXTENSIONS =
            HexFormat.of().parseHex("000a000400020017" + "000b00020100" + "000d000400020403");

    private Downgrades() {}

    /**
     * Returns true if the port goes on with such a handshake. The JDK would not offer the old
     * versions.
     */
    public static boolean accepts(int port, int version, int cipher) throws IOException {
        int length = 43 + EXTENSIONS.length;
        ByteBuffer hello = ByteBuffer.allocate(9 + length);
        hello.put(TlsVersions.HANDSHAKE_RECORD)
                .putShort((short) TLS_1_0)
                .putShort((short) (4 + length));
        hello.putInt((1 << 24) | length).putShort((short) version); // ClientHello
        hello.put(new byte[33]); // the random value, and no session
        hello.putShort((short) 2).putShort((short) cipher);
        hello.put((byte) 1).put((byte) 0); // no compression
        hello.putShort((short) EXTENSIONS.length).put(EXTENSIONS);
        try (Socket socket = Ports.plain(port)) {
            socket.getOutputStream().write(hello.array());
            return socket.getInputStream().read() == TlsVersions.HANDSHAKE_RECORD;
        }
    }

    /**
     * Gives a client a port that hangs up, as a node without TLS does. Returns the first byte of
     * each connection.
     */
    public static List<Integer> firstBytes(Consumer<Integer> client)
            throws IOException, InterruptedException {
        List<Integer> seen = new ArrayList<>();
        Thread listener;
        try (var port = new ServerSocket(0, 0, InetAddress.ofLiteral(Ports.HOST))) {
            listener =
                    Thread.ofPlatform().name("plain-port").daemon().start(() -> listen(port, seen));
            client.accept(port.getLocalPort());
        }
        listener.join();
        return seen;
    }

    private static void listen(ServerSocket port, List<Integer> seen) {
        while (!port.isClosed()) {
            try (Socket socket = port.accept()) {
                socket.setSoTimeout(Ports.PATIENCE_MS);
                seen.add(new DataInputStream(socket.getInputStream()).readUnsignedByte());
            } catch (IOException e) {
                // the port was closed, or the client sent nothing
            }
        }
    }
}
