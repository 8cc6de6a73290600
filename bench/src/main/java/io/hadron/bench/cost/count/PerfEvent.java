package io.hadron.bench.cost.count;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/** An event that the kernel counts for a thread: see {@code man perf_event_open}. */
@SuppressWarnings("restricted")
record PerfEvent(int type, long config) {
    private static final int HARDWARE = 0;
    private static final int TRACEPOINT = 2;
    private static final int ATTRIBUTE_BYTES = 64;
    private static final int CLOSE_ON_EXEC = 8;
    private static final Path SYSTEM_CALL =
            Path.of("/sys/kernel/tracing/events/raw_syscalls/sys_enter/id");
    private static final MethodHandle SYSCALL =
            Linker.nativeLinker()
                    .downcallHandle(
                            Linker.nativeLinker().defaultLookup().findOrThrow("syscall"),
                            FunctionDescriptor.of(
                                    JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG,
                                    JAVA_LONG, JAVA_LONG),
                            Linker.Option.firstVariadicArg(1),
                            Linker.Option.captureCallState("errno"));

    /** The numbers of system calls. */
    private record Calls(int open, int read, int close) {
        static Calls here() throws IOException {
            return switch (System.getProperty("os.arch")) {
                case "amd64" -> new Calls(298, 0, 3);
                case "aarch64" -> new Calls(241, 63, 57);
                default -> throw new IOException("needs an x86-64 or ARM64 processor");
            };
        }
    }

    /** The open counter of one thread. */
    record Counter(long descriptor) implements AutoCloseable {
        long read() throws IOException {
            try (Arena arena = Arena.ofConfined()) {
                MemorySegment value = arena.allocate(JAVA_LONG);
                call(Calls.here().read(), descriptor, value.address(), Long.BYTES);
                return value.get(JAVA_LONG, 0);
            }
        }

        @Override
        public void close() throws IOException {
            call(Calls.here().close(), descriptor);
        }
    }

    static PerfEvent instructions() {
        return new PerfEvent(HARDWARE, 1);
    }

    static PerfEvent systemCalls() throws IOException {
        if (!Files.isReadable(SYSTEM_CALL)) {
            throw new IOException(
                    "cannot read " + SYSTEM_CALL + "; mount tracefs, and run as root");
        }
        return new PerfEvent(
                TRACEPOINT, Long.parseLong(Files.readAllLines(SYSTEM_CALL).getFirst()));
    }

    /** Starts to count, in user space and in the kernel. Thread 0 is the caller. */
    Counter open(int thread) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment attributes = arena.allocate(ATTRIBUTE_BYTES, Long.BYTES);
            attributes.set(JAVA_INT, 0, type);
            attributes.set(JAVA_INT, 4, ATTRIBUTE_BYTES);
            attributes.set(JAVA_LONG, 8, config);
            return new Counter(
                    call(Calls.here().open(), attributes.address(), thread, -1, -1, CLOSE_ON_EXEC));
        }
    }

    private static long call(long number, long... arguments) throws IOException {
        long[] all = Arrays.copyOf(arguments, 5);
        long result;
        int error;
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment state = arena.allocate(Linker.Option.captureStateLayout());
            result =
                    (long)
                            SYSCALL.invokeExact(
                                    state, number, all[0], all[1], all[2], all[3], all[4]);
            error = state.get(JAVA_INT, 0);
        } catch (Throwable e) {
            throw new IllegalStateException("cannot make a system call", e);
        }
        if (result < 0) {
            throw new IOException(reason(error));
        }
        return result;
    }

    private static String reason(int error) {
        return switch (error) {
            case 1, 13 -> "no right to use perf events; run as root"; // EPERM, EACCES
            case 2, 19, 95 -> "this machine has no such counter"; // ENOENT, ENODEV, EOPNOTSUPP
            case 38 -> "this kernel has no perf events"; // ENOSYS
            default -> "a perf event failed with errno " + error;
        };
    }
}
