package io.hadron.core.transaction.kafka;

import io.hadron.core.model.KafkaMarker;
import io.hadron.core.model.ProducerEpoch;
import io.hadron.core.transaction.kafka.KafkaEffect.Cause;
import io.hadron.core.transaction.kafka.KafkaOutcome.Refused;
import io.hadron.core.transaction.kafka.KafkaRequest.Add;
import io.hadron.core.transaction.kafka.KafkaRequest.End;
import io.hadron.core.transaction.kafka.KafkaRequest.Init;
import io.hadron.core.transaction.kafka.KafkaRequest.Join;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Decides the requests of clients and partitions. Final refusals wait for a commit too: a deposed
 * leader would otherwise fence a producer that has moved on with its successor.
 */
record Requests(
        RowTable table,
        Slots slots,
        Lifecycle lifecycle,
        IdExpiry expiry,
        RowLog log,
        Surroundings world) {

    void handle(KafkaRequest request, Consumer<KafkaOutcome> answer) {
        Slot slot = slots.named(request.transactionalId());
        if (slot == null) {
            unknown(request, answer);
            return;
        }
        switch (request) {
            case Init init -> init(slot, init, answer);
            case Add add -> {
                if (mayWork(slot, add, add.producer(), answer)) {
                    add(slot, add.partitions(), answer);
                }
            }
            case Join join -> join(slot, join, answer);
            case End end -> end(slot, end, answer);
        }
    }

    private void unknown(KafkaRequest request, Consumer<KafkaOutcome> answer) {
        if (!(request instanceof Init init)) {
            afterCommit(null, Refused.UNKNOWN_PRODUCER, answer);
        } else if (expiry.makeRoom(init.transactionalId())) {
            Slot slot = slots.create(init.transactionalId(), init.timeoutMs());
            slots.update(
                    slot, slot.row.heldBy(slot.row.producer(), init.known(), init.timeoutMs()));
            afterCommit(slot, slot.granted(), answer);
        } else {
            answer.accept(Refused.FULL);
        }
    }

    private void init(Slot slot, Init init, Consumer<KafkaOutcome> answer) {
        ProducerRow row = slot.row;
        ProducerEpoch known = init.known();
        boolean repeated = known != null && known.equals(row.previous());
        if (known != null && !repeated && !known.equals(row.producer())) {
            afterCommit(slot, Refused.FENCED, answer);
            return;
        }
        slots.touch(slot);
        if (row.isEnding()) {
            retryAfterEnd(slot, init, answer);
        } else if (repeated) {
            ProducerRow resumed = withoutForcedAbort(row);
            slots.update(slot, resumed.heldBy(row.producer(), known, init.timeoutMs()));
            afterCommit(slot, slot.granted(), answer);
        } else if (row.isOpen() || slot.unsure) {
            lifecycle.abort(slot, Cause.NEW_EPOCH);
            slots.update(slot, slot.row.heldBy(slot.row.producer(), known, init.timeoutMs()));
            init(slot, init, answer);
        } else {
            var next =
                    ProducerRow.Next.unopened(
                            slots.numberAfter(row.next().number()), PartitionSet.EMPTY);
            slots.update(
                    slot,
                    row.with(next, null, world.wallMs())
                            .heldBy(slots.after(row.producer()), known, init.timeoutMs()));
            afterCommit(slot, slot.granted(), answer);
        }
    }

    /**
     * A producer that resumes has learned of the abort, and starts empty. An outcome that the
     * client has asked for stays, since its EndTxn may be repeated.
     */
    private static ProducerRow withoutForcedAbort(ProducerRow row) {
        ProducerRow.Last last = row.last();
        return last != null && last.forced() ? row.with(row.next(), null, row.activeMs()) : row;
    }

    private void add(Slot slot, PartitionSet partitions, Consumer<KafkaOutcome> answer) {
        lifecycle.add(slot, partitions);
        ProducerRow logged = table.get(slot.row.key());
        // Every later leader sends the marker of this number to these partitions.
        if (logged != null
                && logged.next().number() == slot.row.next().number()
                && (logged.joinable().containsAll(partitions)
                        || logged.next().partitions().containsAll(partitions))) {
            answer.accept(slot.granted());
        } else {
            afterCommit(slot, slot.granted(), answer);
        }
    }

    private void join(Slot slot, Join join, Consumer<KafkaOutcome> answer) {
        if (join.last() != null && isBehind(slot.row, join.last())) {
            lifecycle.retire(slot, Cause.LOST_STATE);
        }
        if (!mayWork(slot, join, join.producer(), answer)) {
            return;
        }
        PartitionSet members = slot.unsure ? slot.row.joinable() : slot.row.partitions();
        if (join.adds() || members.containsAll(join.partition())) {
            add(slot, join.partition(), answer);
        } else {
            afterCommit(slot, Refused.WRONG_STATE, answer);
        }
    }

    /** True after a forced recovery, and on a deposed leader, whose changes never commit. */
    private static boolean isBehind(ProducerRow row, KafkaMarker seen) {
        return !row.isEnding()
                && seen.producer().id() == row.producer().id()
                && (seen.number() >= row.next().number()
                        || seen.producer().epoch() > row.producer().epoch());
    }

    private void end(Slot slot, End end, Consumer<KafkaOutcome> answer) {
        ProducerRow row = slot.row;
        boolean current = end.producer().equals(row.producer());
        if (row.endedBy(end.producer()) && !(current && row.isOpen())) {
            KafkaOutcome first = firstAnswer(slot, end);
            // A client that changes to version 2 still needs its new epoch.
            if (!current || !end.raisesEpoch() || first instanceof Refused) {
                Runnable repeat = () -> afterCommit(slot, first, answer);
                if (row.isEnding()) {
                    lifecycle.park(slot, repeat, repeat);
                } else {
                    repeat.run();
                }
                return;
            }
        }
        if (mayWork(slot, end, end.producer(), answer)) {
            decide(slot, end, answer);
        }
    }

    private static KafkaOutcome firstAnswer(Slot slot, End end) {
        if (!slot.last().forced()) {
            return slot.last().marker().commit() == end.commit()
                    ? slot.granted()
                    : Refused.WRONG_STATE;
        }
        // After a timeout, a client of version 2 aborts and goes on with the new epoch.
        return !end.commit() && end.raisesEpoch() && end.producer().equals(slot.row.previous())
                ? slot.granted()
                : Refused.FENCED;
    }

    private void decide(Slot slot, End end, Consumer<KafkaOutcome> answer) {
        if (end.commit() && lifecycle.isHeld()) {
            lifecycle.afterHold(() -> handle(end, answer));
            return;
        }
        lifecycle.end(slot, end.commit(), Cause.CLIENT);
        if (end.raisesEpoch()) {
            lifecycle.raiseEpoch(slot);
        }
        KafkaOutcome granted = slot.granted();
        if (slot.row.isEnding()) {
            lifecycle.park(slot, () -> answer.accept(granted), () -> answer.accept(granted));
        } else {
            afterCommit(slot, granted, answer);
        }
    }

    /** Returns true if the request may change the transaction now. Otherwise sees to its answer. */
    private boolean mayWork(
            Slot slot,
            KafkaRequest request,
            ProducerEpoch producer,
            Consumer<KafkaOutcome> answer) {
        if (!producer.equals(slot.row.producer())) {
            boolean own = slot.equals(slots.ofProducer(producer.id()));
            afterCommit(slot, own ? Refused.FENCED : Refused.UNKNOWN_PRODUCER, answer);
            return false;
        }
        slots.touch(slot);
        if (slot.row.isEnding()) {
            retryAfterEnd(slot, request, answer);
            return false;
        }
        return true;
    }

    /** Waiting here is shorter than the client's back-off. */
    private void retryAfterEnd(Slot slot, KafkaRequest request, Consumer<KafkaOutcome> answer) {
        lifecycle.park(slot, () -> handle(request, answer), () -> answer.accept(Refused.BUSY));
    }

    private void afterCommit(
            @Nullable Slot slot, KafkaOutcome outcome, Consumer<KafkaOutcome> answer) {
        log.afterCommit(slot, () -> answer.accept(outcome));
    }
}
