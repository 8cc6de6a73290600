package io.hadron.control.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.proto.wire.PipelineFigures;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The partitions of a pipeline go on from different moments after a forced recovery. */
class EventsAfterLossTest {
    private static final long HEAP = 256 << 20;
    private static final long ALL = Long.MAX_VALUE;
    private static final String TWO_WAITS =
            "stages: [{name: a, await: {types: [ok]}}, {name: b, after: [a], await: {types: [ok]}}]";

    @Test
    void eachLossPausesEveryPartitionOnce() throws InterruptedException {
        try (var input = new ThreePartitions(TWO_WAITS, HEAP)) {
            input.produce(0, "order", 0, 10);
            input.settle();
            input.announceLoss();
            input.until(() -> input.sum(part -> part.getHeld() ? 1 : 0) == 3);

            for (int index = 0; index < 3; index++) {
                input.pause(index, false);
            }
            input.produce(1, "ok", 0, 10);
            input.until(() -> input.figures(0).getStages(1).getAwaiting() == 10);
            assertThat(input.figures(0).getPaused()).isFalse();

            input.announceLoss();
            input.until(() -> input.sum(part -> part.getHeld() ? 1 : 0) == 3);
        }
    }

    @Test
    void instancesOutliveTheirLostEventsAndNewOnesStart() throws InterruptedException {
        try (var input = new ThreePartitions(TWO_WAITS, HEAP)) {
            input.produce(0, "order", 0, 10);
            input.produce(0, "ok", 0, 10);
            input.settle();
            input.recover(0, 1, ALL);
            input.produce(0, "ok", 0, 10);
            input.produce(0, "order", 10, 13);
            input.settle();
            assertThat(input.figures(0).getDone()).isEqualTo(10);
            assertThat(input.figures(0).getStages(0).getAwaiting()).isEqualTo(3);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void newEventsAtTheOffsetsOfLostOnesAreTaken(boolean receiverRestarts)
            throws InterruptedException {
        try (var input = new ThreePartitions(TWO_WAITS, HEAP)) {
            input.produce(0, "order", 0, 10);
            input.settle();
            long[] ends = input.ends(1);
            input.produce(1, "other", 0, 1); // the next term will start at this offset
            input.produce(1, "ok", 0, 10);
            input.settle();
            if (receiverRestarts) {
                input.kill(0);
                input.start(0);
            }
            input.recover(1, ends[0], ends[1]);
            input.produce(1, "ok", 0, 10);
            input.settle();
            assertThat(input.figures(0).getDone()).isEqualTo(10);
            assertThat(input.sum(PipelineFigures::getUnclaimed)).isZero();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "unique: key, ", "earlyEvents: 1h, "})
    void aReceiverThatHasLostItsEventsGetsThemAgain(String rules) throws InterruptedException {
        loseTakenEvents(rules, 10);
    }

    @Test
    @Tag("slow")
    void soDoesOneThatHasLostMoreThanItsSourceLists() throws InterruptedException {
        loseTakenEvents("", 5_000);
    }

    private static void loseTakenEvents(String rules, int orders) throws InterruptedException {
        try (var input = new ThreePartitions(rules + TWO_WAITS, HEAP)) {
            long[] ends = input.ends(0);
            input.produce(0, "order", 0, orders);
            input.produce(1, "ok", 0, orders);
            input.settle();
            input.recover(0, ALL, ends[1]);
            input.until(() -> input.figures(0).getStages(1).getAwaiting() == orders);
            assertThat(input.figures(0).getDone()).isZero();
        }
    }

    @Test
    void aTakenEventBehindAnOpenOfferDoesNotReachALaterInstance() throws InterruptedException {
        try (var input =
                new ThreePartitions(
                        "earlyEvents: 1h, stages: [{name: a, await: {types: [ok]}}]", HEAP)) {
            input.produce(0, "order", 1, 2);
            input.produce(1, "ok", 0, 2);
            input.until(
                    () -> input.figures(0).getDone() == 1 && input.figures(1).getOffered() == 1);
            input.produce(0, "order", 0, 2);
            input.settle();
            assertThat(input.figures(0).getDone()).isEqualTo(2);
        }
    }
}
