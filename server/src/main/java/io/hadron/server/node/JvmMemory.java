package io.hadron.server.node;

import com.sun.management.HotSpotDiagnosticMXBean;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.machine.HeapNeed;
import io.hadron.core.model.DataSize;
import io.hadron.core.model.NodeId;
import java.lang.management.ManagementFactory;

/** Compares the memory limits of the JVM with the needs of the node. */
final class JvmMemory {
    /** The default of limits.directMemory. Up to this value the JVM's own limit is accepted. */
    private static final DataSize USUAL = DataSize.ofMib(640);

    private JvmMemory() {}

    /**
     * Refuses a setting above the JVM's limit: connections would break later, when that limit is
     * reached.
     */
    static void check(DataSize directMemory) throws NodeStartException {
        DataSize given = new DataSize(directBytes());
        if (directMemory.compareTo(USUAL) > 0 && directMemory.compareTo(given) > 0) {
            throw new NodeStartException(
                    "limits.directMemory is " + directMemory + ", but the JVM allows only " + given,
                    "Set HADRON_JVM_OPTS=-XX:MaxDirectMemorySize="
                            + (directMemory.plus(DataSize.ofMib(64)).bytes() >> 20)
                            + "m (in the image _JAVA_OPTIONS), or lower limits.directMemory.");
        }
    }

    /**
     * Refuses a heap that is too small for the node's partitions: the process would run out of
     * memory during the start.
     */
    static void checkHeap(MetadataView metadata, NodeId self) throws NodeStartException {
        long need = HeapNeed.of(metadata, self);
        long heap = heapBytes();
        if (need > heap) {
            throw new NodeStartException(
                    "this node has a heap of only "
                            + new DataSize(heap >> 20 << 20)
                            + ", but needs about "
                            + new DataSize(((need >> 20) + 1) << 20)
                            + " for its partitions and consumer groups",
                    "Set HADRON_HEAP="
                            + HeapNeed.setting(need)
                            + " (in the image JAVA_TOOL_OPTIONS), and start the node again.");
        }
    }

    /** The maximum heap size. */
    static long heapBytes() {
        return option("MaxHeapSize");
    }

    private static long directBytes() {
        long bound = option("MaxDirectMemorySize");
        return bound == 0 ? Runtime.getRuntime().maxMemory() : bound;
    }

    private static long option(String name) {
        return Long.parseLong(
                ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
                        .getVMOption(name)
                        .getValue());
    }
}
