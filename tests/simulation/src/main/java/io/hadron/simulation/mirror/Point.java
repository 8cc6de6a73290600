package io.hadron.simulation.mirror;

import io.hadron.control.consumer.ProgressWire;
import io.hadron.core.backup.PartitionEnd;
import io.hadron.proto.batch.Lineage;
import io.hadron.proto.wire.ProgressEntry;
import io.hadron.simulation.broker.SimRecords;
import io.hadron.simulation.broker.SimRecords.Fetched;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * One point of a backup.
 *
 * @param parts by the control group of the partition
 * @param progress of the group or pipeline on the source; null = the run has neither
 */
record Point(int number, SortedMap<Long, Part> parts, @Nullable ProgressEntry progress) {
    /**
     * One partition.
     *
     * @param batches from offset 0 to the end, as a restore imports them
     * @param owed the offsets of the records that were committed before the cut began
     */
    record Part(
            PartitionEnd end, List<ByteBuffer> batches, @Nullable Lineage lineage, Set<Long> owed) {
        boolean covers(long offset) {
            return offset < end.end() && !end.open().contains(offset);
        }

        SortedMap<Long, Fetched> records() {
            SimRecords codec = new SimRecords();
            SortedMap<Long, Fetched> records = new TreeMap<>();
            batches.forEach(batch ->
                    codec.decode(batch).forEach(record -> records.put(record.offset(), record)));
            return records;
        }
    }

    String name() {
        return "point " + number;
    }

    Part part(long partition) {
        return Objects.requireNonNull(parts.get(partition));
    }

    boolean hasFinished(long offset) {
        return progress != null && ProgressWire.group(progress).isFinished(offset);
    }
}
