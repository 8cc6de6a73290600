package io.hadron.core.pipeline.state;

import io.hadron.core.machine.ByteReader;
import io.hadron.core.machine.ByteWriter;
import io.hadron.core.pipeline.model.InputEvent;
import io.hadron.core.pipeline.model.InstancePhase;
import io.hadron.core.rows.RowKey;
import io.hadron.core.rows.RowTable;
import io.hadron.core.rows.Rows;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** The instances of a pipeline that are rows, with their indexes. Part of the stored format. */
public final class InstanceRows {
    /** About the disk space for the keys and indexes of an instance. */
    private static final int INDEX_BYTES = 100;

    // By offset; the queued ones first by tenant.
    final RowTable all;
    final RowTable parked;
    final RowTable queued;

    // By time and offset.
    final RowTable delayed;
    final RowTable timers;

    /**
     * By the hash of the key, {@link WorkflowState#wants} and offset. The value is {@link
     * WorkflowState#keyCheck}.
     */
    final RowTable keys;

    /** By the id of the call and offset. From feature level 19 on. */
    final RowTable children;

    public final RowPayloads payloads;
    public final InstanceRowCounts counts = new InstanceRowCounts();

    /** The instances that were decoded, until the machine collects the number. */
    long decoded;

    // See KeyLanes.
    private final RowTable links;
    private final RowTable tails;

    private final Rows rows;
    private final Map<Long, RevisionGraph> graphs;

    /** A leader reads an instance to decide an entry, and again to apply it. */
    private @Nullable PipelineInstance last;

    private int lastBytes;

    InstanceRows(Rows rows, PayloadRefCounts held, Map<Long, RevisionGraph> graphs) {
        this.rows = rows;
        this.graphs = graphs;
        all = rows.table();
        parked = rows.table();
        queued = rows.queue();
        delayed = rows.queue();
        timers = rows.queue();
        keys = rows.table();
        links = rows.table();
        tails = rows.table();
        children = rows.table();
        payloads = new RowPayloads(rows, held);
    }

    private List<RowTable> tables() {
        return List.of(all, parked, queued, delayed, timers, keys, links, tails);
    }

    public int size() {
        return (int) all.count();
    }

    public long diskBytes() {
        return counts.bytes + INDEX_BYTES * all.count() + payloads.bytes();
    }

    /** Returns an unpacked instance for reading, or null. */
    @Nullable PipelineInstance get(long offset) {
        if (last != null && last.offset == offset) {
            return last;
        }
        byte[] bytes = all.get(RowKey.of(offset));
        if (bytes == null) {
            return null;
        }
        try {
            last = InstanceRowCodec.decode(offset, bytes, graphs);
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw rows.damage("the row of instance " + offset + " cannot be read: " + e);
        }
        lastBytes = bytes.length;
        decoded++;
        return last;
    }

    /** As {@link #get}, for an instance that an index names. */
    public PipelineInstance require(long offset) {
        PipelineInstance instance = get(offset);
        if (instance == null) {
            throw rows.damage("the row of instance " + offset + " is missing");
        }
        return instance;
    }

    /** Stores an unpacked instance, and takes over its payloads. */
    void put(PipelineInstance instance) {
        byte[] bytes = InstanceRowCodec.encode(instance);
        all.insert(RowKey.of(instance.offset), bytes);
        index(instance, RowTable::insert);
        payloads.add(instance.offset, instance.blobs());
        counts.count(instance, bytes.length, 1);
    }

    /** Undoes {@link #put}. */
    PipelineInstance take(long offset) {
        PipelineInstance instance = require(offset);
        last = null;
        all.delete(RowKey.of(offset));
        index(instance, (table, key, _) -> table.delete(key));
        payloads.remove(offset, instance.blobs());
        counts.count(instance, lastBytes, -1);
        return instance;
    }

    private interface Change {
        void apply(RowTable table, RowKey key, byte[] value);
    }

    private void index(PipelineInstance instance, Change change) {
        long offset = instance.offset;
        WorkflowState flow = instance.flow;
        if (instance.isParked(OptionalInt.empty())) {
            change.apply(parked, RowKey.of(offset), RowTable.NO_VALUE);
        }
        if (instance.phase == InstancePhase.QUEUED) {
            change.apply(queued, TenantTurns.key(instance), RowTable.NO_VALUE);
        } else if (instance.phase == InstancePhase.DELAYED) {
            change.apply(delayed, new RowKey(instance.timeMs, 0, offset), RowTable.NO_VALUE);
        }
        if (flow != null && flow.wakeMs != WorkflowState.NEVER) {
            change.apply(timers, new RowKey(flow.wakeMs, 0, offset), RowTable.NO_VALUE);
        }
        if (instance.keyHash != InputEvent.NO_KEY) {
            change.apply(
                    keys, InstanceKeyIndex.key(instance), bytes(flow == null ? 0 : flow.keyCheck));
        }
        if (instance.caller() != null) {
            change.apply(children, instance.childKey(), RowTable.NO_VALUE);
        }
        if (instance.inKeyQueue) {
            toggleTail(instance);
            if (instance.before >= 0) {
                change.apply(links, KeyOrderQueues.link(instance), RowTable.NO_VALUE);
            }
        }
    }

    private void toggleTail(PipelineInstance instance) {
        RowKey key = new RowKey(instance.keyHash, 0, 0);
        long old = tail(instance.keyHash);
        long now = old ^ KeyOrderQueues.share(instance);
        if (old != 0) {
            tails.delete(key);
        }
        if (now != 0) {
            tails.insert(key, bytes(now));
        }
    }

    /** Returns the combined {@link KeyOrderQueues#share} of the rows of a key. */
    long tail(long keyHash) {
        byte[] value = counts.keys.mayHave(keyHash) ? tails.get(new RowKey(keyHash, 0, 0)) : null;
        return value == null ? 0 : ByteBuffer.wrap(value).getLong();
    }

    /** Returns the offset of the row that directly follows an instance in its line, or -1. */
    long behind(long offset) {
        RowKey link = links.ceiling(new RowKey(offset, 0, 0), new RowKey(offset, 1, 0));
        return link == null ? -1 : link.offset();
    }

    /** Returns the next entry of {@link #keys} with the same hash, or null. */
    public @Nullable RowKey nextOfKey(RowKey from) {
        return counts.keys.mayHave(from.first())
                ? keys.ceiling(from, new RowKey(from.first(), Long.MAX_VALUE, 0))
                : null;
    }

    long keyCheck(RowKey key) {
        return ByteBuffer.wrap(keys.require(key)).getLong();
    }

    private static byte[] bytes(long number) {
        return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
    }

    /** Removes all rows of a pipeline that is deleted. */
    void drop() {
        tables().forEach(RowTable::drop);
        children.drop();
        payloads.drop();
    }

    void write(ByteWriter out) {
        tables().forEach(table -> table.write(out));
        payloads.write(out);
        counts.write(out);
    }

    void read(ByteReader in) {
        tables().forEach(table -> table.read(in));
        payloads.read(in);
        counts.read(in, graphs);
    }
}
