package io.hadron.simulation.client;

import com.google.protobuf.MessageLite;
import io.hadron.history.Observation.Written;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.wire.ReadOpened;
import io.hadron.simulation.broker.ChannelLink;
import io.hadron.simulation.broker.SimRecords;
import io.hadron.simulation.broker.SimRow;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads a partition without a group, through changes of its leader, and reports its records. */
public final class SimFollower {
    private final Surroundings around;
    private final long partition;
    private final Consumer<SimRecords.Fetched> shown;
    private final SimRecords records = new SimRecords();
    private @Nullable ChannelLink link;
    private long next;

    /** Starts a reader that reports the records of transactions. */
    public static SimFollower ofTransactions(
            Surroundings around, long partition, Consumer<Written> shown) {
        return new SimFollower(
                around,
                partition,
                record -> {
                    // Dead letters have headers.
                    if (record.headers().isEmpty() || SimRow.of(record.value()) != null) {
                        shown.accept(written(partition, record));
                    }
                });
    }

    public SimFollower(Surroundings around, long partition, Consumer<SimRecords.Fetched> shown) {
        this.around = around;
        this.partition = partition;
        this.shown = shown;
        around.after(1, this::stay);
    }

    static Written written(long partition, SimRecords.Fetched record) {
        return new Written(Long.toString(partition), record.value(), record.offset());
    }

    private void stay() {
        around.after(around.dice().between(30, 150), this::stay);
        if (link == null || !link.isUsable()) {
            link = around.connect(partition, this::heard);
            if (link != null) {
                link.read(next);
            }
        }
    }

    private void heard(MessageLite header, List<ByteBuffer> batches) {
        if (header instanceof ReadOpened opened) {
            next = opened.getOffset();
        }
        for (ByteBuffer batch : batches) {
            records.decode(batch).forEach(shown);
            next = BatchView.of(batch, 0).nextOffset();
        }
    }

    public long partition() {
        return partition;
    }

    public long position() {
        return next;
    }
}
