package io.hadron.operations.backup.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.objectstore.ObjectStore;
import io.hadron.operations.backup.inspect.Inspection;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.batch.GapBatch;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PointReaderTest {
    private static final int GAP = 0;

    /** The model has the CRC of each offset's batch. */
    @Test
    void everyPointEqualsTheLogOfItsMomentWhateverWasReplacedLater() {
        for (int seed = 0; seed < 4; seed++) {
            Random random = new Random(seed);
            Points points = new Points("a", 400);
            List<Integer> log = new ArrayList<>();
            List<List<Integer>> moments = new ArrayList<>();
            for (int point = 1; point <= 8; point++) {
                points.point(writer -> {
                    for (int step = random.nextInt(12); step > 0; step--) {
                        grow(log, writer, random);
                    }
                    cutTail(log, random);
                    return List.of(Points.range(0, log.size()));
                });
                moments.add(List.copyOf(log));
            }
            for (int point = 1; point <= 8; point++) {
                List<Integer> moment = moments.get(point - 1);
                int from = random.nextBoolean() ? 0 : random.nextInt(moment.size() + 1);
                assertThat(read(points, point, from))
                        .as("seed %d, point %d", seed, point)
                        .isEqualTo(moment.subList(from, moment.size()));
            }
        }
    }

    private static void grow(List<Integer> log, PointWriter writer, Random random) {
        cutTail(log, random);
        int base = log.size();
        ByteBuffer batch =
                random.nextInt(5) == 0
                        ? GapBatch.of(base, base + 1L + random.nextInt(300), 1, 1)
                        : Points.batch(base, "v" + random.nextInt());
        writer.add(Points.STREAM, 0, batch);
        note(log, BatchView.of(batch, 0));
    }

    private static void cutTail(List<Integer> log, Random random) {
        if (random.nextInt(5) == 0) {
            log.subList(random.nextInt(log.size() + 1), log.size()).clear();
        }
    }

    private static void note(List<Integer> log, BatchView batch) {
        log.addAll(
                Collections.nCopies(
                        batch.lastOffsetDelta() + 1, GapBatch.is(batch) ? GAP : batch.crc()));
    }

    private static List<Integer> read(Points points, long point, long from) {
        List<Integer> log = new ArrayList<>();
        Points.reader(points.store, point)
                .read(
                        _ -> from,
                        (_, batches) -> {
                            BatchView batch = new BatchView();
                            for (int at = 0; at < batches.limit(); at += batch.sizeBytes()) {
                                assertThat(batch.wrap(batches, at).baseOffset())
                                        .isEqualTo(from + log.size());
                                note(log, batch);
                            }
                        },
                        _ -> {});
        return log;
    }

    @Test
    void aHoleIsAllowedOnlyBelowTheFirstOffset() {
        Points points =
                new Points("a", 400)
                        .append(0, 3)
                        .point(writer -> {
                            writer.add(Points.STREAM, 0, Points.batch(9, "x"));
                            return List.of(Points.range(9, 10));
                        });
        assertThat(Points.reader(points.store, 2).bytes()).isEqualTo(Points.batch(9, "x").limit());
        List<ObjectStore.Entry> before = points.store.list();

        assertThatThrownBy(() -> points.append(10, 30)).hasMessageContaining("but the chain has");
        assertThat(points.store.list()).isEqualTo(before);
    }

    @Test
    void aFileThatChangesAfterTheCheckIsNotPassedOn() {
        Points points = new Points("a", 400).append(0, 3);
        PointReader reader = Points.reader(points.store, 1);
        points.store.files.firstEntry().getValue()[3] ^= 1;

        assertThatThrownBy(() ->
                        reader.read(
                                _ -> 0,
                                (_, _) -> {
                                    throw new AssertionError();
                                },
                                _ -> {}))
                .isInstanceOf(BadFile.class);
    }

    @Test
    void sizesAndRequestsOfAPointDoNotGrowWithTheChain() {
        Points points = new Points("a", 1 << 20);
        for (int point = 0; point < 30; point++) {
            long offset = point;
            points.point(writer -> {
                IntStream.range(0, 100)
                        .forEach(index ->
                                writer.add(Points.STREAM, index, Points.batch(offset, "v")));
                return Collections.nCopies(100, Points.range(0, offset + 1));
            });
        }
        points.store.reads.set(0);
        List<BackupPoint> rows = Inspection.list(points.store, _ -> {}).json();
        assertThat(rows.getLast().bytes()).isLessThan(rows.get(1).bytes() + 50);
        assertThat(points.store.reads.getAndSet(0)).isEqualTo(30);

        Points.reader(points.store, 30).read(_ -> 0, (_, _) -> {}, _ -> {});
        assertThat(points.store.reads.get()).isLessThanOrEqualTo(3 * 30 + 3);
    }
}
