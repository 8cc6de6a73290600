package io.hadron.core.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.pipeline.decide.PipelineInput;
import io.hadron.core.pipeline.model.PipelineRules;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A link copies the plays of {@link RandomOutcomesTest} in small pages, while both leaders change.
 */
class RandomCopyTest {
    private static final long FIRST = Long.getLong("hadron.copy.seed", 1);
    private static final int SEEDS = Integer.getInteger("hadron.copy.seeds", 2);

    @Test
    @Tag("slow")
    void aCopyAlwaysHasTheLastWholeRoundAndCanEndItsInstances() {
        playSeeds(SEEDS);
    }

    @Test
    @Tag("slow")
    @Tag("campaign")
    void manySeedsCopyWholeRounds() {
        playSeeds(15);
    }

    private static void playSeeds(int seeds) {
        for (long seed = FIRST; seed < FIRST + seeds; seed++) {
            try {
                new Link(seed, false).run();
                new Link(seed, true).run();
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError("repeat with -Dhadron.copy.seed=" + seed, e);
            }
        }
    }

    private static final class Link {
        private final RandomPlay play;
        private final Random random;
        private final Standby standby;
        private String installed;
        private String frozen;

        Link(long seed, boolean rows) {
            play = new RandomPlay(seed);
            random = new Random(seed);
            if (rows) {
                play.rig = new RowRig(RowRig.NO_HEAP, "s0");
            }
            standby = rows ? new Standby(play.rig, RowRig.begun("other")) : new Standby(play.rig);
        }

        void run() {
            play.beginSafeguarded();
            standby.round();
            installed = Standby.sight(play.rig);
            for (int step = 0; step < 400; step++) {
                play.act();
                step();
            }
            standby.merge(Integer.MAX_VALUE);
            assertThat(Standby.sight(standby.rig)).isEqualTo(installed);
            standby.promote();
            if (standby.rig instanceof RowRig rows) {
                assertThat(rows.flat())
                        .as("the same state as without rows")
                        .isEqualTo(Rig.snapshot(rows.replay(PipelineMachine.create(), 0)));
            } else {
                play.goOnWith(standby.rig);
            }
        }

        private void step() {
            for (Rig side : List.of(play.rig, standby.rig)) {
                if (side instanceof RowRig rows && random.nextBoolean()) {
                    rows.step(new PipelineInput.RaiseRules(PipelineRules.ROWS));
                    rows.advance();
                }
            }
            if (random.nextInt(40) == 0) {
                failOver();
            }
            if (standby.connect()) {
                frozen = null;
            }
            standby.pageBytes = random.nextInt(1, 500);
            if (standby.rig.view().isMerging()) {
                standby.merge(1);
                check();
            } else if (frozen == null && random.nextInt(4) == 0) {
                standby.freeze();
                frozen = Standby.sight(play.rig);
            } else if (!standby.page() && frozen != null) {
                installed = frozen;
                frozen = null;
                check();
            }
        }

        private void check() {
            standby.rig.tick(5_000);
            if (!standby.rig.view().isMerging()) {
                assertThat(Standby.sight(standby.rig)).isEqualTo(installed);
            }
        }

        private void failOver() {
            FlowRig rig = standby.rig;
            if (rig instanceof RowRig) {
                rig.failOver();
                check();
                return;
            }
            rig.seal();
            byte[] snapshot = Rig.snapshot(rig.machine);
            PipelineMachine restored = PipelineMachine.restore(ByteBuffer.wrap(snapshot), _ -> {});
            assertThat(Rig.snapshot(rig.replay(PipelineMachine.create(), 0))).isEqualTo(snapshot);
            assertThat(Rig.snapshot(restored)).isEqualTo(snapshot);
            assertThat(restored.view().pipeline(Rig.ID).heldBytes())
                    .isEqualTo(rig.view().heldBytes());
            rig.takeOver(restored);
            check();
        }
    }
}
