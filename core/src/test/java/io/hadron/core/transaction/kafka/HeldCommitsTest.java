package io.hadron.core.transaction.kafka;

import static io.hadron.core.transaction.kafka.ControllerRig.add;
import static io.hadron.core.transaction.kafka.ControllerRig.end;
import static io.hadron.core.transaction.kafka.ControllerRig.init;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.model.ProducerEpoch;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HeldCommitsTest {
    private final ControllerRig rig = new ControllerRig();
    private final ProducerEpoch producer = rig.granted(init(null));

    @BeforeEach
    void open() {
        rig.call(add(producer, 7L));
    }

    @Test
    void aCommitAndItsRepetitionWaitWithoutExpiring() {
        rig.machine.holdCommits(true);
        long first = rig.send(end(producer, true, 2));
        long again = rig.send(end(producer, true, 2));
        rig.pass(ControllerRig.TIMEOUT_MS);
        assertThat(rig.settle()).isEmpty();
        rig.machine.holdCommits(false);
        assertThat(rig.settle()).singleElement().matches(sent -> sent.marker().commit());
        assertThat(rig.answer(first))
                .isInstanceOf(KafkaOutcome.Granted.class)
                .isEqualTo(rig.answer(again));
    }

    @Test
    void anAbortDoesNotWait() {
        rig.machine.holdCommits(true);
        assertThat(rig.call(end(producer, false, 2))).isInstanceOf(KafkaOutcome.Granted.class);
    }

    @Test
    void anInheritedCommitIsAwaitedAndTheCommitBehindItIsHeld() {
        rig.send(end(producer, true, 2));
        rig.commit();
        rig.failOver();
        ProducerEpoch next = new ProducerEpoch(producer.id(), producer.epoch() + 1);
        rig.send(add(next, 7L));
        long parked = rig.send(end(next, true, 2));
        rig.machine.holdCommits(true);
        assertThat(rig.machine.isApplied()).isFalse();
        assertThat(rig.settle()).hasSize(1);
        assertThat(rig.machine.isApplied()).isTrue();
        assertThat(rig.answer(parked)).isNull();
    }
}
