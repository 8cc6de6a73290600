package io.hadron.core.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.consumer.model.ConsumerInput;
import io.hadron.core.consumer.model.GroupSettings;
import io.hadron.core.consumer.model.OffsetFate;
import io.hadron.core.consumer.model.OffsetRanges;
import io.hadron.core.consumer.model.SettleItem;
import io.hadron.core.model.Ending;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A member has taken offset 0 for its only attempt. */
class SparedMessagesTest {
    private static final OffsetRanges MESSAGE = OffsetRanges.single(0);
    private static final GroupSettings ONCE =
            new GroupSettings(
                    10, 1, ConsumerRig.settings().backoff(), ConsumerRig.LETTERS, 500, 100);

    private final ConsumerRig rig =
            new ConsumerRig(ONCE)
                    .countsTakes(true)
                    .records(1)
                    .joinReporting(1, 10)
                    .push()
                    .take(1, 0, 1);

    private void lock() {
        rig.step(new ConsumerInput.LockMessages(ConsumerRig.GROUP, 77, rig.token(), MESSAGE));
    }

    private boolean waitsAfter(Ending ending, boolean shared) {
        return rig.step(new ConsumerInput.EndLocks(77, ending, shared)).fate(0)
                instanceof OffsetFate.Waiting;
    }

    @Test
    void aSparedMessageIsGivenUpOnlyAfterItsRetry() {
        rig.settle(1, new SettleItem(rig.token(), SettleItem.SettleAction.SPARE, MESSAGE, 0, ""));
        assertThat(rig.configure(ONCE, 0).restart().fate(0)).isInstanceOf(OffsetFate.Waiting.class);
        rig.joinReporting(2, 10).push().lost(2);
        rig.joinReporting(3, 10).push().after(500);
        rig.joinReporting(4, 10).push().restartFromSnapshot();
        assertThat(rig.fate(0)).isEqualTo(new OffsetFate.Waiting(1, 0, false));
        rig.joinReporting(5, 10).push().take(5, 0, 1).restart();
        assertThat(rig.fate(0)).isNotInstanceOf(OffsetFate.Waiting.class);
    }

    @Test
    void anExpiredBatchSparesTwoAttempts() {
        for (int attempt = 1; attempt <= 3; attempt++) {
            lock();
            assertThat(waitsAfter(Ending.REVOKED, true)).isEqualTo(attempt < 3);
            rig.push();
        }
    }

    @Test
    void aMessageThatExpiresAloneIsGivenUp() {
        lock();
        assertThat(waitsAfter(Ending.REVOKED, false)).isFalse();
    }

    @ParameterizedTest
    @EnumSource(names = {"WITHDRAWN", "REVOKED", "LOST"})
    void aRollbackAfterAFailOverSpares(Ending ending) {
        lock();
        rig.restart();
        assertThat(waitsAfter(ending, true)).isTrue();
    }
}
