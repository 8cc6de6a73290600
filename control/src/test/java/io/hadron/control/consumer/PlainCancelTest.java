package io.hadron.control.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.control.session.Reply;
import io.hadron.proto.wire.PipelineOrder;
import io.hadron.proto.wire.PipelineOrderRequest;
import io.hadron.proto.wire.PipelineOrderResponse;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The cancel that a client of version 1.2 sends. */
class PlainCancelTest {
    private static final String STAGES =
            "stages: [{name: a, await: {types: [ok], timeout: 2d}}, {name: undo, onFailure: [a]}]";

    @ParameterizedTest
    @CsvSource({"19, false, 0", "20, false, 1", "20, true, 0"})
    void itCompensatesFromLevel20On(int level, boolean abandon, long open)
            throws InterruptedException {
        try (ThreePartitions nodes = new ThreePartitions(STAGES, 64 << 20, level)) {
            long offset = nodes.ends(0)[0];
            nodes.produce(0, "order", 0, 1);
            nodes.until(() -> nodes.figures(0).getAwaiting() == 1);
            var answer = new CompletableFuture<PipelineOrderResponse>();
            Reply<PipelineOrderResponse> reply =
                    Reply.of(
                            answer::complete,
                            failure ->
                                    answer.completeExceptionally(
                                            new IllegalStateException(failure.getMessage())));
            var request =
                    PipelineOrderRequest.newBuilder()
                            .setOffset(offset)
                            .setOrder(PipelineOrder.ORDER_CANCEL)
                            .setAbandon(abandon);

            nodes.call(0, (leader, at) -> leader.order(request.setAt(at).build(), "me", reply));
            nodes.until(answer::isDone);

            assertThat(answer.join().getChanged()).isOne();
            assertThat(nodes.figures(0).getOpen()).as("waiting for undo").isEqualTo(open);
        }
    }
}
