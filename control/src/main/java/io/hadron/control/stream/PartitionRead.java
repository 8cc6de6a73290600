package io.hadron.control.stream;

import io.hadron.control.log.LogRead;
import io.hadron.control.log.LogReader;
import io.hadron.control.log.ReadResult;
import io.hadron.control.share.Team;
import java.util.function.Consumer;

/** One read of a partition, from its disk or from the tier. Shard thread only. */
public record PartitionRead(
        StreamController partition,
        long from,
        long end,
        int maxBytes,
        Team team,
        Consumer<ReadResult> then)
        implements Consumer<LogRead> {
    /** Returns whether the reader has its result already. */
    boolean start(LogReader reader) {
        PartitionTier tier = partition.tier();
        return (tier != null && from < tier.localFirst())
                ? tier.read(this)
                : reader.read(partition.log(), from, end, maxBytes, this);
    }

    @Override
    public void accept(LogRead found) {
        PartitionTier tier = partition.tier();
        if (tier != null && (from < tier.localFirst() || found instanceof LogRead.BelowLowMark)) {
            // A trim has overtaken the read, and may have forgotten which batches were rolled back.
            if (found instanceof ReadResult.Batches outdated) {
                outdated.batches().forEach(batch -> batch.payload().release());
            }
            boolean _ = tier.read(this);
            return;
        }
        then.accept(
                switch (found) {
                    case LogRead.BelowLowMark below -> new ReadResult.Deleted(below.lowMark());
                    case ReadResult result -> result;
                });
    }
}
