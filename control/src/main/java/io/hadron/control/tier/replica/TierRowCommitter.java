package io.hadron.control.tier.replica;

import io.hadron.control.shard.ShardTimer;
import io.hadron.control.stream.StreamController;
import io.hadron.control.tier.RowRequests;
import io.hadron.core.cluster.AdvanceTier;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.tier.RowRules;
import io.hadron.core.tier.TierRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The row of a leader. Changes gather in the wanted row, so uploads do not wait for commits. A step
 * is repeated unchanged until it is accepted, and has no effect before that. Shard thread only.
 */
final class TierRowCommitter {
    private final StreamController partition;
    private final TierLeaderTerm term;
    private @Nullable TierRow stored;
    private TierRow committed;
    private TierRow wanted;
    private @Nullable TierRow sent;
    private long sentMs;
    private boolean repeated;
    private final List<Confirmation> afterSent = new ArrayList<>(0);
    private final List<Confirmation> afterNext = new ArrayList<>(0);

    TierRowCommitter(StreamController partition, TierLeaderTerm term, @Nullable TierRow stored) {
        this.partition = partition;
        this.term = term;
        this.stored = stored;
        this.committed = Objects.requireNonNullElse(stored, RowRules.NONE);
        this.wanted = committed;
    }

    TierRow committed() {
        return committed;
    }

    TierRow wanted() {
        return wanted;
    }

    boolean isIdle() {
        return sent == null;
    }

    long waitedMs() {
        return sent == null ? 0 : partition.clock().millis() - sentMs;
    }

    /**
     * Opens the row where it has ended, at once. That deletes nothing, so it needs no commit first.
     */
    void resume() {
        committed = RowRules.opened(committed.first(), partition.log().committedEnd());
        want(committed);
    }

    void want(TierRow next) {
        if (!next.equals(wanted)) {
            wanted = next;
            send();
        }
    }

    /**
     * Tells once whether the wanted row was committed in time. That also proves that no later term
     * had begun before this call.
     */
    void confirm(long patienceMs, Consumer<Boolean> then) {
        afterNext.add(new Confirmation(patienceMs, then));
        send();
    }

    private void send() {
        if (sent == null) {
            sentMs = partition.clock().millis();
            repeated = false;
            submit(wanted);
        } else if (repeated || !term.node().rows().amend(step(wanted))) {
            return;
        }
        sent = wanted;
        afterSent.addAll(afterNext);
        afterNext.clear();
    }

    private AdvanceTier.Step step(TierRow next) {
        return new AdvanceTier.Step(
                new ControlGroupId(partition.log().group()), term.number(), stored, next);
    }

    private void submit(TierRow next) {
        term.node().rows().send(step(next), term.onShard(this::answered));
    }

    private void answered(RowRequests.Fate fate) {
        if (fate != RowRequests.Fate.ACCEPTED) {
            if (fate == RowRequests.Fate.REFUSED) {
                // An earlier attempt may still arrive. Only the leader of a new term knows the row.
                partition.log().renewTerm();
            }
            repeated = true;
            submit(Objects.requireNonNull(sent));
            return;
        }
        committed = Objects.requireNonNull(sent);
        stored = committed;
        sent = null;
        List<Confirmation> confirmed = List.copyOf(afterSent);
        afterSent.clear();
        if (!wanted.equals(committed) || !afterNext.isEmpty()) {
            send();
        }
        term.rowCommitted();
        confirmed.forEach(each -> each.end(true));
    }

    /** Ends the waits for a commit, whose outcome stays unknown. */
    void stop() {
        afterSent.addAll(afterNext);
        List.copyOf(afterSent).forEach(each -> each.end(false));
    }

    private final class Confirmation {
        private final Consumer<Boolean> then;
        private final ShardTimer timer;

        Confirmation(long patienceMs, Consumer<Boolean> then) {
            this.then = then;
            this.timer = partition.shard().schedule(patienceMs, () -> end(false));
        }

        void end(boolean confirmed) {
            timer.cancel();
            afterSent.remove(this);
            afterNext.remove(this);
            then.accept(confirmed);
        }
    }
}
