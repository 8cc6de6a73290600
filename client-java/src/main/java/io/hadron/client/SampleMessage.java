package io.hadron.client;

import io.hadron.proto.batch.BatchBuilder;
import io.hadron.proto.batch.BatchCodec;
import io.hadron.proto.batch.BatchReader;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.batch.RecordHeader;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A message of a {@link SampleTask}. The event passes through a batch, as a real one does. */
final class SampleMessage implements Message {
    private final int place;
    private final long timestamp;
    private final @Nullable ByteBuffer key;
    private final @Nullable ByteBuffer value;
    private final List<RecordHeader> headers;

    /**
     * @param place partition and offset; -1 for the output of a stage
     */
    SampleMessage(Event event, int place) {
        this.place = place;
        this.timestamp =
                event.timestamp() == Event.NOW ? System.currentTimeMillis() : event.timestamp();
        ByteBuffer batch =
                BatchBuilder.single(
                        timestamp,
                        event.key(),
                        event.value(),
                        event.publishedHeaders(() -> "sample", "/sample"));
        try (BatchCodec codec = new BatchCodec()) {
            BatchReader reader = new BatchReader(codec, Integer.MAX_VALUE);
            reader.open(BatchView.of(batch.slice(), 0));
            reader.next();
            this.key = reader.record().key();
            this.value = reader.record().value();
            this.headers = reader.record().headers();
        }
    }

    @Override
    public String stream() {
        return "default/sample";
    }

    @Override
    public int partition() {
        return place;
    }

    @Override
    public long offset() {
        return place;
    }

    @Override
    public long term() {
        return 0;
    }

    @Override
    public long timestamp() {
        return timestamp;
    }

    @Override
    public @Nullable ByteBuffer keyBuffer() {
        return key == null ? null : key.duplicate();
    }

    @Override
    public @Nullable ByteBuffer valueBuffer() {
        return value == null ? null : value.duplicate();
    }

    @Override
    public List<RecordHeader> headers() {
        return headers;
    }

    @Override
    public String toString() {
        return place < 0 ? stream() : stream() + "/" + place + "/" + place;
    }
}
