package io.hadron.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.Event;
import io.hadron.client.StageOutcome;
import io.hadron.client.admin.InstanceFilter;
import io.hadron.core.model.FeatureLevel;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A caller and a child without {@code undoes}, which were stored at feature level 19. */
@Timeout(60)
class StoredCallsTest {
    private static final String DOCUMENTS =
            """
            {kind: Stream, metadata: {name: in}}
            ---
            {kind: Stream, metadata: {name: calls}}
            ---
            {kind: Pipeline, metadata: {name: p}, spec: {input: in, start: first, triggers: [go],
              stages: [{name: a, call: c}]}}
            ---
            {kind: Pipeline, metadata: {name: c}, spec: {input: calls, start: first, triggers: [never],
              stages: [{name: charge, outputs: [{name: paid}]}, {name: ship, after: [charge]},
                {name: undo, onFailure: [ship]%s}]}}
            """;

    private final LocalHadron hadron = new LocalHadron(LocalNode.startAt(FeatureLevel.HANDLERS));

    /** The idempotency keys that the provider has seen. It drops a repeated one. */
    private final Set<String> charges = ConcurrentHashMap.newKeySet();

    private final Set<String> undone = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean ships = new AtomicBoolean();

    @AfterEach
    void close() {
        hadron.close();
    }

    private void store(String fields) {
        hadron.patience(Duration.ofDays(1));
        hadron.applyYaml(DOCUMENTS.formatted(fields));
        hadron.stage("c", "charge")
                .handle(task -> {
                    charges.add(task.idempotencyKey());
                    return StageOutcome.done().output("paid", Event.record(null, "30 EUR"));
                });
        hadron.stage("c", "ship")
                .onError((_, _) -> {})
                .handle(_ -> ships.get() ? StageOutcome.done() : StageOutcome.reject("closed"));
        hadron.stage("c", "undo")
                .handle(task -> {
                    undone.add(task.idempotencyKey());
                    return StageOutcome.done();
                });
    }

    private void upgrade() {
        var _ = hadron.admin().upgrade(false);
        hadron.advance(Duration.ofSeconds(5));
    }

    private String parkedOrder() {
        String id = "0/" + hadron.publish("in", Event.ofType("go", "{}").key("k")).offset();
        assertThat(state(id)).isEqualTo("PARKED");
        ships.set(true);
        return id;
    }

    private String state(String id) {
        hadron.settle();
        return hadron.admin().pipelines().instance("p", id).state();
    }

    private String child() {
        return hadron.admin().pipelines().instances("c", InstanceFilter.ALL).getFirst().id();
    }

    private void assertRetryRefused(String id) {
        assertThatThrownBy(() -> hadron.admin().pipelines().retry("p", id))
                .hasMessageContaining("needs 'undoes'")
                .hasMessageContaining("hadron pipeline rerun default/c " + child() + " --from");
    }

    private void rerunChild(String from) {
        var _ = hadron.admin().pipelines().rerun("c", child(), from);
    }

    /** A mail gets the receipt, and a refund finds the payment by the order's key. */
    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void theRetryIsRefusedAndItsAdviceChargesOnce(boolean refunds, boolean failsBeforeUpgrade) {
        String edges = refunds ? "" : ", dependencies: [charge.paid]";
        store(edges);
        if (!failsBeforeUpgrade) {
            upgrade();
        }
        String id = parkedOrder();
        upgrade();

        assertRetryRefused(id);
        assertThatThrownBy(() -> rerunChild("ship")).hasMessageContaining("undo lacks 'undoes'");
        hadron.applyYaml(
                DOCUMENTS.formatted(edges + (refunds ? ", undoes: [charge]" : ", undoes: []")));
        assertRetryRefused(id);
        if (refunds) {
            assertThatThrownBy(() -> rerunChild("ship")).hasMessageContaining("rerun from charge");
        }
        rerunChild(refunds ? "charge" : "ship");

        assertThat(state(id)).isEqualTo("DONE");
        assertThat(charges.size() - (refunds ? undone.size() : 0)).as("payments").isOne();
    }

    @Test
    void aChildWithUndoesIsRetriedAcrossTheUpgrade() {
        store(", undoes: []");
        String id = parkedOrder();
        upgrade();

        var _ = hadron.admin().pipelines().retry("p", id);

        assertThat(state(id)).isEqualTo("DONE");
        assertThat(charges).hasSize(1);
    }
}
