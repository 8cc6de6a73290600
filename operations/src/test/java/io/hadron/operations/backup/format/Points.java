package io.hadron.operations.backup.format;

import io.hadron.objectstore.ObjectStore;
import io.hadron.operations.backup.inspect.PointChoice;
import io.hadron.proto.batch.BatchBuilder;
import io.hadron.proto.batch.BatchView;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Writes points of one stream without a cluster. Point n has the time {@link #time}(n). */
final class Points {
    static final long STREAM = 7;

    final MemoryStore store = new MemoryStore();
    private final String cluster;
    private final long packBytes;
    private @Nullable SavedPoint parent;
    private long number;

    Points(String cluster, long packBytes) {
        this.cluster = cluster;
        this.packBytes = packBytes;
    }

    /** Returns the chains 1 to 3 and 4 to 5. */
    static Points sample(String cluster) {
        return new Points(cluster, 100)
                .append(0, 3)
                .append(3, 4)
                .append(4, 4)
                .newChain()
                .append(0, 5)
                .append(5, 6);
    }

    static Instant time(long point) {
        return Instant.parse("2026-01-31T08:00:00.123Z").plusSeconds(60 * point);
    }

    static ByteBuffer batch(long offset, String value) {
        ByteBuffer batch =
                BatchBuilder.single(1, null, value.getBytes(StandardCharsets.UTF_8), List.of());
        BatchView.setBaseOffset(batch, 0, offset);
        return batch;
    }

    static SavedPartition range(long first, long end) {
        return new SavedPartition(first, end, end, "", 0, 0);
    }

    Points newChain() {
        parent = null;
        return this;
    }

    Points append(long from, long end) {
        return point(writer -> {
            LongStream.range(from, end)
                    .forEach(offset -> writer.add(STREAM, 0, batch(offset, "v" + offset)));
            return List.of(range(0, end));
        });
    }

    Points point(Function<PointWriter, List<SavedPartition>> records) {
        try (PointWriter writer = new PointWriter(store, cluster, ++number, parent, packBytes)) {
            Contents contents =
                    new Contents(
                            List.of(),
                            List.of(),
                            List.of(
                                    new SavedStream(
                                            "shop/orders", STREAM, 1024, records.apply(writer))),
                            List.of(),
                            List.of());
            parent =
                    new SavedPoint(
                            writer.commit(time(number).plusNanos(456), contents, Coverage.UNKNOWN),
                            contents);
        }
        return this;
    }

    static PointReader reader(ObjectStore store, long point) {
        Catalog catalog = Catalog.read(store);
        List<Manifest> chain = PointChoice.choose(catalog, time(point), _ -> {}).manifests();
        return PointReader.check(
                catalog,
                chain,
                catalog.open(chain.getLast()).contents().streams(),
                true,
                (_, _) -> {},
                _ -> {});
    }
}
