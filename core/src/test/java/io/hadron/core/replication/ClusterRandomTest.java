package io.hadron.core.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.machine.InvariantViolation;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Replicas in a hostile world keep the rules, and a replica that breaks one is found out. */
@Tag("scaled")
class ClusterRandomTest {

    private static final int SEEDS = Integer.getInteger("hadron.replication.seeds", 500);
    private static final long FROM = Long.getLong("hadron.replication.from", 1);
    private static final int EVENTS = 1000;

    /** Where the search begins for a bug that few seeds show. A long search prints its find. */
    private static final Map<PlantedBug, Long> FIRST_SEEDS =
            Map.ofEntries(Map.entry(PlantedBug.CUT_ALONE, 15_276L));

    @Test
    void noCommittedEntryIsLostOrChangedAndTheGroupComesToRest() {
        play(SEEDS);
    }

    @Test
    @Tag("slow")
    @Tag("campaign")
    void manySeedsKeepTheRules() {
        play(4000);
    }

    private static void play(int seeds) {
        long commits = 0;
        for (long seed = FROM; seed < FROM + seeds; seed++) {
            commits += run(seed, PlantedBug.NONE);
        }
        assertThat(commits).as("commits seen").isGreaterThan(5L * seeds);
    }

    @ParameterizedTest
    @EnumSource(value = PlantedBug.class, names = "NONE", mode = EnumSource.Mode.EXCLUDE)
    @Tag("slow")
    void findsEachPlantedBug(PlantedBug bug) {
        long first = FIRST_SEEDS.getOrDefault(bug, 1L);
        for (long seed = first; seed < first + 20_000; seed++) {
            try {
                run(seed, bug);
            } catch (AssertionError found) {
                // Any other failure is a fault of the model, and so is one without the bug.
                assertThat(found.getCause())
                        .as("seed %d", seed)
                        .isInstanceOfAny(
                                CommitAudit.Violation.class,
                                InvariantViolation.class,
                                ContradictionException.class);
                run(seed, PlantedBug.NONE);
                if (seed - first > 100) {
                    System.out.println("Update FIRST_SEEDS: " + bug + "=" + seed);
                }
                return;
            }
        }
        throw new AssertionError("no seed found " + bug);
    }

    private static long run(long seed, PlantedBug bug) {
        var cluster = new ClusterModel(seed, bug);
        try {
            cluster.rage(EVENTS);
            cluster.heal();
            return cluster.audit().commits;
        } catch (CommitAudit.Violation | InvariantViolation | IllegalStateException e) {
            throw new AssertionError("seed " + seed + " with " + bug + ": " + cluster, e);
        }
    }
}
