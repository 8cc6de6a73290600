package io.hadron.harness.scenario;

import io.hadron.client.Event;
import io.hadron.client.Message;
import io.hadron.client.Publisher;
import io.hadron.client.Reader;
import io.hadron.client.StartAt;
import io.hadron.client.admin.ObjectRef;
import java.time.Duration;

/** A stream that nobody uses between two checks. */
final class IdlePartitions {
    private static final String STREAM = "idle";
    private static final int PARTITIONS = 12;
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final Trial trial;
    private final Stage stage;
    private int uses;

    IdlePartitions(Trial trial, Stage stage) throws InterruptedException {
        this.trial = trial;
        this.stage = stage;
        stage.apply(
                "kind: Stream\nmetadata: {name: %s}\nspec: {partitions: %d}\n"
                        .formatted(STREAM, PARTITIONS));
        use();
    }

    /** Lets partitions become dormant soon, from the next start of today's version on. */
    void hurry() {
        stage.cluster()
                .nodes()
                .forEach(node -> node.setForToday("HADRON_CLUSTER_DORMANT_AFTER", "1s"));
    }

    void awaitDormant() throws InterruptedException {
        var stream = new ObjectRef("Stream", "default", STREAM);
        trial.expect(
                Stage.await(
                        PATIENCE,
                        () ->
                                stage.client().admin().dormantPartitions(stream).size()
                                        == PARTITIONS),
                "idle partitions do not become dormant");
    }

    /** Adds a record to each partition, and expects all records so far, once and in order. */
    void use() throws InterruptedException {
        try (Publisher publisher = stage.client().publisher(STREAM)) {
            for (int partition = 0; partition < PARTITIONS; partition++) {
                publisher.publish(Event.record("k", "use " + uses).partition(partition));
            }
        }
        uses++;
        int[] next = new int[PARTITIONS];
        try (Reader reader = stage.client().reader(STREAM).from(StartAt.first()).open()) {
            for (int left = uses * PARTITIONS; left > 0; left--) {
                Message message = reader.poll(PATIENCE);
                if (message == null) {
                    trial.problem("P1: idle partitions lack " + left + " records");
                    return;
                }
                String due = "use " + next[message.partition()]++;
                trial.expect(
                        due.equals(message.valueText()),
                        "P1: idle partition " + message.partition() + " lacks its " + due);
            }
        }
    }
}
