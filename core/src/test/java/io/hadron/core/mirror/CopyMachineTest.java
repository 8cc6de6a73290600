package io.hadron.core.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.mirror.CopyInput.Admitted;
import io.hadron.core.mirror.CopyInput.Barred;
import io.hadron.core.mirror.CopyInput.Found;
import io.hadron.core.mirror.CopyInput.MirrorFailed;
import io.hadron.core.mirror.CopyInput.Opened;
import io.hadron.core.mirror.CopyInput.Pushed;
import io.hadron.core.mirror.CopyInput.SourceFailed;
import io.hadron.core.mirror.CopyInput.Stored;
import java.util.List;
import org.junit.jupiter.api.Test;

class CopyMachineTest {
    private final CopyMachine machine = new CopyMachine(-5_000);

    private long open(long end, long nowMs) {
        long attempt = machine.attempt() + 1;
        assertThat(machine.step(new Admitted(), nowMs))
                .containsExactly(new CopyEffect.Locate(attempt));
        assertThat(machine.step(new Stored(attempt, end, 0), nowMs))
                .containsExactly(new CopyEffect.Read(attempt));
        machine.step(new Opened(attempt, ""), nowMs);
        return attempt;
    }

    @Test
    void lagBeginsAtTheStoredTimeAndGrowsWhileTheSourceIsSilent() {
        open(0, 0);
        machine.step(new Pushed(1, 0, 4, 4, 0), 100);
        assertThat(machine.status(200))
                .isEqualTo(new CopyStatus(CopyState.COPYING, 0, 4, 5_200, 0, ""));
        machine.step(new Stored(1, 4, 0), 300);
        assertThat(machine.status(900).lagMs()).isZero();
        assertThat(machine.status(4_100).lagMs()).isEqualTo(4_000);
        assertThat(machine.status(20_100))
                .isEqualTo(
                        new CopyStatus(
                                CopyState.UNREACHABLE,
                                4,
                                -1,
                                20_000,
                                0,
                                "the source has sent nothing for 20 s"));
    }

    @Test
    void anEmptyDenseSourceIsNoProblemAndTheMirrorHearsOfItOnce() {
        open(0, 0);
        Pushed empty = new Pushed(1, 0, 0, 0, 0, true, "");

        assertThat(machine.step(empty, 0)).containsExactly(new CopyEffect.Import(1));
        assertThat(machine.step(empty, 0)).isEmpty();
        assertThat(machine.status(0)).isEqualTo(new CopyStatus(CopyState.COPYING, 0, 0, 0, 0, ""));
    }

    @Test
    void aMirrorThatIsAlwaysBehindShowsItsDistance() {
        open(0, 0);
        for (long now = 1; now <= 20_000; now++) {
            machine.step(new Pushed(1, now - 1, now, now, 0), now);
            machine.step(new Stored(1, now - 1_000, 0), now);
        }
        assertThat(machine.status(20_000).lagMs()).isBetween(1_000L, 1_100L);
    }

    @Test
    void onlyTheNextBatchOfAProvenAttemptIsImported() {
        open(0, 0);
        machine.step(new SourceFailed(1, CopyState.UNREACHABLE, "reset"), 0);
        open(0, 0);
        assertThat(machine.step(new Pushed(1, 0, 4, 9, 0), 0)).isEmpty();
        assertThat(machine.step(new Barred(CopyState.UNREACHABLE, "one node is slow"), 0))
                .isEmpty();
        assertThat(machine.step(new Pushed(2, 0, 4, 9, 0), 0))
                .containsExactly(new CopyEffect.Import(2));
        assertThat(machine.step(new Stored(2, 4, 3), 0)).containsExactly(new CopyEffect.Lost(3));
        assertThat(machine.step(new Pushed(2, 5, 9, 9, 0), 0))
                .containsExactly(new CopyEffect.Close());
    }

    private List<CopyEffect> pushUnproven(long end, long sourceFirst) {
        machine.step(new SourceFailed(machine.attempt(), CopyState.UNREACHABLE, "reset"), 0);
        machine.step(new Admitted(), 9_000);
        long attempt = machine.attempt();
        machine.step(new Stored(attempt, end, 0), 9_000);
        machine.step(new Opened(attempt, "trimmed"), 9_000);
        return machine.step(new Pushed(attempt, end, end, 99, sourceFirst), 9_000);
    }

    @Test
    void onlyAKnownSourceMaySkipOffsetsWithoutAProof() {
        machine.step(new CopyInput.SourceChanged(), 0);
        assertThat(pushUnproven(4, 4)).containsExactly(new CopyEffect.Unproven("trimmed"));
        assertThat(pushUnproven(4, 9)).isEmpty();
        machine.step(new CopyInput.SourceChanged(), 0);
        pushUnproven(5, 9);
        assertThat(machine.status(9_000).state()).isEqualTo(CopyState.DIVERGED);
        assertThat(machine.unprovenAt()).isEqualTo(4);
    }

    @Test
    void aStopIsFinal() {
        open(4, 0);
        assertThat(machine.step(new SourceFailed(1, CopyState.STALE, "why"), 0))
                .containsExactly(
                        new CopyEffect.Close(), new CopyEffect.Stop(CopyState.STALE, "why"));
        for (CopyInput input :
                List.of(
                        new Admitted(),
                        new Pushed(1, 4, 9, 9, 0),
                        new Barred(CopyState.DIVERGED, "other"),
                        new Found(5, 0))) {
            assertThat(machine.step(input, 60_000)).isEmpty();
        }
        assertThat(machine.status(60_000))
                .isEqualTo(new CopyStatus(CopyState.STALE, 5, -1, 65_000, 0, "why"));
    }

    @Test
    void aFullMirrorPausesAndShowsItsProblemUntilABatchIsStored() {
        machine.step(new MirrorFailed(open(0, 0), "full"), 0);
        machine.step(new MirrorFailed(open(0, 0), "full"), 0);
        assertThat(machine.step(new Admitted(), 1)).isEmpty();
        machine.step(new Pushed(open(0, 50), 0, 4, 4, 0), 50);
        assertThat(machine.status(50).problem()).isEqualTo("full");
        machine.step(new Stored(3, 4, 0), 50);
        assertThat(machine.status(50).problem()).isEmpty();
    }

    @Test
    void onlyThePinnedStreamIsAdmitted() {
        SourceSight pin = new SourceSight("east", 7, 2);
        assertThat(new SourceSight("east", 7, 3).judge(pin, "s", 1)).isEqualTo(new Admitted());
        assertThat(pin.judge(null, "s", 0)).isInstanceOf(Barred.class);
        assertThat(
                        List.of(
                                new SourceSight("west", 7, 2),
                                new SourceSight("east", 8, 2),
                                new SourceSight("east", 0, 0),
                                new SourceSight("east", 7, 1)))
                .map(sight -> ((Barred) sight.judge(pin, "s", 1)).state().word())
                .containsExactly("source-gone", "source-gone", "source-gone", "diverged");
    }

    @Test
    void aPaceKeepsItsRateWithSmallPushesAndBoundsTheWindow() {
        CopyPace pace = new CopyPace(1_000_000);
        long bytes = 0;
        for (long now = 0; now < 10_000; now += pace.waitMs(now)) {
            pace.spend(300, now);
            bytes += 300;
        }
        assertThat(bytes).isBetween(10_000_000L, 10_110_000L);
        assertThat(pace.windowBytes(64 << 20, 1)).isEqualTo(512 << 10);
        assertThat(new CopyPace(Long.MAX_VALUE).windowBytes(64 << 20, 3)).isEqualTo(16 << 20);
    }

    @Test
    void aWaitForUploadsIsNoOutageAndOnlyForAMirrorFarBehind() {
        open(0, 0);
        machine.step(new Pushed(1, 0, 4, 9, 0), 0);
        assertThat(machine.isFarBehind(5_000, 0)).isTrue();
        assertThat(machine.isFarBehind(3_600_000, 60_000)).isFalse();
        assertThat(machine.isFarBehind(3_600_000, 300_000)).isTrue();

        assertThat(machine.step(new CopyInput.Uploads("slow"), 0))
                .containsExactly(new CopyEffect.Close());
        assertThat(machine.step(new Admitted(), 60_000)).isEmpty();
        assertThat(machine.status(60_000).state()).isEqualTo(CopyState.COPYING);
        assertThat(machine.status(60_000).problem()).endsWith("slow");

        machine.step(new CopyInput.Uploads(""), 60_000);
        assertThat(machine.status(60_000))
                .isEqualTo(new CopyStatus(CopyState.COPYING, 0, 9, 65_000, 0, ""));
        open(4, 60_000);
    }
}
