package io.hadron.storage.images;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.storage.BatchFrame;
import io.hadron.storage.LogBounds;
import io.hadron.storage.ReadOutcome;
import io.hadron.storage.Store;
import io.hadron.storage.StoreOp;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.zip.CRC32;

/** All logs and states of a store at one moment. Immutable. */
record Contents(List<Group> groups) {
    static final int GROUPS = 4;
    static final Contents EMPTY = new Contents(Collections.nCopies(GROUPS, Group.EMPTY));
    static final int MOST_BATCH_BYTES = 1 << 19;

    /** Stands for a batch. The checksum covers all of its bytes. */
    record Batch(long base, long last, int size, long checksum) {
        static Batch of(ByteBuffer batch) {
            return new Batch(
                    BatchFrame.baseOffset(batch, 0),
                    BatchFrame.lastOffset(batch, 0),
                    batch.remaining(),
                    checksumOf(batch));
        }

        /** The batches that a read has put into a buffer. */
        static List<Batch> in(ByteBuffer read) {
            List<Batch> batches = new ArrayList<>();
            for (int at = 0; at < read.position(); at += batches.getLast().size()) {
                batches.add(of(read.slice(at, 12 + read.getInt(at + 8))));
            }
            return batches;
        }
    }

    /**
     * A log and its state.
     *
     * @param state checksums of the values, by the only byte of their keys
     * @param thinned whether batches were replaced, so that a later cut may estimate the size
     * @param size -1 = an estimate
     */
    record Group(
            long low,
            long end,
            List<Batch> log,
            Map<Byte, Long> state,
            boolean thinned,
            long size) {
        static final Group EMPTY = new Group(0, 0, List.of(), Map.of(), false, 0);

        Group after(StoreOp op) {
            List<Batch> batches = new ArrayList<>(log);
            Map<Byte, Long> values = new TreeMap<>(state);
            long newLow = low;
            boolean estimate = size < 0;
            switch (op) {
                case StoreOp.Append append -> batches.add(Batch.of(append.batch()));
                case StoreOp.PutState put ->
                        values.put(put.key()[0], checksumOf(ByteBuffer.wrap(put.value())));
                case StoreOp.DeleteState delete -> values.remove(delete.key()[0]);
                case StoreOp.DeleteStateRange range ->
                        values.keySet()
                                .removeIf(key -> key >= range.from()[0] && key < range.to()[0]);
                case StoreOp.ClearState _ -> values.clear();
                case StoreOp.TrimPrefix trim -> {
                    newLow = Math.max(low, trim.newLowMark());
                    batches.removeIf(batch -> batch.last() < trim.newLowMark());
                    estimate = thinned;
                }
                case StoreOp.TruncateSuffix cut -> {
                    batches.removeIf(batch -> batch.last() >= cut.newEnd());
                    estimate = thinned;
                }
                case StoreOp.Replace replace -> {
                    for (ByteBuffer bytes : replace.batches()) {
                        Batch next = Batch.of(bytes);
                        batches.removeIf(
                                old -> old.last() >= next.base() && old.last() <= next.last());
                        batches.add(next);
                    }
                    batches.sort(Comparator.comparingLong(Batch::last));
                }
                case StoreOp.SetSize _ -> estimate = false;
                case StoreOp.DropLog _ -> {
                    return EMPTY;
                }
            }
            long newEnd = batches.isEmpty() ? newLow : batches.getLast().last() + 1;
            return new Group(
                    newLow,
                    newEnd,
                    batches,
                    values,
                    thinned || op instanceof StoreOp.Replace,
                    estimate ? -1 : bytes(batches));
        }

        boolean explains(Group read, boolean gaps) {
            return low == read.low
                    && end == read.end
                    && state.equals(read.state)
                    && (size < 0 || size == read.size)
                    && (gaps ? log.containsAll(read.log) : log.equals(read.log));
        }

        @Override
        public String toString() {
            return "%d..%d: %d batches #%x, %d bytes, state #%x"
                    .formatted(low, end, log.size(), log.hashCode(), size, state.hashCode());
        }
    }

    static long bytes(List<Batch> batches) {
        return batches.stream().mapToLong(Batch::size).sum();
    }

    private static long checksumOf(ByteBuffer bytes) {
        // Not CRC-32C, which a batch holds of itself.
        var crc = new CRC32();
        crc.update(bytes.duplicate());
        return crc.getValue();
    }

    Contents after(StoreOp op) {
        List<Group> next = new ArrayList<>(groups);
        next.set((int) op.group(), groups.get((int) op.group()).after(op));
        return new Contents(next);
    }

    /**
     * Whether a store with these contents reads so. With {@code gaps}, batches may be unreadable.
     */
    boolean explains(Contents read, boolean gaps) {
        return IntStream.range(0, GROUPS)
                .allMatch(g -> groups.get(g).explains(read.groups.get(g), gaps));
    }

    /** Reads all of a store, and adds the damage that it reports to a list. */
    static Contents read(Store store, List<ReadOutcome.Corrupt> damage) {
        ByteBuffer buffer = ByteBuffer.allocate(MOST_BATCH_BYTES);
        List<Group> groups = new ArrayList<>();
        for (int group = 0; group < GROUPS; group++) {
            LogBounds bounds = store.bounds(group);
            List<Batch> log = new ArrayList<>();
            for (long at = bounds.lowMark(); at < bounds.end(); ) {
                ReadOutcome outcome =
                        at % 2 == 0
                                ? store.read(group, at, Long.MAX_VALUE, buffer.clear())
                                : store.readOnce(group, at, Long.MAX_VALUE, buffer.clear());
                if (outcome instanceof ReadOutcome.Corrupt corrupt) {
                    damage.add(corrupt);
                    at++;
                    continue;
                }
                assertThat(outcome)
                        .as("log %d at %d", group, at)
                        .isInstanceOf(ReadOutcome.Batches.class);
                for (Batch batch : Batch.in(buffer)) {
                    assertThat(at).as("log %d", group).isBetween(batch.base(), batch.last());
                    log.add(batch);
                    at = batch.last() + 1;
                }
            }
            Map<Byte, Long> state = new TreeMap<>();
            store.forEachState(
                    group,
                    (key, value) -> {
                        state.put(key[0], checksumOf(ByteBuffer.wrap(value)));
                        return true;
                    });
            groups.add(
                    new Group(
                            bounds.lowMark(), bounds.end(), log, state, false, bounds.sizeBytes()));
        }
        return new Contents(groups);
    }
}
