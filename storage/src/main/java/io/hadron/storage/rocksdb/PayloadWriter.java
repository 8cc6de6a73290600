package io.hadron.storage.rocksdb;

import io.hadron.storage.files.NativeBuffer;
import io.hadron.storage.journal.OpenPayloadFile;
import io.hadron.storage.journal.PayloadFile;
import io.hadron.storage.journal.PayloadPointer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/**
 * Places the large batches of a commit in the present payload file, and keeps the rows of that
 * file. The {@link CommitLog} writes them. Writer thread only.
 */
final class PayloadWriter implements AutoCloseable {
    private final PayloadFiles files;
    private final LogTable logs;
    private final NativeBuffer buffer = new NativeBuffer();

    /** The batches of the present commit, and a row for each. */
    private final List<ByteBuffer> batches = new ArrayList<>();

    private final List<PayloadRow> placed = new ArrayList<>();

    /** The contents of the present file, by control group. */
    private final Map<Long, PayloadRow> rows = new HashMap<>();

    private @Nullable OpenPayloadFile file;

    /** The bytes of a commit before its first batch. */
    private int headerBytes;

    private boolean endsEarly;

    PayloadWriter(PayloadFiles files, LogTable logs) {
        this.files = files;
        this.logs = logs;
    }

    List<ByteBuffer> batches() {
        return batches;
    }

    /** Forgets all but the first batches of the present commit. */
    void takeBack(int count) {
        while (batches.size() > count) {
            batches.removeLast();
            placed.removeLast();
        }
    }

    /**
     * Adds a batch to the present commit. The batch must not change until the commit is complete.
     */
    PayloadPointer append(long group, long base, long last, ByteBuffer batch) throws IOException {
        OpenPayloadFile into = file();
        long at = placed.isEmpty() ? into.position() + headerBytes : placed.getLast().end();
        int size = batch.remaining();
        batches.add(batch);
        placed.add(new PayloadRow(into.number(), group, base, last, size, at + size));
        return new PayloadPointer(into.number(), at, size);
    }

    /** The present file. Without a journal, it is created at its first use. */
    OpenPayloadFile file() throws IOException {
        return file != null ? file : begin(files.create(false), 0);
    }

    /** Finishes the present file, and goes on in another one. */
    OpenPayloadFile begin(long number, int headerBytes) throws IOException {
        seal();
        this.headerBytes = headerBytes;
        file = files.openForWrites(number, buffer);
        return file;
    }

    /** Adds the rows that the present commit changes. */
    void addRows(Changes changes) {
        for (PayloadRow row : placed) {
            rows.merge(row.group(), row, PayloadRow::and);
        }
        for (PayloadRow row : placed) {
            PayloadRow sum = Objects.requireNonNull(rows.get(row.group()));
            if (sum.end() == row.end()) {
                changes.put(Changes.META, sum.key(), sum.value());
            }
        }
    }

    /** Subtracts replaced batches from a log's row. Must precede the appends of the commit. */
    void lower(Changes changes, long number, long group, long bytes) throws RocksDBException {
        PayloadRow row = files.table().get(number, group);
        if (row != null) {
            PayloadRow lowered = row.without(bytes);
            changes.put(Changes.META, lowered.key(), lowered.value());
            if (file != null && file.number() == number) {
                rows.put(group, lowered);
            }
        }
    }

    /** Whether at least half of the present file, and at least some bytes, are no live batches. */
    boolean isMostlyDead(long leastBytes) {
        long size = file == null ? 0 : file.position();
        long dead = size - wantedBytes();
        return dead >= leastBytes && dead >= size / 2;
    }

    private long wantedBytes() {
        return rows.values().stream().mapToLong(row -> row.wantedBytes(logs)).sum();
    }

    /** Whether the present file still holds deleted data from its earlier use. */
    boolean hasOldData() {
        return file != null && file.isReused();
    }

    /** Makes the present commit the last one of its file. */
    void endEarly() {
        endsEarly = file != null;
    }

    boolean endsEarly() {
        return endsEarly;
    }

    /** Whether the file ends after this many further bytes. */
    boolean endsAfter(long bytes) {
        return endsEarly || (file != null && file.position() + bytes >= files.policy().fileBytes());
    }

    /**
     * Finishes the present file. Call it only after the bounds of its last commit are published:
     * they decide whether the file is still needed.
     */
    void seal() throws IOException {
        if (file != null) {
            file.close();
            files.seal(new PayloadFile(file.number(), file.position()), wantedBytes());
            file = null;
            rows.clear();
            endsEarly = false;
        }
    }

    @Override
    public void close() throws IOException {
        try (buffer) {
            if (file != null) {
                file.close();
            }
        }
    }
}
