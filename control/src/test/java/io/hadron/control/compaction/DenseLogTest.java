package io.hadron.control.compaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.replication.PeerMessage;
import io.hadron.proto.batch.CopiedBatches;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Only records take offsets of a dense stream, and all replicas know their origins. */
class DenseLogTest {

    private final Trio trio = Trio.dense();
    private final TrioClient client = new TrioClient(trio);

    /** Returns the origins of the kept offsets, on which all replicas agree. */
    static List<Long> origins(Trio trio) {
        var log = trio.leader().log();
        List<List<Long>> all =
                trio.up.values().stream()
                        .map(node ->
                                LongStream.range(log.lowMark(), log.endOffset())
                                        .mapToObj(node.partition::originAt)
                                        .toList())
                        .distinct()
                        .toList();
        assertThat(all).hasSize(1);
        return all.getFirst();
    }

    static void trim(Trio trio, long before) {
        trio.leader().trim(before, _ -> {});
        trio.pass(Duration.ofMillis(500));
        assertThat(trio.leader().log().lowMark()).isEqualTo(before);
    }

    @Test
    void failOversAndPowerCutsLeaveNoGap() {
        trio.lead(2);
        client.publish("a=1");
        trio.kill(2);
        trio.lead(3);
        client.publish("b=1");
        trio.restart(2, 2);
        client.publish("c=1");
        trio.cutPower(List.of(1, 2, 3));
        trio.refill(3);
        client.publish("d=1");
        trio.lead(3);

        assertThat(client.records(3)).containsExactly("0 a=1", "1 b=1", "2 c=1", "3 d=1");
        assertThat(origins(trio)).hasSize(4).doesNotHaveDuplicates().doesNotContain(0L);
        assertThat(trio.leader().visible().mayHaveLost()).isFalse();
    }

    @Test
    void idleTermsLeaveNothingBehind() {
        client.publish("a=1");
        for (int term = 0; term < 20; term++) {
            trio.lead(1 + term % 3);
        }

        assertThat(client.publish("b=1")).isEqualTo(1);
        assertThat(trio.leader().log().terms().starts()).hasSize(2);
        assertThat(trio.leader().log().origins().runs()).hasSize(2);
    }

    @Test
    void aRepeatedBatchKeepsOffsetZeroUnderANewLeader() {
        client.idempotent(0, "a=1");
        trio.cutPower(List.of(2, 3, 1));

        assertThat(client.idempotent(0, "a=1")).isZero();
        assertThat(client.idempotent(1, "b=1")).isEqualTo(1);
    }

    @Test
    void originsReachANewReplicaWithTheStateAndTheLog() {
        client.publish("a=1");
        client.publish("b=1");
        trio.lead(2);
        client.publish("c=1");
        trim(trio, 1);
        List<Long> before = origins(trio);

        trio.refill(3);
        trio.cutPower(List.of(3, 1, 2));
        trio.refill(1);

        assertThat(origins(trio)).isEqualTo(before).doesNotContain(0L);
    }

    @Test
    void olderEntriesReplaceAnIdleMarkWithItsOrigin() {
        client.publish("a=1");
        trio.loses = (to, _) -> to != 1;
        trio.leader().log().appendControl(CopiedBatches.gap(1, 2, 0));
        trio.settle();
        trio.loses = (to, message) -> to == 1 || message instanceof PeerMessage.Entries;
        trio.designate(2);
        assertThat(trio.leader().originAt(1)).isNotEqualTo(trio.leader().originAt(0));

        trio.loses = (to, _) -> to == 2;
        trio.lead(1);
        trio.loses = (_, _) -> false;
        trio.lead(1);

        assertThat(origins(trio)).hasSize(2).containsOnly(trio.leader().originAt(0));
    }
}
