package io.hadron.core.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.consumer.model.ConsumerEffect;
import io.hadron.core.consumer.model.ConsumerInput;
import io.hadron.core.consumer.model.ConsumerStep;
import io.hadron.core.consumer.model.DeliveryPlan;
import io.hadron.core.consumer.model.DeliveryToken;
import io.hadron.core.consumer.model.GroupSettings;
import io.hadron.core.consumer.model.OffsetRanges;
import io.hadron.core.consumer.model.ScreenedBatches;
import io.hadron.core.consumer.model.ScreenedRecord;
import io.hadron.core.consumer.model.SettleItem;
import io.hadron.core.model.Backoff;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.OnFailure;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;

/**
 * Plays the driver of a group with keys and delays. After every step a follower and a restored
 * snapshot must equal the leader.
 */
abstract class ScreeningDriver {
    static final ObjectId GROUP = new ObjectId(3);
    static final long MEMBER = 1;
    static final long LATER = 60_000;

    final ConsumerMachine follower = ConsumerMachine.create();
    final List<ScreenedRecord> records = new ArrayList<>();
    final Set<Long> undecided = new TreeSet<>();
    final TreeMap<Long, DeliveryToken> out = new TreeMap<>();
    ConsumerMachine machine = ConsumerMachine.create();
    long now = 1_000;
    long term;
    long revision;
    boolean checking = true;

    void start(OnFailure byKey, int maxInFlight, int maxOutstanding) {
        log(machine.lead(++term, 0, 0, now));
        configure(byKey, maxInFlight, maxOutstanding);
        step(new ConsumerInput.MemberJoined(GROUP, MEMBER, 1_000_000));
    }

    void configure(OnFailure byKey, int maxInFlight, int maxOutstanding) {
        step(
                new ConsumerInput.GroupConfigured(
                        GROUP,
                        ++revision,
                        new GroupSettings(
                                maxInFlight,
                                3,
                                new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(1)),
                                ConsumerRig.LETTERS,
                                5_000,
                                maxOutstanding,
                                byKey),
                        0));
    }

    /** Each letter is a record with that key. A capital one is delayed, and a dot has no key. */
    void publish(String keys) {
        keys.chars()
                .forEach(key ->
                        records.add(
                                new ScreenedRecord(
                                        records.size(),
                                        key == '.' ? 0 : Character.toLowerCase(key),
                                        Character.isUpperCase(key) ? now + LATER : 0)));
        step(new ConsumerInput.LogAdvanced(records.size()));
    }

    ConsumerStep step(ConsumerInput input) {
        return log(machine.step(input, now));
    }

    ConsumerStep log(ConsumerStep step) {
        follower.replay(ByteBuffer.wrap(machine.encode(step.entries())));
        if (checking) {
            machine.checkInvariants();
            byte[] snapshot = machine.peekSnapshot();
            assertThat(follower.peekSnapshot()).isEqualTo(snapshot);
            assertThat(ConsumerMachine.restore(ByteBuffer.wrap(snapshot)).peekSnapshot())
                    .isEqualTo(snapshot);
        }
        return step;
    }

    /**
     * Plays the driver until nothing is left to hand out. Returns the offsets that members hold.
     */
    Set<Long> push() {
        for (DeliveryPlan plan; (plan = machine.plan(1_000, now)) != null; ) {
            ConsumerStep screened = machine.screen(plan, read(plan), now);
            for (ConsumerEffect effect :
                    log(screened != null
                                    ? screened
                                    : machine.deliver(
                                            plan, plan.ranges(), plan.ranges().end(), now))
                            .effects()) {
                if (effect instanceof ConsumerEffect.Deliver deliver) {
                    deliver.ranges()
                            .forEach(range ->
                                    LongStream.range(range.from(), range.to())
                                            .forEach(offset -> out.put(offset, deliver.token())));
                }
            }
        }
        return out.keySet();
    }

    ScreenedBatches read(DeliveryPlan plan) {
        int first = (int) plan.ranges().first();
        if (!plan.fresh()) {
            return new ScreenedBatches(
                    records.subList(first, (int) plan.ranges().end()).stream()
                            .filter(record -> plan.ranges().contains(record.offset()))
                            .toList(),
                    plan.ranges().end(),
                    false,
                    OffsetRanges.empty());
        }
        boolean open = undecided.contains((long) first);
        int end = first;
        while (end < Math.min(records.size(), first + 10_000)
                && undecided.contains((long) end) == open) {
            end++;
        }
        return new ScreenedBatches(records.subList(first, end), end, open, OffsetRanges.empty());
    }

    void ack(long offset) {
        settle(SettleItem.ack(out.remove(offset), OffsetRanges.single(offset)));
    }

    void nack(long offset) {
        settle(
                SettleItem.nack(
                        out.remove(offset), OffsetRanges.single(offset), SettleItem.BACKOFF));
    }

    void settle(SettleItem item) {
        step(new ConsumerInput.Settle(GROUP, MEMBER, List.of(item)));
    }

    void after(long ms) {
        now += ms;
        step(new ConsumerInput.TimePassed());
    }

    void restart() {
        machine = ConsumerMachine.restore(ByteBuffer.wrap(machine.snapshot()));
        out.clear();
        log(machine.lead(++term, 0, records.size(), now));
        step(new ConsumerInput.MemberJoined(GROUP, MEMBER, 1_000_000));
    }
}
