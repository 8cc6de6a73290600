package io.hadron.raft.disk;

import io.hadron.storage.DurableFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Objects;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes the end of the Raft log if a power cut interrupted its sync. Ratis fills the log file
 * with zeros in advance, takes the missing sectors for damage, and refuses the log. Several entries
 * may share a sync, so whole entries may follow. The file is copied before it is cut.
 *
 * <p>{@link LogFiles} refuses all other damage: damage without a missing sector, damage before more
 * entries than share a sync, and damage to entries that the metadata contain.
 */
final class TornEntry {
    private static final Logger LOG = LoggerFactory.getLogger(TornEntry.class);
    private static final int HEADER_BYTES = 8;
    private static final int CHECKSUM_BYTES = 4;
    private static final int MAX_LENGTH_BYTES = 5;

    /** The smallest unit that a disk writes completely or not at all. */
    private static final int SECTOR_BYTES = 512;

    /** The first byte of each entry: the tag of its term, which is never 0. */
    private static final byte TERM_TAG = 0x08;

    /** Ratis syncs after at most this many entries. */
    private static final int ENTRIES_PER_SYNC = 128;

    private final byte[] file;

    private TornEntry(byte[] file) {
        this.file = file;
    }

    /**
     * An entry of the file.
     *
     * @param end position after the entry
     */
    private record Entry(int end, LogEntryProto content) {
        long index() {
            return content.getIndex();
        }
    }

    /**
     * A decoded protobuf varint.
     *
     * @param end position after the number
     */
    private record Varint(long value, int end) {}

    /**
     * Checks the open file of the log, and removes a torn entry from its end.
     *
     * @param log directory of the log
     * @param applied the last applied entry in the metadata
     */
    static void cutOff(Path log, long applied) throws IOException {
        List<Path> segments = new LogFiles(log).segments();
        if (!segments.isEmpty() && LogFiles.isOpen(segments.getLast())) {
            cutOffIn(segments.getLast(), applied);
        }
    }

    static TornEntry read(Path file) throws IOException {
        return new TornEntry(Files.readAllBytes(file));
    }

    /** The index of the last entry before any damage, in a file that begins with this index. */
    long lastIndex(long first) {
        Entry whole = lastWhole();
        return whole.end() == HEADER_BYTES ? first - 1 : whole.index();
    }

    /** The term of the last entry before any damage; 0 if there is none. */
    long lastTerm() {
        return lastWhole().content().getTerm();
    }

    /** Returns true if this entry comes before any damage. */
    boolean contains(LogEntryProto wanted) {
        Entry next = entry(HEADER_BYTES);
        while (next != null && !next.content().equals(wanted)) {
            next = entry(next.end());
        }
        return next != null;
    }

    /** Returns true if only zeros follow the whole entries. */
    boolean isWhole() {
        return end() <= HEADER_BYTES || (hasHeader() && end() <= lastWhole().end());
    }

    /** Returns true if an interrupted sync of entries that were not applied explains the file. */
    boolean isTorn(long first, long applied) {
        long last = lastIndex(first);
        return hasHeader() && last >= applied && isTorn(lastWhole().end(), end(), last, applied);
    }

    private boolean hasHeader() {
        return file.length >= HEADER_BYTES
                && new String(file, 0, HEADER_BYTES, StandardCharsets.US_ASCII).equals("RaftLog1");
    }

    private static void cutOffIn(Path file, long applied) throws IOException {
        TornEntry found = read(file);
        long first = LogFiles.firstIndex(file);
        if (found.isWhole() || !found.isTorn(first, applied)) {
            return;
        }
        int at = found.lastWhole().end();
        int end = found.end();
        long last = found.lastIndex(first);
        Path copy = Files.createTempFile(file.getParent(), "set-aside-", "");
        DurableFile.replace(copy, found.file);
        LOG.warn(
                "removed the entries from {} on ({} bytes) from the controller's log: sectors are"
                        + " missing as after a power cut during a sync, and the metadata contain none"
                        + " of these entries. A copy of the file is in {}",
                last + 1,
                end - at,
                copy);
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.truncate(at);
            channel.force(true);
        }
    }

    /** The position after the last complete entry. */
    static int endOf(Path file) throws IOException {
        return new TornEntry(Files.readAllBytes(file)).lastWhole().end();
    }

    private Entry lastWhole() {
        Entry last = new Entry(HEADER_BYTES, LogEntryProto.getDefaultInstance());
        for (Entry next = entry(last.end()); next != null; next = entry(last.end())) {
            last = next;
        }
        return last;
    }

    /** The position after the last byte that is not zero. */
    private int end() {
        int end = file.length;
        while (end > 0 && file[end - 1] == 0) {
            end--;
        }
        return end;
    }

    /** Whether a sector of the entry at this position was never written. */
    private boolean lacksSector(int at, int end) {
        Varint length = number(at);
        long claimed =
                length == null || length.value() <= 0
                        ? end
                        : length.end() + length.value() + CHECKSUM_BYTES;
        if (claimed > file.length && end == file.length) {
            return true;
        }
        long needed = Math.min(file.length, Math.max(end, claimed));
        for (int from = at; from < needed; from = sectorAfter(from)) {
            if (isEmpty(from, Math.min(file.length, sectorAfter(from)))) {
                return true;
            }
        }
        return false;
    }

    private static int sectorAfter(int at) {
        return (at / SECTOR_BYTES + 1) * SECTOR_BYTES;
    }

    private boolean isEmpty(int from, int to) {
        for (int i = from; i < to; i++) {
            if (file[i] != 0) {
                return false;
            }
        }
        return true;
    }

    /** Returns true if one interrupted sync explains the bytes after the last whole entry. */
    private boolean isTorn(int at, int end, long last, long applied) {
        int next = nextWhole(at + 1, end);
        if (next >= end) {
            return lacksSector(at, end);
        }
        boolean missing = false;
        for (int from = at; sectorAfter(from) <= next; from = sectorAfter(from)) {
            missing |= isEmpty(from, sectorAfter(from));
        }
        // Without metadata, nothing shows which entries were acknowledged.
        if (!missing || applied < 0) {
            return false;
        }
        while (next < end) {
            Entry whole = Objects.requireNonNull(entry(next));
            if (whole.index() > last + ENTRIES_PER_SYNC) {
                return false;
            }
            next = nextWhole(whole.end(), end);
        }
        return true;
    }

    /** The position of the next complete entry; at least {@code end} if there is none. */
    private int nextWhole(int from, int end) {
        int at = from;
        while (at < end && (file[at] == 0 || entry(at) == null)) {
            at++;
        }
        return at;
    }

    /** The complete entry at this position, or null. */
    private @Nullable Entry entry(int at) {
        Varint length = number(at);
        if (length == null
                || length.value() < 1
                || length.value() > file.length - length.end() - CHECKSUM_BYTES
                || file[length.end()] != TERM_TAG) {
            return null;
        }
        int end = length.end() + (int) length.value();
        CRC32C sum = new CRC32C();
        sum.update(file, at, end - at);
        if (ByteBuffer.wrap(file).getInt(end) != (int) sum.getValue()) {
            return null;
        }
        try {
            ByteBuffer content = ByteBuffer.wrap(file, length.end(), (int) length.value());
            return new Entry(end + CHECKSUM_BYTES, LogEntryProto.parseFrom(content));
        } catch (InvalidProtocolBufferException e) {
            return null;
        }
    }

    private @Nullable Varint number(int at) {
        long value = 0;
        for (int i = 0; i < 2 * MAX_LENGTH_BYTES && at + i < file.length; i++) {
            value |= (long) (file[at + i] & 0x7f) << (7 * i);
            if (file[at + i] >= 0) {
                return new Varint(value, at + i + 1);
            }
        }
        return null;
    }
}
