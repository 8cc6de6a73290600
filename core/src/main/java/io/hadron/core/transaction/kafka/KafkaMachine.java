package io.hadron.core.transaction.kafka;

import io.hadron.core.model.KafkaMarker;
import io.hadron.core.model.ProducerEpoch;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The leader of a transaction controller during one term, for Kafka's transactions. It continues
 * the rows of earlier leaders.
 *
 * <p>A deposed leader is harmless. Its answers and markers follow from committed rows, and
 * partitions ignore the numbers that have ended. Not thread-safe.
 */
public final class KafkaMachine {
    /** The interval of {@link #tick} while the machine {@linkplain #isBusy is busy}. */
    public static final int TICK_MS = 100;

    private static final int STUCK_TICKS = 60_000 / TICK_MS;

    private final Surroundings world;
    private final Consumer<KafkaEffect> effects;
    private final RowLog log;
    private final Slots slots;
    private final Lifecycle lifecycle;
    private final IdExpiry expiry;
    private final Requests requests;
    private final Leftovers leftovers = new Leftovers();

    /**
     * Starts a term.
     *
     * @param table must contain all batches of earlier terms
     * @param effects must not call the machine
     */
    public KafkaMachine(
            RowTable table, long term, Surroundings world, Consumer<KafkaEffect> effects) {
        this.world = world;
        this.effects = effects;
        this.log = new RowLog(effects);
        this.slots = new Slots(table, term, log, world);
        this.lifecycle = new Lifecycle(slots, log, world, effects);
        this.expiry = new IdExpiry(slots, lifecycle, world);
        this.requests = new Requests(table, slots, lifecycle, expiry, log, world);
        table.rows().stream()
                .sorted(Comparator.comparingLong(ProducerRow::activeMs))
                .forEach(row -> lifecycle.inherit(slots.add(row, expiry.inheritedActiveMs(row))));
    }

    /** Takes a request. Its {@link KafkaEffect.Respond} names the call. */
    public void request(long call, KafkaRequest request) {
        requests.handle(request, outcome -> effects.accept(new KafkaEffect.Respond(call, outcome)));
    }

    /** Reports that a partition has committed this marker, or a later one. */
    public void confirmed(long group, KafkaMarker marker) {
        leftovers.ended(marker.producer().id(), group);
        lifecycle.confirmed(group, marker);
    }

    /** Reports that a partition holds open batches from an offset on. */
    public void held(long group, ProducerEpoch producer, long firstOffset, long records) {
        Slot slot = slots.ofProducer(producer.id());
        if (slot != null
                && slot.unsure
                && slot.row.producer().equals(producer)
                && slot.row.joinable().contains(group)) {
            if (!slot.row.isEnding()) {
                lifecycle.add(slot, PartitionSet.EMPTY); // starts the timeout
            }
        } else if (slot == null || !slot.row.partitions().contains(group)) {
            leftovers.reported(producer.id(), group, firstOffset, records, world.nowMs());
            return;
        }
        if (slot.row.isOpen() && slot.row.producer().equals(producer)) {
            slot.records.put(group, records);
        }
    }

    /**
     * Aborts the open transaction and the leftovers of a producer id, for an operator. The abort
     * holds once the next write is committed.
     *
     * @return false if there is nothing to abort
     */
    public boolean abort(long producerId) {
        Slot slot = slots.ofProducer(producerId);
        Leftovers.Leftover leftover = leftovers.of(producerId);
        if (slot != null && slot.row.isEnding()) {
            return false;
        }
        if (slot != null && slot.row.producer().id() == producerId) {
            if (leftover != null) {
                lifecycle.retire(slot, KafkaEffect.Cause.OPERATOR);
            } else if (slot.row.isOpen()) {
                lifecycle.abort(slot, KafkaEffect.Cause.OPERATOR);
                return true;
            }
        }
        if (leftover != null) {
            // The id is out of use, so its marker can have a number above all lost ones.
            KafkaMarker last =
                    new KafkaMarker(
                            new ProducerEpoch(producerId, Short.MAX_VALUE), Long.MAX_VALUE, false);
            log.afterCommit(
                    slot,
                    () ->
                            leftover.groups()
                                    .forEach(group ->
                                            effects.accept(
                                                    new KafkaEffect.SendMarker(group, last))));
        }
        return leftover != null;
    }

    /** Makes new commits wait, or lets them go on. Aborts never wait. */
    public void holdCommits(boolean held) {
        lifecycle.setHeld(held);
    }

    /** Whether every partition has applied every commit that was decided. */
    public boolean isApplied() {
        return lifecycle.unfinished().stream()
                .noneMatch(slot -> slot.row.isEnding() && slot.last().marker().commit());
    }

    /** Ends overdue transactions, repeats markers, forgets idle ids, and logs the changed rows. */
    public void tick() {
        lifecycle.tick();
        expiry.tick();
        leftovers.tick(world.nowMs());
        log.tick();
    }

    /** Whether ticks are needed for more than the expiry of ids. */
    public boolean isBusy() {
        return !lifecycle.unfinished().isEmpty() || !log.isIdle() || !leftovers.isEmpty();
    }

    /** Returns the batch for a {@link KafkaEffect.WriteDue}. */
    public RowWrite takeWrite() {
        return log.take();
    }

    /**
     * Reports that the oldest uncommitted write is committed, and that the table has applied it.
     */
    public void committed() {
        log.committed();
    }

    /**
     * Runs the action once all outcomes so far are committed. No later leader existed at this call
     * then.
     */
    public void afterCommit(Runnable action) {
        log.afterCommit(null, action);
    }

    /** Returns the row of a transactional id. Like all rows here, it may be ahead of the log. */
    public @Nullable ProducerRow row(String transactionalId) {
        Slot slot = slots.named(transactionalId);
        return slot == null ? null : slot.row;
    }

    public @Nullable ProducerRow rowOfProducer(long producerId) {
        Slot slot = slots.ofProducer(producerId);
        return slot == null ? null : slot.row;
    }

    public List<ProducerRow> rows() {
        return slots.all().stream().map(slot -> slot.row).toList();
    }

    public int idCount() {
        return slots.all().size();
    }

    /** The rows with an open or ending transaction. */
    public List<ProducerRow> unfinished() {
        return lifecycle.unfinished().stream().map(slot -> slot.row).toList();
    }

    /** Counts the leftovers, and the transactions that have been ending for over a minute. */
    public int stuck() {
        long ending =
                lifecycle.unfinished().stream()
                        .filter(slot -> slot.row.isEnding() && slot.ticks > STUCK_TICKS)
                        .count();
        return (int) ending + leftovers.all().size();
    }

    /** Whether the row has an outcome that is not committed yet. */
    public boolean isDeciding(ProducerRow row) {
        return row.isEnding() && !slot(row).decided;
    }

    /** The partitions that have not confirmed the row's marker. */
    public List<Long> missing(ProducerRow row) {
        return List.copyOf(slot(row).missing);
    }

    /** The records of the row's unfinished transaction that partitions have reported so far. */
    public long records(ProducerRow row) {
        return slot(row).records.values().stream().mapToLong(Long::longValue).sum();
    }

    public Leftovers leftovers() {
        return leftovers;
    }

    private Slot slot(ProducerRow row) {
        return Objects.requireNonNull(slots.named(row.transactionalId()));
    }
}
