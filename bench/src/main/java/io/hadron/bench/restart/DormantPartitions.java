package io.hadron.bench.restart;

import io.hadron.client.HadronClient;
import io.hadron.client.admin.ObjectDescription.PartitionStatus;
import io.hadron.client.admin.ObjectRef;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The partitions that were dormant at one moment, with their state then. */
final class DormantPartitions {
    private final HadronClient client;
    private final Map<ObjectRef, List<PartitionStatus>> before = new LinkedHashMap<>();

    /** New terms and new log entries for each partition; NaN if none was dormant. */
    record Growth(double terms, double entries) {}

    /**
     * @param use keeps the partitions in use awake meanwhile
     */
    DormantPartitions(HadronClient client, ManyStreams streams, Runnable use) {
        this.client = client;
        for (ManyStreams.Stream stream : streams.replicated()) {
            use.run();
            ObjectRef ref = new ObjectRef("Stream", "default", stream.name());
            List<Integer> dormant = client.admin().dormantPartitions(ref);
            if (!dormant.isEmpty()) {
                List<PartitionStatus> all = client.admin().describe(ref).partitions();
                before.put(ref, dormant.stream().map(all::get).toList());
            }
        }
    }

    Growth growth() {
        double count = 0;
        long terms = 0;
        long entries = 0;
        for (Map.Entry<ObjectRef, List<PartitionStatus>> stream : before.entrySet()) {
            List<PartitionStatus> now = client.admin().describe(stream.getKey()).partitions();
            for (PartitionStatus was : stream.getValue()) {
                count++;
                terms += now.get(was.index()).term() - was.term();
                entries += now.get(was.index()).committedEnd() - was.committedEnd();
            }
        }
        return new Growth(terms / count, entries / count);
    }
}
