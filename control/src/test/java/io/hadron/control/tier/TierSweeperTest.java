package io.hadron.control.tier;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.tier.OwnerFiles;
import io.hadron.core.tier.TierSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TierSweeperTest {
    private final JanitorRig rig = new JanitorRig();
    private final TierSweeper sweeper = sweeper(TierSettings.Times.DEFAULT.deletingAfter(0));
    private TierSweeper.Sweep sweep = sweeper.open(rig.folder);

    @BeforeEach
    void useTheTier() {
        rig.claim();
    }

    private TierSweeper sweeper(TierSettings.Times times) {
        return new TierSweeper(rig.bucket, rig.identity, rig.owner(), rig.host(), times);
    }

    private void restartWithDefaults() {
        sweep.close();
        sweep = sweeper(TierSettings.Times.DEFAULT).open(rig.folder);
    }

    private void pass(Duration time) {
        rig.nowMs += time.toMillis();
        rig.later();
        rig.later();
    }

    private void check(long first, long end) {
        sweep.advance(first, end);
        rig.later();
    }

    @Test
    void onlyPacksUpToFirstLeaveAndThenNoRequestIsMade() {
        List<String> kept = new ArrayList<>(List.of(JanitorRig.IDENTITY, rig.pack(251)));
        for (int end = 1; end <= 250; end++) {
            rig.pack(end);
            rig.pack(end);
            kept.add(rig.file(rig.folder + ".foreign" + end));
        }
        check(250, 251);
        assertThat(rig.bucket.files).containsOnlyKeys(kept);
        assertThat(sweep.isIdle()).isTrue();
        rig.bucket.requests.clear();
        check(250, 900);
        assertThat(rig.bucket.requests).isEmpty();
        assertThat(rig.timers).isEmpty();

        rig.pack(7);
        sweep.again();
        rig.later();
        assertThat(rig.bucket.files).containsOnlyKeys(kept);
    }

    @Test
    void eachDeletedPackStaysForSevenDaysAcrossRestarts() {
        String early = rig.pack(5);
        String late = rig.pack(10);
        restartWithDefaults();
        check(5, 10);
        pass(Duration.ofDays(3));
        restartWithDefaults();
        check(10, 10);
        assertThat(sweep.isIdle()).as("may become dormant").isTrue();
        assertThat(sweep.wakeMs()).isEqualTo(rig.nowMs + Duration.ofDays(4).toMillis());

        rig.bucket.requests.clear();
        pass(Duration.ofDays(4).minusMillis(1));
        assertThat(rig.bucket.requests).isEmpty();
        pass(Duration.ofMillis(1));
        assertThat(rig.bucket.files).containsKey(late).doesNotContainKey(early);
        pass(Duration.ofDays(3));
        assertThat(rig.bucket.files).doesNotContainKey(late).hasSize(2);
        assertThat(sweep.wakeMs()).isEqualTo(Long.MAX_VALUE);
        assertThat(rig.timers).isEmpty();
    }

    @Test
    void frequentDeletionsCostFewRequestsAndAllPacksGo() {
        restartWithDefaults();
        for (int end = 1; end <= 200; end++) {
            rig.pack(end);
            check(end, end);
            pass(Duration.ofMinutes(1));
        }
        assertThat(rig.bucket.files).hasSize(202);
        assertThat(rig.bucket.requests).hasSizeLessThan(50);
        pass(Duration.ofHours(6));
        pass(Duration.ofDays(7));
        assertThat(rig.bucket.files).hasSize(2);
    }

    @Test
    void aCopyDeletesNothingOnceTheOriginalHasObjected() {
        String pack = rig.pack(5);
        restartWithDefaults();
        check(5, 5);
        rig.file(OwnerFiles.objection(JanitorRig.CLUSTER, rig.state.tierToken().number()));
        pass(Duration.ofDays(30));
        assertThat(rig.bucket.files).containsKey(pack);
    }

    @Test
    void theMarksOfACopyCountForNothingAfterAClaim() {
        String pack = rig.pack(5);
        restartWithDefaults();
        check(5, 5);
        restartWithDefaults();
        pass(Duration.ofDays(30));
        rig.takeOver();
        check(5, 5);
        assertThat(rig.bucket.files).containsKey(pack);
        pass(Duration.ofDays(7));
        assertThat(rig.bucket.files).doesNotContainKey(pack);
    }

    @Test
    void theNextLeaderFinishesAFailedSweep() {
        String pack = rig.pack(5);
        rig.bucket.outage = "no route";
        check(5, 5);
        assertThat(sweep.problem()).isEqualTo("no route");
        assertThat(sweep.isIdle()).isFalse();
        sweep.close();
        rig.bucket.outage = null;
        rig.later();
        assertThat(rig.bucket.files).containsKey(pack);
        sweep = sweeper.open(rig.folder);
        check(5, 5);
        assertThat(rig.bucket.files).doesNotContainKey(pack);
    }

    @Test
    void nothingIsDeletedWithoutTheIdentity() {
        String pack = rig.pack(5);
        byte[] identity = rig.bucket.files.remove(JanitorRig.IDENTITY);
        check(5, 5);
        assertThat(rig.bucket.files).containsKey(pack);
        rig.bucket.files.put(JanitorRig.IDENTITY, identity);
        rig.later();
        assertThat(rig.bucket.files).doesNotContainKey(pack);
        assertThat(sweep.problem()).isNull();
    }

    @Test
    void aPackBeyondTheLogStopsDeletionsUntilItIsMovedAway() {
        String expired = rig.pack(5);
        String foreign = rig.pack(11);
        check(5, 10);
        check(5, 10);
        assertThat(sweep.isConflict()).isTrue();
        assertThat(sweep.problem()).contains(foreign);
        assertThat(rig.bucket.files).containsKey(expired);
        rig.bucket.files.remove(foreign);
        check(5, 10);
        assertThat(sweep.problem()).isNull();
        assertThat(rig.bucket.files).doesNotContainKey(expired);
    }

    @Test
    void anOwnUploadDuringTheListingIsNoConflict() {
        String expired = rig.pack(5);
        rig.pack(11);
        check(5, 10);
        assertThat(sweep.isConflict()).isFalse();
        check(5, 11);
        assertThat(sweep.isConflict()).isFalse();
        assertThat(rig.bucket.files).doesNotContainKey(expired);
    }
}
