package io.hadron.core.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.pipeline.decide.PipelineInput;
import io.hadron.core.pipeline.model.CopyItem;
import io.hadron.core.pipeline.model.InputEvent;
import io.hadron.core.pipeline.model.PipelineEntry;
import io.hadron.core.pipeline.model.PipelineLogCodec;
import io.hadron.core.pipeline.model.PipelineRules;
import io.hadron.core.rows.RowBudget;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A repeated trigger starts nothing, wherever its id lies. */
class IdRowsTest {
    private static final int SEEDS = Integer.getInteger("hadron.ids.seeds", 3);
    private static final RowBudget SMALL = new RowBudget(0, 16_000, 32_000, 2_000);
    private static final int MANY = 3_000;

    private static RowRig atLevel15(RowBudget budget) {
        RowRig rig = new RowRig(budget, "a await=ok");
        rig.unique = true;
        rig.define(10, false, "a await=ok");
        rig.step(new PipelineInput.RaiseRules(PipelineRules.OUTCOMES));
        return rig;
    }

    private static RowRig atLevel16(RowBudget budget) {
        RowRig rig = atLevel15(budget);
        rig.step(new PipelineInput.RaiseRules(PipelineRules.ROWS));
        return rig;
    }

    private static long id(long order) {
        return (order + 1) * 0x9E3779B97F4A7C15L;
    }

    /** Tells whether the order starts an instance. That ends at once, so only its id is left. */
    private static boolean starts(FlowRig rig, long order) {
        long offset = rig.view().head();
        var event = new InputEvent(offset, 1, 0, 0, false, 4, 7, id(order), null);
        rig.step(
                new PipelineInput.RangeRead(
                        Rig.ID, offset, offset + 1, List.of(event), List.of(Rig.bytes("root")), 0));
        boolean started = rig.view().counts().open() == 1;
        if (started) {
            rig.order(PipelineEntry.Order.CANCEL, offset, "");
        }
        return started;
    }

    private static List<Long> known(Rig rig, int orders) {
        return LongStream.range(0, orders)
                .filter(order -> rig.view().triggerIds().has(id(order), 7))
                .boxed()
                .toList();
    }

    /** Reads new orders in segments of 100. */
    private static void fill(RowRig rig, int from, int to) {
        for (int order = from; order < to; order++) {
            rig.now += order % 100 == 0 ? 3_600_000 : 0;
            assertThat(starts(rig, order)).isTrue();
            awaitRoom(rig);
        }
    }

    /** Takes only the checkpoints that a driver waits for. */
    private static void awaitRoom(RowRig rig) {
        for (int steps = 0; rig.machine.view().isCrowded(); steps++) {
            assertThat(steps).isLessThan(100);
            assertThat(rig.machine.wantsCheckpoint()).isTrue();
            rig.checkpoint();
        }
    }

    private static void forgetAll(RowRig rig) {
        while (!rig.view().triggerIds().isEmpty()) {
            rig.step(new PipelineInput.ForgetIds(Rig.ID, false));
        }
        rig.checkpoint();
    }

    @Test
    void idsWithinTheirBudgetNeedNoRead() {
        RowRig rig = atLevel16(new RowBudget(0, 16_000, 32_000, 9 * MANY));
        fill(rig, 0, MANY);
        rig.checkpoint();
        rig.failOver();
        assertThat(rig.machine.view().mayReadRows()).isFalse();
        rig.disk.keys().forEach(rig.disk::delete);
        assertThat(known(rig, 2 * MANY)).hasSize(MANY);
    }

    @Test
    @Tag("slow")
    void furtherIdsLeaveTheHeapAndLaterTheDisk() {
        RowRig rig = atLevel16(SMALL);
        fill(rig, 0, MANY);
        for (int from = MANY; from < 4 * MANY; from += 100) {
            fill(rig, from, from + 100);
            rig.step(new PipelineInput.ForgetIds(Rig.ID, false));
            assertThat(rig.disk.keys()).hasSizeLessThan(2 * MANY);
            assertThat(rig.view().triggerIds().heapBytes()).isLessThan(3 * MANY);
        }
        rig.checkpoint();
        rig.failOver();
        assertThat(rig.machine.view().mayReadRows()).isTrue();
        assertThat(known(rig, 5 * MANY)).hasSize(MANY).startsWith(3L * MANY);
        forgetAll(rig);
        assertThat(rig.disk.keys()).isEmpty();
    }

    @Test
    void theIdsOfAnOlderLevelMoveInStepsAndHoldNothingBack() {
        RowRig rig = atLevel15(SMALL);
        fill(rig, 0, MANY);
        rig.checkpoint();
        assertThat(rig.disk.keys()).isEmpty();
        rig.step(new PipelineInput.RaiseRules(PipelineRules.ROWS));
        while (rig.machine.wantsCheckpoint()) {
            assertThat(rig.machine.view().isCrowded()).isFalse();
            int before = rig.disk.keys().size();
            rig.checkpoint();
            rig.failOver();
            assertThat(rig.disk.keys().size() - before).isBetween(1, MANY / 10);
            assertThat(known(rig, MANY)).hasSize(MANY);
        }
        assertThat(rig.view().triggerIds().heapBytes()).isLessThan(3 * MANY);
    }

    @Test
    void aCopyTakesLittleHeapAndHasTheIdsThatExpireOnTheirWay() {
        RowRig source = atLevel16(SMALL);
        RowRig target = atLevel16(SMALL);
        fill(source, 0, 4 * MANY);
        Standby link = new Standby(source, target);
        link.pageBytes = 1_000;
        link.connect();
        link.freeze();
        forgetAll(source);
        while (link.page()) {
            awaitRoom(target);
            assertThat(target.view().stagedBytes() + target.view().triggerIds().heapBytes())
                    .isLessThan(4 * 4 * MANY);
        }
        link.merge(Integer.MAX_VALUE);
        source.checkpoint();
        assertThat(source.disk.keys()).isEmpty();
        link.promote();
        assertThat(LongStream.rangeClosed(0, 4 * MANY).filter(order -> starts(target, order)))
                .containsExactly(4L * MANY);
    }

    @Test
    void theFormatsKeepTheirBytes() {
        HexFormat hex = HexFormat.of();
        assertThat(
                        hex.formatHex(
                                PipelineLogCodec.encode(
                                        List.of(), List.of(new PipelineEntry.IdsClosed(Rig.ID)))))
                .isEqualTo("70000000005207");
        RowRig rig = atLevel16(RowRig.NO_HEAP);
        fill(rig, 99, 101);
        rig.checkpoint();
        StringBuilder all =
                new StringBuilder(
                        hex.formatHex(
                                CopyItem.encode(rig.view().triggerIds()::writeWithRows).array()));
        rig.disk
                .keys()
                .forEach(key ->
                        all.append(' ')
                                .append(hex.formatHex(key))
                                .append(hex.formatHex(rig.disk.get(key))));
        assertThat(all)
                .hasToString(
                        "00010000020000020101010101999fbceec8e2b9d4640000999fbceec8e2b9d464"
                                + "000001010200000201e807e807010001010000e8e4db01e8e4db01010001"
                                + "9cd19786e78b83e3d70100"
                                + " 010100000101e807e807010001999fbceec8e2b9d4641305d603"
                                + " 010208cdab8c75b91878330000016f20b99d");
    }

    @Test
    void aPipelineAndItsCopyAgreeWithPlainSets() {
        playSeeds(SEEDS);
    }

    @Test
    @Tag("slow")
    @Tag("campaign")
    void manySeedsAgreeWithPlainSets() {
        playSeeds(10);
    }

    private static void playSeeds(int seeds) {
        for (long seed = 1; seed <= seeds; seed++) {
            try {
                new Play(new Random(seed * 0x9E3779B97F4A7C15L)).run();
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError("seed " + seed, e);
            }
        }
    }

    /** Both sides have budgets of their own, late checkpoints, and new leaders. */
    private static final class Play {
        private static final int ORDERS = 100;

        private final Random random;
        private final RowRig source;
        private final RowRig target;
        private final Standby link;
        private final Deque<Set<Long>> segments = new ArrayDeque<>();
        private Set<Long> installed = Set.of();
        private Set<Long> frozen;

        Play(Random random) {
            this.random = random;
            source = atLevel16(budget());
            target = atLevel16(budget());
            link = new Standby(source, target);
        }

        private RowBudget budget() {
            return new RowBudget(0, random.nextInt(600), 1 << 20, random.nextInt(100));
        }

        private Set<Long> remembered() {
            return segments.stream()
                    .flatMap(Set::stream)
                    .collect(Collectors.toCollection(TreeSet::new));
        }

        void run() {
            for (int step = 0; step < 600; step++) {
                act();
                for (RowRig rig : List.of(source, target)) {
                    if (random.nextInt(150) == 0) {
                        rig.failOver();
                    } else if (random.nextInt(4) > 0) {
                        rig.advance();
                    }
                }
                copy();
                assertThat(known(source, ORDERS)).isEqualTo(List.copyOf(remembered()));
                assertThat(known(target, ORDERS)).isEqualTo(List.copyOf(installed));
            }
            for (RowRig rig : List.of(source, target)) {
                assertThat(rig.flat())
                        .isEqualTo(Rig.snapshot(rig.replay(PipelineMachine.create(), 0)));
            }
            link.promote();
            for (long order = 0; order < ORDERS; order++) {
                assertThat(starts(target, order)).isNotEqualTo(installed.contains(order));
            }
            for (RowRig rig : List.of(source, target)) {
                if (random.nextBoolean()) {
                    forgetAll(rig);
                } else {
                    rig.step(new PipelineInput.Remove(Rig.ID));
                    rig.checkpoint();
                }
                assertThat(rig.disk.keys()).isEmpty();
            }
        }

        private void act() {
            int choice = segments.isEmpty() ? -1 : random.nextInt(8);
            if (choice == 0) {
                source.step(new PipelineInput.CloseIds(Rig.ID));
                segments.add(new TreeSet<>());
            } else if (choice == 1) {
                source.step(new PipelineInput.ForgetIds(Rig.ID, false));
                segments.remove();
            } else {
                long order = random.nextInt(ORDERS);
                boolean fresh = !remembered().contains(order);
                assertThat(starts(source, order)).isEqualTo(fresh);
                if (segments.isEmpty()) {
                    segments.add(new TreeSet<>());
                }
                if (fresh) {
                    segments.getLast().add(order);
                }
            }
        }

        private void copy() {
            if (link.connect()) {
                frozen = null;
            }
            link.pageBytes = random.nextInt(1, 100);
            if (frozen == null) {
                link.freeze();
                frozen = remembered();
            } else if (!link.page()) {
                link.merge(Integer.MAX_VALUE);
                installed = frozen;
                frozen = null;
            }
        }
    }
}
