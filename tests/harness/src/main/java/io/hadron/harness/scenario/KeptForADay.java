package io.hadron.harness.scenario;

import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.Message;
import io.hadron.client.Publisher;
import io.hadron.client.Reader;
import io.hadron.client.StartAt;
import java.time.Duration;
import java.util.Arrays;

/**
 * A stream that keeps its records for a day. The scenario is much shorter, so no record may be
 * deleted, no matter what the clocks say.
 */
final class KeptForADay {
    /** More partitions than nodes, so that every node leads some. */
    private static final int PARTITIONS = 6;

    private static final int RECORDS = 50;
    private static final String STREAM = "kept";
    private static final Duration PATIENCE = Duration.ofMillis(500);
    private static final Duration READ_WITHIN = Duration.ofSeconds(30);

    private final HadronClient client;
    private int written;

    KeptForADay(Stage stage) {
        client = stage.client();
        stage.apply(
                "kind: Stream\nmetadata: {name: %s}\nspec: {partitions: %d, retention: {time: 1d}}\n"
                        .formatted(STREAM, PARTITIONS));
    }

    /** Adds records to every partition, each in its own batch. */
    void write() {
        try (Publisher publisher = client.publisher(STREAM)) {
            for (int i = 0; i < RECORDS; i++) {
                for (int partition = 0; partition < PARTITIONS; partition++) {
                    publisher.publish(Event.record("key", "value").partition(partition));
                }
            }
        }
        written += RECORDS;
    }

    /**
     * Checks that all records still exist. Counts records, not offsets, since the control batches
     * of a new leader have that node's time and may be deleted.
     */
    void check(Trial trial) {
        int[] found = new int[PARTITIONS];
        boolean ended = false;
        try (Reader reader = client.reader(STREAM).from(StartAt.first()).open()) {
            long deadline = System.nanoTime() + READ_WITHIN.toNanos();
            while (Arrays.stream(found).sum() < PARTITIONS * written && !ended) {
                Message message = reader.poll(PATIENCE);
                if (message != null) {
                    found[message.partition()]++;
                }
                ended = message == null && reader.caughtUp();
                if (System.nanoTime() > deadline) {
                    throw new IllegalStateException("cannot read " + STREAM + " in time");
                }
            }
        }
        for (int partition = 0; partition < PARTITIONS; partition++) {
            trial.expect(
                    found[partition] == written,
                    String.format(
                            "records were deleted too early: of %d recent records of %s/%d, which are"
                                    + " kept for a day, %d are left",
                            written, STREAM, partition, found[partition]));
        }
    }
}
