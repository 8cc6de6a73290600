package io.hadron.core.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.consumer.model.ConsumerEffect;
import io.hadron.core.consumer.model.ConsumerEntry;
import io.hadron.core.consumer.model.ConsumerInput;
import io.hadron.core.consumer.model.ConsumerLimits;
import io.hadron.core.consumer.model.GroupSettings;
import io.hadron.core.model.Backoff;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class PushReservationTest {
    private static final long MEMBER = 1;
    private static final int RECORDS = 1_000_000;

    private final ConsumerRig rig =
            new ConsumerRig(
                    new GroupSettings(
                            RECORDS, 3, Backoff.DEFAULT, ConsumerRig.LETTERS, 0, RECORDS));

    @BeforeEach
    void join() {
        rig.machine().reservesWidely(true);
        rig.records(RECORDS).joinReporting(MEMBER, 0).commit();
    }

    private ConsumerEffect.Deliver push(int messages) {
        return rig.step(new ConsumerInput.CreditGranted(ConsumerRig.GROUP, MEMBER, messages))
                .push()
                .lastDeliver();
    }

    private long head() {
        return rig.status().progress().head();
    }

    private void runAtFullSpeed() {
        for (int i = 0; i < 100; i++) {
            push(500);
            rig.later(1).commit();
        }
    }

    /** Returns how many offsets from the head on a new leader has confirmed. */
    private long doubted() {
        rig.step(new ConsumerInput.MemberJoined(ConsumerRig.GROUP, MEMBER, 0, true));
        long head = head();
        while (rig.status().progress().inFlight() < head) {
            push((int) Math.min(1_000, head - rig.status().progress().inFlight()));
        }
        while (push(16).again()) {
            assertThat(head()).isLessThan(RECORDS);
        }
        return head() - 16 - head;
    }

    @Test
    void aSlowGroupPushesEarlyWithoutAnEntry() {
        for (int i = 0; i < 1_000; i++) {
            assertThat(push(1).early()).isTrue();
            rig.later(100).commit();
        }
        assertThat(rig.entries()).noneMatch(ConsumerEntry.Reserved.class::isInstance);
    }

    @Test
    @Tag("slow")
    void theReservationGrowsWithTheRateAndShrinksWithIt() {
        assertThat(push(500).early()).isFalse();
        runAtFullSpeed();
        assertThat(push(1_000).early()).isTrue();
        for (int i = 0; i < 2_000; i++) {
            assertThat(push(16).early()).isTrue();
            rig.later(1_000).commit();
        }
        rig.restart();
        assertThat(doubted()).isEqualTo(ConsumerLimits.LEAST_RESERVED);
    }

    @Test
    void theNextLeaderDoubtsEveryOffsetThatWasPushedEarly() {
        runAtFullSpeed();
        long committed = head();
        long pushed = committed;
        while (push(100).early()) {
            pushed = head();
        }
        assertThat(pushed - committed).isGreaterThan(8_000);
        rig.restartFromTheLastCommit();
        assertThat(head()).isEqualTo(committed);
        assertThat(doubted()).isBetween(pushed - committed, (long) ConsumerLimits.MOST_RESERVED);
    }

    @Test
    void aSnapshotKeepsTheReservation() {
        runAtFullSpeed();
        rig.restartFromSnapshot();
        assertThat(doubted()).isGreaterThan(8_000);
    }

    @Test
    void aLeaderThatHandsOverGivesUpItsOwnReservation() {
        runAtFullSpeed();
        rig.machine().reservesWidely(false);
        push(1);
        assertThat(push(200).early()).isFalse();
        rig.restart();
        assertThat(doubted()).isEqualTo(ConsumerLimits.LEAST_RESERVED);
    }

    @Test
    void aLeaderDoesNotGiveUpTheReservationOfItsPredecessor() {
        runAtFullSpeed();
        rig.restart().joinReporting(MEMBER, 0);
        long head = head();
        while (head() == head) {
            push(1_000);
        }
        rig.restart();
        assertThat(doubted()).isGreaterThan(7_000);
    }

    @Test
    void aRenewalFromBeforeASeekCountsForNothing() {
        push(500);
        rig.step(new ConsumerInput.Seek(ConsumerRig.GROUP, 0, false, List.of())).commit();
        assertThat(push(200).early()).isFalse();
    }

    @Test
    void aSeekEndsTheDoubtsOfANewLeader() {
        runAtFullSpeed();
        rig.restart()
                .joinReporting(MEMBER, 0)
                .step(new ConsumerInput.Seek(ConsumerRig.GROUP, 0, false, List.of()));
        assertThat(push(10).again()).isFalse();
    }

    @Test
    void olderReplicasGetNoEntry() {
        rig.machine().reservesWidely(false);
        runAtFullSpeed();
        assertThat(rig.entries()).noneMatch(ConsumerEntry.Reserved.class::isInstance);
        assertThat(push(ConsumerLimits.LEAST_RESERVED).early()).isTrue();
        assertThat(push(1).early()).isFalse();
    }

    @Test
    void theEntryKeepsItsTypeNumber() {
        List<ConsumerEntry> entries = List.of(new ConsumerEntry.Reserved(ConsumerRig.GROUP, 5));
        byte[] bytes = ConsumerEntryCodec.encode(entries);
        assertThat(bytes).containsExactly(1, 27, 7, 5);
        assertThat(ConsumerEntryCodec.decode(ByteBuffer.wrap(bytes))).isEqualTo(entries);
    }
}
