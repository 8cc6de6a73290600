package io.hadron.core.consumer;

import static io.hadron.core.consumer.ConsumerRig.GROUP;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.consumer.model.ConsumerEffect;
import io.hadron.core.consumer.model.ConsumerEntry;
import io.hadron.core.consumer.model.ConsumerInput;
import io.hadron.core.consumer.model.ConsumerStep;
import io.hadron.core.consumer.model.DeliveryToken;
import io.hadron.core.consumer.model.OffsetFate;
import io.hadron.core.consumer.model.OffsetRanges;
import io.hadron.core.consumer.model.SettleItem;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Members that say which messages their application takes: only these are attempts. */
class TakenMessagesTest {

    private final ConsumerRig rig = new ConsumerRig(ConsumerRig.withLetters());

    @Test
    void whatNoApplicationTookIsNoAttempt() {
        rig.records(5);
        for (int member = 1; member <= 20; member++) {
            rig.joinReporting(member, 100).push().lost(member);
        }
        rig.said();
        rig.joinReporting(99, 100).push();
        assertThat(rig.said()).containsExactly("to 99: 0-4");
    }

    @Test
    void aMessageThatKillsItsConsumersIsGivenUp() {
        rig.records(5);
        for (int member = 1; member <= 3; member++) {
            rig.joinReporting(member, 100).push().take(member, 2, 3).lost(member);
        }
        assertThat(rig.said())
                .contains("dead letter 0/0 to 99: 2 EXHAUSTED after 3")
                .containsOnlyOnce("dead letter 0/0 to 99: 2 EXHAUSTED after 3");
        rig.joinReporting(9, 100).push();
        assertThat(rig.said()).containsExactly("to 9: 0-1 3-4");
    }

    @Test
    void anySettlementSaysThatItWasTaken() {
        rig.records(3).joinReporting(1, 100).push().nack(1, 0, 5).reject(1, 1, "no").said();
        assertThat(rig.fate(0))
                .isInstanceOfSatisfying(
                        OffsetFate.Waiting.class, f -> assertThat(f.attempts()).isEqualTo(1));
        assertThat(rig.fate(1))
                .isInstanceOfSatisfying(
                        OffsetFate.DeadLettering.class, f -> assertThat(f.attempts()).isEqualTo(1));
    }

    @Test
    void theTimeToSettleStartsWhenItIsTaken() {
        rig.configure(ConsumerRig.withTimeout(1_000), 0).records(3).joinReporting(1, 100).push();
        rig.after(900).take(1, 0, 1).after(900).take(1, 1, 2).said();
        rig.after(99);
        assertThat(rig.status().progress().inFlight()).isEqualTo(3);
        rig.after(1);
        assertThat(rig.status().progress().inFlight()).isEqualTo(2);
        assertThat(rig.fate(0)).isInstanceOf(OffsetFate.Waiting.class);
    }

    @Test
    void aMemberThatHangsLosesItsBufferWithoutAnAttempt() {
        rig.configure(ConsumerRig.withTimeout(1_000), 0).records(3).joinReporting(1, 100).push();
        rig.take(1, 0, 1).after(1_000).joinReporting(2, 100).said();
        rig.push();
        assertThat(rig.said()).containsExactly("to 2: 0 (attempt 2) 1-2");
    }

    @Test
    void onlyFreshMessagesNeedNoConfirmedTake() {
        rig.records(200).joinReporting(1, 4).push();
        assertThat(rig.lastDeliver().again()).isFalse();
        assertThat(rig.lastDeliver().early()).isTrue();
        rig.lost(1).joinReporting(2, 4).push();
        assertThat(rig.lastDeliver().again()).isTrue();
        // A leader before this one may have handed out more than its log says.
        rig.restart().joinReporting(3, 4).push();
        rig.joinReporting(4, 1).push();
        assertThat(rig.lastDeliver().ranges().getFirst().from()).isEqualTo(4);
        assertThat(rig.lastDeliver().again()).isTrue();
        rig.joinReporting(5, 1_000).push().ack(5, 5, 100).push();
        assertThat(rig.lastDeliver().again()).isTrue();
        rig.ack(5, 100, 195).push();
        assertThat(rig.lastDeliver().again()).isFalse();
    }

    @Test
    void inStrictOrderNothingIsPushedEarly() {
        rig.configure(ConsumerRig.strict(), 0).records(3).joinReporting(1, 100).push();
        assertThat(rig.lastDeliver().early()).isFalse();
    }

    @Test
    void olderReplicasCountHandOuts() {
        rig.countsTakes(false).records(2).joinReporting(1, 100).push().take(1, 0, 1);
        assertThat(rig.lastDeliver().early()).isFalse();
        assertThat(rig.entries()).noneMatch(e -> e instanceof ConsumerEntry.Buffered);
        assertThat(rig.entries())
                .noneMatch(e ->
                        e instanceof ConsumerEntry.Settled s
                                && s.items().getFirst().kind() == ConsumerEntry.SettledKind.TAKEN);
        rig.lost(1).joinReporting(2, 100).said();
        rig.push();
        assertThat(rig.said()).containsExactly("to 2: 0-1 (attempt 2)");
    }

    @Test
    void snapshotsOfTheFirstVersionAreWrittenWhileTheyCanBe() {
        rig.records(9).join(1, 3).push().nack(1, 1, 400);
        assertThat(rig.machine().peekSnapshot()[0]).isEqualTo((byte) 1);
        rig.joinReporting(2, 3).push().take(2, 4, 5).joinReporting(3, 2).push().lost(3);
        byte[] live = rig.machine().peekSnapshot();
        assertThat(live[0]).isEqualTo((byte) 2);
        assertThat(ConsumerMachine.restore(ByteBuffer.wrap(live)).peekSnapshot()).isEqualTo(live);
        rig.restartFromSnapshot().said();
        rig.join(4, 100).push();
        assertThat(rig.said())
                .containsExactly(
                        "to 4: 0 (attempt 2) 2 (attempt 2) 3 4 (attempt 2) 5-7", "to 4: 8");
    }

    @Test
    void aReportThatNobodyWaitsForNeedsNoWrite() {
        rig.records(2).joinReporting(1, 100).push();
        ConsumerStep step =
                rig.machine()
                        .step(
                                new ConsumerInput.Settle(
                                        GROUP,
                                        1,
                                        List.of(
                                                SettleItem.take(
                                                        rig.token(),
                                                        OffsetRanges.of(0, 1),
                                                        false))),
                                rig.nowMs());
        assertThat(step.effects()).isNotEmpty().allMatch(ConsumerEffect::isEarly);
        assertThat(step.entries()).hasSize(1);
    }

    @Test
    void aNumberThatLeftNoTraceIsUsedAgainUnderAnotherToken() {
        rig.records(5).joinReporting(1, 5).push();
        DeliveryToken lost = rig.token();
        rig.restartWithoutTheLastRecord().joinReporting(1, 5).push();
        assertThat(rig.token().number()).isEqualTo(lost.number());
        assertThat(rig.token()).isNotEqualTo(lost);
        assertThat(rig.lastDeliver().again()).isTrue();
        rig.said();
        rig.settle(1, SettleItem.ack(lost, OffsetRanges.of(0, 5)));
        assertThat(rig.said()).containsExactly("settled 0, stale 0-4");
        assertThat(rig.status().progress().inFlight()).isEqualTo(5);
    }
}
