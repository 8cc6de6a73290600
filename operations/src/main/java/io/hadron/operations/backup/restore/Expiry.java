package io.hadron.operations.backup.restore;

import io.hadron.core.fields.StreamFields;
import io.hadron.core.model.DataSize;
import io.hadron.core.model.DurationText;
import io.hadron.ddl.SpecView;
import io.hadron.operations.backup.format.PartitionKey;
import io.hadron.operations.backup.format.PointReader;
import io.hadron.operations.backup.format.SavedStream;
import io.hadron.proto.batch.BatchView;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Measures the streams, and finds those whose restored records are beyond their retention. */
final class Expiry implements PointReader.Sink {
    private final Map<Long, Long> oldestMs = new HashMap<>();
    private final Map<PartitionKey, Long> bytes = new HashMap<>();
    private final Map<Long, SavedStream> streams = new HashMap<>();

    Expiry(List<SavedStream> saved) {
        saved.forEach(stream -> streams.put(stream.id(), stream));
    }

    @Override
    public void accept(PartitionKey partition, ByteBuffer batches) {
        long oldest = Long.MAX_VALUE;
        long size = 0;
        long first =
                Objects.requireNonNull(streams.get(partition.stream()))
                        .partitions()
                        .get(partition.partition())
                        .first();
        BatchView batch = new BatchView();
        for (int at = batches.position(); at < batches.limit(); at += batch.sizeBytes()) {
            // Earlier batches are read only for their ids.
            if (batch.wrap(batches, at).nextOffset() <= first) {
                continue;
            }
            size += batch.sizeBytes();
            if (!batch.isControl() && batch.recordCount() > 0) {
                oldest = Math.min(oldest, batch.maxTimestamp());
            }
        }
        oldestMs.merge(partition.stream(), oldest, Math::min);
        bytes.merge(partition, size, Long::sum);
    }

    List<String> warnings(List<Draft> drafts, Instant now) {
        List<String> warnings = new ArrayList<>();
        for (Draft draft : drafts) {
            String limit =
                    draft.records() == null ? null : exceeded(draft.records(), draft.spec(), now);
            if (limit != null) {
                warnings.add(
                        draft.name()
                                + " has restored records beyond its "
                                + limit
                                + ", so they will be deleted. To keep them for good, delete the stream and restore it with --keep-all");
            }
        }
        return warnings;
    }

    private @Nullable String exceeded(SavedStream stream, SpecView spec, Instant now) {
        String time = spec.text(StreamFields.RETENTION_TIME);
        if (!time.isEmpty()
                && oldestMs.getOrDefault(stream.id(), Long.MAX_VALUE)
                        < now.minus(DurationText.parse(time)).toEpochMilli()) {
            return "retention.time " + time;
        }
        String size = spec.text(StreamFields.RETENTION_SIZE);
        long largest = sizes(stream).max().orElse(0);
        return !size.isEmpty() && largest > DataSize.parse(size).bytes()
                ? "retention.size " + size
                : null;
    }

    /** Returns the bytes of each partition. */
    LongStream sizes(SavedStream stream) {
        return IntStream.range(0, stream.partitions().size())
                .mapToLong(index -> bytes.getOrDefault(new PartitionKey(stream.id(), index), 0L));
    }
}
