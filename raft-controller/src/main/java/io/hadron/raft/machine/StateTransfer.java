package io.hadron.raft.machine;

import io.hadron.core.cluster.state.MetadataState;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.ratis.server.protocol.TermIndex;

/**
 * The way of a whole state to a node that is far behind, without network and store. For
 * measurements.
 */
public final class StateTransfer {
    private StateTransfer() {}

    /** The chunks that the leader sends. */
    public static List<byte[]> write(MetadataState state) {
        return StateImage.chunks(state, TermIndex.valueOf(1, state.version()));
    }

    public static MetadataState read(List<byte[]> chunks) throws IOException, InterruptedException {
        ImageFetcher.Fetched fetched =
                ImageFetcher.fetch(question ->
                        ByteBuffer.wrap(
                                chunks.get(
                                        ByteBuffer.wrap(question)
                                                .getInt(
                                                        ImageServer.QUESTION_BYTES
                                                                - Integer.BYTES))));
        return StoredState.read(fetched.entries(), fetched.place().getIndex());
    }
}
