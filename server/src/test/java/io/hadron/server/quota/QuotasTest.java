package io.hadron.server.quota;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.control.session.HeapPayload;
import io.hadron.control.session.Reply;
import io.hadron.core.model.RoleSpec.Quota;
import io.hadron.proto.wire.QuotaNews;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The rules of quotas, on a clock that the test moves. */
class QuotasTest {
    private static final Quota QUOTA = new Quota(1_000, 1_000, 2);

    private long nowMs;
    private final List<Runnable> timer = new ArrayList<>();
    private final List<String> events = new ArrayList<>();
    private final List<String> log = new ArrayList<>();
    private final Quotas quotas = new Quotas(() -> nowMs * 1_000_000, timer::add, log::add);

    private void pass(long ms) {
        for (long end = nowMs + ms; nowMs < end; ) {
            nowMs += 10;
            if (!timer.isEmpty()) {
                timer.removeFirst().run();
            }
        }
    }

    private ConnectionQuota connect(String caller, Quota quota) {
        ConnectionQuota connection = new ConnectionQuota(quotas);
        connection.apply(caller, quota);
        return connection;
    }

    private ConnectionQuota connect() {
        return connect("token:ci", QUOTA);
    }

    private Runnable note(String name) {
        return () -> events.add(name + "@" + nowMs);
    }

    private void publish(ConnectionQuota connection, String name, long bytes) {
        connection.publish(bytes, Reply.<String>of(_ -> note(name).run(), _ -> {})).answer(name);
    }

    @Test
    void aCallerWithoutAQuotaCostsNothing() {
        ConnectionQuota free = connect("token:free", Quota.NONE);
        Reply<String> reply = Reply.of(_ -> {}, _ -> {});
        assertThat(free.publish(1 << 30, reply)).isSameAs(reply);
        assertThat(new Gate(free, () -> true, true).allowance(() -> {})).isEqualTo(Long.MAX_VALUE);
        assertThat(quotas.callers()).isZero();
        assertThat(timer).isEmpty();
    }

    @Test
    void theLargestStatedValueApplies() {
        assertThat(Quotas.largest(Stream.of(QUOTA, Quota.NONE, new Quota(5_000, 0, 1))))
                .isEqualTo(new Quota(5_000, 1_000, 2));
    }

    @Test
    void connectionsOfOneCallerShareItsRateAndOneSecondOfSavings() {
        ConnectionQuota first = connect();
        pass(10_000);
        publish(first, "a", 1_000);
        publish(connect(), "b", 500);
        publish(first, "c", 500);
        publish(connect("token:other", QUOTA), "other", 1_000);
        pass(3_000);
        assertThat(events).containsExactly("a@10000", "other@10000", "b@10500", "c@11000");
        assertThat(timer).isEmpty();
    }

    @Test
    void aLargeRecordIsAnsweredInTimeAndPaidForLater() {
        ConnectionQuota sender = connect();
        publish(sender, "large", 61_000);
        assertThat(sender.mustPause(note("read"))).isTrue();
        assertThat(connect().mustPause(note("spared"))).isFalse();
        pass(60_000);
        assertThat(events).containsExactly("large@5000", "read@55000");
        assertThat(log)
                .satisfiesExactly(
                        line -> assertThat(line).contains("token:ci", "can time out"),
                        line -> assertThat(line).contains("token:ci is slowed down"));
    }

    @Test
    void theClientIsToldToHoldBeforeItsSocketWaits() {
        ConnectionQuota sender = connect();
        List<QuotaNews> news = new ArrayList<>();
        sender.onNews(news::add);
        publish(sender, "a", 6_000);
        assertThat(sender.mustPause(() -> {})).isFalse();
        pass(7_000);
        assertThat(news.getFirst().getHold()).isTrue();
        assertThat(news.getFirst().getPublishCause())
                .contains("token:ci", "publish quota of 1000B");
        assertThat(news)
                .hasSizeBetween(10, 20)
                .endsWith(QuotaNews.newBuilder().setPublishRate(1_000).build());
    }

    @Test
    void aNewConnectionInheritsTheDebt() {
        ConnectionQuota first = connect();
        publish(first, "gone", 11_000);
        first.close();
        pass(1_000);
        ConnectionQuota second = connect();
        assertThat(second.mustPause(note("read"))).isTrue();
        pass(5_000);
        assertThat(events).contains("read@5000");

        second.close();
        pass(4_990);
        assertThat(quotas.callers()).isOne();
        pass(1_000);
        assertThat(quotas.callers()).isZero();
        assertThat(timer).isEmpty();
    }

    @Test
    void aChangedQuotaAppliesToWaitingWork() {
        ConnectionQuota sender = connect();
        publish(sender, "raised", 5_000);
        sender.apply("token:ci", new Quota(4_000, 1_000, 0));
        pass(1_000);
        publish(sender, "removed", 1 << 30);
        Gate gate = new Gate(sender, () -> true, false);
        gate.charge(1 << 30);
        assertThat(gate.allowance(note("push"))).isZero();
        sender.apply("token:ci", Quota.NONE);
        pass(1_000);
        assertThat(events).containsExactlyInAnyOrder("raised@1000", "removed@1010", "push@1010");
        assertThat(quotas.callers()).isZero();
    }

    @Test
    void channelsTakeTurns() {
        ConnectionQuota reader = connect();
        long[] sent = new long[3];
        for (int i = 0; i < sent.length; i++) {
            pump(new Gate(reader, () -> true, false), sent, i);
        }
        pass(30_000);
        assertThat(sent).containsExactly(11_500, 10_000, 10_000);
    }

    private static void pump(Gate gate, long[] sent, int channel) {
        while (gate.allowance(() -> pump(gate, sent, channel)) > 0) {
            gate.charge(500);
            sent[channel] += 500;
        }
    }

    @Test
    void unpaidResultsHoldBackTasksButNotDeliveries() {
        ConnectionQuota worker = connect();
        worker.outputs(2_000);
        worker.outputs(1_000);
        assertThat(new Gate(worker, () -> true, true).allowance(note("task"))).isZero();
        assertThat(new Gate(worker, () -> true, false).allowance(() -> {})).isPositive();
        pass(1_990);
        assertThat(events).isEmpty();
        pass(20);
        assertThat(events).hasSize(1);
    }

    @Test
    void topicMessagesWaitInOrderAndEndWithTheirChannel() {
        ConnectionQuota listener = connect();
        AtomicBoolean open = new AtomicBoolean(true);
        HeldMessages held = new HeldMessages(listener, new Gate(listener, open::get, false));
        for (String name : List.of("a", "b", "c")) {
            held.add(List.of(new HeapPayload(ByteBuffer.allocate(9_000))), note(name));
        }
        assertThat(listener.backlogBytes()).isGreaterThan(26_000);
        pass(8_000);
        open.set(false);
        pass(1_000);
        assertThat(events).containsExactly("a@0", "b@8000");
        assertThat(listener.heldBytes).hasValue(0);
    }

    @Test
    void aClosedConnectionFreesItsPlace() {
        ConnectionQuota first = connect();
        assertThat(connect().excess()).isNull();
        ConnectionQuota third = connect();
        assertThat(third.excess()).contains("quota of 2 connections");
        third.close();
        first.close();
        first.close();
        assertThat(connect().excess()).isNull();
        assertThat(connect().excess()).isNotNull();
    }
}
