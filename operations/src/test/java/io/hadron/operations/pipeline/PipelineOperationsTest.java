package io.hadron.operations.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.Event;
import io.hadron.client.StageOutcome;
import io.hadron.client.admin.InstanceFilter;
import io.hadron.client.admin.InstanceScope;
import io.hadron.operations.FailureKind;
import io.hadron.operations.LocalCall;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class PipelineOperationsTest {
    @AutoClose private final LocalCall call = LocalCall.start();

    private static final String SHIP = "default/ship";

    private String first = "";

    @BeforeEach
    void startTwoInstances() {
        call.client()
                .applyYaml(
                        "kind: Pipeline\nmetadata: {name: ship}\nspec: {input: orders, stages: [{name: pack}]}");
        first = "0/" + call.order("a");
        call.order("b");
    }

    @Test
    void aListTellsThatItIsCut() {
        var report =
                PipelineOperations.instances(
                        call, SHIP, new InstanceFilter(false, false, "", null, 1));
        assertThat(report.json()).extracting(row -> row.facts().at()).containsExactly("pack");
        assertThat(report.notes()).singleElement().asString().startsWith("There are more than 1");
    }

    @Test
    void aMissingInstanceDoesNotStopTheOthers() {
        var report =
                new InstanceOrders(call, SHIP)
                        .cancel(new InstanceChoice.Named(List.of("0/99", first)), false);
        assertThat(report.json().cancelled()).isEqualTo(1);
        assertThat(report.shortfall()).isEqualTo(FailureKind.NOT_FOUND);
        assertThat(PipelineOperations.instance(call, SHIP, first).instance().state())
                .isEqualTo("CANCELLED");
    }

    @Test
    void aLimitDoesNotHideAnOlderReason() {
        call.client()
                .stage(SHIP, "pack")
                .handle(task -> StageOutcome.reject(task.root().valueText()));
        for (String reason : List.of("old", "new")) {
            call.client().publish(LocalCall.ORDERS, Event.record("k", reason));
        }
        var report =
                PipelineOperations.find(
                        call,
                        "",
                        new InstanceQuery(
                                new InstanceFilter(false, false, "", "k", 1),
                                InstanceScope.ANY,
                                "old"));
        assertThat(report.json()).hasSize(1);
        assertThat(report.notes()).isEmpty();
    }

    @Test
    void aRefusedRetryTellsWhatWorks() {
        var orders = new InstanceOrders(call, SHIP);
        var choice = new InstanceChoice.Named(List.of(first));
        assertThatThrownBy(() -> orders.retry(choice, true))
                .extracting("advice")
                .asString()
                .contains("cancel it with --abandon, then rerun");
        orders.cancel(choice, false);
        assertThatThrownBy(() -> orders.retry(choice, true))
                .extracting("advice")
                .asString()
                .contains("only a rerun");
        assertThat(orders.rerun(first, "pack", true).id()).endsWith("#2");
    }

    @Test
    void aRetryThatChangesNothingFails() {
        assertThatThrownBy(() ->
                        new InstanceOrders(call, SHIP)
                                .retry(new InstanceChoice.Named(List.of(first)), false))
                .hasMessage("default/ship " + first + " is not parked");
    }
}
