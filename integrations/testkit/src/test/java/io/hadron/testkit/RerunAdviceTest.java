package io.hadron.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.Event;
import io.hadron.client.StageOutcome;
import io.hadron.client.admin.InstanceFilter;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A refunded order is not shipped unpaid, and the advice of the refusal leads on. */
class RerunAdviceTest extends LocalTest {
    private final AtomicInteger charges = new AtomicInteger();
    private final AtomicInteger shipments = new AtomicInteger();

    private void shop(String charging, String shipping) {
        hadron.stage(charging, "charge")
                .handle(_ -> {
                    charges.incrementAndGet();
                    return output("paid");
                });
        hadron.stage(shipping, "ship")
                .onError((_, _) -> {})
                .handle(_ ->
                        shipments.incrementAndGet() > 1
                                ? StageOutcome.done()
                                : StageOutcome.reject("closed"));
        hadron.stage(shipping, "undo").handle(_ -> StageOutcome.done());
    }

    @ParameterizedTest
    @CsvSource({"'', true", "'', false", "', after: [charge]', true"})
    void aCompensationWithoutInputsMustSayWhatItUndoes(String edge, boolean refunds) {
        String stages =
                "stages: [{name: charge, outputs: [{name: o}]}, {name: ship, after: [charge]}, {name: undo, onFailure: [ship]"
                        + edge;
        pipeline(stages + "}]");
        shop("p", "p");
        String id = publish("k", "v");
        assertThat(state(id)).isEqualTo("COMPENSATED");

        assertThatThrownBy(() -> admin.rerun("p", id, "ship"))
                .hasMessageContaining("undo lacks 'undoes'");
        pipeline(stages + (refunds ? ", undoes: [charge]}]" : ", undoes: []}]"));
        hadron.settle();
        if (refunds) {
            assertThatThrownBy(() -> admin.rerun("p", id, "ship"))
                    .hasMessageContaining("rerun from charge");
        }
        admin.rerun("p", id, refunds ? "charge" : "ship");

        assertThat(state(id)).isEqualTo("DONE");
        assertThat(charges).hasValue(refunds ? 2 : 1);
    }

    @Test
    void aChildThatHasUndoneACallIsRerunFromThatCall() {
        hadron.applyYaml(
                """
                {kind: Stream, metadata: {name: calls}}
                ---
                {kind: Pipeline, metadata: {name: g}, spec: {input: letters, triggers: [never],
                  returns: [charge.o], stages: [{name: charge, outputs: [{name: o}]}]}}
                ---
                {kind: Pipeline, metadata: {name: c}, spec: {input: calls, triggers: [never],
                  stages: [{name: pay, call: g}, {name: ship, after: [pay]},
                    {name: undo, onFailure: [ship], dependencies: [pay.o], undoes: [pay]}]}}
                """);
        pipeline("triggers: [go], stages: [{name: a, call: c}]");
        shop("g", "c");
        String id = "0/" + hadron.publish("in", Event.ofType("go", "{}").key("k")).offset();
        assertThat(state(id)).isEqualTo("PARKED");

        assertThatThrownBy(() -> admin.retry("p", id))
                .hasMessageContaining("the first stage whose work was undone");
        admin.rerun("c", admin.instances("c", InstanceFilter.ALL).getFirst().id(), "pay");

        assertThat(state(id)).isEqualTo("DONE");
        assertThat(charges).hasValue(2);
    }
}
