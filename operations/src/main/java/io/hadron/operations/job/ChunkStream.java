package io.hadron.operations.job;

import io.hadron.client.Reader;
import io.hadron.core.model.Owned;
import io.hadron.proto.BulkInputStream;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.List;

/** Joins the chunks of a result, between which those of other results may lie. */
final class ChunkStream extends BulkInputStream {
    private final JobStreams streams;
    private final Reader reader;
    private final Iterator<Long> offsets;
    private ByteBuffer chunk = ByteBuffer.allocate(0);

    ChunkStream(JobStreams streams, List<Long> offsets) {
        this.streams = streams;
        this.offsets = offsets.iterator();
        reader = streams.from(Owned.CHUNKS, offsets.getFirst());
    }

    @Override
    public int read(byte[] into, int from, int length) {
        if (length > 0 && !fill()) {
            return -1;
        }
        int count = Math.min(length, chunk.remaining());
        chunk.get(into, from, count);
        return count;
    }

    private boolean fill() {
        while (!chunk.hasRemaining() && offsets.hasNext()) {
            chunk = ByteBuffer.wrap(streams.valueAt(reader, offsets.next()));
        }
        return chunk.hasRemaining();
    }

    @Override
    public void close() {
        reader.close();
    }
}
