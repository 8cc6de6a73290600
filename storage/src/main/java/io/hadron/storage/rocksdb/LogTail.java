package io.hadron.storage.rocksdb;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Finds the first tear in the database's write-ahead log. The engine can stop at the first tear,
 * but cannot tell whether the torn change was synced. The data after the tear shows that.
 *
 * <p>The format is the engine's: blocks of 32 KiB with records. Each record has a checksum, a
 * length, a type and a part of a batch. A batch starts with the number of its first change and the
 * count of its changes.
 */
final class LogTail {
    private static final String SUFFIX = ".log";
    private static final Pattern NAME = Pattern.compile("[0-9]{6,18}\\.log");
    static final int BLOCK = 32 << 10;
    static final int HEADER = 7;
    private static final int BATCH_HEADER = 12;
    private static final int CRC_MASK = 0xa282ead8;
    static final int FULL = 1;
    private static final int FIRST = 2;
    private static final int MIDDLE = 3;
    static final int LAST = 4;

    /** The start of the last batch. It may be spread over two records. */
    private final ByteBuffer header =
            ByteBuffer.allocate(BATCH_HEADER).order(ByteOrder.LITTLE_ENDIAN);

    /** Whether the last batch is unfinished. */
    private boolean inBatch;

    private long oldest = -1;
    private long whole = -1;
    private boolean torn;
    private boolean continued;

    /** Whether only the end of the last batch is missing: the file ends within it. */
    private boolean shortened;

    /** True if the last batch ends in zeros, and no record follows. */
    private boolean zeroed;

    /** The last change of the unfinished batch; -1 = none, or not known yet. */
    private long open = -1;

    /** The expected first change of the next batch in this file; -1 = unknown. */
    private long next = -1;

    /** True if an earlier start has cut the log at a tear, and continued it in a new file. */
    private boolean resumed;

    /** The files that were read so far. */
    private final List<Path> read = new ArrayList<>();

    /** The position after the last batch of this file. */
    private long batchEnd;

    /** Whether zeros lie before the present record of this file. */
    private boolean afterZeros;

    private @Nullable Gap gap;

    /**
     * Changes that are missing between whole batches. The engine does not notice such a gap.
     *
     * @param lastChange the last change before the gap; if unknown, the highest possible one
     * @param file the file in which the log goes on
     * @param position the length of that file's part before the gap
     */
    record Gap(long lastChange, Path file, long position) {}

    private LogTail() {}

    /** Reads the whole write-ahead log. Changes nothing. */
    static LogTail read(Path database) throws IOException {
        return read(database, 0);
    }

    /** Reads the files from this number on. */
    static LogTail read(Path database, long firstFile) throws IOException {
        LogTail tail = new LogTail();
        for (Path log : files(database)) {
            if (number(log) >= firstFile) {
                tail.readFile(log);
            }
        }
        return tail;
    }

    /** The files of the write-ahead log, oldest first. */
    static List<Path> files(Path database) throws IOException {
        if (!Files.isDirectory(database)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(database)) {
            return files.filter(file -> NAME.matcher(file.getFileName().toString()).matches())
                    .filter(file -> !Files.isDirectory(file))
                    .sorted(Comparator.comparingLong(LogTail::number))
                    .toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private static long number(Path log) {
        String name = log.getFileName().toString();
        return Long.parseLong(name.substring(0, name.length() - SUFFIX.length()));
    }

    /** The first change of the first batch; -1 = none. */
    long first() {
        return oldest;
    }

    /** The last change before the tear, or the last change of an undamaged log; -1 = none. */
    long whole() {
        return whole;
    }

    boolean isTorn() {
        return torn;
    }

    /** The first place where the write-ahead log lacks changes, or null. */
    @Nullable Gap gap() {
        return gap;
    }

    /** Returns true if the files have a tear that an earlier start has already accepted. */
    boolean isResumed() {
        return resumed && !torn;
    }

    /** Whether another batch follows after the torn one. */
    boolean isContinued() {
        return torn && continued;
    }

    /**
     * Whether the last batch merely lacks its end. A process that is killed while it writes leaves
     * such a tail. A disk that loses unsynced data may also leave damaged or empty pages.
     */
    boolean isShortened() {
        return torn && shortened && !continued;
    }

    /**
     * Returns true if zeros replace the end of the last batch. A kill leaves such a tail in a file
     * that an older build has extended with zeros. In other files, such a tail means that the disk
     * has lost data.
     */
    boolean endsInZeros() {
        return torn && zeroed && !continued;
    }

    private void readFile(Path file) throws IOException {
        ByteBuffer block = ByteBuffer.allocate(BLOCK).order(ByteOrder.LITTLE_ENDIAN);
        next = -1;
        afterZeros = false;
        batchEnd = 0;
        read.add(file);
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            boolean more = true;
            while (more) {
                long start = channel.position();
                block.clear();
                while (more && block.hasRemaining()) {
                    more = channel.read(block) >= 0;
                }
                block.flip();
                do {
                    readBlock(block, start);
                } while (findBatch(block));
            }
        }
        if (inBatch) {
            shorten();
        }
    }

    /** The file ends within a batch. */
    private void shorten() {
        boolean first = !torn;
        tearIf(true);
        shortened = first;
    }

    private void readBlock(ByteBuffer block, long start) {
        while (block.remaining() >= HEADER) {
            int at = block.position();
            int length = Short.toUnsignedInt(block.getShort(at + 4));
            int type = block.get(at + 6);
            if (length == 0 && type == 0) {
                // Zeros: unused space, or a page that did not reach the disk.
                if (inBatch) {
                    tearAt(block, at);
                }
                afterZeros = true;
                return;
            }
            if (length > block.remaining() - HEADER && block.limit() < BLOCK) {
                shorten();
                return;
            }
            if (length > block.remaining() - HEADER || !isWhole(block, at, length)) {
                tearAt(block, at + HEADER + length - 1);
                return;
            }
            readRecord(type, block.slice(at + HEADER, length).order(ByteOrder.LITTLE_ENDIAN));
            block.position(at + HEADER + length);
            batchEnd = inBatch ? batchEnd : start + block.position();
        }
    }

    /**
     * Moves on to the next whole batch behind zeros or a tear. The engine skips the rest of such a
     * block, but a later batch in it proves that changes are missing.
     */
    private boolean findBatch(ByteBuffer block) {
        for (int at = block.position() + 1;
                !shortened && !zeroed && at + HEADER + BATCH_HEADER <= block.limit();
                at++) {
            int type = block.get(at + 6);
            if (type == FULL || type == FIRST) {
                int length = Short.toUnsignedInt(block.getShort(at + 4));
                if (length >= BATCH_HEADER
                        && at + HEADER + length <= block.limit()
                        && mayFollow(block.getLong(at + HEADER))
                        && isWhole(block, at, length)) {
                    block.position(at);
                    return true;
                }
            }
        }
        return false;
    }

    /** A payload may hold a record of another log, which hardly has a number close to these. */
    private boolean mayFollow(long first) {
        return whole < 0 ? first > 1 : first > whole + 1 && first - whole < BLOCK;
    }

    /** Notes a tear, and whether the block has only zeros from a position on. */
    private void tearAt(ByteBuffer block, int position) {
        boolean zeros = !torn && position < block.limit();
        for (int i = position; zeros && i < block.limit(); i++) {
            zeros = block.get(i) == 0;
        }
        tearIf(true);
        zeroed = zeros;
    }

    static boolean isWhole(ByteBuffer block, int at, int length) {
        CRC32C crc = new CRC32C();
        crc.update(block.slice(at + 6, 1 + length));
        int value = (int) crc.getValue();
        return block.getInt(at) == ((value >>> 15) | (value << 17)) + CRC_MASK;
    }

    private void readRecord(int type, ByteBuffer part) {
        switch (type) {
            case FULL, FIRST -> {
                tearIf(inBatch);
                header.clear();
                inBatch = true;
                readHeader(part);
                if (type == FULL) {
                    end();
                }
            }
            case MIDDLE, LAST -> {
                tearIf(!inBatch);
                readHeader(part);
                if (type == LAST) {
                    end();
                }
            }
            default -> {
                // A record with metadata of the log.
            }
        }
    }

    private void readHeader(ByteBuffer part) {
        if (!inBatch || !header.hasRemaining()) {
            return;
        }
        while (header.hasRemaining() && part.hasRemaining()) {
            header.put(part.get());
        }
        if (!header.hasRemaining()) {
            begin(header.getLong(0), header.getInt(8));
        }
    }

    private void begin(long first, int count) {
        if (oldest < 0) {
            oldest = first;
        }
        // Only a recovery writes an empty batch.
        if (torn && (count == 0 || first <= whole + 1)) {
            // The engine removed the torn part at an earlier start, and continued in a new file.
            torn = false;
            continued = false;
            resumed = true;
        }
        if (gap == null && !torn && count > 0) {
            findGapBefore(first);
        }
        tearIf(next >= 0 && first > next);
        next = first + count;
        continued |= torn;
        inBatch = true;
        open = Math.max(first + count - 1, 0);
    }

    private void findGapBefore(long first) {
        if (whole >= 0 && first > whole + 1) {
            gap = new Gap(whole, read.getLast(), batchEnd);
        } else if (whole < 0 && (afterZeros || read.size() > 1) && first > 1) {
            // The engine begins a new file only after a write, so the empty file before this one
            // has lost changes. So have zeros before the first batch.
            gap = new Gap(first - 2, read.getLast(), 0);
        }
    }

    private void end() {
        if (!torn) {
            whole = Math.max(whole, open);
        }
        inBatch = false;
        open = -1;
    }

    private void tearIf(boolean broken) {
        torn |= broken;
        if (broken) {
            shortened = false;
            zeroed = false;
            inBatch = false;
            open = -1;
        }
    }
}
