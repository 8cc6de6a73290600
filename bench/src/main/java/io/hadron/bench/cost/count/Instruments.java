package io.hadron.bench.cost.count;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The means of counting that this machine offers, and the reason for each one that it lacks. */
public final class Instruments {
    private final Map<Count, String> missing = new EnumMap<>(Count.class);
    private final Map<Count, PerfEvent> events = new EnumMap<>(Count.class);
    private final Path agent;
    private @Nullable Path library;

    /**
     * Builds the instruments in a directory.
     *
     * @param perf whether to try the kernel's perf events
     */
    public Instruments(Path dir, boolean perf) throws IOException {
        if (!Files.exists(Path.of("/proc/self/task"))) {
            throw new IOException("the counts come from /proc; run this command on Linux");
        }
        agent = HeapProbe.writeJar(dir.resolve("heap-probe.jar"));
        try {
            library = LibraryCalls.build(dir);
        } catch (IOException e) {
            lackLibrary("install gcc and the headers of the C library: " + e.getMessage());
        }
        if (!Files.exists(Path.of("/proc/self/schedstat"))) {
            missing.put(Count.PROCESSOR, "this kernel has no /proc/PID/schedstat");
        }
        for (Count count : List.of(Count.SYSTEM_CALLS, Count.INSTRUCTIONS)) {
            if (perf) {
                tryEvent(count);
            } else {
                missing.put(count, "the short form uses no perf events");
            }
        }
    }

    private void tryEvent(Count count) {
        try {
            PerfEvent event =
                    count == Count.INSTRUCTIONS
                            ? PerfEvent.instructions()
                            : PerfEvent.systemCalls();
            try (PerfEvent.Counter counter = event.open(0)) {
                if (counter.read() == 0) {
                    throw new IOException("the counter of this machine stands still");
                }
            }
            events.put(count, event);
        } catch (IOException e) {
            missing.put(count, String.valueOf(e.getMessage()));
        }
    }

    void lackLibrary(String reason) {
        LibraryCalls.COUNTS.forEach(count -> missing.putIfAbsent(count, reason));
    }

    /** Returns the reason for each count that cannot be taken. */
    public Map<Count, String> missing() {
        return Collections.unmodifiableMap(missing);
    }

    /** Returns the flag that the JVM of a {@link CountedNode} needs. */
    public String jvmFlag() {
        return "-javaagent:" + agent;
    }

    Map<Count, PerfEvent> events() {
        return events;
    }

    @Nullable Path library() {
        return library;
    }
}
