package io.hadron.core.pipeline.state;

import io.hadron.core.machine.ByteReader;
import io.hadron.core.machine.ByteWriter;
import io.hadron.core.machine.Invariant;
import io.hadron.core.pipeline.model.PipelineLogCodec;
import io.hadron.core.rows.RowKey;
import io.hadron.core.rows.RowTable;
import io.hadron.core.rows.Rows;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Keeps the log for the payloads of rows. It lists each row under its oldest log record. */
public final class RowPayloads {
    private final RowTable oldest;
    private final PayloadRefCounts payloads;
    private long bytes;

    RowPayloads(Rows rows, PayloadRefCounts payloads) {
        this.oldest = rows.queue();
        this.payloads = payloads;
    }

    static Consumer<PayloadRef> writer(ByteWriter out) {
        return blob ->
                PipelineLogCodec.numbers(
                        out, blob.logOffset(), blob.span.position, blob.at(), blob.size());
    }

    /** Reads the blobs of one row. They are not held. */
    static Supplier<PayloadRef> reader(ByteReader in) {
        Map<Long, PayloadRefCounts.Span> spans = new TreeMap<>();
        return () -> {
            PayloadRefCounts.Span span =
                    PayloadRefCounts.Span.sealed(in.readNumber(), in.readNumber());
            return new PayloadRef(
                    spans.computeIfAbsent(span.logOffset, _ -> span), in.readInt(), in.readInt());
        };
    }

    long bytes() {
        return bytes;
    }

    /** Returns the oldest record. Only while {@link PayloadRefCounts#onDisk} has this object. */
    PayloadRefCounts.Span first() {
        return PayloadRefCounts.Span.sealed(oldest.first().first(), oldest.first().second());
    }

    /** Takes over the holds on the blobs of a new row. */
    void add(long offset, List<PayloadRef> blobs) {
        if (!blobs.isEmpty()) {
            oldest.insert(key(offset, blobs), RowTable.NO_VALUE);
            for (PayloadRef blob : blobs) {
                payloads.release(blob);
                bytes += blob.size();
            }
            register();
        }
    }

    /** Gives the holds back to the heap. */
    void remove(long offset, List<PayloadRef> blobs) {
        if (!blobs.isEmpty()) {
            oldest.delete(key(offset, blobs));
            for (PayloadRef blob : blobs) {
                bytes -= payloads.hold(blob).size();
            }
            register();
        }
    }

    private static RowKey key(long offset, List<PayloadRef> blobs) {
        PayloadRef first = Collections.min(blobs, Comparator.comparingLong(PayloadRef::logOffset));
        Invariant.check(first.logOffset() >= 0, "row %d has a payload that is not logged", offset);
        return new RowKey(first.logOffset(), first.span.position, offset);
    }

    private void register() {
        if (oldest.isEmpty()) {
            payloads.onDisk.remove(this);
        } else {
            payloads.onDisk.add(this);
        }
    }

    /** Returns the offsets of the rows with a payload below a position of the log, oldest first. */
    public LongStream below(long position) {
        return oldest.isEmpty()
                ? LongStream.empty()
                : Stream.iterate(
                                oldest.first(),
                                key -> !key.equals(RowKey.END) && key.second() < position,
                                key ->
                                        Objects.requireNonNullElse(
                                                oldest.ceiling(key.next(), RowKey.END), RowKey.END))
                        .mapToLong(RowKey::offset);
    }

    void drop() {
        oldest.drop();
        bytes = 0;
        register();
    }

    void write(ByteWriter out) {
        oldest.write(out);
        out.writeNumber(bytes);
    }

    void read(ByteReader in) {
        oldest.read(in);
        bytes = in.readNumber();
        register();
    }
}
