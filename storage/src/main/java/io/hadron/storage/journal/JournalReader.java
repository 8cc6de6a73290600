package io.hadron.storage.journal;

import io.hadron.storage.files.DirectIo;
import io.hadron.storage.files.NativeBuffer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** Reads the frames of a stopped journal, or of a finished file. Changes nothing. */
public final class JournalReader implements AutoCloseable {
    private static final int WINDOW_BYTES = 128 << 10;

    private final Path dir;
    private final NativeBuffer memory = new NativeBuffer();
    private @Nullable FileChannel channel;
    private long file = -1;
    private ByteBuffer window = ByteBuffer.allocate(0);
    private long windowAt;

    public JournalReader(Path dir) {
        this.dir = dir;
    }

    /** Returns a header with the position's salt, whichever commit and place it names, or null. */
    @Nullable JournalFrame header(JournalPosition at) throws IOException {
        return JournalFrame.read(
                read(at.file(), at.offset(), JournalFrame.HEADER_BYTES), 0, at.salt());
    }

    /** Returns the header at the start of a file, whichever salt and file it names, or null. */
    public @Nullable JournalFrame first(long number) throws IOException {
        return withAnySalt(read(number, 0, JournalFrame.HEADER_BYTES), 0);
    }

    private static @Nullable JournalFrame withAnySalt(ByteBuffer bytes, int index) {
        if (bytes.limit() - index < JournalFrame.HEADER_BYTES) {
            return null;
        }
        JournalFrame frame = JournalFrame.read(bytes, index, bytes.getLong(index));
        // A file of format 2 begins with a user's batch, whose magic byte fails this comparison.
        return frame != null && frame.synced() < frame.commit() ? frame : null;
    }

    /** Returns fewer bytes at the end of the file. */
    ByteBuffer copy(JournalPosition at, int bytes) throws IOException {
        return ByteBuffer.allocate(bytes).put(read(at.file(), at.offset(), bytes)).flip();
    }

    /** True if the rest of a file has other bytes than zeros, and no header of an earlier use. */
    public boolean hasRemains(JournalPosition after) throws IOException {
        boolean remains = false;
        for (long at = after.offset(); ; at += WINDOW_BYTES) {
            ByteBuffer bytes = read(after.file(), at, WINDOW_BYTES);
            for (int i = 0; i < bytes.limit() && !remains; i++) {
                remains = bytes.get(i) != 0;
            }
            for (int i = 0; i < bytes.limit() && remains; i += JournalFrame.HEADER_BYTES) {
                JournalFrame frame = withAnySalt(bytes, i);
                if (frame != null && frame.at().file() < after.file()) {
                    return false;
                }
            }
            if (bytes.limit() < WINDOW_BYTES) {
                return remains;
            }
        }
    }

    /** A frame with its changes, which are valid until the next call of the reader. */
    public record Commit(JournalFrame frame, ByteBuffer changes) {}

    /** Returns the commit that follows a position, or null. Does not check its large batches. */
    public @Nullable Commit next(JournalPosition at) throws IOException {
        return next(at, false);
    }

    private @Nullable Commit next(JournalPosition at, boolean evenIfCut) throws IOException {
        JournalFrame frame = header(at);
        if (frame == null || !frame.at().equals(at)) {
            return null;
        }
        ByteBuffer changes = read(at.file(), frame.changesAt(), (int) frame.changes().bytes());
        boolean cut = evenIfCut && changes.remaining() < frame.changes().bytes();
        return cut || JournalFrame.Part.of(List.of(changes)).equals(frame.changes())
                ? new Commit(frame, changes)
                : null;
    }

    /** Also returns a commit whose changes the end of the file cuts short. They are unchecked. */
    public @Nullable Commit nextEvenIfCut(JournalPosition at) throws IOException {
        return next(at, true);
    }

    public boolean hasWholePayloads(JournalFrame frame) throws IOException {
        CRC32C crc = new CRC32C();
        for (long at = frame.payloadsAt(); at < frame.changesAt(); at += WINDOW_BYTES) {
            crc.update(
                    read(
                            frame.at().file(),
                            at,
                            (int) Math.min(WINDOW_BYTES, frame.changesAt() - at)));
        }
        return (int) crc.getValue() == frame.payloads().crc();
    }

    /**
     * Finds the header of the latest commit in the rest of a file. Returns null if none is after
     * the position.
     */
    public @Nullable JournalFrame latest(long number, JournalPosition after) throws IOException {
        JournalFrame latest = null;
        for (long at = number == after.file() ? after.offset() : 0; ; at += WINDOW_BYTES) {
            ByteBuffer bytes = read(number, at, WINDOW_BYTES);
            for (int i = 0; i < bytes.limit(); i += JournalFrame.HEADER_BYTES) {
                JournalFrame frame = JournalFrame.read(bytes, i, after.salt());
                if (frame != null
                        && frame.commit() > (latest == null ? after.commit() : latest.commit())) {
                    latest = frame;
                }
            }
            if (bytes.limit() < WINDOW_BYTES) {
                return latest;
            }
        }
    }

    /** True if the seal of this position is in its place. */
    public boolean isSealed(JournalPosition end) throws IOException {
        return end.equals(
                JournalSeal.read(read(end.file(), end.offset(), JournalSeal.BYTES), 0, end.salt()));
    }

    /** True if the rest of the file has the seal of a later commit. */
    public boolean hasLaterSeal(JournalPosition end) throws IOException {
        for (long at = end.offset(); ; at += DirectIo.BLOCK) {
            ByteBuffer bytes = read(end.file(), at, JournalSeal.BYTES);
            JournalPosition sealed = JournalSeal.read(bytes, 0, end.salt());
            if (sealed != null && sealed.commit() > end.commit()) {
                return true;
            }
            if (bytes.limit() < JournalSeal.BYTES) {
                return false;
            }
        }
    }

    /** Returns fewer bytes at the end of the file, and none if the file is missing. */
    private ByteBuffer read(long number, long at, int bytes) throws IOException {
        if (number != file || at < windowAt || at + bytes > windowAt + window.limit()) {
            FileChannel from = open(number);
            int wanted = Math.max(bytes, WINDOW_BYTES);
            window = memory.room(wanted).slice(0, wanted);
            windowAt = at;
            while (from != null
                    && window.hasRemaining()
                    && from.read(window, at + window.position()) >= 0) {
                // Until the window is full or the file ends.
            }
            window.flip();
        }
        int index = (int) (at - windowAt);
        return window.slice(index, Math.min(bytes, window.limit() - index));
    }

    private @Nullable FileChannel open(long number) throws IOException {
        if (number != file) {
            if (channel != null) {
                channel.close();
            }
            Path path = PayloadFile.path(dir, number);
            channel = Files.notExists(path) ? null : FileChannel.open(path);
            file = number;
        }
        return channel;
    }

    @Override
    public void close() throws IOException {
        try (memory) {
            if (channel != null) {
                channel.close();
            }
        }
    }
}
