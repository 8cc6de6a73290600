package io.hadron.storage.images;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A system call that {@code disk-trace.c} has recorded.
 *
 * @param at the position of a write, or the new size
 * @param end the size of the trace after this event, which serves as the clock
 */
record DiskEvent(Kind kind, long inode, int at, ByteBuffer data, long end) {
    /** In the order of the recorder's numbers. */
    enum Kind {
        CREATE,
        MKDIR,
        LINK,
        RENAME,
        UNLINK,
        WRITE,
        DIRECT_WRITE,
        RESIZE,
        SYNC,
        /** The write before had {@code O_DSYNC}, which covers no other write. */
        WRITE_SYNCED
    }

    static List<DiskEvent> read(Path trace) throws IOException {
        ByteBuffer in = ByteBuffer.wrap(Files.readAllBytes(trace)).order(ByteOrder.nativeOrder());
        List<DiskEvent> events = new ArrayList<>();
        while (in.hasRemaining()) {
            Kind kind = List.of(Kind.values()).get((int) in.getLong());
            long inode = in.getLong();
            int at = Math.toIntExact(in.getLong());
            int size = (int) in.getLong();
            ByteBuffer data = in.slice(in.position(), size);
            in.position(in.position() + size);
            events.add(new DiskEvent(kind, inode, at, data, in.position()));
        }
        return events;
    }

    boolean isWrite() {
        return kind == Kind.WRITE || kind == Kind.DIRECT_WRITE;
    }

    boolean isSync() {
        return kind == Kind.SYNC || kind == Kind.WRITE_SYNCED;
    }

    /** The name that goes; empty = none. */
    String from() {
        return names()[0];
    }

    /** The name that comes; empty = none. */
    String to() {
        return names()[1];
    }

    private String[] names() {
        return StandardCharsets.UTF_8.decode(data.duplicate()).toString().split("\n", -1);
    }
}
