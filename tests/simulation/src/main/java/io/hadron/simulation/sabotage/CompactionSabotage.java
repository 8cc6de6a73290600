package io.hadron.simulation.sabotage;

import io.hadron.control.consumer.ConsumerController;
import io.hadron.control.consumer.GroupOperations;
import io.hadron.control.session.Reply;
import io.hadron.control.stream.StreamController;
import io.hadron.core.compaction.Marks;
import io.hadron.core.consumer.model.ConsumerInput;
import io.hadron.core.consumer.model.OffsetRanges;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.StreamSpec;
import io.hadron.core.replication.PeerMessage;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.batch.RecordBatchLayout;
import io.hadron.storage.StoreOp;
import io.hadron.storage.memory.DiskView;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Planted bugs of key compaction. */
public final class CompactionSabotage {
    /** In a short record, its size, attributes and time take one byte each. */
    private static final int FIRST_OFFSET_DELTA = RecordBatchLayout.RECORDS + 3;

    private CompactionSabotage() {}

    public static void meddle(
            PlantedBug bug,
            StreamController partition,
            @Nullable ConsumerController consumers,
            DiskView disk) {
        if (bug == PlantedBug.TOMBSTONE_TIME_IGNORED) {
            StreamSpec spec = partition.spec();
            partition.configure(
                    spec.withRetention(
                            spec.retention()
                                    .compacted(spec.retention().compactAfter(), Duration.ZERO)
                                    .withDeletesUnfinished(true)));
        } else if (bug == PlantedBug.THINNED_IS_GAP && consumers != null && consumers.isLeading()) {
            for (ObjectId group : consumers.machine().groups()) {
                long head = Objects.requireNonNull(consumers.machine().report(group)).head();
                ByteBuffer bytes = disk.batch(partition.log().group(), head);
                BatchView batch = bytes == null ? null : BatchView.of(bytes, 0);
                if (batch != null
                        && batch.nextOffset() <= partition.log().committedEnd()
                        && (batch.isControl() || batch.isThinned())) {
                    GroupOperations.change(
                            consumers,
                            new ConsumerInput.SkipRange(
                                    group, OffsetRanges.of(head, batch.nextOffset())),
                            Reply.of(_ -> {}, _ -> {}));
                }
            }
        }
    }

    /** Returns the report of a replica that has cleaned the leader's whole log. */
    public static PeerMessage agreement(StreamController leader) {
        long end = leader.log().committedEnd();
        return new PeerMessage.CleanReport(leader.log().term(), new Marks(end, end, end, end));
    }

    static void moveOffsets(StoreOp op) {
        if (op instanceof StoreOp.Replace replace) {
            for (ByteBuffer bytes : replace.batches()) {
                BatchView batch = BatchView.of(bytes, 0);
                if (batch.recordCount() > 0) {
                    bytes.put(FIRST_OFFSET_DELTA, (byte) 0);
                    BatchView.setProducer(bytes, 0, batch.producer());
                }
            }
        }
    }
}
