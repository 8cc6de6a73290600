package io.hadron.bench.cost.count;

import com.sun.management.ThreadMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.jspecify.annotations.Nullable;

/**
 * The Java agent in a measured node. For each byte on standard input, the agent prints the bytes
 * that were allocated so far. The node ends with that input, and so never outlives the benchmark.
 */
public final class HeapProbe {
    static final String ANSWER = "allocated ";

    private HeapProbe() {}

    /** Called by the JVM. */
    public static void premain(@Nullable String arguments) {
        Thread.ofPlatform().name("heap-probe").daemon().start(HeapProbe::serve);
    }

    /** Writes the agent's jar. The classes come from the node's class path. */
    static Path writeJar(Path jar) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
        manifest.getMainAttributes().putValue("Premain-Class", HeapProbe.class.getName());
        new JarOutputStream(Files.newOutputStream(jar), manifest).close();
        return jar;
    }

    private static void serve() {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        Map<Long, Long> background = new HashMap<>();
        try {
            while (System.in.read() >= 0) {
                for (var thread : threads.getThreadInfo(threads.getAllThreadIds())) {
                    if (thread != null && Background.includes(thread.getThreadName())) {
                        long id = thread.getThreadId();
                        background.merge(id, threads.getThreadAllocatedBytes(id), Math::max);
                    }
                }
                long bytes = threads.getTotalThreadAllocatedBytes();
                for (long other : background.values()) {
                    bytes -= other;
                }
                System.out.println(ANSWER + bytes);
            }
        } catch (IOException e) {
            System.err.println("cannot read from the benchmark: " + e);
        }
        Runtime.getRuntime().halt(1);
    }
}
