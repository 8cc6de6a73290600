package io.hadron.bench.compare;

import io.hadron.bench.load.LoadResult;
import io.hadron.bench.load.Marker;
import io.hadron.bench.output.Json;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Runs steps on a broker. All loads share one load process. Each load has its own consumer group,
 * and its own stream unless it only reads.
 */
final class LoadRunner implements AutoCloseable {
    private static final long LIMIT_SECONDS = 300;

    private final Launcher launcher;
    private final Broker broker;
    private final boolean fsync;
    private final Path dir;
    private final WarmPages memory;
    private final Child loads;
    private final Set<Step> begun = new HashSet<>();
    private int count;

    LoadRunner(Launcher launcher, Broker broker, boolean fsync, Path dir, WarmPages memory) {
        this.launcher = launcher;
        this.broker = broker;
        this.fsync = fsync;
        this.dir = dir;
        this.memory = memory;
        List<String> command = new ArrayList<>(launcher.loadCommand());
        command.add("loads");
        this.loads = Child.start(command, Map.of(), dir.resolve("load.log"));
    }

    Measurement run(Step step) {
        return run(step, new Variant("", broker));
    }

    Measurement run(Step step, Variant variant) {
        boolean first = begun.add(step);
        String name = "bench-" + ++count;
        String stream = step.filler().isEmpty() ? name : step.id();
        Thread limit = loads.limit(LIMIT_SECONDS);
        try {
            if (first && !step.filler().isEmpty()) {
                start(step.filler(), variant, stream, name);
                LoadResult filled = result();
                if (!filled.sound()) {
                    throw new IllegalStateException("could not fill the stream: " + filled);
                }
            }
            List<String> arguments = new ArrayList<>(first ? step.arguments() : step.repetition());
            arguments.add("--marks");
            start(arguments, variant, stream, name);
            return measure(step, variant, first);
        } finally {
            limit.interrupt();
        }
    }

    /**
     * Measures one load. The load process stops at the start and the end of the measured part, and
     * waits until it is told to continue.
     */
    private Measurement measure(Step step, Variant variant, boolean first) {
        Broker target = variant.broker();
        await(Marker.BEGIN.line());
        Rest.ofBroker(target);
        Rest.ofDisk();
        // Touching memory disturbs the disk for longer than a latency measurement takes.
        if (!step.metric().isLatency()) {
            memory.touch();
        } else if (first) {
            Rest.ofSyncs(dir);
        }
        Runnable endOtherWork = variant.beside().get();
        double cpuBefore = target.cpuSeconds();
        OtherLoad othersBefore = OtherLoad.now();
        loads.tell("");
        await(Marker.END.line());
        OtherLoad othersAfter = OtherLoad.now();
        double mib = target.residentMib();
        endOtherWork.run();
        Rest.ofBroker(target);
        double cpuAfter = target.cpuSeconds();
        loads.tell("");
        return new Measurement(
                step.id(),
                launcher.side(),
                result(),
                cpuAfter - cpuBefore,
                mib,
                othersAfter.shareSince(othersBefore));
    }

    private void start(List<String> arguments, Variant variant, String stream, String group) {
        List<String> command = new ArrayList<>(arguments);
        command.addAll(launcher.loadArguments(variant.broker(), fsync));
        command.addAll(variant.arguments());
        command.addAll(List.of("--stream", stream, "--group", group, "-o", "json"));
        loads.tell(String.join("\t", command));
    }

    private LoadResult result() {
        String json = await("{");
        await(Marker.DONE.line());
        return Json.parse(json, LoadResult.class);
    }

    private String await(String start) {
        while (true) {
            String line = loads.line();
            if (line != null && line.startsWith(start)) {
                return line;
            }
            if (line == null || line.startsWith(Marker.DONE.line())) {
                throw loads.failed("ended its load before it printed '" + start + "'");
            }
        }
    }

    @Override
    public void close() {
        loads.close();
    }
}
