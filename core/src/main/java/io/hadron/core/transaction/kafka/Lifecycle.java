package io.hadron.core.transaction.kafka;

import io.hadron.core.machine.Invariant;
import io.hadron.core.model.KafkaMarker;
import io.hadron.core.transaction.kafka.KafkaEffect.Cause;
import io.hadron.core.transaction.kafka.KafkaEffect.SendMarker;
import io.hadron.core.transaction.kafka.ProducerRow.Last;
import io.hadron.core.transaction.kafka.ProducerRow.Next;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Takes transactions from their first partition to their last confirmation.
 *
 * <pre>
 * none --add--> open --end--> ending --row committed, all partitions confirmed--> none
 * </pre>
 */
final class Lifecycle {
    /** A request waits this long for the confirmations. */
    static final int PATIENCE_MS = 1_000;

    /** Bounds the needless markers after a fail-over. */
    private static final int MOST_EXPECTED = 64;

    /** A marker is repeated at every second tick while a fail-over may be under way. */
    private static final int EAGER_TICKS = 50;

    private static final int LONGEST_TICKS = 10;

    private final Slots slots;
    private final RowLog log;
    private final Surroundings world;
    private final Consumer<KafkaEffect> effects;
    private final Set<Slot> unfinished = new LinkedHashSet<>();
    private final List<Runnable> heldCommits = new ArrayList<>();
    private boolean held;

    Lifecycle(Slots slots, RowLog log, Surroundings world, Consumer<KafkaEffect> effects) {
        this.slots = slots;
        this.log = log;
        this.world = world;
        this.effects = effects;
    }

    /** Continues the row of an earlier leader. */
    void inherit(Slot slot) {
        ProducerRow row = slot.row;
        slot.unsure = row.joinable().size() > 0;
        if (row.isOpen()) {
            long usedMs = Math.clamp(world.wallMs() - row.startMs(), 0, row.timeoutMs());
            slot.deadlineMs = world.nowMs() + row.timeoutMs() - usedMs;
            unfinished.add(slot);
            add(slot, PartitionSet.EMPTY);
        } else if (row.isEnding()) {
            slot.missing.addAll(row.partitions().groups());
            unfinished.add(slot);
            announce(slot);
        }
    }

    /** Adds these partitions, and all that may have joined under an earlier leader. */
    void add(Slot slot, PartitionSet added) {
        ProducerRow row = slot.row;
        Invariant.check(!row.isEnding(), "the transaction of row %d is ending", row.key());
        Next next = row.next();
        PartitionSet all =
                next.partitions().plus(slot.unsure ? added.plus(next.expected()) : added);
        slot.unsure = false;
        if (all.size() == next.partitions().size()) {
            return;
        }
        if (unfinished.add(slot)) {
            slot.deadlineMs = world.nowMs() + row.timeoutMs();
        }
        long startMs = row.isOpen() ? next.startMs() : world.wallMs();
        slots.update(
                slot,
                row.with(
                        new Next(next.number(), startMs, all, next.expected()),
                        row.last(),
                        world.wallMs()));
    }

    /** Aborts for the controller. The producer must learn of that, so its epoch rises. */
    void abort(Slot slot, Cause cause) {
        end(slot, false, cause);
        raiseEpoch(slot);
    }

    /** Aborts, and gives up a producer id whose latest epochs and numbers are lost. */
    void retire(Slot slot, Cause cause) {
        end(slot, false, cause);
        ProducerRow row = slot.row;
        slots.update(slot, row.heldBy(slots.newProducer(), row.producer(), row.timeoutMs()));
    }

    void raiseEpoch(Slot slot) {
        ProducerRow row = slot.row;
        slots.update(
                slot, row.heldBy(slots.after(row.producer()), row.producer(), row.timeoutMs()));
    }

    /** Logs the outcome. Further changes of the row in this turn are part of the same batch. */
    void end(Slot slot, boolean commit, Cause cause) {
        add(slot, PartitionSet.EMPTY);
        ProducerRow row = slot.row;
        KafkaMarker marker = new KafkaMarker(row.producer(), row.next().number(), commit);
        PartitionSet partitions = row.partitions().withoutDeleted(world);
        boolean forced = cause != Cause.CLIENT;
        Last last =
                new Last(marker, forced, row.isOpen() ? row.startMs() : world.wallMs(), partitions);
        Next next =
                Next.unopened(
                        slots.numberAfter(marker.number()),
                        forced ? PartitionSet.EMPTY : expected(row.next().expected(), partitions));
        ProducerRow ended = row.with(next, last, world.wallMs());
        slots.update(slot, ended);
        log.afterCommit(slot, () -> effects.accept(new KafkaEffect.Decided(ended, cause)));
        if (ended.isEnding()) {
            slot.decided = false;
            slot.ticks = 0;
            slot.missing.addAll(partitions.groups());
            slot.missing.forEach(group -> log.announce(new SendMarker(group, marker)));
            log.afterCommit(slot, () -> announce(slot));
        } else {
            finish(slot);
        }
    }

    private static PartitionSet expected(PartitionSet earlier, PartitionSet latest) {
        PartitionSet both = earlier.plus(latest);
        return both.size() <= MOST_EXPECTED
                ? both
                : latest.size() <= MOST_EXPECTED ? latest : PartitionSet.EMPTY;
    }

    private void announce(Slot slot) {
        slot.decided = true;
        slot.ticks = 0;
        send(slot);
    }

    private void send(Slot slot) {
        slot.missing.forEach(group -> effects.accept(new SendMarker(group, slot.last().marker())));
        finishIfConfirmed(slot);
    }

    void confirmed(long group, KafkaMarker marker) {
        Slot slot = slots.ofProducer(marker.producer().id());
        if (slot != null && slot.row.isEnding() && slot.last().marker().equals(marker)) {
            slot.missing.remove(group);
            finishIfConfirmed(slot);
        }
    }

    private void finishIfConfirmed(Slot slot) {
        if (!slot.decided || !slot.missing.isEmpty()) {
            return;
        }
        Last last = slot.last();
        Last finished = new Last(last.marker(), last.forced(), last.startMs(), PartitionSet.EMPTY);
        slots.update(slot, slot.row.with(slot.row.next(), finished, slot.row.activeMs()));
        finish(slot);
        List<Slot.Parked> parked = List.copyOf(slot.parked);
        slot.parked.clear();
        parked.forEach(request -> request.ended().run());
    }

    private void finish(Slot slot) {
        unfinished.remove(slot);
        slot.records.clear();
    }

    /** Waits for the confirmations. Neither action runs before the outcome is committed. */
    void park(Slot slot, Runnable ended, Runnable late) {
        slot.parked.add(new Slot.Parked(world.nowMs() + PATIENCE_MS, ended, late));
    }

    boolean isHeld() {
        return held;
    }

    void afterHold(Runnable commit) {
        heldCommits.add(commit);
    }

    void setHeld(boolean on) {
        held = on;
        List<Runnable> waiting = List.copyOf(heldCommits);
        heldCommits.clear();
        waiting.forEach(Runnable::run);
    }

    void tick() {
        for (Slot slot : List.copyOf(unfinished)) {
            // A commit that came in time must not expire while a backup holds it.
            if (!held && slot.row.isOpen() && world.nowMs() >= slot.deadlineMs) {
                abort(slot, Cause.TIMEOUT);
            } else if (slot.row.isEnding()) {
                slot.ticks++;
                if (slot.decided) {
                    repeat(slot);
                }
            }
        }
    }

    private void repeat(Slot slot) {
        while (!slot.parked.isEmpty() && slot.parked.getFirst().untilMs() <= world.nowMs()) {
            slot.parked.removeFirst().late().run();
        }
        if (slot.ticks % (slot.ticks < EAGER_TICKS ? 2 : LONGEST_TICKS) == 0) {
            PartitionSet existing = slot.row.partitions().withoutDeleted(world);
            slot.missing.removeIf(group -> !existing.contains(group));
            send(slot);
        }
    }

    /** The open and ending transactions. */
    Set<Slot> unfinished() {
        return unfinished;
    }
}
