package io.hadron.simulation.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.model.NodeId;
import io.hadron.history.History;
import io.hadron.simulation.Lanes;
import io.hadron.simulation.client.SimProducer;
import io.hadron.simulation.client.Surroundings;
import io.hadron.simulation.controller.Load;
import io.hadron.simulation.sabotage.PlantedBug;
import io.hadron.simulation.world.Dice;
import io.hadron.simulation.world.FaultKind;
import io.hadron.simulation.world.Faults;
import io.hadron.simulation.world.Mixture;
import io.hadron.simulation.world.Scheduler;
import java.util.EnumSet;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** V2: one replica of three is lost, and writes go on after a pause that has a bound. */
@Tag("scaled")
class MinorityDownTest {

    private static final int SEEDS = Lanes.seeds(5, 25);
    private static final int PRODUCERS = 6;
    private static final long LOST_AT_MS = 2_000;

    /** What happens to a replica. */
    enum Loss {
        FOLLOWER_DIES,
        LEADER_DIES
    }

    private static final class Run {
        private final Scheduler scheduler = new Scheduler();
        private final Cluster cluster;
        private final long stream;
        private long longestMs;

        Run(long seed) {
            var dice = new Dice(seed);
            var drawn = Mixture.draw(dice.split(), EnumSet.allOf(FaultKind.class), 5);
            var calm =
                    new Mixture(
                            new Mixture.Size(5, 3),
                            drawn.deaths(),
                            drawn.wire(),
                            drawn.disks(),
                            drawn.control());
            var history = new History();
            var faults = new Faults(dice.split(), calm);
            cluster =
                    new Cluster(
                            scheduler, faults, dice.split(), history, PlantedBug.NONE, Load.PLAIN);
            stream = cluster.port().controller().ids().stream();
            new Steward(cluster, scheduler, dice.split(), PlantedBug.NONE, false);
            var around =
                    new Surroundings(scheduler, cluster.clients(), cluster, history, dice.split());
            var ids = new AtomicLong();
            for (int i = 0; i < PRODUCERS; i++) {
                new SimProducer(around.forClient(), "producer" + i, ids);
            }
        }

        /** Remembers the longest time in which nothing was committed. */
        void runUntil(long timeMs) {
            long since = scheduler.now();
            long end = cluster.audit().committedEnd(stream);
            longestMs = 0;
            while (scheduler.runNext(timeMs)) {
                long now = cluster.audit().committedEnd(stream);
                longestMs = Math.max(longestMs, scheduler.now() - since);
                if (now > end) {
                    end = now;
                    since = scheduler.now();
                }
            }
        }

        void bringAbout(Loss loss) {
            var view = cluster.port().controller().group(stream);
            NodeId leader = view.leader();
            switch (loss) {
                case FOLLOWER_DIES ->
                        cluster.bury(
                                view.replicas().members().stream()
                                        .filter(node -> !node.equals(leader))
                                        .findFirst()
                                        .orElseThrow());
                case LEADER_DIES -> cluster.bury(leader);
            }
        }
    }

    /** Beyond the bar, so that a longer pause would show; producers give up after 1500 ms. */
    @ParameterizedTest
    @CsvSource({"FOLLOWER_DIES, 500", "LEADER_DIES, 1200"})
    void writesGoOnWithinTheBar(Loss loss, long barMs) {
        play(loss, barMs, SEEDS);
    }

    @ParameterizedTest
    @CsvSource({"FOLLOWER_DIES, 500", "LEADER_DIES, 1200"})
    @Tag("slow")
    @Tag("campaign")
    void writesGoOnWithinTheBarForManySeeds(Loss loss, long barMs) {
        play(loss, barMs, 100);
    }

    private static void play(Loss loss, long barMs, int seeds) {
        for (long seed = 1; seed <= seeds; seed++) {
            var run = new Run(seed);
            run.runUntil(LOST_AT_MS);
            run.bringAbout(loss);
            run.runUntil(LOST_AT_MS + barMs + 300);
            assertThat(run.longestMs).as("seed %d", seed).isLessThan(barMs);
        }
    }
}
