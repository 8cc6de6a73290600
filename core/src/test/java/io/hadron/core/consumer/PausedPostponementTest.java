package io.hadron.core.consumer;

import static io.hadron.core.consumer.ConsumerRig.GROUP;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.consumer.model.ConsumerInput;
import io.hadron.core.consumer.model.GroupSettings;
import io.hadron.core.consumer.model.OffsetFate;
import io.hadron.core.consumer.model.OffsetRanges;
import io.hadron.core.consumer.model.SettleItem;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A message with one attempt has used 40 of the 60 seconds of {@code laterWithin}. */
class PausedPostponementTest {
    private static final GroupSettings ONCE =
            new GroupSettings(10, 1, ConsumerRig.settings().backoff(), ConsumerRig.LETTERS, 0, 100);

    private final ConsumerRig rig = new ConsumerRig(ONCE).records(1).join(1, 10);

    @BeforeEach
    void pauseForAnHour() {
        assertThat(isGivenUpAtLater()).isFalse();
        rig.after(40_000).step(new ConsumerInput.Pause(GROUP)).after(3_600_000);
    }

    private boolean isGivenUpAtLater() {
        rig.push();
        SettleItem later =
                new SettleItem(
                        rig.token(),
                        SettleItem.SettleAction.LATER,
                        OffsetRanges.single(0),
                        1_000,
                        "");
        rig.step(new ConsumerInput.Settle(GROUP, 1, List.of(later), 60_000, Long.MAX_VALUE));
        return rig.fate(0) instanceof OffsetFate.DeadLettering;
    }

    @Test
    void theRestOfTheTimeRemainsAlsoAfterAReplay() {
        rig.step(new ConsumerInput.Resume(GROUP, true)).restart().join(1, 10).after(15_000);
        assertThat(isGivenUpAtLater()).isFalse();
        rig.after(10_000);
        assertThat(isGivenUpAtLater()).isTrue();
    }

    @Test
    void theTimeBeginsAnewIfTheLeaderHasChangedDuringThePause() {
        rig.restart().join(1, 10).step(new ConsumerInput.Resume(GROUP, true)).after(55_000);
        assertThat(isGivenUpAtLater()).isFalse();
        rig.after(10_000);
        assertThat(isGivenUpAtLater()).isTrue();
    }

    @Test
    void thePauseCountsBelowLevel20() {
        rig.step(new ConsumerInput.Resume(GROUP));
        assertThat(isGivenUpAtLater()).isTrue();
    }
}
