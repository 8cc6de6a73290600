package io.hadron.harness.scenario;

import io.hadron.client.Event;
import io.hadron.client.Publisher;
import io.hadron.client.PublisherOptions;
import io.hadron.client.ReceiptCallback;
import io.hadron.client.admin.NodeMode;
import io.hadron.client.admin.ObjectRef;
import io.hadron.harness.cluster.ClusterOptions;
import io.hadron.harness.cluster.Node;
import io.hadron.harness.workload.OutTableLoad;
import io.hadron.harness.workload.WorkloadSpec;
import io.hadron.proto.ErrorCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;

/**
 * F78: more ids than the stream keeps, in random order within windows. Every replica must know the
 * recent ones, and refuse the forgotten ones.
 */
final class ManyIds {
    private static final int WINDOW = 1_000;
    private static final int SAMPLE_EVERY = 97;

    private final Trial trial;
    private final Stage stage;
    private final int kept;

    /** The offset of each id. */
    private final int[] offsets;

    private final Set<String> problems = ConcurrentHashMap.newKeySet();

    private ManyIds(Trial trial) throws Exception {
        this.trial = trial;
        this.stage =
                trial.stage(
                                ClusterOptions.direct(3),
                                WorkloadSpec.USUAL.withRate(50).withoutGroup())
                        .expectingErrors();
        this.offsets = new int[trial.isShort() ? 1_000_000 : 10_000_000];
        this.kept = offsets.length / 2;
    }

    static void play(Trial trial) throws Exception {
        new ManyIds(trial).run();
    }

    private void run() throws Exception {
        stage.apply(
                "{kind: Stream, metadata: {name: table}, spec: {type: OutTable, dedupe: {ids: integer, maxIds: "
                        + kept
                        + "}}}");
        fill();
        stage.client().admin().trim(OutTableLoad.STREAM, 0, -1);
        for (Node node : stage.cluster().nodes()) {
            node.kill();
        }
        stage.heal(false);
        stage.awaitWhole();
        Node rebuilt = OutTableScenarios.leader(stage);
        stage.replace(rebuilt);
        stage.awaitWhole();
        for (Node node : stage.cluster().nodes()) {
            leadOn(node);
            repeat();
        }
        problems.forEach(trial::problem);
        trial.note(
                "%d ids; %s"
                        .formatted(
                                offsets.length,
                                stage.client()
                                        .admin()
                                        .describe(
                                                new ObjectRef(
                                                        "Stream", "default", OutTableLoad.STREAM))
                                        .partitions()
                                        .getFirst()
                                        .ids()));
        stage.finish();
    }

    /** Drains the other nodes until this one leads. */
    private void leadOn(Node wanted) throws Exception {
        for (Node node : stage.cluster().nodes()) {
            stage.client()
                    .admin()
                    .nodeMode(
                            stage.view().describe(node).id(),
                            node.equals(wanted) ? NodeMode.ACTIVE : NodeMode.DRAINING);
        }
        trial.expect(
                Stage.await(
                        Duration.ofSeconds(60),
                        () -> stage.view().leader(OutTableLoad.STREAM, 0) == wanted.index()),
                "V1: " + wanted.name() + " does not become the leader");
        for (Node node : stage.cluster().nodes()) {
            stage.client().admin().nodeMode(stage.view().describe(node).id(), NodeMode.ACTIVE);
        }
    }

    private Publisher publisher() {
        return stage.client()
                .publisher(
                        OutTableLoad.STREAM,
                        PublisherOptions.defaults().withDeliveryTimeout(Duration.ofMinutes(5)));
    }

    private void fill() {
        List<Integer> order = new ArrayList<>(IntStream.range(0, WINDOW).boxed().toList());
        try (Publisher publisher = publisher()) {
            for (int base = 0; base < offsets.length; base += WINDOW) {
                Collections.shuffle(order, trial.random());
                for (int within : order) {
                    int id = base + within;
                    publisher.publish(
                            row(id),
                            ReceiptCallback.of(
                                    "",
                                    receipt -> offsets[id] = (int) receipt.offset(),
                                    error -> problems.add("a new id failed with " + error.code())));
                }
            }
            publisher.flush();
        }
    }

    private static Event row(int id) {
        return Event.record((byte[]) null, null).id(id);
    }

    private void repeat() {
        LongAdder tooOld = new LongAdder();
        try (Publisher publisher = publisher()) {
            for (int next = 0; next < offsets.length; next += SAMPLE_EVERY) {
                int id = next;
                publisher.publish(
                        row(id),
                        ReceiptCallback.of(
                                "",
                                receipt -> {
                                    if (!receipt.duplicate() || receipt.offset() != offsets[id]) {
                                        problems.add(
                                                "O5: a repeated id got another offset than at first");
                                    }
                                },
                                error -> {
                                    tooOld.increment();
                                    if (error.code() != ErrorCode.ID_TOO_OLD
                                            || id >= offsets.length - kept) {
                                        problems.add(
                                                "O6: an id within the horizon, or with another code, failed with "
                                                        + error.code());
                                    }
                                }));
            }
            publisher.flush();
        }
        trial.expect(tooOld.sum() > 0, "V3: the index has forgotten nothing");
    }
}
