package io.hadron.control.compaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.control.log.ReadResult;
import io.hadron.core.model.DataSize;
import io.hadron.core.model.LocalRetention;
import io.hadron.core.model.OffsetKind;
import io.hadron.core.model.Retention;
import io.hadron.core.tier.PackName;
import io.hadron.core.tier.TierProblem;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** How the first offset of a tiered partition rises. */
class TierDeletionTest extends TieredTrio {

    @Test
    void theTotalSizeCountsEachBatchOnce() {
        start(
                spec(
                        new Retention(null, DataSize.ofMib(2))
                                .withLocal(new LocalRetention(null, DataSize.ofMib(1)))));
        for (int i = 0; i < 19; i++) {
            bulk();
        }
        long bytes = status().localBytes();
        pass();
        assertThat(status().totalBytes()).isEqualTo(bytes);
        assertThat(status().tierBytes() + status().localBytes()).isGreaterThan(2 << 20);
        assertThat(status().first()).isZero();
        for (int i = 0; i < 10; i++) {
            bulk();
        }
        pass();
        assertThat(status().totalBytes()).isBetween(2L << 20, (2L << 20) + (400 << 10));
        assertThat(read(0)).isEqualTo(new ReadResult.Deleted(tier.row.first()));
    }

    @Test
    void packsExpireByTime() {
        start(spec(new Retention(Duration.ofMinutes(1), null).withLocal(A_SECOND)));
        long offset = move("a");
        assertThat(keys()).containsExactly("a");
        trio.pass(Duration.ofMinutes(1));
        assertThat(status().first()).isEqualTo(offset + 1);
        assertThat(tier.packs()).isEmpty();
    }

    @Test
    void aTrimEndsAtABatchInsideAPackOrBeyondTheTier() {
        start(TIERED);
        client.publish("a");
        long second = move("b", "c");
        assertThat(trim(second + 1)).isEqualTo(second);
        assertThat(tier.row.first()).isEqualTo(second);
        assertThat(keys()).containsExactly("b", "c");
        client.publish("d");
        long last = client.publish("e", "f");
        assertThat(trim(last + 1)).isEqualTo(last);
        pass();
        assertThat(keys()).containsExactly("e", "f");
        assertThat(tier.packs()).hasSize(1);
    }

    @Test
    void theStartOfADenseStreamFreesItsPacks() {
        start(TIERED.withOffsets(OffsetKind.DENSE));
        move("a");
        move("b", "c");
        trio.start = 2;
        trio.lead(2);
        pass();
        assertThat(keys()).containsExactly("c");
        assertThat(tier.packs()).hasSize(1);
    }

    @Test
    void tieringEndsWithItsLastPackAndBeginsAgain() {
        start(TIERED);
        move("a");
        trio.configure(spec(Retention.UNLIMITED));
        long local = move("b");
        assertLowMarks(local);
        trio.lead(2);
        assertThat(keys()).containsExactly("a", "b");
        assertThat(trim(local)).isEqualTo(local);
        pass();
        assertThat(tier.packs()).isEmpty();
        tier.commands = 0;
        long third = move("c");
        trim(third);
        assertThat(tier.commands).isZero();
        assertThat(keys()).containsExactly("c");
        trio.configure(TIERED);
        pass();
        assertLowMarks(third + 1);
        assertThat(keys()).containsExactly("c");
    }

    @Test
    void orphansLeaveAfterTieringHasEnded() {
        start(TIERED);
        move("a");
        String uploaded = tier.packs().getFirst();
        String folder = uploaded.substring(0, uploaded.lastIndexOf('/') + 1);
        trio.configure(spec(Retention.UNLIMITED));
        long second = move("b");
        String orphan = new PackName(second + 1, trio.term, 99).in(folder);
        tier.bucket.files.put(orphan, new byte[1]);
        trim(second);
        pass();
        assertThat(tier.packs()).containsExactly(orphan);

        trim(move("c"));
        pass();
        assertThat(tier.packs()).isEmpty();

        tier.bucket.files.put(orphan, new byte[1]);
        trio.pass(Duration.ofHours(2));
        assertThat(tier.packs()).isEmpty();
        tier.bucket.requests.clear();
        trio.pass(Duration.ofHours(2));
        assertThat(tier.bucket.requests).isEmpty();
        assertThat(keys()).containsExactly("c");
    }

    @Test
    void aReplicaThatHasTrimmedFurtherRaisesTheRow() {
        start(spec(Retention.UNLIMITED));
        move("a");
        long second = move("b");
        trio.loses = (_, _) -> true;
        trim(second);
        trio.kill(1);
        trio.loses = (_, _) -> false;
        trio.lead(2);
        tier.bucket.outage = "no route";
        trio.configure(TIERED);
        pass();
        assertThat(tier.row.tierEnd()).isZero();
        trio.restart(1, 1);
        tier.bucket.outage = null;
        pass();
        assertThat(tier.row.first()).isEqualTo(second);
        assertThat(status().problem()).isNull();
        assertThat(keys()).containsExactly("b");
    }

    @Test
    void aMissingPackIsDamageOnlyForAConfirmedLeaderAndHeals() {
        start(TIERED);
        long offset = move("a");
        String name = tier.packs().getFirst();
        byte[] file = tier.bucket.files.remove(name);
        tier.losesCommands = true;
        assertThat(read(offset)).isInstanceOf(ReadResult.TierWait.class);
        tier.losesCommands = false;
        pass();
        assertThat(((ReadResult.Damaged) read(offset)).what()).contains(name);
        assertThat(status().problem().kind()).isEqualTo(TierProblem.Kind.DAMAGED);
        assertThat(trio.askedForRepair).isEmpty();
        tier.bucket.files.put(name, file);
        pass();
        assertThat(status().problem()).isNull();
        assertThat(keys()).containsExactly("a");
    }
}
