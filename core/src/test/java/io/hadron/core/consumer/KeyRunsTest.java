package io.hadron.core.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.consumer.model.ConsumerInput;
import io.hadron.core.consumer.model.DeliveryPlan;
import io.hadron.core.consumer.model.MemberStatus;
import io.hadron.core.consumer.model.OffsetRanges;
import io.hadron.core.consumer.model.SettleItem;
import io.hadron.core.model.OnFailure;
import org.junit.jupiter.api.Test;

/** Members that get several messages of one key. */
class KeyRunsTest extends ScreeningDriver {

    private void startWithRuns(int credit) {
        log(machine.lead(++term, 0, 0, now));
        machine.countsTakes(true);
        configure(OnFailure.HOLD, 100, 100);
        step(new ConsumerInput.MemberJoined(GROUP, MEMBER, credit, true, true));
    }

    @Test
    void aRunGrowsOnlyAtItsMember() {
        startWithRuns(3);
        publish("aaaa");
        assertThat(push()).containsExactly(0L, 1L, 2L);
        step(new ConsumerInput.MemberJoined(GROUP, 2, 100, true, true));
        publish("ab");
        assertThat(push()).containsExactly(0L, 1L, 2L, 5L);
        step(new ConsumerInput.CreditGranted(GROUP, MEMBER, 5));
        assertThat(push()).hasSize(6);
        assertThat(machine.status(GROUP).members())
                .containsExactly(new MemberStatus(MEMBER, 3, 5), new MemberStatus(2, 99, 1));
        assertThat(machine.status(GROUP).counters().redelivered()).isZero();
    }

    @Test
    void aNackEndsTheRunAndItsMessageComesAlone() {
        startWithRuns(100);
        publish("aaa");
        push();
        nack(0);
        publish("a");
        assertThat(push()).containsExactly(1L, 2L);
        nack(1);
        nack(2);
        after(1_000);
        assertThat(push()).containsExactly(0L);
        ack(0);
        assertThat(push()).containsExactly(1L, 2L, 3L);
    }

    @Test
    void aPlanDoesNotOutliveItsRun() {
        startWithRuns(1);
        publish("aa");
        push();
        step(new ConsumerInput.CreditGranted(GROUP, MEMBER, 5));
        DeliveryPlan plan = machine.plan(10, now);
        nack(0);
        assertThat(log(machine.deliver(plan, plan.ranges(), 2, now)).effects()).isEmpty();
    }

    @Test
    void aPulledRunGrowsOnlyAfterItsTake() {
        startWithRuns(0);
        publish("aaa");
        step(new ConsumerInput.Demanded(GROUP, MEMBER, 2));
        push();
        step(new ConsumerInput.Demanded(GROUP, MEMBER, 2));
        assertThat(push()).containsExactly(0L, 1L);
        settle(SettleItem.take(out.get(0L), OffsetRanges.of(0, 2), true));
        assertThat(push()).containsExactly(0L, 1L, 2L);
    }

    @Test
    void anOrdinaryMemberGetsTheRunOfALostLeaderOneByOne() {
        startWithRuns(100);
        publish("aaa");
        push();
        restart();
        assertThat(push()).containsExactly(0L);
        ack(0);
        assertThat(push()).containsExactly(1L);
    }

    @Test
    void anOrdinaryMemberGetsTheRunOfALostMemberOneByOne() {
        startWithRuns(100);
        publish("aaa");
        push();
        out.clear();
        step(new ConsumerInput.MemberLeft(GROUP, MEMBER, true));
        step(new ConsumerInput.MemberJoined(GROUP, 2, 100));
        assertThat(push()).containsExactly(0L);
    }

    @Test
    void aRunStopsBeforeAnOpenTransaction() {
        startWithRuns(100);
        undecided.add(1L);
        publish("aaa");
        assertThat(push()).containsExactly(0L);
        step(new ConsumerInput.RecordsDecided(OffsetRanges.single(1), true));
        assertThat(push()).containsExactly(0L, 1L, 2L);
    }
}
