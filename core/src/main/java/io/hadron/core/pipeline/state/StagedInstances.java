package io.hadron.core.pipeline.state;

import io.hadron.core.machine.ByteReader;
import io.hadron.core.machine.ByteWriter;
import io.hadron.core.pipeline.model.CopyItem;
import io.hadron.core.pipeline.model.ListCodec;
import io.hadron.core.rows.RowKey;
import io.hadron.core.rows.RowTable;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The instances of an unmerged round that a checkpoint has moved to disk. Part of the stored
 * format.
 */
final class StagedInstances {
    private final RowTable table;
    private final RowPayloads payloads;

    StagedInstances(PartitionPipeline pipeline) {
        table = pipeline.rows.queue();
        payloads = new RowPayloads(pipeline.rows, pipeline.payloads);
    }

    boolean isEmpty() {
        return table.isEmpty();
    }

    /** Returns the lowest offset, or {@link Long#MAX_VALUE}. */
    long first() {
        return isEmpty() ? Long.MAX_VALUE : table.first().offset();
    }

    @Nullable PortableRow get(long offset) {
        byte[] bytes = table.get(RowKey.of(offset));
        return bytes == null ? null : decode(bytes);
    }

    /** Stores an instance that is absent, and takes over its payloads. */
    void put(long offset, PortableRow row) {
        ByteWriter out = new ByteWriter();
        CopyItem.writeBytes(out, row.bytes());
        ListCodec.write(out, row.blobs, RowPayloads.writer(out));
        table.insert(RowKey.of(offset), out.toBytes());
        payloads.add(offset, row.blobs);
    }

    /** Undoes {@link #put}. */
    PortableRow take(long offset) {
        PortableRow row = decode(table.require(RowKey.of(offset)));
        table.delete(RowKey.of(offset));
        payloads.remove(offset, row.blobs);
        return row;
    }

    private static PortableRow decode(byte[] bytes) {
        ByteReader in = new ByteReader(ByteBuffer.wrap(bytes));
        PortableRow row = new PortableRow(CopyItem.readBytes(in));
        row.blobs.addAll(ListCodec.read(in, RowPayloads.reader(in)));
        return row;
    }

    void drop() {
        table.drop();
        payloads.drop();
    }

    void write(ByteWriter out) {
        table.write(out);
        payloads.write(out);
    }

    void read(ByteReader in) {
        table.read(in);
        payloads.read(in);
    }
}
