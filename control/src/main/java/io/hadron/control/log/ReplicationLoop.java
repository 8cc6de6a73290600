package io.hadron.control.log;

import io.hadron.control.shard.HeapOverfilledException;
import io.hadron.control.shard.Shard;
import io.hadron.core.machine.InvariantViolation;
import io.hadron.core.replication.ContradictionException;
import io.hadron.core.replication.ReplicationEffect;
import io.hadron.core.replication.ReplicationInput;
import io.hadron.core.replication.ReplicationMachine;
import io.hadron.core.replication.StopReason;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * Feeds the replication machine of a log, one input at a time: the inputs of the log, a round of
 * replication at the end of the shard's turn, and ticks while the machine waits for peers. Shard
 * thread only.
 */
final class ReplicationLoop {
    private static final ReplicationInput REPLICATE = new ReplicationInput.Replicate();

    private final ReplicaLog log;
    private final ReplicationMachine machine;
    private final LogEffects effects;
    private final Shard shard;
    private final LogServices services;
    private final LogSender sender;
    private final Runnable turnEnd = this::endTurn;
    private final RestlessLogs.Ticked ticked = this::tick;
    private final Deque<ReplicationInput> later = new ArrayDeque<>(0);
    private boolean stepping;
    private boolean turnEndQueued;
    private boolean closed;

    ReplicationLoop(ReplicaLog log, ReplicationMachine machine, LogEffects effects) {
        this.log = log;
        this.machine = machine;
        this.effects = effects;
        this.shard = log.shard();
        this.services = effects.services();
        this.sender = effects.sender();
    }

    void step(ReplicationInput input) {
        shard.checkThread();
        if (stepping) {
            later.add(input); // called from within an effect: handled after the current input
            return;
        }
        stepping = true;
        ReplicationInput next = input;
        do {
            stepOne(next);
        } while ((next = later.poll()) != null);
        stepping = false;
        sender.read();
        queueTurnEnd();
        if (!log.isAlone() && machine.isRestless()) {
            services.restless(shard).add(ticked);
        }
    }

    /** Carries out one input. An error caused by a peer's message stops only this group. */
    private void stepOne(ReplicationInput input) {
        try {
            List<ReplicationEffect> effects = machine.step(input);
            if (input instanceof ReplicationInput.Received) {
                performHeard(effects);
            } else {
                effects.forEach(this.effects::perform);
            }
        } catch (ContradictionException e) {
            log.fail(StopReason.CONTRADICTED, e);
        }
    }

    private void performHeard(List<ReplicationEffect> effects) {
        try {
            effects.forEach(this.effects::perform);
        } catch (InvariantViolation | IllegalArgumentException e) {
            log.fail(StopReason.CONTRADICTED, e);
        } catch (HeapOverfilledException e) {
            log.fail(StopReason.TOO_LARGE, e);
        }
    }

    /**
     * Replicates at the end of the shard's turn, so that all appends of the turn leave together.
     */
    void queueTurnEnd() {
        if (!turnEndQueued && !closed && !log.isAlone()) {
            turnEndQueued = true;
            shard.atTurnEnd(turnEnd);
        }
    }

    private void endTurn() {
        // Each round may read and send entries, which can make room for more.
        for (boolean more = !closed; more; more = sender.hasSent()) {
            step(REPLICATE);
        }
        turnEndQueued = false; // reset last: the steps above must not queue another turn end
    }

    /** Wakes the machine. Returns false if it needs no further ticks. */
    private boolean tick() {
        if (closed || !machine.isRestless()) {
            return false;
        }
        step(new ReplicationInput.ReplicationTick());
        return !closed && machine.isRestless();
    }

    boolean isClosed() {
        return closed;
    }

    /** Ends the ticks and the rounds of replication. */
    void close() {
        closed = true;
        services.restless(shard).remove(ticked);
    }
}
