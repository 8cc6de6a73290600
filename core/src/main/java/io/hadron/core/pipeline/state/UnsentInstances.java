package io.hadron.core.pipeline.state;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The instances that a copy lacks, or has in an earlier state. Not stored. */
public final class UnsentInstances {
    private static final int BLOCK_BYTES = 96;

    private final InstanceTable instances;

    /**
     * The changes of 64 offsets, one bit each. Millions of time limits may end between two reads.
     */
    private static final class Block {
        long changed;

        /** The copy has an earlier state. */
        long known;
    }

    /** By their first offsets. None is empty. */
    private final NavigableMap<Long, Block> blocks = new TreeMap<>();

    private int changes;

    // The first pass visits all instances in this range, so their changes need no entries.
    private long unseenFrom;
    private final long unseenTo;

    // A pass visits each offset once, so it ends however busy the pipeline is.
    private long passFrom;
    private long passTo;

    public UnsentInstances(InstanceTable instances) {
        this.instances = instances;
        this.unseenTo = instances.end();
        instances.watchers.add(this);
    }

    public void close() {
        instances.watchers.remove(this);
    }

    void changed(long offset, boolean existed) {
        if (offset < unseenFrom || offset >= unseenTo) {
            Block block = blocks.computeIfAbsent(first(offset), _ -> new Block());
            if ((block.changed & bit(offset)) == 0) {
                block.changed |= bit(offset);
                block.known |= existed ? bit(offset) : 0;
                changes++;
            }
        }
    }

    void removed(long offset) {
        Block block = blocks.get(first(offset));
        if (block != null && (block.changed & ~block.known & bit(offset)) != 0) {
            clear(block, offset);
        } else {
            changed(offset, true);
        }
    }

    private static long first(long offset) {
        return offset - offset % Long.SIZE;
    }

    private static long bit(long offset) {
        return 1L << (offset % Long.SIZE);
    }

    private void clear(Block block, long offset) {
        block.changed &= ~bit(offset);
        block.known &= ~bit(offset);
        changes--;
        if (block.changed == 0) {
            blocks.remove(first(offset));
        }
    }

    public long heapBytes() {
        return (long) BLOCK_BYTES * blocks.size();
    }

    /** Returns an upper bound of their number. */
    public int count() {
        return changes + (unseenFrom < unseenTo ? instances.size() : 0);
    }

    /**
     * Takes an offset, and whether the copy knows it. Returns null once at the end of each pass.
     */
    public Map.@Nullable Entry<Long, Boolean> poll() {
        if (unseenFrom < unseenTo) {
            long next = instances.ceiling(unseenFrom);
            if (next >= 0 && next < unseenTo) {
                unseenFrom = next + 1;
                return Map.entry(next, false);
            }
            unseenFrom = unseenTo;
        }
        if (passTo == 0 && changes > 0) {
            passTo =
                    blocks.lastKey()
                            + Long.SIZE
                            - Long.numberOfLeadingZeros(blocks.lastEntry().getValue().changed);
        }
        for (Map.Entry<Long, Block> each : blocks.subMap(first(passFrom), passTo).entrySet()) {
            Block block = each.getValue();
            long ahead = block.changed & (-1L << Math.max(0, passFrom - each.getKey()));
            long offset = each.getKey() + Long.numberOfTrailingZeros(ahead);
            if (ahead != 0 && offset < passTo) {
                boolean known = (block.known & bit(offset)) != 0;
                clear(block, offset);
                passFrom = offset + 1;
                return Map.entry(offset, known);
            }
        }
        passFrom = 0;
        passTo = 0;
        return null;
    }
}
