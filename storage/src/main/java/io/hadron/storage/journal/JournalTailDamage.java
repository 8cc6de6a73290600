package io.hadron.storage.journal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds bytes at the end of the journal that no power cut leaves in mode {@code always}. A sector
 * of an interrupted write is old, new or noise.
 */
public record JournalTailDamage(JournalReader reader, JournalPosition end) {
    public static final int SECTOR = 512;

    /**
     * Describes the damage, or returns null if the end may be a tear.
     *
     * @param followed whether any whole frame lies between the tables' position and the end
     */
    public @Nullable String find(boolean followed) throws IOException {
        if (end.offset() == 0 ? isExchanged() : !followed && !beginsThisFile(end.file())) {
            return "the file does not begin with its own frames";
        }
        JournalFrame here = reader.header(end);
        if (here != null && here.at().file() == end.file() && !here.at().equals(end)) {
            return "the frame there belongs at byte " + here.at().offset();
        }
        return hasFlippedBit() ? "commit " + (end.commit() + 1) + " has a flipped bit" : null;
    }

    /** A reused file begins with a frame that names its former number, which no file has now. */
    private boolean isExchanged() throws IOException {
        JournalFrame first = reader.first(end.file());
        if (first == null) {
            return false;
        }
        return first.at().file() == end.file()
                ? first.at().salt() != end.salt()
                : beginsThisFile(first.at().file());
    }

    /** Whether a file holds the first frame of the journal's last file. */
    private boolean beginsThisFile(long number) throws IOException {
        JournalFrame first = reader.first(number);
        return first != null && first.at().salt() == end.salt() && first.at().file() == end.file();
    }

    /**
     * Tries only checksums that cover a single sector. Across sectors, a tear can also differ from
     * the whole frame in one bit, or have the checksum of such a difference.
     */
    private boolean hasFlippedBit() throws IOException {
        ByteBuffer sector = reader.copy(end, SECTOR);
        boolean headerIsWhole = next(sector) != null;
        for (int bit = 0; bit < sector.limit() * Byte.SIZE; bit++) {
            int index = bit / Byte.SIZE;
            byte found = sector.get(index);
            JournalFrame frame = next(sector.put(index, (byte) (found ^ (1 << (bit % Byte.SIZE)))));
            if (frame != null && (!headerIsWhole || hasWholeChanges(sector, frame))) {
                return true;
            }
            sector.put(index, found);
        }
        return false;
    }

    private @Nullable JournalFrame next(ByteBuffer sector) {
        JournalFrame frame = JournalFrame.read(sector, 0, end.salt());
        return frame != null && frame.at().equals(end) ? frame : null;
    }

    private boolean hasWholeChanges(ByteBuffer sector, JournalFrame frame) {
        long from = frame.changesAt() - end.offset();
        long bytes = frame.changes().bytes();
        return from + bytes <= sector.limit()
                && JournalFrame.Part.of(List.of(sector.slice((int) from, (int) bytes)))
                        .equals(frame.changes());
    }
}
