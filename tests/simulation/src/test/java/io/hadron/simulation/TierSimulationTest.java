package io.hadron.simulation;

import io.hadron.simulation.world.TierSituation;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The runs whose old records move to a bucket. */
class TierSimulationTest extends SimulatedMode {
    private static final int QUICK_SEEDS = 2;
    private static final int SEEDS = 20;

    TierSimulationTest() {
        super("tiered storage", SimulationOptions.seed(1).withTier(), QUICK_SEEDS, SEEDS);
    }

    @Override
    List<Goals> goals() {
        return List.of(Goals.situations(TierSituation.values()));
    }

    @Override
    List<Integer> pinned() {
        return List.of(237, 93, 116, 56, 381, 255, 320, 382);
    }

    /** These runs are long. The seeds below check the same promises in the quick lane. */
    @Override
    @Test
    @Tag("slow")
    void everySeedHoldsEveryPromiseAndThePinnedOnesReachEveryGoal() {
        super.everySeedHoldsEveryPromiseAndThePinnedOnesReachEveryGoal();
    }

    @Test
    void aDamagedFirstReadOfTheIdentityIsNotCommitted() {
        playSeed(60);
    }

    @Test
    void aSeekByTimeFindsCommittedRecordsThatTheLeadersDiskLacks() {
        playSeed(362);
    }

    @Test
    void aReadThatOutlivesItsTermDoesNotCallTieredRecordsDeleted() {
        playSeed(344);
    }

    @Test
    void aTombstoneDoesNotWaitForARemovedNode() {
        playSeed(549);
    }

    @Test
    void anUploadedTransactionStaysCommittedWhenARecoveryLosesItsMarker() {
        playSeed(5998);
        playSeed(13901);
    }

    @Test
    void aPackThatARecoveryLeavesBeyondTheLogIsReportedAsAConflict() {
        playSeed(11057);
    }

    @Test
    void aTrimAtTheEndOfTieringSweepsTheOrphansBelowIt() {
        playSeed(15433314);
    }

    @Test
    void anUploadThatArrivesAfterTheEndOfTieringIsSwept() {
        playSeed(10629444);
    }

    @Test
    void aSurvivorRestartsWithTablesThatAreAheadOfItsLog() {
        playSeed(10614086);
    }

    @Test
    void aCommitReachesALearnerAfterAForcedRecovery() {
        playSeed(4930933);
    }

    @Test
    void aPackExpiresBeyondTheEndOfARecoveredLog() {
        playSeed(4931754);
    }

    private static void playSeed(long seed) {
        play(SimulationOptions.seed(seed).withTier().withOffsets(null));
    }
}
