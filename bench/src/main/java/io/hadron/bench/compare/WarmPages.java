package io.hadron.bench.compare;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Touches free memory by reading a sparse file through the page cache. On a virtual machine, the
 * first access to a page that the host has not provided yet is about ten times slower than later
 * ones, and free pages may return to the host within seconds. In the page cache, the pages stay
 * with this machine, and the kernel gives them to a broker first when it needs memory.
 */
public final class WarmPages implements AutoCloseable {
    private static final int CHUNK = 4 << 20;
    private static final long LEFT_FREE_MIB = 400;
    private static final long FILE_BYTES = 1L << 40;
    private static final int CHUNKS_PER_LOOK = 16;

    /** With less free memory, the end of any process looks like a dropped page cache. */
    private static final long LEAST_JUDGED_MIB = 8 << 10;

    private final FileChannel sparse;
    private final ByteBuffer chunk = ByteBuffer.allocateDirect(CHUNK);

    private boolean wanted;
    private boolean lost;

    private WarmPages(FileChannel sparse, boolean wanted) {
        this.sparse = sparse;
        this.wanted = wanted;
    }

    /**
     * Creates the sparse file.
     *
     * @param dir directory on a file system that supports sparse files
     * @param wanted if false, no memory is touched
     */
    public static WarmPages in(Path dir, boolean wanted) {
        try {
            FileChannel channel =
                    FileChannel.open(
                            dir.resolve("warm-pages"),
                            StandardOpenOption.CREATE_NEW,
                            StandardOpenOption.SPARSE,
                            StandardOpenOption.READ,
                            StandardOpenOption.WRITE,
                            StandardOpenOption.DELETE_ON_CLOSE);
            channel.write(ByteBuffer.allocate(1), FILE_BYTES - 1);
            return new WarmPages(channel, wanted);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Touches the memory that is free now. Does not displace other data from the page cache. */
    public void touch() {
        if (!wanted) {
            return;
        }
        try {
            long most = HostInfo.freeMib();
            for (long mib = 0; mib < most && HostInfo.freeMib() > LEFT_FREE_MIB; ) {
                for (int i = 0; i < CHUNKS_PER_LOOK; i++) {
                    chunk.clear();
                    sparse.read(chunk);
                    mib += CHUNK >> 20;
                }
                if (sparse.position() > FILE_BYTES / 2) {
                    sparse.position(0);
                }
            }
            if (HostInfo.freeMib() > LEFT_FREE_MIB + most / 2 && most > LEAST_JUDGED_MIB) {
                lost = true;
                wanted = false;
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns true if the machine has dropped the touched pages; {@link #touch} then stops. */
    public boolean isLost() {
        return lost;
    }

    @Override
    public void close() {
        try {
            sparse.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
