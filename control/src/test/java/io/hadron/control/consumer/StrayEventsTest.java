package io.hadron.control.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.model.FeatureLevel;
import io.hadron.proto.batch.KeyHash;
import io.hadron.proto.wire.PipelineFigures;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Records that miss their purpose are counted by kind, with a key and its producer. */
class StrayEventsTest {
    private static final String SPEC = "unique: key, stages: [{name: a, await: {types: [ok]}}]";
    private static final int HOME =
            (KeyHash.murmur2("k0".getBytes(StandardCharsets.UTF_8)) & Integer.MAX_VALUE) % 3;
    private static final int AWAY = (HOME + 1) % 3;

    @Test
    void eventsWithoutAnInstanceAKeyOrATypeAreNamed() throws InterruptedException {
        try (var input = new ThreePartitions(SPEC, 256 << 20)) {
            input.produce(HOME, "order", 0, 1);
            input.produce(HOME, "ok", 5, 7);
            input.produce(HOME, "ok", -1, 0);
            input.produce(HOME, "", 0, 2);
            input.settle(); // the last event that arrives is the one that is named
            input.produce(AWAY, "", 0, 2);
            input.settle();
            assertThat(strays(input, HOME))
                    .containsExactly(
                            "2 UNCLAIMED k6 producer id 2",
                            "1 KEYLESS  producer id 3",
                            "2 UNTYPED k0 producer id 5");
            assertThat(input.sum(PipelineFigures::getUnclaimed)).isEqualTo(3);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onlyATriggerWhoseKeyIsOpenElsewhereIsATwin(boolean homeFirst) throws InterruptedException {
        int first = homeFirst ? HOME : AWAY;
        try (var input = new ThreePartitions(SPEC, 256 << 20)) {
            input.produce(first, "order", 0, 20);
            input.produce(first, "order", 0, 20);
            input.settle();
            input.produce(homeFirst ? AWAY : HOME, "order", 0, 1);
            input.settle();
            assertThat(strays(input, first)).containsExactly("1 TWIN k0 producer id 3");
            assertThat(input.sum(PipelineFigures::getStraysCount)).isOne();
        }
    }

    @Test
    void aRepeatOfAnEndedTriggerInAnotherPartitionIsATwin() throws InterruptedException {
        try (var input = new ThreePartitions(SPEC, 256 << 20)) {
            input.id = "1";
            input.produce(AWAY, "order", 0, 1);
            input.produce(AWAY, "ok", 0, 1);
            input.settle();
            assertThat(input.sum(PipelineFigures::getDone)).isOne();
            input.produce(HOME, "order", 0, 1);
            input.settle();
            assertThat(strays(input, AWAY)).containsExactly("1 TWIN k0 producer id 3");
        }
    }

    /** Ends more orders than the heap has room for ids. Only the first one still waits. */
    private static void overfill(ThreePartitions input) {
        input.id = "1";
        input.shareHeap(HOME, 99); // leaves room for 2,330 ids
        for (int key = 0; key < 6_000; key += 500) {
            input.produce(HOME, "order", key, key + 500);
            input.produce(HOME, "ok", Math.max(1, key), key + 500);
            input.settle();
        }
    }

    @Test
    void idsThatExceedTheirHeapAreAProblemBelowLevel16() throws InterruptedException {
        try (var input =
                new ThreePartitions("history: 0, " + SPEC, 32 << 20, FeatureLevel.JOURNAL - 1)) {
            overfill(input);
            assertThat(input.figures(HOME).getProblem()).contains("Shorten dedupe");
            input.produce(HOME, "order", 0, 10);
            input.settle();
            assertThat(input.figures(HOME).getDuplicates()).as("the waiting order").isOne();
        }
    }

    @Test
    @Tag("slow")
    void idsThatExceedTheirHeapStopRepeatsUntilTheirTimeIsOver() throws InterruptedException {
        try (var input = new ThreePartitions("history: 0, " + SPEC, 32 << 20)) {
            overfill(input);
            input.kill(HOME);
            input.start(HOME);
            input.produce(HOME, "order", 0, 10);
            input.settle();
            assertThat(input.figures(HOME).getDuplicates()).isEqualTo(10);
            assertThat(input.figures(HOME).getProblem()).isEmpty();
            input.skip(HOME, Duration.ofHours(25));
            input.produce(HOME, "other", 0, 1);
            input.settle();
            input.produce(HOME, "order", 1, 10);
            input.settle();
            assertThat(input.figures(HOME).getDuplicates()).isEqualTo(10);
        }
    }

    @Test
    @Tag("slow")
    void idsDoNotGrowOnAFullDisk() throws InterruptedException {
        try (var input = new ThreePartitions("history: 0, " + SPEC, 32 << 20)) {
            overfill(input);
            input.produce(HOME, "ok", 0, 1);
            input.settle();
            input.pause(HOME, true);
            input.produce(HOME, "order", 6_000, 6_010);
            input.fillDisk(HOME, true);
            input.pause(HOME, false);
            input.until(() -> input.figures(HOME).getProblem().endsWith("is full. Free space"));
            assertThat(input.figures(HOME).getAwaiting()).isZero();
            input.fillDisk(HOME, false);
            input.until(() -> input.figures(HOME).getAwaiting() == 10);
        }
    }

    private static List<String> strays(ThreePartitions input, int index) {
        return input.figures(index).getStraysList().stream()
                .map(stray ->
                        "%d %s %s %s"
                                .formatted(
                                        stray.getCount(),
                                        stray.getKind(),
                                        stray.getKey(),
                                        stray.getProducer()))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {FeatureLevel.HANDLERS - 1, FeatureLevel.HANDLERS})
    void structuredEventsCountOnceAllNodesKnowThemAndOutliveTheirLeader(int level)
            throws InterruptedException {
        try (var input = new ThreePartitions(SPEC, 256 << 20, level)) {
            input.structured = true;
            input.produce(HOME, "order", 0, 1);
            input.settle();
            input.kill(HOME);
            input.start(HOME);
            input.produce(AWAY, "ok", 0, 1);
            input.settle();

            boolean known = level == FeatureLevel.HANDLERS;
            assertThat(input.sum(PipelineFigures::getDone)).isEqualTo(known ? 1 : 0);
            assertThat(input.figures(AWAY).getUntyped().getCount()).isEqualTo(known ? 0 : 1);
        }
    }
}
