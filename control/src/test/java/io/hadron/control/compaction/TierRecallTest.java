package io.hadron.control.compaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.core.model.Dedupe;
import io.hadron.core.model.OffsetKind;
import io.hadron.core.model.StreamSpec;
import io.hadron.core.model.StreamType;
import io.hadron.core.model.Timestamps;
import java.time.Duration;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A record that has survived only in the tier is not stored a second time. */
class TierRecallTest extends TieredTrio {
    private static StreamSpec outTable(Dedupe.IdKind ids) {
        return new StreamSpec(
                StreamType.OUT_TABLE,
                1,
                3,
                TIERED.retention(),
                StreamSpec.DEFAULT_MAX_RECORD_SIZE,
                new Dedupe(ids, Duration.ofDays(1), 100_000),
                null,
                null,
                Timestamps.PRODUCER,
                false,
                false);
    }

    private void cutOff(int node) {
        trio.loses = (to, _) -> to == node;
    }

    private void recover(int node) {
        trio.recover(node);
        trio.loses = (_, _) -> false;
        trio.lead(node);
        pass();
    }

    private void assertStored(String id, long offset) {
        assertThatThrownBy(() -> client.publish(id)).hasMessageContaining("is there already");
        trio.up
                .values()
                .forEach(node -> assertThat(node.partition.ids().offsetOf(id)).isEqualTo(offset));
    }

    @Test
    void replayedIdsDoNotAgeByAClockThatWasBehindAtTheStart() {
        start(outTable(Dedupe.IdKind.TEXT));
        long offset = client.publish("a");
        trio.startsBehindMs = Duration.ofDays(40).toMillis();
        trio.cutPower(List.of(1, 2, 3));
        pass();
        assertStored("a", offset);
    }

    @ParameterizedTest
    @EnumSource
    void recordsWaitForTheBucketAcrossACrash(OffsetKind kind) {
        start(outTable(Dedupe.IdKind.TEXT).withOffsets(kind));
        long kept = move("a");
        cutOff(3);
        long lost = move("b");
        tier.bucket.outage = "no route";
        recover(3);
        trio.cutPower(List.of(3));
        pass();
        assertThatThrownBy(() -> client.publish("b")).hasMessageContaining("no route");
        tier.bucket.outage = null;
        pass();
        assertStored("a", kept);
        assertStored("b", lost);
        move("c");
        assertThat(keys()).containsExactly("a", "b", "c");

        tier.bucket.outage = "no route";
        trio.cutPower(List.of(3));
        assertStored("b", lost);
    }

    @ParameterizedTest
    @EnumSource
    void anotherLeaderGoesOnAndAllReplicasLearnTheIds(Dedupe.IdKind kind) {
        start(outTable(kind));
        var all = trio.members;
        cutOff(3);
        List<String> ids = IntStream.range(0, 10_000).mapToObj(i -> "" + (i + i / 2)).toList();
        long first = move(ids.toArray(String[]::new));
        long last = move("77777");
        String name = tier.packs().getLast();
        byte[] file = tier.bucket.files.remove(name);
        recover(3);
        assertThatThrownBy(() -> client.publish("77777"))
                .hasMessageContainingAll(name, "put the file back");
        trio.members = all;
        trio.restart(1, 3);
        trio.restart(2, 3);
        pass();
        trio.lead(1);
        tier.bucket.files.put(name, file);
        pass();
        assertStored("77777", last);
        for (Trio.Node node : trio.up.values()) {
            assertThat(IntStream.range(0, ids.size()))
                    .allMatch(i -> node.partition.ids().offsetOf(ids.get(i)) == first + i);
        }
    }

    @Test
    void aTrimEndsTheWaitForADamagedPack() {
        start(outTable(Dedupe.IdKind.TEXT));
        long kept = move("a");
        cutOff(3);
        move("b");
        String name = tier.packs().getLast();
        long last = move("c");
        tier.bucket.files.remove(name);
        recover(3);
        assertThatThrownBy(() -> client.publish("b")).hasMessageContaining("tier accept-loss");
        trim(last);
        pass();
        assertStored("a", kept);
        assertStored("c", last);
        move("b");
        assertThat(keys()).containsExactly("c", "b");
    }

    @ParameterizedTest
    @EnumSource
    void aRetryIsRecognizedEvenBehindADamagedPack(OffsetKind kind) {
        start(TIERED.withOffsets(kind));
        client.idempotent(0, "a");
        pass();
        cutOff(3);
        move("b");
        String name = tier.packs().getLast();
        long lost = client.idempotent(1, "c");
        pass();
        tier.bucket.files.remove(name);
        recover(3);
        assertThat(client.idempotent(1, "c")).isEqualTo(lost);
        trio.cutPower(List.of(3));
        assertThat(client.idempotent(1, "c")).isEqualTo(lost);
        assertThat(client.idempotent(2, "d")).isGreaterThan(lost);
    }

    @Test
    void aBatchThatThePacksHideIsNoDuplicate() {
        start(outTable(Dedupe.IdKind.TEXT));
        move("a");
        trio.loses = (_, _) -> true;
        assertThatThrownBy(() -> client.idempotent(0, "x"))
                .isInstanceOf(NoSuchElementException.class);
        trio.kill(1);
        cutOff(1);
        trio.lead(2);
        long lost = move("b", "c");
        trio.restart(1, 2);
        recover(1);
        assertStored("b", lost);
        client.idempotent(0, "x");
        assertThat(keys()).containsExactly("a", "b", "c", "x");
    }

    @Test
    void thePacksDecideOnTheIdsOfOpenTransactions() {
        start(outTable(Dedupe.IdKind.TEXT));
        long kept = client.intent(1, "a");
        client.intent(2, "b");
        pass();
        cutOff(3);
        client.decide(1, List.of(kept));
        client.decide(2, List.of());
        move("c");
        recover(3);
        client.decide(1, List.of());
        client.decide(2, List.of());
        assertStored("a", kept);
        move("b");
        assertThat(keys()).containsExactly("a", "c", "b");
    }

    @Test
    void thePacksDecideOnIdsIfOnlyTheMarkersAreLost() {
        start(outTable(Dedupe.IdKind.TEXT));
        long kept = client.intent(1, "a");
        client.intent(2, "b");
        // The upload ends before this batch, so the surviving log reaches beyond the tier.
        client.intent(3, "c");
        pass();
        cutOff(3);
        client.decide(1, List.of(kept));
        client.decide(2, List.of());
        pass();
        recover(3);
        List.of(1, 2, 3).forEach(transaction -> client.decide(transaction, List.of()));
        assertStored("a", kept);
        move("b", "c");
        trio.cutPower(List.of(3));
        assertStored("a", kept);
        assertThat(keys()).containsExactly("a", "b", "c");
    }
}
