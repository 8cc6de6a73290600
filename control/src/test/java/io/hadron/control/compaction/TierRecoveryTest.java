package io.hadron.control.compaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.control.log.ReadResult;
import io.hadron.control.share.Team;
import io.hadron.control.stream.KafkaOffsets;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.OffsetKind;
import io.hadron.core.model.Retention;
import io.hadron.core.replication.StopReason;
import io.hadron.core.tier.RowRules;
import io.hadron.core.tier.TierRow;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tiered records keep their offsets and origins when replicas or rows are lost. */
class TierRecoveryTest extends TieredTrio {

    @ParameterizedTest
    @EnumSource
    void aShorterLogIsPaddedAndTheTierServesItsOffsets(OffsetKind kind) {
        start(TIERED.withOffsets(kind));
        move("a");
        trio.loses = (to, _) -> to == 3;
        long lost = move("b", "c", "d");
        long origin = trio.leader().originAt(lost);
        trio.recover(3);
        assertThat(tier.needsTerm).isTrue();
        assertThatThrownBy(() -> client.publish("early"))
                .hasMessageContaining("has lost local records");
        trio.lead(3);
        long next = move("e");
        assertThat(next).isGreaterThan(lost + 2);
        trio.cutPower(List.of(3));
        assertThat(keys()).containsExactly("a", "b", "c", "d", "e");
        assertThat(trio.leader().originAt(lost + 2)).isEqualTo(origin);
        assertThat(trio.leader().originAt(next)).isNotIn(0L, origin);

        tier.bucket.files.remove(tier.packs().getLast());
        trio.cutPower(List.of(3));
        assertThat(read(lost)).isInstanceOf(ReadResult.Batches.class);
        assertThat(trio.leader().originAt(lost)).isEqualTo(origin);
    }

    @ParameterizedTest
    @EnumSource
    void aSurvivorDropsTheUncommittedRecordsThatTheTierContradicts(OffsetKind kind) {
        start(TIERED.withOffsets(kind));
        move("a");
        diverge();
        trio.recover(1);
        trio.lead(1);
        assertThat(keys()).containsExactly("a", "replacement");
        move("b");
        trio.cutPower(List.of(1));
        assertThat(keys()).containsExactly("a", "replacement", "b");
        assertThat(status().problem()).isNull();
    }

    @ParameterizedTest
    @EnumSource
    void aSurvivorKeepsTheRecordsThatContinueTheTier(OffsetKind kind) {
        start(TIERED.withOffsets(kind));
        trio.loses = (to, _) -> to == 1;
        client.offer("a");
        trio.loses = (_, _) -> true;
        client.offer("b");
        trio.loses = (to, _) -> to == 1;
        trio.lead(2);
        pass();
        trio.recover(1);
        trio.lead(1);
        assertThat(keys()).containsExactly("a", "b");
    }

    @ParameterizedTest
    @EnumSource
    void aPackThatMayContradictTheLogIsNotAdopted(OffsetKind kind) {
        start(TIERED.withOffsets(kind));
        move("a");
        TierRow older = tier.row;
        move("b");
        diverge();
        tier.row = older;
        trio.term += ControlGroup.SKIPPED_TERMS;
        trio.recover(1);
        move("c");
        assertThat(keys()).containsExactly("a", "b", "x", "y", "z", "c");
    }

    /** Leaves an uncommitted batch on node 1, and a pack of the others that ends inside it. */
    private void diverge() {
        trio.loses = (_, _) -> true;
        client.offer("x", "y", "z");
        trio.loses = (to, _) -> to == 1;
        trio.lead(2);
        move("replacement");
    }

    @Test
    void aTermStartDoesNotHideTheLastUploadedRecord() {
        start(TIERED);
        move("a");
        trio.loses = (to, _) -> to == 3;
        long lost = move("b");
        tier.losesCommands = true;
        trio.recover(3);
        trio.lead(3);
        assertThat(keys()).containsExactly("a", "b");
        assertThat(new KafkaOffsets(trio.leader()).highWatermark()).isGreaterThan(lost);
    }

    @ParameterizedTest
    @EnumSource
    void aRebuiltReplicaKnowsTheOriginsOfManyTerms(OffsetKind kind) {
        start(TIERED.withOffsets(kind));
        long oldest = client.publish("a");
        long origin = trio.leader().originAt(oldest);
        trio.keepsHouse = false;
        for (int i = 0; i < 140; i++) {
            trio.lead(1 + i % 2);
            client.publish("b");
        }
        pass();
        move("c");
        assertLowMarks(status().end());
        trio.refill(3);
        tier.bucket.outage = "no route";
        trio.lead(3);
        assertThat(trio.leader().originAt(oldest)).isEqualTo(origin);
    }

    @Test
    void aTermStartIsNotPending() {
        start(TIERED);
        move("a");
        trio.lead(2);
        assertThat(status().pendingBytes()).isZero();
    }

    @Test
    void aReadThatOutlivesItsTermAndItsRowIsNoSkip() {
        start(TIERED);
        long offset = move("a");
        List<ReadResult> results = new ArrayList<>();
        trio.leader().read(offset, 1, results::add);
        tier.row = null;
        trio.leader().close(StopReason.DELETED);
        assertThat(await(results)).isInstanceOf(ReadResult.Batches.class);
    }

    @Test
    void aSearchByTimeWaitsForTheLeadersDisk() {
        start(spec(Retention.UNLIMITED));
        trio.node(1).writes = false;
        long offset = client.publish("a");
        assertThat(
                        ask(reply -> {
                            trio.leader().offsetForTime(0, Team.UNLIMITED, reply);
                            trio.settle();
                            trio.node(1).writes = true;
                        }))
                .isEqualTo(offset);
    }

    @Test
    void aStreamThatHasLostItsLocalRetentionFindsItsPacks() {
        start(TIERED);
        long offset = move("a");
        trio.configure(spec(Retention.UNLIMITED));
        tier.bucket.outage = "no route";
        loseAllRows();
        assertThat(read(offset)).isInstanceOf(ReadResult.TierWait.class);
        assertThat(status().problem().what()).contains("no route");
        tier.bucket.outage = null;
        move("b");
        assertThat(keys()).containsExactly("a", "b");
    }

    @Test
    void aStreamWithoutPacksGoesOnAfterTheSearch() {
        start(spec(Retention.UNLIMITED));
        move("a");
        trim(move("b"));
        pass();
        loseAllRows();
        pass();
        assertThat(keys()).containsExactly("b");
        assertThat(RowRules.isOpen(tier.row)).isFalse();
    }

    private void loseAllRows() {
        tier.row = RowRules.doubted(RowRules.NONE);
        trio.term += ControlGroup.SKIPPED_TERMS;
        trio.cutPower(List.of(2, 1, 3));
    }

    @Test
    void lostRowsAreAdoptedAndAHoleIsDamage() {
        start(TIERED);
        move("a");
        TierRow older = tier.row;
        long second = move("b");
        String name = tier.packs().getLast();
        byte[] file = tier.bucket.files.remove(name);
        tier.row = older;
        trio.term += ControlGroup.SKIPPED_TERMS;
        trio.lead(2);
        assertThat(((ReadResult.Damaged) read(second)).what()).contains("put the files back");
        tier.bucket.files.put(name, file);
        pass();
        assertThat(keys()).containsExactly("a", "b");
        tier.row = null;
        tier.bucket.outage = "no route";
        trio.lead(3);
        assertThat(read(second)).isInstanceOf(ReadResult.TierWait.class);
        tier.bucket.outage = null;
        pass();
        assertThat(keys()).containsExactly("a", "b");
    }
}
