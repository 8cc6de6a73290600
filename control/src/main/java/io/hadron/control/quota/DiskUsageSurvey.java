package io.hadron.control.quota;

import io.hadron.core.cluster.Dormancy;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.NamespaceName;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.SchemaObject.NamespaceInfo;
import io.hadron.core.model.SchemaObject.StreamInfo;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongUnaryOperator;

/**
 * Measures the namespaces that have a disk quota. Each partition counts once, with the size that a
 * leader has last reported, so neither a new leader nor a lost node changes the sum. Until the
 * first report this node's copy counts.
 */
public final class DiskUsageSurvey {
    private final NodeId self;
    private final LongUnaryOperator storedBytes;
    private final DiskQuotas quotas;
    private final Map<Long, Long> reported = new ConcurrentHashMap<>();
    private boolean first = true;

    /**
     * @param storedBytes the size of a control group's log on this node; 0 if it has none
     */
    public DiskUsageSurvey(NodeId self, LongUnaryOperator storedBytes, DiskQuotas quotas) {
        this.self = self;
        this.storedBytes = storedBytes;
        this.quotas = quotas;
    }

    /** Takes sizes that another node has measured, by control group. Any thread. */
    public void heard(Map<Long, Long> sizes) {
        reported.putAll(sizes);
    }

    /**
     * Updates the quotas, and returns the sizes of the partitions that this node leads. One thread.
     */
    public Map<Long, Long> measure(MetadataView view) {
        Map<NamespaceName, Long> sums = new TreeMap<>();
        view.namespaces().stream()
                .filter(namespace -> namespace.maxDisk() != null)
                .forEach(namespace -> sums.put(namespace.name(), 0L));
        Map<Long, Long> led = new TreeMap<>();
        if (!sums.isEmpty()) {
            for (StreamInfo stream : view.streams()) {
                if (DiskQuotas.counts(stream.name())) {
                    sums.computeIfPresent(
                            stream.name().namespace(), (_, sum) -> sum + sizeOf(view, stream, led));
                }
            }
        }
        reported.keySet().removeIf(group -> view.controlGroup(new ControlGroupId(group)) == null);
        Set<ObjectId> limited = new TreeSet<>();
        for (NamespaceInfo namespace : view.namespaces()) {
            if (namespace.maxDisk() != null) {
                long bytes = sums.getOrDefault(namespace.name(), 0L);
                if (first) {
                    quotas.measuredAtStart(namespace.id(), bytes, namespace.maxDisk());
                } else {
                    quotas.measured(namespace.id(), bytes, namespace.maxDisk());
                }
                limited.add(namespace.id());
            }
        }
        quotas.keepOnly(limited);
        first = false;
        return led;
    }

    private long sizeOf(MetadataView view, StreamInfo stream, Map<Long, Long> led) {
        long sum = 0;
        for (ControlGroup partition : view.controlGroupsOf(ControlGroupKind.SPC, stream.id())) {
            long group = partition.id().value();
            boolean leads = Dormancy.contact(view, partition).equals(self);
            Long known = leads ? null : reported.get(group);
            long bytes = known == null ? storedBytes.applyAsLong(group) : known;
            if (leads) {
                led.put(group, bytes);
                reported.put(group, bytes);
            }
            sum += bytes;
        }
        return sum;
    }
}
