package io.hadron.core.transaction.kafka;

import static io.hadron.core.transaction.kafka.ControllerRig.ID;
import static io.hadron.core.transaction.kafka.ControllerRig.TIMEOUT_MS;
import static io.hadron.core.transaction.kafka.ControllerRig.add;
import static io.hadron.core.transaction.kafka.ControllerRig.end;
import static io.hadron.core.transaction.kafka.ControllerRig.init;
import static io.hadron.core.transaction.kafka.ControllerRig.join;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.model.KafkaMarker;
import io.hadron.core.model.ProducerEpoch;
import io.hadron.core.transaction.kafka.KafkaEffect.SendMarker;
import io.hadron.core.transaction.kafka.KafkaOutcome.Granted;
import io.hadron.core.transaction.kafka.KafkaOutcome.Refused;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KafkaMachineTest {
    private final ControllerRig rig = new ControllerRig();
    private final ProducerEpoch first = rig.granted(init(null));
    private final ProducerEpoch second = new ProducerEpoch(first.id(), 1);

    @Test
    void markersFollowTheCommitAndTheAnswerFollowsTheMarkers() {
        rig.call(add(first, 7L, 8L));
        long call = rig.send(end(first, true, 2));
        assertThat(rig.markers).isEmpty();
        rig.commit();
        assertThat(rig.markers).extracting(SendMarker::group).containsExactly(7L, 8L);
        KafkaMarker marker = rig.markers.getFirst().marker();
        rig.machine.confirmed(7, marker);
        rig.machine.confirmed(8, new KafkaMarker(first, marker.number() - 1, true));
        assertThat(rig.answer(call)).isNull();
        rig.machine.confirmed(8, marker);
        assertThat(rig.answer(call)).isEqualTo(new Granted(second, marker.number() + 1));
    }

    @Test
    void anEarlyConfirmationDoesNotAnswerBeforeTheCommit() {
        long number = ((Granted) rig.call(add(first, 7L))).number();
        long call = rig.send(end(first, true, 2));
        rig.machine.confirmed(7, new KafkaMarker(first, number, true));
        rig.pass(10 * Lifecycle.PATIENCE_MS);
        assertThat(rig.answer(call)).isNull();
        assertThat(rig.settle()).isEmpty();
        assertThat(rig.answer(call)).isInstanceOf(Granted.class);
    }

    @Test
    void aSilentPartitionDelaysAnswersByASecond() {
        rig.call(add(first, 7L));
        long ended = rig.send(end(first, true, 2));
        rig.commit();
        long refused = rig.send(add(second, 7L));
        rig.pass(Lifecycle.PATIENCE_MS);
        assertThat(rig.answer(ended)).isInstanceOf(Granted.class);
        assertThat(rig.answer(refused)).isEqualTo(Refused.BUSY);
        long waiting = rig.send(add(second, 7L));
        rig.pass(1);
        assertThat(rig.settle()).as("the marker and its repetition").hasSize(2);
        assertThat(rig.answer(waiting)).isInstanceOf(Granted.class);
    }

    @ParameterizedTest
    @CsvSource({"1, 2", "2, 1"})
    void aTransactionOnKnownPartitionsLogsFewRows(int version, int rows) {
        rig.call(add(first, 7L, 8L, 9L));
        ProducerEpoch next = rig.granted(end(first, true, version));
        rig.logged.clear();
        rig.call(add(next, 7L));
        assertThat(rig.answer(rig.send(join(next, 7, false)))).isInstanceOf(Granted.class);
        assertThat(rig.answer(rig.send(join(next, 8, true)))).isInstanceOf(Granted.class);
        rig.send(end(next, true, version));
        assertThat(rig.settle()).extracting(SendMarker::group).containsExactly(7L, 8L);
        assertThat(rig.logged).hasSize(rows);
    }

    @Test
    void newPartitionsAndRefusalsWaitForTheLog() {
        List<Long> calls =
                Stream.of(
                                join(first, 7, true),
                                join(first, 7, false),
                                join(first, 8, false),
                                add(second, 7L),
                                add(new ProducerEpoch(1, 0), 7L))
                        .map(rig::send)
                        .toList();
        assertThat(calls).map(rig::answer).containsOnlyNulls();
        rig.commit();
        assertThat(calls)
                .map(rig::answer)
                .doesNotContainNull()
                .endsWith(Refused.WRONG_STATE, Refused.FENCED, Refused.UNKNOWN_PRODUCER);
    }

    @Test
    void aNewInstanceAbortsAndFences() {
        rig.call(add(first, 7L));
        long call = rig.send(init(null));
        rig.commit();
        assertThat(rig.answer(call)).isNull();
        assertThat(rig.settle()).extracting(sent -> sent.marker().commit()).containsExactly(false);
        assertThat(rig.answer(call)).isInstanceOf(Granted.class);
        assertThat(
                        List.of(
                                init(first),
                                add(first, 7L),
                                join(first, 7, true),
                                end(first, true, 1),
                                end(first, false, 2)))
                .map(rig::call)
                .containsOnly(Refused.FENCED);
    }

    @Test
    void aRequestThatNamedItsEpochMayBeRepeated() {
        rig.call(add(first, 7L));
        assertThat(rig.granted(init(first))).isEqualTo(second);
        rig.call(add(second, 7L));
        assertThat(rig.granted(init(first))).isEqualTo(second);
        assertThat(rig.machine.unfinished()).hasSize(1);
        rig.call(init(second));
        assertThat(rig.call(init(first))).isEqualTo(Refused.FENCED);
    }

    @ParameterizedTest
    @CsvSource({"1, true", "1, false", "2, true", "2, false"})
    void aRepeatedEndGetsItsFirstAnswer(int version, boolean commit) {
        rig.call(add(first, 7L));
        KafkaOutcome answer = rig.call(end(first, commit, version));
        rig.failOver();
        assertThat(rig.call(end(first, commit, version))).isEqualTo(answer);
        assertThat(rig.call(end(first, !commit, version))).isEqualTo(Refused.WRONG_STATE);
    }

    @Test
    void aLateEndOfVersionTwoLeavesTheNextTransactionOpen() {
        rig.call(end(first, true, 2));
        rig.call(add(second, 7L));
        assertThat(rig.granted(end(first, true, 2))).isEqualTo(second);
        assertThat(rig.machine.unfinished()).singleElement().matches(ProducerRow::isOpen);
    }

    @Test
    void aTimeoutAbortsAndTheOwnerMayGoOn() {
        rig.call(add(first, 7L));
        rig.pass(TIMEOUT_MS - 1);
        rig.call(add(first, 8L));
        rig.pass(1);
        assertThat(rig.settle())
                .extracting(sent -> sent.marker().commit())
                .containsExactly(false, false);
        assertThat(rig.call(end(first, true, 2))).isEqualTo(Refused.FENCED);
        assertThat(rig.call(end(first, false, 1))).isEqualTo(Refused.FENCED);
        assertThat(rig.granted(end(first, false, 2))).isEqualTo(second);
        assertThat(rig.granted(init(first))).isEqualTo(second);
    }

    @Test
    void theLastEpochLeadsToANewProducerId() {
        for (int epoch = 0; epoch < Slots.LAST_EPOCH; epoch++) {
            rig.send(init(null));
        }
        ProducerEpoch last = new ProducerEpoch(first.id(), 32_766);
        rig.call(add(last, 7L));
        rig.send(end(last, true, 2));
        rig.commit();
        rig.failOver();
        assertThat(rig.settle()).extracting(sent -> sent.marker().producer()).containsExactly(last);
        ProducerEpoch next = rig.granted(end(last, true, 2));
        assertThat(next).isEqualTo(new ProducerEpoch(first.id() + 1, 0));
        assertThat(rig.call(add(last, 7L))).isEqualTo(Refused.FENCED);
        assertThat(rig.call(add(next, 7L))).isInstanceOf(Granted.class);
    }

    @Test
    void onlyNewerMetadataProvesAPartitionDeleted() {
        rig.call(add(first, 7L));
        rig.deleted.add(7L);
        rig.metadataVersion = 4;
        rig.send(end(first, true, 2));
        rig.commit();
        for (int tick = 0; tick < 700; tick++) {
            rig.pass(KafkaMachine.TICK_MS);
        }
        assertThat(rig.machine.stuck()).isOne();
        rig.metadataVersion = 6;
        for (int tick = 0; tick < 10; tick++) {
            rig.pass(KafkaMachine.TICK_MS);
        }
        assertThat(rig.machine.unfinished()).isEmpty();
    }

    @Test
    void anOperatorCannotAbortACommit() {
        rig.call(add(first, 7L));
        rig.send(end(first, true, 1));
        assertThat(rig.machine.abort(first.id())).isFalse();
        assertThat(rig.settle()).extracting(sent -> sent.marker().commit()).containsExactly(true);
    }

    @Test
    void anIdleIdExpiresAndItsProducerIdNeverReturns() {
        rig.pass(IdExpiry.EXPIRY_MS - 1);
        assertThat(rig.machine.idCount()).isOne();
        rig.pass(1);
        rig.commit();
        rig.failOver();
        assertThat(rig.call(add(first, 7L))).isEqualTo(Refused.UNKNOWN_PRODUCER);
        ProducerEpoch next = rig.granted(init(first));
        assertThat(next.id()).isGreaterThan(first.id());
        assertThat(rig.granted(init(first))).isEqualTo(next);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFullControllerEvictsOnlyIdsThatWereIdleForAnHour(boolean heapFull) {
        rig.heapFull = heapFull;
        rig.call(add(rig.granted(new KafkaRequest.Init(ID, Integer.MAX_VALUE, null)), 7L));
        for (int i = 1; i < (heapFull ? IdExpiry.LEAST_IDS : IdExpiry.MOST_IDS); i++) {
            rig.send(new KafkaRequest.Init("id-" + i, 1, null));
        }
        KafkaRequest another = new KafkaRequest.Init("another", 1, null);
        assertThat(rig.call(another)).isEqualTo(Refused.FULL);
        rig.pass(IdExpiry.EVICTION_MS);
        assertThat(rig.call(another)).isInstanceOf(Granted.class);
        assertThat(rig.machine.row("id-1")).isNull();
        assertThat(rig.machine.row(ID)).as("the id with an open transaction").isNotNull();
    }
}
