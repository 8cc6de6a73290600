package io.hadron.core.transaction.kafka;

import static io.hadron.core.transaction.kafka.ControllerRig.ID;
import static io.hadron.core.transaction.kafka.ControllerRig.TIMEOUT_MS;
import static io.hadron.core.transaction.kafka.ControllerRig.add;
import static io.hadron.core.transaction.kafka.ControllerRig.end;
import static io.hadron.core.transaction.kafka.ControllerRig.init;
import static io.hadron.core.transaction.kafka.ControllerRig.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.core.model.KafkaMarker;
import io.hadron.core.model.ProducerEpoch;
import io.hadron.core.transaction.kafka.KafkaEffect.SendMarker;
import io.hadron.core.transaction.kafka.KafkaOutcome.Granted;
import io.hadron.core.transaction.kafka.KafkaOutcome.Refused;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KafkaFailOverTest {
    private final ControllerRig rig = new ControllerRig();
    private final ProducerEpoch first = rig.granted(init(null));
    private final ProducerEpoch second = new ProducerEpoch(first.id(), 1);

    /** Returns the number of a transaction of which the next leader finds no row. */
    private long openUnlogged() {
        rig.call(add(first, 7L, 8L));
        rig.call(end(first, true, 2));
        long number = ((Granted) rig.call(join(second, 7, true))).number();
        rig.failOver();
        rig.settle();
        assertThat(rig.machine.unfinished()).isEmpty();
        return number;
    }

    private static SendMarker marker(ProducerEpoch producer, long number, boolean commit) {
        return new SendMarker(7, new KafkaMarker(producer, number, commit));
    }

    @Test
    void aCommitReachesPartitionsThatJoinedWithoutARow() {
        long number = openUnlogged();
        rig.call(join(second, 9, true));
        rig.send(end(second, true, 2));
        assertThat(rig.settle()).contains(marker(second, number, true));
    }

    @Test
    void aNewInstanceAbortsATransactionWithoutARow() {
        long number = openUnlogged();
        rig.send(init(null));
        assertThat(rig.settle()).contains(marker(second, number, false));
    }

    @Test
    void aReportStartsTheTimeoutOfATransactionWithoutARow() {
        long number = openUnlogged();
        rig.machine.held(7, first, 1, 1);
        assertThat(rig.machine.unfinished()).as("after a late report").isEmpty();
        rig.machine.held(7, second, 3, 1);
        rig.pass(TIMEOUT_MS);
        assertThat(rig.settle()).contains(marker(second, number, false));
    }

    @Test
    void reportsCountTheRecordsOfOneTransaction() {
        openUnlogged();
        rig.machine.held(7, second, 3, 2);
        rig.machine.held(7, second, 3, 5);
        rig.machine.held(8, second, 3, 1);
        rig.machine.held(8, first, 1, 100);
        assertThat(rig.machine.unfinished()).map(rig.machine::records).containsExactly(6L);
        rig.call(add(rig.granted(end(second, true, 2)), 7L));
        assertThat(rig.machine.unfinished()).map(rig.machine::records).containsExactly(0L);
    }

    @Test
    void anOutcomeWithoutAMajorityIsStuckAfterAMinute() {
        rig.call(add(first, 7L));
        rig.send(end(first, true, 2));
        for (int ms = 0; ms <= 60_000; ms += KafkaMachine.TICK_MS) {
            assertThat(rig.machine.stuck()).isZero();
            rig.pass(KafkaMachine.TICK_MS);
        }
        assertThat(rig.machine.stuck()).isOne();
    }

    @Test
    void anIdExpiresOnlyAfterItsPossibleTransaction() {
        long number = openUnlogged();
        rig.pass(IdExpiry.EXPIRY_MS);
        assertThat(rig.settle()).contains(marker(second, number, false));
        rig.pass(1);
        assertThat(rig.machine.idCount()).isZero();
    }

    @Test
    void anOpenRowGainsItsExpectedPartitions() {
        rig.call(add(first, 7L, 8L));
        rig.call(end(first, true, 1));
        rig.call(add(first, 8L));
        long number = ((Granted) rig.call(add(first, 7L))).number();
        rig.failOver();
        assertThat(rig.call(join(first, 7, false))).isEqualTo(new Granted(first, number));
    }

    @ParameterizedTest
    @CsvSource({"0, 20000", "-86400000, 60000"})
    void theTimeoutGoesOnAndASlowClockAtMostRestartsIt(long skewMs, long leftMs) {
        rig.call(add(first, 7L));
        rig.pass(40_000);
        rig.wallAheadMs = skewMs;
        rig.failOver();
        rig.pass(leftMs - 1);
        assertThat(rig.settle()).isEmpty();
        rig.pass(1);
        assertThat(rig.settle()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anOperatorEndsLeftovers(boolean rowLost) {
        if (rowLost) {
            rig.loseAllRows();
        }
        rig.machine.held(7, second, 3, 1);
        assertThat(rig.machine.abort(first.id())).as("after one report").isFalse();
        rig.pass(Leftovers.PROOF_MS);
        rig.machine.held(7, second, 3, 1);
        assertThat(rig.settle()).isEmpty();
        assertThat(rig.machine.abort(first.id())).isTrue();
        assertThat(rig.markers).isEmpty();
        assertThat(rig.settle())
                .containsExactly(
                        marker(
                                new ProducerEpoch(first.id(), Short.MAX_VALUE),
                                Long.MAX_VALUE,
                                false));
        assertThat(rig.machine.leftovers().all()).isEmpty();
        assertThat(rig.granted(init(null)).id()).isNotEqualTo(first.id());
    }

    @Test
    void aProducerIdWhoseEpochsWereLostIsGivenUp() {
        KafkaMarker seen = new KafkaMarker(new ProducerEpoch(first.id(), 40), 1, true);
        var join = new KafkaRequest.Join(ID, first, new PartitionSet(List.of(7L), 5), true, seen);
        assertThat(rig.call(join)).isEqualTo(Refused.FENCED);
        assertThat(rig.granted(end(first, false, 2)).id()).isNotEqualTo(first.id());
    }

    @Test
    void theBytesOfARowAreFixed() {
        var producer = new ProducerEpoch(2, 3);
        var next =
                new ProducerRow.Next(
                        7, 0, PartitionSet.EMPTY, new PartitionSet(List.of(9L, 8L), 10));
        var last =
                new ProducerRow.Last(
                        new KafkaMarker(producer, 6, true),
                        false,
                        1,
                        new PartitionSet(List.of(8L), 10));
        var row = new ProducerRow(1, "a", new ProducerEpoch(2, 4), producer, 5, 2, next, last);
        byte[] bytes = RowCodec.encode(new RowChanges(List.of(row), List.of(11L)));
        assertThat(HexFormat.of().formatHex(bytes))
                .isEqualTo(
                        "010101016102040102030504"
                                + "070000000208090a"
                                + "0102030601000201080a"
                                + "010b");
        for (int length = 0; length < bytes.length; length++) {
            ByteBuffer cut = ByteBuffer.wrap(bytes, 0, length);
            assertThatThrownBy(() -> RowCodec.decode(cut))
                    .isInstanceOf(IllegalArgumentException.class);
        }
    }
}
