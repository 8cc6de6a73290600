package io.hadron.client.internal.publish;

import io.hadron.client.Event;
import io.hadron.client.HadronException.Outcome;
import io.hadron.client.Partitioner;
import io.hadron.client.internal.net.Failures;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.batch.RecordHeader;
import io.hadron.proto.batch.RecordView;
import io.hadron.proto.wire.StreamInfo;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The current partitions and limits of a publisher's stream.
 *
 * <p>When the number of partitions changes, keys move to other partitions. To keep the order per
 * key, the new partitions wait until every batch that a node may have stored in an old partition is
 * either acknowledged or certainly not stored. Then the unsent records are spread over the new
 * partitions, before all newer records. Unless noted otherwise, methods run on the event loop.
 */
final class StreamLayout {
    private static final Logger LOG = LoggerFactory.getLogger(StreamLayout.class);

    private final SendLoop loop;
    private final int maxBatchBytes;
    private final Runnable changed = this::changed;
    private volatile PartitionSender[] senders;
    private volatile StreamLimits limits;
    private volatile StreamInfo known;
    private PartitionSender @Nullable [] leaving;
    private boolean closed;

    StreamLayout(SendLoop loop, StreamInfo info, int maxBatchBytes, ProducerIdentity identity) {
        this.loop = loop;
        this.maxBatchBytes = maxBatchBytes;
        this.senders = senders(Math.max(1, info.getPartitionsCount()), identity);
        this.limits = limits(info);
        this.known = info;
    }

    /** Starts to follow changes of the stream, and applies those made since the constructor ran. */
    void follow() {
        loop.lane().listen(loop.stream(), -1, changed);
        changed();
    }

    /** Returns one sender per partition. Any thread. */
    PartitionSender[] senders() {
        return senders;
    }

    /** Any thread. */
    StreamLimits limits() {
        return limits;
    }

    /** Any thread. */
    StreamInfo info() {
        return known;
    }

    private StreamLimits limits(StreamInfo info) {
        return StreamLimits.of(info, maxBatchBytes, loop.memory().batchBytes());
    }

    private PartitionSender[] senders(int partitions, @Nullable ProducerIdentity identity) {
        PartitionSender[] made = new PartitionSender[partitions];
        for (int i = 0; i < partitions; i++) {
            made[i] = new PartitionSender(loop, i, partitions, identity);
        }
        return made;
    }

    private void changed() {
        StreamInfo info = loop.lane().known(loop.stream());
        if (info == null || closed) {
            return;
        }
        limits = limits(info);
        known = info;
        int partitions = info.getPartitionsCount();
        if (leaving == null && partitions > 0 && partitions != senders.length) {
            PartitionSender[] before = senders;
            PartitionSender[] after = senders(partitions, null);
            for (PartitionSender sender : after) {
                sender.hold(true);
            }
            leaving = before;
            // set first: callers that find an old queue closed read this field again
            senders = after;
            for (PartitionSender sender : before) {
                sender.leave();
            }
            loop.atTurnEnd(this::haveLeft);
        }
    }

    /**
     * Opens the new partitions when the old ones are finished. Returns false if they are not yet.
     */
    private boolean haveLeft() {
        PartitionSender[] before = leaving;
        if (before == null) {
            return true;
        }
        boolean done = true;
        for (PartitionSender sender : before) {
            done &= sender.hasLeft();
        }
        if (!done) {
            return false;
        }
        spread(before);
        leaving = null;
        for (PartitionSender sender : senders) {
            sender.hold(false);
            loop.signal(sender);
        }
        changed(); // the stream may have changed again
        return leaving == null;
    }

    private void spread(PartitionSender[] before) {
        PartitionSender[] now = senders;
        List<Repacking.Row> rows = new ArrayList<>();
        for (int i = 0; i < now.length; i++) {
            rows.add(new Repacking.Row(loop.memory()));
        }
        List<Batch> old = new ArrayList<>();
        for (int i = 0; i < before.length; i++) {
            int from = i;
            for (Batch batch : before[i].moved()) {
                old.add(batch);
                loop.repacking()
                        .unpack(
                                batch,
                                (record, taken) -> {
                                    int to = taken.byCount() ? choose(record, now.length) : from;
                                    if (to >= 0 && to < now.length) {
                                        rows.get(to).add(record, taken);
                                    } else {
                                        taken.callback().failed(gone(to, now.length));
                                    }
                                });
            }
            before[i].moved().clear();
            before[i].close();
        }
        List<Batch> parts = new ArrayList<>();
        for (int i = 0; i < now.length; i++) {
            now[i].queue().putFirst(rows.get(i).batches());
            parts.addAll(rows.get(i).batches());
        }
        loop.repacking().finish(old, parts);
    }

    private int choose(RecordView record, int partitions) {
        Event event = Event.record(record.copyKey(), record.copyValue());
        for (RecordHeader header : record.headers()) {
            event = event.header(header.key(), header.value());
        }
        try {
            int chosen = loop.options().partitioner().partition(event, partitions);
            return chosen == Partitioner.ANY ? 0 : chosen;
        } catch (Throwable e) { // a failing partitioner fails only this record
            LOG.error("the partitioner failed for a record to {}", loop.stream(), e);
            return -1;
        }
    }

    private io.hadron.client.HadronException gone(int partition, int partitions) {
        return Failures.of(
                ErrorCode.INVALID_REQUEST,
                Outcome.DEFINITE,
                "publishing to "
                        + loop.stream()
                        + ": the stream no longer has a partition "
                        + partition
                        + "; its number of partitions is "
                        + partitions);
    }

    /** Refuses further records and stops following changes. */
    void close() {
        closed = true;
        loop.lane().unlisten(loop.stream(), changed);
        for (PartitionSender sender : senders) {
            sender.queue().close();
        }
    }

    /** Stops the senders after the last record. */
    void end() {
        for (PartitionSender sender : senders) {
            sender.close();
        }
    }
}
