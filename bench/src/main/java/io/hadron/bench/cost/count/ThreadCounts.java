package io.hadron.bench.cost.count;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;

/** The counts of one thread. They keep their last values when the thread ends. */
final class ThreadCounts implements AutoCloseable {
    private static final String SLEEPS = "\nvoluntary_ctxt_switches:";

    private final Path task;
    private final int id;
    private final Map<Count, Long> values = new EnumMap<>(Count.class);
    private final Map<Count, PerfEvent.Counter> counters = new EnumMap<>(Count.class);
    private boolean ignored;

    /** Takes the thread's directory in {@code /proc}. */
    ThreadCounts(Path task) {
        this.task = task;
        id = Integer.parseInt(task.getFileName().toString());
    }

    Map<Count, Long> read(Instruments instruments, LibraryCalls calls) throws IOException {
        try {
            if (!ignored) {
                update(instruments, calls);
            }
        } catch (IOException e) {
            if (Files.exists(task)) {
                throw e;
            }
            ignored = true;
        }
        return values;
    }

    private void update(Instruments instruments, LibraryCalls calls) throws IOException {
        String status = Files.readString(task.resolve("status"));
        if (Background.includes(field(status, "Name:"))) {
            ignored = true;
            return;
        }
        values.put(Count.WAKES, Long.parseLong(field(status, SLEEPS)));
        if (!instruments.missing().containsKey(Count.PROCESSOR)) {
            long nanos = Long.parseLong(Files.readString(task.resolve("schedstat")).split(" ")[0]);
            values.put(Count.PROCESSOR, nanos / 1000);
        }
        for (var event : instruments.events().entrySet()) {
            PerfEvent.Counter counter = counters.get(event.getKey());
            if (counter == null) {
                counter = event.getValue().open(id);
                counters.put(event.getKey(), counter);
            }
            values.put(event.getKey(), counter.read());
        }
        calls.read(id, values);
    }

    private static String field(String status, String name) {
        int start = status.indexOf(name) + name.length();
        return status.substring(start, status.indexOf('\n', start)).strip();
    }

    @Override
    public void close() throws IOException {
        for (PerfEvent.Counter counter : counters.values()) {
            counter.close();
        }
    }
}
