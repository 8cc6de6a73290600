package io.hadron.core.replication;

import io.hadron.core.machine.Invariant;
import io.hadron.core.model.NodeId;
import io.hadron.core.replication.PeerMessage.TermRefused;
import io.hadron.core.replication.ReplicationEffect.PersistFence;
import io.hadron.core.replication.ReplicationEffect.RequestNewTerm;
import io.hadron.core.replication.ReplicationEffect.StartServing;
import io.hadron.core.replication.ReplicationEffect.StopServing;
import io.hadron.core.replication.ReplicationInput.Designated;
import io.hadron.core.replication.ReplicationInput.EstablishedRefused;
import io.hadron.core.replication.ReplicationRole.Idle;
import io.hadron.core.replication.ReplicationRole.Stopped;

/**
 * The role of a replica and its fence, the highest term that it has seen. All transitions in the
 * table of {@link ReplicationRole} happen here. Messages of peers pass through, since their terms
 * may change the role.
 */
final class RoleTransitions {
    private final ReplicaContext context;

    /**
     * Terms up to this one must not be led again. An earlier process or this one may have led them,
     * so it is unknown what followers were told.
     */
    private long spentTerm;

    private long fence;
    private long durableFence;

    /**
     * True if the controller has designated a term since the process started. Until then no peer is
     * answered: a replica that has lost its disk must not support a term that the controller
     * started before it knew of the loss.
     */
    private boolean informed;

    private ReplicationRole role;

    RoleTransitions(ReplicaContext context, long storedFence) {
        this.context = context;
        this.spentTerm = storedFence;
        this.fence = storedFence;
        this.durableFence = storedFence;
        this.role = new Idle(storedFence);
    }

    ReplicationRole current() {
        return role;
    }

    long fence() {
        return fence;
    }

    void designated(Designated d) {
        informed = true;
        if (d.term() < fence) {
            return;
        }
        if (d.leader().equals(context.self)) {
            designatedLeader(d);
        } else if (d.term() > fence || !leads()) {
            follow(d);
        }
    }

    private void designatedLeader(Designated d) {
        if (d.learners().contains(context.self)) {
            leave(StopReason.NOT_COUNTED);
            settle(d.term(), new Idle(d.term()));
        } else if (role instanceof LeadingRole leader && leader.term() == d.term()) {
            leader.designate(d);
        } else if (d.term() <= spentTerm) {
            context.emit(new RequestNewTerm(d.term(), null));
        } else if (d.establishedTerm() == d.term()) {
            // This replica established the term, but its disk does not contain the term: the log is
            // lost.
            context.giveUp(StopReason.LOG_LOST);
        } else {
            leave(StopReason.DEPOSED);
            spentTerm = d.term();
            settle(d.term(), new RecoveringLeader(context, d));
        }
    }

    private void follow(Designated d) {
        if (role instanceof Follower follower && follower.term() == d.term()) {
            follower.leaderIs(d.leader());
            return;
        }
        leave(StopReason.DEPOSED);
        boolean concerned =
                d.replicas().contains(context.self)
                        || d.learners().contains(context.self)
                        || d.establishedReplicas().contains(context.self);
        settle(
                d.term(),
                concerned
                        ? new Follower(context, d.term(), d.leader(), durableFence == d.term())
                        : new Idle(d.term()));
    }

    /** Changes the role. The term must not be below the fence. */
    private void settle(long term, ReplicationRole next) {
        role = next;
        if (term > fence) {
            fence = term;
            context.emit(new PersistFence(fence));
        } else if (durableFence == fence) {
            fencePersisted(fence);
        }
    }

    /**
     * Stops serving at once if a higher term exists. Other replicas see the new fence only once it
     * is durable.
     */
    void raiseFence(long term, StopReason reason) {
        if (term > fence) {
            leave(reason);
            settle(term, new Idle(term));
        }
    }

    private boolean leads() {
        return role instanceof LeadingRole;
    }

    private void leave(StopReason reason) {
        if (leads()) {
            context.emit(new StopServing(role.term(), reason));
        }
    }

    void fencePersisted(long term) {
        Invariant.check(
                term <= fence, "fence %d is durable, but only %d was requested", term, fence);
        durableFence = Math.max(durableFence, term);
        if (durableFence == fence && role instanceof ActiveRole active) {
            active.fencePersisted();
        }
    }

    /**
     * Handles a peer's message. A peer may send anything, so an error stops only this group. Errors
     * in the driver's own inputs stop the process.
     */
    void heard(NodeId from, PeerMessage message) {
        try {
            received(from, message);
        } catch (RuntimeException e) {
            String was = role.toString();
            stopSilently(StopReason.CONTRADICTED);
            context.effects.clear();
            throw new ContradictionException(
                    "node "
                            + from.value()
                            + " sent "
                            + message
                            + " to "
                            + was
                            + ": "
                            + e.getMessage(),
                    e);
        }
    }

    private void received(NodeId from, PeerMessage message) {
        if (!informed) {
            return;
        }
        boolean fromLeader = speaksAsLeader(message);
        if (message.term() < fence) {
            if (fromLeader) {
                context.send(from, new TermRefused(fence, message.term()));
            }
            return;
        }
        raiseFence(message.term(), StopReason.DEPOSED);
        if (fromLeader) {
            Invariant.check(
                    !leads(),
                    "node %d claims to lead term %d, which this replica leads",
                    from.value(),
                    fence);
            if (role instanceof Idle) {
                role = new Follower(context, fence, from, durableFence == fence);
            }
        }
        if (role instanceof ActiveRole active && fromLeader != leads()) {
            active.received(from, message);
        }
    }

    private static boolean speaksAsLeader(PeerMessage message) {
        return switch (message) {
            case PeerMessage.FenceRequest _,
                    PeerMessage.Entries _,
                    PeerMessage.CommitNotice _,
                    PeerMessage.CleanQuery _,
                    PeerMessage.CopyRequest _,
                    PeerMessage.StateOffer _ ->
                    true;
            case PeerMessage.Report _,
                    PeerMessage.TermRefused _,
                    PeerMessage.EntriesAck _,
                    PeerMessage.MarkAck _,
                    PeerMessage.CleanReport _,
                    PeerMessage.CopiedEntries _,
                    PeerMessage.CopiedState _ ->
                    false;
        };
    }

    void accepted(long term) {
        if (role instanceof RecoveringLeader leader && leader.term() == term) {
            Invariant.check(
                    leader.phase() == RecoveringLeader.Phase.REPORTED,
                    "term %d accepted, but not reported as established",
                    term);
            role = new EstablishedLeader(context, term, leader.progress);
            context.emit(new StartServing(term));
            leader.progress.establish();
        }
    }

    void refused(EstablishedRefused answer) {
        if (role instanceof RecoveringLeader leader && leader.term() == answer.term()) {
            leave(StopReason.ESTABLISH_REFUSED);
            role = new Idle(fence);
            raiseFence(answer.currentTerm(), StopReason.ESTABLISH_REFUSED);
        }
    }

    void stop(StopReason reason) {
        context.emit(new StopServing(fence, reason));
        stopSilently(reason);
    }

    /** Stops without an effect, for a driver that learns of the stop in another way. */
    void stopSilently(StopReason reason) {
        role = new Stopped(fence, reason);
    }
}
