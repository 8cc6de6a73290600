package io.hadron.core.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.pipeline.decide.PipelineInput;
import io.hadron.core.pipeline.model.PipelineRules;
import io.hadron.core.pipeline.state.InstanceOffsets;
import io.hadron.core.pipeline.view.PayloadMove;
import io.hadron.core.pipeline.view.PipelineView;
import io.hadron.core.rows.RowBudget;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Plays each seed twice: in the heap, and with rows whose checkpoints are late or lost. */
class RandomRowsTest {
    private static final long FIRST = Long.getLong("hadron.rows.seed", 1);
    private static final int SEEDS = Integer.getInteger("hadron.rows.seeds", 2);

    @Test
    void rowsChangeNoDecisionAndNoAnswer() {
        playSeeds(SEEDS);
    }

    @Test
    @Tag("slow")
    @Tag("campaign")
    void manySeedsDecideAlikeWithRows() {
        playSeeds(12);
    }

    private static void playSeeds(int seeds) {
        long rows = 0;
        for (long seed = FIRST; seed < FIRST + seeds; seed++) {
            try {
                rows += play(seed);
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError("repeat with -Dhadron.rows.seed=" + seed, e);
            }
        }
        assertThat(rows).as("rows, summed over all steps").isGreaterThan(100L * seeds);
    }

    private static long play(long seed) {
        Random random = new Random(seed * 0x9E3779B97F4A7C15L);
        RowRig heap = new RowRig(RowBudget.UNLIMITED, "s0");
        RowRig disk = new RowRig(RowRig.NO_HEAP, "s0");
        List<RandomPlay> plays = List.of(begin(seed, heap), begin(seed, disk));
        int rise = random.nextInt(150);
        int pause = random.nextInt(1, 8);
        long rows = 0;
        for (int step = 0; step < 700; step++) {
            boolean advances = random.nextInt(pause) == 0;
            boolean moves = random.nextInt(50) == 0;
            for (RandomPlay play : plays) {
                if (step >= rise) {
                    play.rig.step(new PipelineInput.RaiseRules(PipelineRules.ROWS));
                }
                play.act();
                if (moves) {
                    move(play.rig);
                }
            }
            if (advances) {
                heap.advance();
                disk.advance();
            }
            rows += disk.view().rows();
            assertThat(figures(disk)).isEqualTo(figures(heap));
            if (step % 100 == 99) {
                assertThat(disk.flat()).isEqualTo(heap.flat());
                assertThat(disk.log).isEqualTo(heap.log);
            }
        }
        disk.step(new PipelineInput.Remove(Rig.ID));
        disk.checkpoint();
        assertThat(disk.disk.keys()).as("rows of a deleted pipeline").isEmpty();
        assertThat(disk.machine.neededFrom()).isGreaterThanOrEqualTo(heap.machine.neededFrom());
        return rows;
    }

    private static RandomPlay begin(long seed, RowRig rig) {
        RandomPlay play = new RandomPlay(seed);
        play.rig = rig;
        play.mostOpen *= seed % 2 == 0 ? 1 : 8;
        play.beginSafeguarded();
        return play;
    }

    private static void move(Rig rig) {
        rig.seal();
        rig.machine.view().toMove(0, 1_000).stream()
                .sorted(Comparator.comparingLong(PayloadMove::offset))
                .forEach(move ->
                        rig.step(
                                new PipelineInput.MovePayloads(
                                        move,
                                        move.blobs().stream()
                                                .map(rig::read)
                                                .map(Rig::bytes)
                                                .toList())));
    }

    private static List<Object> figures(Rig rig) {
        PipelineView view = rig.view();
        return List.of(
                rig.machine.neededFrom(),
                rig.machine.nextDeadlineMs(),
                view.counts(),
                view.flowCounts(),
                view.stages(),
                view.room(),
                view.waits().nextEndMs(),
                view.offsetsOfKey(1, 1_000),
                view.stages().stream().map(stage -> view.uncertain(stage.name())).toList(),
                view.stagesLeft().entrySet().stream()
                        .map(left -> left.getKey().stages() + " " + left.getValue())
                        .sorted()
                        .toList(),
                new InstanceOffsets(view.pipeline.instances, true)
                        .down(Long.MAX_VALUE)
                        .boxed()
                        .toList(),
                view.instances(0, false)
                        .map(each ->
                                List.of(each.offset(), each.phase(), each.behind(), each.notes()))
                        .toList());
    }
}
