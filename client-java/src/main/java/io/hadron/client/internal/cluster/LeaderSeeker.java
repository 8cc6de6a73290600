package io.hadron.client.internal.cluster;

import io.hadron.client.Fault;
import io.hadron.client.HadronException;
import io.hadron.client.internal.net.Failures;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.PartitionInfo;
import io.hadron.proto.wire.StreamInfo;
import org.jspecify.annotations.Nullable;

/**
 * Finds the leader of one partition and reports when another node takes over. While there is no
 * leader, it retries with short waits, and at once when a node announces a new leader. Runs on the
 * event loop.
 */
public final class LeaderSeeker {
    /**
     * How long a replaced leader may take to answer its open requests before its connection is
     * closed.
     */
    public static final long GRACE_MS = 300;

    private static final long LONGEST_WAIT_MS = 200;

    /** About a second of attempts. A power of two. */
    private static final int PATIENT_LOOKS = 8;

    /** The user of the leader. */
    public interface Seeking {
        /** Returns whether the leader is still needed. */
        boolean needsLeader();

        /** Called when the leader is found and connected. */
        void found(Route route);

        /** Called after a failed attempt. The search continues. */
        void delayed(HadronException why);

        /** Called when the search ends, since retrying is useless. */
        void failed(HadronException why);

        /** Called when another node replaces the leader that was found last. */
        void moved(Route from);
    }

    private enum State {
        IDLE,
        LOOKING,
        WAITING
    }

    private final Lane lane;
    private final StreamName stream;
    private final int partition;
    private final Seeking seeking;
    private final boolean early;
    private final Backoff backoff;
    private final Runnable changed = this::changed;
    private State state = State.IDLE;
    private int step;
    private boolean listening;
    private boolean closed;
    private long unreadyTerm = -1;
    private long awaitedTerm = -1;
    private int looksInTerm;
    private @Nullable Route current;

    public LeaderSeeker(Lane lane, StreamName stream, int partition, Seeking seeking) {
        this(lane, stream, partition, seeking, false);
    }

    private LeaderSeeker(
            Lane lane, StreamName stream, int partition, Seeking seeking, boolean early) {
        this.early = early;
        this.lane = lane;
        this.stream = stream;
        this.partition = partition;
        this.seeking = seeking;
        this.backoff = lane.backoff(LONGEST_WAIT_MS);
    }

    /**
     * Creates a seeker that also finds leaders that are not ready yet, once per term. For requests
     * that can wait at the leader, such as batches.
     */
    public static LeaderSeeker early(Lane lane, StreamName stream, int partition, Seeking seeking) {
        return new LeaderSeeker(lane, stream, partition, seeking, true);
    }

    /** Returns the reason for closing a channel to a replaced leader that does not answer. */
    public static HadronException silent(Route from) {
        return Failures.of(
                ErrorCode.CONNECTION_LOST,
                "the leader moved away from "
                        + from.connection().peer()
                        + ", which does not answer");
    }

    /** Starts the search, unless it is already running. */
    public void seek() {
        if (!listening && !closed) {
            listening = true;
            lane.listen(stream, partition, changed);
        }
        if (state == State.IDLE && !closed) {
            look();
        }
    }

    /**
     * Searches again after the current leader failed. Waits first, unless another leader is already
     * known.
     */
    public void again(HadronException why) {
        Route from = current;
        current = null;
        Fault.Leader named = why.fault().leader();
        if (from != null && (named == null || named.term() >= from.term())) {
            // the leader knows its term; next, it will announce that it is ready
            unreadyTerm = from.term();
        }
        lane.doubt(stream, partition, why);
        if (state != State.IDLE || closed) {
            return;
        }
        if (from != null && leadsElsewhere(from)) {
            look();
        } else {
            await(why);
        }
    }

    /** Resets the waits between attempts after the leader answered successfully. */
    public void worked() {
        backoff.reset();
    }

    /** Returns whether the leader accepts requests, according to the cached metadata. */
    public boolean isReady() {
        StreamInfo known = lane.known(stream);
        return known != null
                && partition < known.getPartitionsCount()
                && !known.getPartitions(partition).getLeader().isEmpty()
                && !known.getPartitions(partition).getRecovering();
    }

    /** Stops the search. */
    public void close() {
        closed = true;
        state = State.IDLE;
        step++;
        if (listening) {
            lane.unlisten(stream, changed);
        }
    }

    private void look() {
        if (!seeking.needsLeader()) {
            state = State.IDLE;
            return;
        }
        state = State.LOOKING;
        int mine = ++step;
        lane.route(stream, partition, this::asksUnready)
                .whenComplete((route, failure) -> {
                    if (mine != step) {
                        return;
                    }
                    state = State.IDLE;
                    if (failure == null) {
                        current = route;
                        seeking.found(route);
                    } else {
                        notFound(Calls.errorOf(failure));
                    }
                });
    }

    /**
     * Decides whether to ask a leader that does not serve yet. A node with many terms to recover
     * begins with those that clients ask for, so a long wait sends requests, at growing intervals.
     */
    private boolean asksUnready(long term) {
        looksInTerm = term == awaitedTerm ? looksInTerm + 1 : 1;
        awaitedTerm = term;
        return (early && term != unreadyTerm)
                || (looksInTerm >= PATIENT_LOOKS && Integer.bitCount(looksInTerm) == 1);
    }

    private void notFound(HadronException error) {
        if (error.retryable()) {
            seeking.delayed(error);
            await(error);
        } else {
            seeking.failed(error);
        }
    }

    private void await(HadronException why) {
        state = State.WAITING;
        int mine = ++step;
        lane.later(
                backoff.nextMs(why.fault().retryAfter()),
                () -> {
                    if (mine == step) {
                        look();
                    }
                });
    }

    /** Called when the metadata of the partition changed. */
    private void changed() {
        if (closed) {
            return;
        }
        backoff.reset();
        if (state != State.IDLE) {
            look();
            return;
        }
        Route route = current;
        if (route != null && leadsElsewhere(route)) {
            seeking.moved(route);
        }
    }

    private boolean leadsElsewhere(Route route) {
        StreamInfo known = lane.known(stream);
        if (known == null || partition >= known.getPartitionsCount()) {
            return false;
        }
        PartitionInfo now = known.getPartitions(partition);
        // The stand-in of a dormant partition begins its term only when a request reaches it.
        return now.getTerm() >= route.term()
                && !now.getLeader().isEmpty()
                && !now.getLeader().equals(route.node());
    }
}
