package io.hadron.control.log;

import io.hadron.control.shard.Shard;
import io.hadron.core.model.NodeId;
import io.hadron.core.replication.ReplicationInput.Designated;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts the replacement of this node's copy of a log if the copy is damaged or its controller
 * cannot use it. The damaged log is never truncated: it is copied anew from other replicas. This
 * node asks the controller for a new term in which it is a learner. It stays silent in that term
 * until its old copy is dropped, so that it never vouches for data that it is about to drop.
 *
 * <p>Shard thread only.
 */
final class DamageWatch {
    private static final Logger LOG = LoggerFactory.getLogger(DamageWatch.class);
    private static final long REPEAT_MS = 1_000;
    private static final long LONGEST_REPEAT_MS = 30_000;

    /** With fewer other replicas, the others alone are no majority of the replica set. */
    private static final int LEAST_OTHERS = 2;

    private final ReplicaLog log;
    private final Shard shard;
    private final LogServices services;

    /**
     * The last term in which this node may have vouched for the damaged log; 0 if no repair was
     * requested.
     */
    private long vouchedTerm;

    private long repeatMs = REPEAT_MS;

    /** Why the owner cannot use this copy; null if it can. */
    private @Nullable String useless;

    /** Whether the pause since the last replacement is over. */
    private boolean due;

    private boolean closed;

    DamageWatch(ReplicaLog log, Shard shard, LogServices services) {
        this.log = log;
        this.shard = shard;
        this.services = services;
    }

    /**
     * Reports a failed check, and requests a repair if enough other replicas exist.
     *
     * @param others how many other nodes have a copy
     */
    void found(ReadResult.Damaged damaged, int others) {
        if (vouchedTerm > 0 || closed) {
            return;
        }
        boolean repairable = others >= LEAST_OTHERS;
        LOG.error(
                "control group {} is damaged at offset {}: {}. {}",
                log.group(),
                damaged.offset(),
                damaged.what(),
                repairable
                        ? "The copy on this node will be replaced from the other replicas"
                        : "It cannot be repaired: too few other replicas exist");
        if (repairable) {
            vouchedTerm = log.term();
            ask();
        }
    }

    /**
     * Reports that the owner cannot use this copy, and requests a new one if another node has a
     * copy. After each replacement the next one waits longer, because the new copy may have the
     * same fault.
     *
     * @param others how many other nodes have a copy
     */
    void useless(String why, int others) {
        if (useless != null) {
            return;
        }
        useless = why;
        long delayMs = services.remakes().delayMs(log.group());
        due = delayMs == 0;
        if (due) {
            hasOthers(others);
        } else {
            shard.schedule(
                    delayMs,
                    () -> {
                        due = true;
                        hasOthers(log.others());
                    });
        }
        if (others == 0) {
            LOG.error(
                    "control group {} cannot be repaired yet: no other node has a copy",
                    log.group());
        }
    }

    /**
     * Requests a new copy if one is needed and another node can provide it.
     *
     * @param others how many other nodes have a copy
     */
    void hasOthers(int others) {
        if (useless != null && due && others > 0 && vouchedTerm == 0 && !closed) {
            LOG.warn(
                    "control group {}: this node's copy will be replaced from another replica: {}",
                    log.group(),
                    useless);
            services.remakes().begun(log.group());
            vouchedTerm = log.term();
            ask();
        }
    }

    private void ask() {
        if (!closed) {
            services.reports().repairNeeded(log.group(), log.term());
            shard.schedule(repeatMs, this::ask);
            repeatMs = Math.min(2 * repeatMs, LONGEST_REPEAT_MS);
        }
    }

    /** Whether a repair was requested, so that readers should retry. */
    boolean isRepairing() {
        return vouchedTerm > 0;
    }

    /** Whether this node must not answer messages of this term. */
    boolean isMuteIn(long term) {
        return vouchedTerm > 0 && term > vouchedTerm;
    }

    /**
     * Checks a new term.
     *
     * @return whether to drop the copy now: this node is a learner in the term and has not vouched
     *     for anything in it
     */
    boolean isToBeDropped(Designated designation, NodeId self) {
        if (!isMuteIn(designation.term())) {
            return false;
        }
        if (designation.learners().contains(self)) {
            return true;
        }
        vouchedTerm = designation.term(); // no learner yet: takes part in the term and asks again
        return false;
    }

    void close() {
        closed = true;
    }
}
