package io.hadron.cli.session;

import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * The standard output of this process. If it is a pipe, this class can tell how much the other
 * program has read, since a pipe buffers 64 KB that may never be read. Not thread-safe.
 */
public final class StandardOutput extends BufferedOutputStream {
    private static final int DESCRIPTOR = 1;
    private static final int FILE_TYPE = 0xF000; // S_IFMT
    private static final int PIPE = 0x1000; // S_IFIFO: with or without a name
    private static final long BYTES_TO_READ = 0x541B; // FIONREAD
    private static final short READER_IS_GONE = 0x0008; // POLLERR
    private static final long SHORTEST_NANOS = 20_000;
    private static final long LONGEST_NANOS = 2_000_000;

    private @Nullable Pipe pipe;

    public StandardOutput(int bufferBytes) {
        // System.out would hide failures such as a broken pipe.
        super(new FileOutputStream(FileDescriptor.out), bufferBytes);
    }

    /**
     * Returns whether the output is a pipe and the system reports how much was read. Linux only.
     */
    public boolean isWatchedPipe() {
        if (pipe == null) {
            try {
                Path link = Path.of("/proc/self/fd/" + DESCRIPTOR);
                int mode = (Integer) Files.getAttribute(link, "unix:mode");
                pipe = (mode & FILE_TYPE) == PIPE ? new Pipe() : null;
            } catch (IOException | RuntimeException e) {
                return false;
            }
        }
        return pipe != null;
    }

    /** Returns whether the other program has closed the pipe. */
    public boolean isAbandoned() {
        return isWatchedPipe() && pipe != null && pipe.isAbandoned();
    }

    /**
     * Waits until the other program has read all flushed output.
     *
     * @return false if that program has ended before, or if this thread was interrupted
     */
    public boolean awaitRead() {
        long pauseNanos = SHORTEST_NANOS;
        while (pipe != null && pipe.unread() > 0) {
            if (pipe.isAbandoned() || Thread.currentThread().isInterrupted()) {
                return pipe.unread() == 0;
            }
            LockSupport.parkNanos(pauseNanos);
            pauseNanos = Math.min(LONGEST_NANOS, pauseNanos * 2);
        }
        return true;
    }

    /** System calls on the pipe. */
    @SuppressWarnings("restricted")
    private static final class Pipe {
        private final MethodHandle ioctl;
        private final MethodHandle poll;
        private final MemorySegment count = Arena.global().allocate(ValueLayout.JAVA_INT);
        private final MemorySegment pollfd = Arena.global().allocate(8, 4);

        Pipe() {
            Linker linker = Linker.nativeLinker();
            ioctl =
                    linker.downcallHandle(
                            linker.defaultLookup().findOrThrow("ioctl"),
                            FunctionDescriptor.of(
                                    ValueLayout.JAVA_INT,
                                    ValueLayout.JAVA_INT,
                                    ValueLayout.JAVA_LONG,
                                    ValueLayout.ADDRESS),
                            Linker.Option.firstVariadicArg(2));
            poll =
                    linker.downcallHandle(
                            linker.defaultLookup().findOrThrow("poll"),
                            FunctionDescriptor.of(
                                    ValueLayout.JAVA_INT,
                                    ValueLayout.ADDRESS,
                                    ValueLayout.JAVA_LONG,
                                    ValueLayout.JAVA_INT));
        }

        int unread() {
            int result = call(() -> (int) ioctl.invokeExact(DESCRIPTOR, BYTES_TO_READ, count));
            return result < 0 ? 0 : count.get(ValueLayout.JAVA_INT, 0);
        }

        boolean isAbandoned() {
            pollfd.set(ValueLayout.JAVA_INT, 0, DESCRIPTOR);
            pollfd.set(ValueLayout.JAVA_INT, 4, 0);
            int result = call(() -> (int) poll.invokeExact(pollfd, 1L, 0));
            return result > 0 && (pollfd.get(ValueLayout.JAVA_SHORT, 6) & READER_IS_GONE) != 0;
        }

        private interface Call {
            int run() throws Throwable;
        }

        private static int call(Call call) {
            try {
                return call.run();
            } catch (Throwable e) {
                throw new IllegalStateException("the system call failed", e);
            }
        }
    }
}
