package io.hadron.simulation.client;

import io.hadron.history.Rule;
import io.hadron.proto.batch.BatchView;
import io.hadron.simulation.broker.CompactedLink;
import io.hadron.simulation.broker.SimRecords;
import io.hadron.simulation.controller.CompactedSetup;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the compacted stream from its start, again and again, with pauses in between. */
public final class SimKeyReader {
    private final Surroundings around;
    private final long partition;
    private final CompactionChecker checker;
    private final SimRecords records = new SimRecords();
    private final List<SimRecords.Fetched> read = new ArrayList<>();
    private @Nullable CompactedLink link;
    private long sinceMs;
    private long next;
    private long request;

    public SimKeyReader(Surroundings around, long partition, CompactionChecker checker) {
        this.around = around;
        this.partition = partition;
        this.checker = checker;
        around.after(1, this::work);
    }

    private void work() {
        around.after(
                around.dice().chance(0.3)
                        ? around.dice().between(400, 800)
                        : around.dice().between(20, 80),
                this::work);
        if (around.now() - sinceMs >= CompactedSetup.TOMBSTONE_MS) {
            read.clear();
            next = 0;
        }
        sinceMs = next == 0 ? around.now() : sinceMs;
        long number = ++request;
        link = around.reconnect(link, partition);
        if (link != null) {
            link.fetch(
                    next,
                    around.dice().pick(List.of(300, 3_000, 30_000)),
                    (_, batches) -> {
                        if (number == request) {
                            received(batches);
                        }
                    });
        }
    }

    private void received(List<ByteBuffer> batches) {
        for (ByteBuffer batch : batches) {
            records.decode(batch).stream()
                    .filter(record -> record.offset() >= next)
                    .forEach(read::add);
            next = BatchView.of(batch, 0).nextOffset();
        }
        if (!batches.isEmpty() && around.now() - sinceMs < CompactedSetup.TOMBSTONE_MS) {
            checker.fold(
                    Rule.L3_READERS_AGREE,
                    "a reader from " + sinceMs + " to " + around.now(),
                    read,
                    next);
        }
    }
}
