package io.hadron.control.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.model.FeatureLevel;
import io.hadron.proto.wire.PipelineFigures;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Events pass between partitions while nodes die, messages are lost, and heaps are full. */
class EventFailoverTest {
    private static final long HEAP = 256 << 20;
    private static final long SMALL_HEAP = 1 << 20;
    private static final int WITHOUT_ROWS = FeatureLevel.JOURNAL - 1;
    private static final String ONE_WAIT = "stages: [{name: a, await: {types: [ok], timeout: 1h}}]";
    private static final String TWO_WAITS =
            "stages: [{name: a, await: {types: [ok]}}, {name: b, after: [a], await: {types: [ok]}}]";

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"", "unique: key, ", "earlyEvents: 1h, "})
    void anEventWithoutAnIdCountsOnceWheneverANodeDies(String rules) throws InterruptedException {
        int orders = 24;
        try (var input = new ThreePartitions(rules + TWO_WAITS, HEAP)) {
            for (int key = 0; key < orders; key++) {
                var left = new AtomicInteger(key / 2);
                input.produce(0, "order", key, key + 1);
                input.passes = message -> message.hasBusy() || left.getAndDecrement() > 0;
                input.produce(1, "ok", key, key + 1);
                input.until(() ->
                        left.get() < 0
                                || input.figures(1).getOffered() + input.figures(1).getLag() == 0);
                input.kill(key % 2);
                input.passes = _ -> true;
                input.start(key % 2);
                input.settle();
            }
            assertThat(input.figures(0).getStages(1).getAwaiting()).isEqualTo(orders);
            assertThat(input.sum(PipelineFigures::getUnclaimed)).isZero();
        }
    }

    @Test
    void eventsThatFindTheirInstanceCostNoMessage() throws InterruptedException {
        try (var input = new ThreePartitions(ONE_WAIT, HEAP)) {
            var messages = new AtomicInteger();
            input.passes = _ -> messages.incrementAndGet() > 0;
            input.produce(0, "order", 0, 50);
            input.produce(0, "ok", 0, 50);
            input.settle();
            assertThat(input.figures(0).getDone()).isEqualTo(50);
            assertThat(messages).hasValue(0);
        }
    }

    @Test
    void aTimeLimitWaitsForAPartitionThatIsDownAndNamesIt() throws InterruptedException {
        try (var input = new ThreePartitions(ONE_WAIT, HEAP)) {
            input.produce(0, "order", 0, 2);
            input.settle();
            input.passes = _ -> false;
            input.produce(1, "ok", 0, 1);
            input.kill(1);
            input.passes = _ -> true;
            var minutes = new AtomicInteger(60);
            input.until(() -> {
                input.skip(0, Duration.ofMinutes(minutes.incrementAndGet()));
                return input.figures(0)
                        .getProblem()
                        .contains("default/orders/1, which does not answer");
            });
            assertThat(input.figures(0).getParked()).isZero();

            input.start(1);
            input.until(() -> input.figures(0).getParked() > 0);
            assertThat(input.figures(0).getDone()).isOne();
            assertThat(input.figures(0).getProblem()).isEmpty();
        }
    }

    @Test
    void anEarlyEventOutlivesBothLeaders() throws InterruptedException {
        try (var input = new ThreePartitions("earlyEvents: 1h, " + ONE_WAIT, HEAP)) {
            input.produce(0, "order", 2, 3);
            input.produce(1, "ok", 0, 3);
            input.until(
                    () -> input.figures(0).getDone() == 1 && input.figures(1).getOffered() == 2);
            for (int node = 0; node < 2; node++) {
                input.kill(node);
                input.start(node);
                input.produce(0, "order", node, node + 1);
                int done = node + 2;
                input.until(() -> input.figures(0).getDone() == done);
            }
        }
    }

    @Test
    void fullPartitionsApproveEachOthersOrders() throws InterruptedException {
        try (var input =
                new ThreePartitions(
                        "unique: key, maxParallel: 1, " + ONE_WAIT, SMALL_HEAP, WITHOUT_ROWS)) {
            input.produce(0, "order", 0, 400);
            input.produce(1, "order", 400, 800);
            input.until(() -> input.figures(1).getProblem().contains("heap"));
            input.produce(0, "ok", 400, 800);
            input.produce(1, "ok", 0, 400);
            input.settle();
            assertThat(input.sum(PipelineFigures::getDone)).isEqualTo(800);
            assertThat(input.sum(PipelineFigures::getUnclaimed)).isZero();
        }
    }

    @Test
    void offersBeyondTheListAreNeitherLostNorMiscounted() throws InterruptedException {
        try (var input = new ThreePartitions("maxParallel: 1, " + ONE_WAIT, SMALL_HEAP)) {
            input.produce(0, "order", 900, 910);
            input.produce(1, "order", 800, 810);
            input.kill(0);
            input.produce(1, "ok", 0, 1_000);
            input.until(() -> input.figures(1).getLag() == 0);
            assertThat(input.figures(1).getOffered()).isLessThan(300);
            input.kill(1);
            input.start(1);
            input.start(0);
            input.settle();
            assertThat(input.sum(PipelineFigures::getDone)).isEqualTo(20);
            assertThat(input.sum(PipelineFigures::getUnclaimed)).isEqualTo(980);
        }
    }
}
