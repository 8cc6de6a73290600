package io.hadron.harness.cluster;

import io.hadron.core.model.DataSize;
import java.io.File;
import java.util.List;
import java.util.Map;

/**
 * Computes the most resources that a node may use with its settings. Resources that no setting
 * limits have fixed limits, about twice the measured use.
 */
final class Allowance {
    private static final long MIB = 1L << 20;

    /** Defaults of the JVM's code cache, with one and with both compilers. */
    private static final long CODE_OF_ONE_COMPILER = 48 * MIB;

    private static final long CODE_OF_BOTH = 240 * MIB;

    /** Direct memory used by the JDK itself, in addition to {@code limits.directMemory}. */
    private static final long DIRECT_ROOM = 64 * MIB;

    /** The metadata store: cache, memtables and log. */
    private static final long METADATA = 16 * MIB;

    /** Libraries, classes, thread stacks, and overhead of the garbage collector and malloc. */
    private static final long OF_NO_SETTING = 256 * MIB;

    /** Most files that the two stores keep open: tables, blobs and logs. */
    private static final int STORE_FILES = 512 + 64 + 32;

    private static final int CONNECTIONS = 256;

    /**
     * Threads that do not depend on the number of processors: JVM, node, cluster controller and
     * gRPC.
     */
    private static final int THREADS = 128;

    /** Threads per processor, for instance shards, event loops and garbage collection. */
    private static final int THREADS_PER_PROCESSOR = 16;

    private Allowance() {}

    /**
     * Computes the limits of a node.
     *
     * @param flags flags of the JVM
     * @param settings environment variables of the node
     */
    static Footprint of(List<String> flags, String classPath, Map<String, String> settings) {
        int jars = classPath.split(File.pathSeparator).length;
        int threads = THREADS + THREADS_PER_PROCESSOR * Runtime.getRuntime().availableProcessors();
        return new Footprint(
                jars + STORE_FILES + CONNECTIONS, CONNECTIONS, threads, memory(flags, settings));
    }

    private static long memory(List<String> flags, Map<String, String> settings) {
        long heap = flag(flags, "-Xmx", Runtime.getRuntime().maxMemory());
        long code = flags.contains("-XX:TieredStopAtLevel=1") ? CODE_OF_ONE_COMPILER : CODE_OF_BOTH;
        long direct =
                Math.min(
                        flag(flags, "-XX:MaxDirectMemorySize=", heap),
                        setting(settings, "HADRON_LIMITS_DIRECT_MEMORY", 640) + DIRECT_ROOM);
        return heap
                + direct
                + setting(settings, "HADRON_STORAGE_BLOCK_CACHE", 32)
                + setting(settings, "HADRON_STORAGE_MEMTABLES", 64)
                + METADATA
                + flag(flags, "-XX:ReservedCodeCacheSize=", code)
                + OF_NO_SETTING;
    }

    private static long setting(Map<String, String> settings, String name, long mib) {
        String value = settings.get(name);
        return value == null ? mib * MIB : DataSize.parse(value).bytes();
    }

    /** Returns the value of a JVM flag. If the flag is repeated, the last one counts. */
    private static long flag(List<String> flags, String name, long otherwise) {
        return flags.stream()
                .filter(flag -> flag.startsWith(name))
                .reduce((_, later) -> later)
                .map(flag -> jvmBytes(flag.substring(name.length())))
                .orElse(otherwise);
    }

    /** The units of the JVM are powers of 1024: its 320m is 320MiB. */
    private static long jvmBytes(String text) {
        return DataSize.parse(text.replaceFirst("(?i)[kmgt]$", "$0iB")).bytes();
    }
}
