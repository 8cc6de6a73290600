package io.hadron.bench.jmh;

import io.hadron.core.consumer.ConsumerMachine;
import io.hadron.core.consumer.model.ConsumerEffect;
import io.hadron.core.consumer.model.ConsumerInput;
import io.hadron.core.consumer.model.ConsumerStep;
import io.hadron.core.consumer.model.DeliveryPlan;
import io.hadron.core.consumer.model.DeliveryToken;
import io.hadron.core.consumer.model.GroupSettings;
import io.hadron.core.consumer.model.OffsetRanges;
import io.hadron.core.consumer.model.SettleItem;
import io.hadron.core.model.Backoff;
import io.hadron.core.model.ObjectId;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Measures the state machine of consumer groups: delivers 500 messages to a member, settles them,
 * and encodes the resulting log entries. Scores are messages per second.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.Throughput)
@OutputTimeUnit(TimeUnit.SECONDS)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(1)
public class ConsumerBenchmark {
    private static final int MESSAGES = 500;
    private static final long MEMBER = 1;
    private static final ObjectId GROUP = new ObjectId(7);

    private ConsumerMachine machine = ConsumerMachine.create();
    private long end;
    private long bytes;

    @Setup
    public void lead() {
        machine = ConsumerMachine.create();
        end = 0;
        keep(machine.lead(1, 0, 0, now()));
        GroupSettings settings =
                new GroupSettings(
                        GroupSettings.COUNT_LIMIT,
                        0,
                        Backoff.DEFAULT,
                        null,
                        0,
                        GroupSettings.DEFAULT_MAX_OUTSTANDING);
        keep(machine.step(new ConsumerInput.GroupConfigured(GROUP, 1, settings, 0), now()));
        keep(machine.step(new ConsumerInput.MemberJoined(GROUP, MEMBER, 0), now()));
    }

    /** Acks all messages at once. */
    @Benchmark
    @OperationsPerInvocation(MESSAGES)
    public long ackBatch() {
        DeliveryToken token = deliver();
        settle(List.of(SettleItem.ack(token, OffsetRanges.of(end - MESSAGES, end))));
        return bytes;
    }

    /** Acks each message separately, but in one call, like clients do. */
    @Benchmark
    @OperationsPerInvocation(MESSAGES)
    public long ackEach() {
        DeliveryToken token = deliver();
        List<SettleItem> items = new ArrayList<>(MESSAGES);
        for (long offset = end - MESSAGES; offset < end; offset++) {
            items.add(SettleItem.ack(token, OffsetRanges.single(offset)));
        }
        settle(items);
        return bytes;
    }

    /**
     * Acks every second message first, then the others, so that the unacknowledged offsets are
     * scattered.
     */
    @Benchmark
    @OperationsPerInvocation(MESSAGES)
    public long ackScattered() {
        DeliveryToken token = deliver();
        for (int start = 0; start < 2; start++) {
            OffsetRanges.Builder some = OffsetRanges.builder();
            for (long offset = end - MESSAGES + start; offset < end; offset += 2) {
                some.add(offset, offset + 1);
            }
            settle(List.of(SettleItem.ack(token, some.build())));
        }
        return bytes;
    }

    private DeliveryToken deliver() {
        end += MESSAGES;
        keep(machine.step(new ConsumerInput.LogAdvanced(end), now()));
        keep(machine.step(new ConsumerInput.CreditGranted(GROUP, MEMBER, MESSAGES), now()));
        DeliveryPlan plan = machine.plan(MESSAGES, now());
        if (plan == null || plan.ranges().count() != MESSAGES) {
            throw new IllegalStateException("the plan does not contain all messages: " + plan);
        }
        ConsumerStep step = machine.deliver(plan, plan.ranges(), end, now());
        keep(step);
        for (ConsumerEffect effect : step.effects()) {
            if (effect instanceof ConsumerEffect.Deliver delivery) {
                return delivery.token();
            }
        }
        throw new IllegalStateException("no delivery was created");
    }

    private void settle(List<SettleItem> items) {
        keep(machine.step(new ConsumerInput.Settle(GROUP, MEMBER, items), now()));
    }

    private void keep(ConsumerStep step) {
        if (!step.entries().isEmpty()) {
            bytes += machine.encode(step.entries()).length;
        }
    }

    private static long now() {
        return System.currentTimeMillis();
    }
}
