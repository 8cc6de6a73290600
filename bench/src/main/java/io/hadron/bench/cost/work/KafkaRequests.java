package io.hadron.bench.cost.work;

import io.hadron.bench.compare.Pause;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** Requests of Kafka's protocol that its client does not offer. */
final class KafkaRequests {
    static final byte GROUP = 0;
    static final byte TRANSACTION = 1;

    private static final short FIND_COORDINATOR = 10;
    private static final short API_VERSIONS = 18;
    private static final short VERSION = 1;
    private static final int HEADER_BYTES = 10;

    private KafkaRequests() {}

    static void greet(Socket socket) throws IOException {
        call(socket, API_VERSIONS, new byte[0]);
    }

    /** Returns the id of a group or a transaction whose coordinator is the door's node. */
    static String localKey(Door door, byte type, String prefix) throws IOException {
        long deadline = System.nanoTime() + Work.PATIENCE.toNanos();
        try (Socket socket = door.connect(door.member().kafkaPort())) {
            for (int i = 1000; System.nanoTime() - deadline < 0; i++) {
                String key = prefix + "-" + i;
                ByteBuffer body = ByteBuffer.allocate(Short.BYTES + key.length() + 1);
                body.putShort((short) key.length())
                        .put(key.getBytes(StandardCharsets.US_ASCII))
                        .put(type);
                ByteBuffer answer = call(socket, FIND_COORDINATOR, body.array());
                // The coordinator's port is the last field.
                if (answer.getInt(answer.limit() - Integer.BYTES) == socket.getPort()) {
                    return key;
                }
                Pause.ms(20);
            }
        }
        throw new IOException(door.member().id() + " has not become a coordinator");
    }

    private static ByteBuffer call(Socket socket, short api, byte[] body) throws IOException {
        ByteBuffer request = ByteBuffer.allocate(Integer.BYTES + HEADER_BYTES + body.length);
        request.putInt(HEADER_BYTES + body.length).putShort(api).putShort(VERSION);
        request.putInt(1).putShort((short) 0); // correlation id, and an empty client id
        socket.getOutputStream().write(request.put(body).array());
        DataInputStream in = new DataInputStream(socket.getInputStream());
        byte[] answer = new byte[in.readInt()];
        in.readFully(answer);
        return ByteBuffer.wrap(answer);
    }
}
