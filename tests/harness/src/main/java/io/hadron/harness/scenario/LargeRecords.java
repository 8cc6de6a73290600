package io.hadron.harness.scenario;

import io.hadron.fixtures.disk.JournalFrame;
import io.hadron.harness.cluster.Node;
import io.hadron.harness.workload.Producer;
import java.time.Duration;
import java.util.List;

/**
 * Sends large records while a disk fails. They stay in the files of the journal, and the database
 * refers to them. Without such records, a disk fault tests only half of the store.
 */
final class LargeRecords {
    private static final int AT_ONCE = 16;
    private static final Duration WRITTEN_WITHIN = Duration.ofSeconds(30);

    private final Trial trial;
    private final Producer producer;

    private LargeRecords(Trial trial, Producer producer) {
        this.trial = trial;
        this.producer = producer;
    }

    /** Sends large records. Returns when each of these nodes has started to write them. */
    static LargeRecords reach(Trial trial, Stage stage, List<Node> nodes)
            throws InterruptedException {
        long[] before = nodes.stream().mapToLong(LargeRecords::lastLargeCommit).toArray();
        Producer producer = stage.produceLarge(AT_ONCE);
        for (int i = 0; i < before.length; i++) {
            Node node = nodes.get(i);
            long known = before[i];
            trial.expect(
                    Stage.await(WRITTEN_WITHIN, () -> lastLargeCommit(node) > known),
                    "the fault had no effect: " + node.name() + " writes no large batches");
        }
        return new LargeRecords(trial, producer);
    }

    private static long lastLargeCommit(Node node) {
        return JournalFrame.all(node.data().resolve("store")).stream()
                .filter(frame -> frame.batchBytes() > 0)
                .mapToLong(JournalFrame::commit)
                .max()
                .orElse(0);
    }

    /** Notes how many large records were unanswered when the fault happened. */
    void tell() {
        trial.note(
                "%d of %d large records had no answer yet when the power failed"
                        .formatted(producer.open(), AT_ONCE));
    }
}
