package io.hadron.core.replication;

import static io.hadron.core.replication.Replicas.A;
import static io.hadron.core.replication.Replicas.ABC;
import static io.hadron.core.replication.Replicas.B;
import static io.hadron.core.replication.Replicas.C;
import static io.hadron.core.replication.Replicas.ack;
import static io.hadron.core.replication.Replicas.follower;
import static io.hadron.core.replication.Replicas.report;
import static io.hadron.core.replication.Replicas.says;
import static io.hadron.core.replication.Replicas.send;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.hadron.core.replication.PeerMessage.Entries;
import io.hadron.core.replication.PeerMessage.MarkAck;
import io.hadron.core.replication.ReplicationEffect.Append;
import io.hadron.core.replication.ReplicationEffect.CommitAdvanced;
import io.hadron.core.replication.ReplicationEffect.EstablishTerm;
import io.hadron.core.replication.ReplicationEffect.LearnerCaughtUp;
import io.hadron.core.replication.ReplicationEffect.MarkTerm;
import io.hadron.core.replication.ReplicationEffect.ReplicaDamaged;
import io.hadron.core.replication.ReplicationEffect.StartServing;
import io.hadron.core.replication.ReplicationEffect.StopServing;
import io.hadron.core.replication.ReplicationEffect.Truncate;
import io.hadron.core.replication.ReplicationInput.Designated;
import io.hadron.core.replication.ReplicationInput.EstablishedAccepted;
import io.hadron.core.replication.ReplicationInput.FencePersisted;
import io.hadron.core.replication.ReplicationInput.MarkPersisted;
import io.hadron.core.replication.ReplicationInput.PeerUp;
import io.hadron.core.replication.ReplicationInput.Propose;
import io.hadron.core.replication.ReplicationInput.Truncated;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Terms that start with a mark, step by step. */
class TermMarkTest {
    private static TermIndex marks(long... termsAndOffsets) {
        return new TermIndex(
                Replicas.terms(termsAndOffsets).starts().stream()
                        .map(start ->
                                new TermIndex.Start(
                                        start.term(), start.offset(), TermKind.MIRROR_MARK))
                        .toList());
    }

    /** The mark of term 3 behind five entries of term 1. */
    private static Entries mark(long session) {
        return new Entries(3, session, 1, 3, 5, 5, 0, 0, TermKind.MIRROR_MARK);
    }

    /** A has marked term 3 behind five entries of term 1, and has sent the mark to B. */
    private static ReplicationMachine starting(ReplicaSet learners) {
        var machine = new ReplicationMachine(A, new ReplicaState(1, marks(1, 0), 0, 5, 0));
        machine.step(
                new Designated(
                        3,
                        A,
                        ABC,
                        1,
                        ABC,
                        learners,
                        TermKind.MIRROR_MARK,
                        CommittedPrefix.NONE,
                        ReplicaSet.NONE));
        machine.step(new FencePersisted(3));
        assertThat(machine.step(report(B, 3, 1, marks(1, 0), 5)))
                .containsExactly(new MarkTerm(3, marks(1, 0, 3, 5)), send(B, mark(1)));
        machine.step(new MarkPersisted(3));
        return machine;
    }

    @Test
    void onlyTheMarkCommitsEarlierEntries() {
        var machine = starting(ReplicaSet.NONE);
        assertThat(machine.step(ack(B, 3, 1, 5))).isEmpty();
        assertThat(machine.step(says(B, new MarkAck(3, 7)))).as("another session").isEmpty();
        assertThat(machine.step(says(B, new MarkAck(3, 1)))).containsExactly(new EstablishTerm(3));
        assertThat(machine.step(new EstablishedAccepted(3)))
                .containsExactly(new StartServing(3), new CommitAdvanced(5));
        assertThat(machine.step(new Propose(2))).containsExactly(new Append(3, 5, 2));
    }

    @Test
    void aLearnerCountsOnlyWithTheMark() {
        var machine = starting(ReplicaSet.of(C));
        machine.step(says(B, new MarkAck(3, 1)));
        machine.step(new EstablishedAccepted(3));
        machine.step(report(C, 3, 2, marks(1, 0), 5));
        assertThat(machine.step(ack(C, 3, 2, 5))).isEmpty();
        assertThat(machine.step(says(C, new MarkAck(3, 2)))).contains(new LearnerCaughtUp(3, C));
    }

    @Test
    void aReplicaThatForgotTheMarkIsDamaged() {
        var machine = starting(ReplicaSet.NONE);
        machine.step(says(B, new MarkAck(3, 1)));
        machine.step(new PeerUp(B));
        assertThat(machine.step(report(B, 3, 3, marks(1, 0), 5)))
                .contains(new ReplicaDamaged(3, B, 5, 5));
    }

    @Test
    void aFollowerCutsItsTailOnceAndAnswersWhenTheMarkIsDurable() {
        var machine = follower(3, marks(1, 0), 8, 0);
        assertThat(machine.step(says(B, mark(1))))
                .containsExactly(new Truncate(5, marks(1, 0)), new MarkTerm(3, marks(1, 0, 3, 5)));
        assertThat(machine.step(says(B, mark(1)))).isEmpty();
        assertThat(machine.step(new Truncated(5))).doesNotContain(send(B, new MarkAck(3, 1)));
        assertThat(machine.step(new MarkPersisted(3))).containsExactly(send(B, new MarkAck(3, 1)));
        machine.step(says(B, new Entries(3, 1, 1, 3, 5, 7, 0, 0, TermKind.MIRROR_MARK)));
        assertThat(machine.step(says(B, mark(2)))).containsExactly(send(B, new MarkAck(3, 2)));
        assertThat(machine.endOffset()).isEqualTo(7);
    }

    @Test
    void aMarkNeverCutsCommittedEntries() {
        assertThat(follower(3, marks(1, 0), 8, 6).step(says(B, mark(1))))
                .containsExactly(new StopServing(3, StopReason.DIVERGED_BELOW_COMMIT));
    }

    @Test
    void idleTermsOfAnEmptyLogCommitAndLeaveOneMark() {
        var alone = ReplicaSet.of(A);
        var disk = ReplicaState.NEW;
        for (long term = 1; term <= 2000; term++) {
            var machine = new ReplicationMachine(A, disk);
            machine.step(
                    new Designated(
                            term,
                            A,
                            alone,
                            term - 1,
                            alone,
                            ReplicaSet.NONE,
                            TermKind.MIRROR_MARK,
                            CommittedPrefix.NONE,
                            ReplicaSet.NONE));
            machine.step(new FencePersisted(term));
            machine.step(new MarkPersisted(term));
            assertThat(machine.step(new EstablishedAccepted(term)))
                    .isEqualTo(List.of(new StartServing(term), new CommitAdvanced(0)));
            disk = new ReplicaState(term, machine.terms(), 0, machine.endOffset(), 0);
        }
        assertThat(disk.terms()).isEqualTo(marks(2000, 0));
    }

    @Test
    void onlyAMarkMayLieAtTheEndOfAStoredLog() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new ReplicaState(3, marks(1, 0).with(3, 5), 0, 5, 0));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new ReplicaState(3, marks(1, 0, 3, 6), 0, 5, 0));
    }

    @Test
    void theFirstRecordOfAMarkedTermIsNoStartBatch() {
        TermIndex promoted = marks(1, 0, 2, 4).with(3, 5).with(4, 6);
        assertThat(promoted.startsWithin(0, 7)).isEqualTo(2);
        assertThat(promoted.beforeStarts(7)).isEqualTo(5);
    }

    @Test
    void anOwnMarkKeepsItsKindOnFollowersAndOnDisk() {
        var machine = follower(3, marks(1, 0), 5, 0);

        machine.step(says(B, new Entries(3, 1, 1, 3, 5, 5, 0, 0, TermKind.OWN_MARK)));

        TermIndex promoted = machine.terms();
        assertThat(promoted.encode()).asHexString().endsWith("0000000000000003000000000000000502");
        assertThat(TermIndex.decode(promoted.encode())).isEqualTo(promoted);
        assertThat(promoted.kindAt(4)).isEqualTo(TermKind.MIRROR_MARK);
    }

    @Test
    void aRecordedCommitOfAnIdleTermCountsOnlyWithItsMark() {
        var with = new ReplicationMachine(A, new ReplicaState(3, marks(1, 0, 3, 5), 0, 5, 0));
        var without = new ReplicationMachine(A, new ReplicaState(3, marks(1, 0), 0, 5, 0));
        var recorded = new ReplicationInput.CommitRecorded(3, 5);

        assertThat(with.step(recorded)).containsExactly(new CommitAdvanced(5));
        assertThat(without.step(recorded)).isEmpty();
    }

    @Test
    void storesMarksInASecondFormat() {
        TermIndex promoted = marks(2, 0).with(3, 5);
        byte[] stored =
                HexFormat.of()
                        .parseHex(
                                "0200000002"
                                        + "0000000000000002000000000000000001"
                                        + "0000000000000003000000000000000500");
        assertThat(promoted.encode()).isEqualTo(stored);
        assertThat(TermIndex.decode(stored)).isEqualTo(promoted);
        assertThat(promoted.trimBelow(5).encode())
                .asHexString()
                .isEqualTo("010000000100000000000000030000000000000005");
    }
}
