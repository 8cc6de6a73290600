package io.hadron.harness.scenario;

import io.hadron.client.Consumer;
import io.hadron.client.Delivery;
import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.Publisher;
import io.hadron.client.Transaction;
import io.hadron.client.TransactionOutcome;
import io.hadron.harness.cluster.ClusterOptions;
import io.hadron.harness.workload.WorkloadSpec;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/**
 * F65: a transaction controller loses its majority while a partition holds one of its intents. The
 * partition has one replica, on the surviving node, so it goes on.
 */
final class AbsentController {
    private static final String STREAM = "alone";
    private static final Duration SOON = Duration.ofSeconds(15);

    private AbsentController() {}

    static void play(Trial trial) throws Exception {
        Stage stage =
                trial.stage(
                                ClusterOptions.direct(3),
                                WorkloadSpec.USUAL.withRate(50).withoutGroup())
                        .expectingErrors();
        stage.apply(
                "{kind: Stream, metadata: {name: alone}, spec: {replicas: 1}}\n---\n{kind: Group, metadata: {name: alone}, spec: {stream: alone}}");
        int survivor = stage.view().leader(STREAM, 0);
        try (HadronClient client = stage.connect(survivor);
                Publisher publisher = client.publisher(STREAM);
                Consumer consumer = client.subscription(STREAM).group(STREAM).open()) {
            Transaction tx = stage.client().begin(Duration.ofMinutes(15));
            // The first statement chooses the controller: one on another node.
            tx.publish(
                            WorkloadSpec.STREAM,
                            Event.record((String) null, "never")
                                    .partition(elsewhere(stage, survivor)))
                    .offset();
            tx.publish(STREAM, Event.record((String) null, "never")).offset();
            for (int other : stage.cluster().others(survivor)) {
                stage.cluster().node(other).pause();
            }
            for (int other : stage.cluster().others(survivor)) {
                stage.cluster().node(other).kill();
            }
            flow(trial, publisher, consumer);
            var state = client.admin().group(STREAM).partitions().getFirst();
            trial.expect(
                    state.lag() == 1 && state.counts().transactions().equals(List.of(tx.id())),
                    "the lag is not the one undecided record: " + state);
            stage.heal(false);
            trial.expect(
                    Stage.await(SOON, () -> client.admin().group(STREAM).lag() == 0),
                    "T-D: the intent outlives the return of its controller");
            trial.expect(
                    consumer.poll(Duration.ZERO) == null
                            && stage.client().outcomeOf(tx.id()) == TransactionOutcome.ROLLED_BACK,
                    "T-A: the transaction was not rolled back");
        }
        stage.finish();
    }

    private static int elsewhere(Stage stage, int node) {
        return IntStream.range(0, WorkloadSpec.USUAL.partitions())
                .filter(i -> stage.view().leader(WorkloadSpec.STREAM, i) != node)
                .findFirst()
                .orElseThrow();
    }

    private static void flow(Trial trial, Publisher publisher, Consumer consumer) {
        long end =
                System.nanoTime()
                        + (trial.isShort() ? Duration.ofSeconds(10) : Duration.ofMinutes(10))
                                .toNanos();
        long passed = 0;
        while (System.nanoTime() - end < 0) {
            long offset = publisher.publish(Event.record((String) null, "plain")).offset();
            Delivery message = consumer.poll(SOON);
            if (message == null || message.offset() != offset) {
                trial.problem("V1: the group got " + message + " instead of offset " + offset);
                return;
            }
            message.ackAndWait();
            passed++;
        }
        trial.note(passed + " messages passed the open intent");
    }
}
