package io.hadron.kafkaclients;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.RequestHeader;

/** Reads the codecs of stored batches with a bare Fetch, because consumers hide them. */
final class StoredCodecs {
    /** The last version that names topics. */
    private static final short VERSION = 12;

    private static final int MAX_BYTES = 1 << 20;

    private StoredCodecs() {}

    /** Returns the codecs from a record on; none if the node refuses. */
    static Set<String> from(Row first, Node leader) throws IOException {
        var wanted =
                new FetchRequest.PartitionData(
                        Uuid.ZERO_UUID, first.offset(), -1, MAX_BYTES, Optional.empty());
        RequestHeader header = new RequestHeader(ApiKeys.FETCH, VERSION, "codecs", 1);
        ByteBuffer request =
                FetchRequest.Builder.forConsumer(VERSION, 0, 1, Map.of(first.place(), wanted))
                        .build(VERSION)
                        .serializeWithHeader(header);
        var response =
                (FetchResponse) AbstractResponse.parseResponse(call(leader, request), header);
        var partition = response.data().responses().getFirst().partitions().getFirst();
        Set<String> codecs = new TreeSet<>();
        for (var batch : FetchResponse.recordsOrFail(partition).batches()) {
            if (!batch.isControlBatch()) {
                codecs.add(batch.compressionType().name);
            }
        }
        return codecs;
    }

    private static ByteBuffer call(Node node, ByteBuffer request) throws IOException {
        try (Socket socket = new Socket(node.host(), node.port())) {
            socket.setSoTimeout((int) Scene.PATIENCE.toMillis());
            int size = request.remaining();
            socket.getOutputStream()
                    .write(
                            ByteBuffer.allocate(Integer.BYTES + size)
                                    .putInt(size)
                                    .put(request)
                                    .array());
            DataInputStream in = new DataInputStream(socket.getInputStream());
            return ByteBuffer.wrap(in.readNBytes(in.readInt()));
        }
    }
}
