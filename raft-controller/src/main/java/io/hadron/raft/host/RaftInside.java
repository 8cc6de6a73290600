package io.hadron.raft.host;

import io.hadron.raft.peer.RaftView;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.invoke.VarHandle;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.ServerImplUtils;
import org.apache.ratis.server.impl.TransferLeadership;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.util.Daemon;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.TimeDuration;
import org.apache.ratis.util.Timestamp;
import org.jspecify.annotations.Nullable;

/**
 * Calls private methods of the Ratis version in the build. A test fails if another version lacks
 * them. Thread-safe.
 */
public final class RaftInside {
    private final RaftServer.Division division;
    private final MethodHandle role;
    private final MethodHandle followerState;
    private final MethodHandle pause;
    private final MethodHandle transition;
    private final MethodHandle join;
    private final MethodHandle wake;
    private final MethodHandle stand;
    private final MethodHandle due;
    private final MethodHandle leaderState;
    private final MethodHandle checkLeadership;
    private final MethodHandle members;
    private final MethodHandle follow;
    private final MethodHandle handover;
    private final MethodHandle handoverReply;
    private final MethodHandle votedFor;
    private final MethodHandle election;
    private final MethodHandle electionThread;
    private final MethodHandle electionsPaused;
    private final VarHandle lastHeard;

    RaftInside(RaftServer.Division division) {
        this.division = division;
        Class<?> server = division.getClass();
        try {
            Class<?> roleInfo = Class.forName(server.getPackageName() + ".RoleInfo");
            Class<?> follower = Class.forName(server.getPackageName() + ".FollowerState");
            Class<?> leader = Class.forName(server.getPackageName() + ".LeaderStateImpl");
            Class<?> state = Class.forName(server.getPackageName() + ".ServerState");
            MethodHandles.Lookup own = MethodHandles.lookup();
            MethodHandles.Lookup in = MethodHandles.privateLookupIn(server, own);
            MethodHandles.Lookup inRole = MethodHandles.privateLookupIn(roleInfo, own);
            MethodHandles.Lookup inFollower = MethodHandles.privateLookupIn(follower, own);
            role = in.findVirtual(server, "getRole", MethodType.methodType(roleInfo));
            followerState =
                    inRole.findVirtual(
                            roleInfo, "getFollowerState", MethodType.methodType(Optional.class));
            pause =
                    inRole.findVirtual(
                            roleInfo,
                            "setLeaderElectionPause",
                            MethodType.methodType(void.class, boolean.class));
            transition =
                    inRole.findVirtual(
                            roleInfo,
                            "transitionRole",
                            MethodType.methodType(void.class, RaftPeerRole.class));
            join =
                    in.findVirtual(
                            server,
                            "startAsPeer",
                            MethodType.methodType(void.class, RaftPeerRole.class));
            wake =
                    MethodHandles.filterReturnValue(
                            in.findVirtual(server, "getState", MethodType.methodType(state)),
                            in.findVirtual(
                                    state,
                                    "notifyStateMachineUpdater",
                                    MethodType.methodType(void.class)));
            members =
                    MethodHandles.filterArguments(
                            in.findVirtual(
                                    state,
                                    "setRaftConf",
                                    MethodType.methodType(void.class, RaftConfiguration.class)),
                            0,
                            in.findVirtual(server, "getState", MethodType.methodType(state)));
            follow =
                    in.findVirtual(
                            server,
                            "changeToFollowerAndPersistMetadata",
                            MethodType.methodType(
                                    CompletableFuture.class,
                                    long.class,
                                    boolean.class,
                                    Object.class));
            stand =
                    in.findVirtual(
                            server,
                            "changeToCandidate",
                            MethodType.methodType(void.class, boolean.class));
            due =
                    inFollower.findVirtual(
                            follower,
                            "roleChangeChecking",
                            MethodType.methodType(boolean.class, TimeDuration.class));
            leaderState =
                    inRole.findVirtual(
                            roleInfo, "getLeaderState", MethodType.methodType(Optional.class));
            checkLeadership =
                    MethodHandles.privateLookupIn(leader, own)
                            .findVirtual(
                                    leader,
                                    "checkLeadership",
                                    MethodType.methodType(boolean.class));
            Class<?> transfers = TransferLeadership.class;
            handover =
                    MethodHandles.filterReturnValue(
                            in.findVirtual(
                                    server,
                                    "getTransferLeadership",
                                    MethodType.methodType(transfers)),
                            MethodHandles.privateLookupIn(transfers, own)
                                    .findGetter(transfers, "pending", AtomicReference.class));
            handoverReply =
                    in.findVirtual(
                            Class.forName(transfers.getName() + "$PendingRequest"),
                            "getReplyFuture",
                            MethodType.methodType(CompletableFuture.class));
            votedFor =
                    MethodHandles.filterReturnValue(
                            in.findVirtual(server, "getState", MethodType.methodType(state)),
                            in.findVirtual(
                                    state, "getVotedFor", MethodType.methodType(RaftPeerId.class)));
            Class<?> round = Class.forName(server.getPackageName() + ".LeaderElection");
            election = inRole.findGetter(roleInfo, "leaderElection", AtomicReference.class);
            electionThread =
                    MethodHandles.privateLookupIn(round, own)
                            .findGetter(round, "daemon", Daemon.class);
            electionsPaused =
                    inRole.findGetter(roleInfo, "pauseLeaderElection", AtomicBoolean.class);
            lastHeard = inFollower.findVarHandle(follower, "lastRpcTime", Timestamp.class);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this version of Ratis is not the one in the build", e);
        }
    }

    private Object role() throws Throwable {
        return role.invoke(division);
    }

    private @Nullable Object follower() throws Throwable {
        return ((Optional<?>) followerState.invoke(role())).orElse(null);
    }

    private static IllegalStateException failed(Throwable e) {
        return new IllegalStateException("calling Ratis: " + e, e);
    }

    /** Wakes the thread that applies committed entries. */
    void wakeApplying() {
        try {
            wake.invoke(division);
        } catch (Throwable e) {
            throw failed(e);
        }
    }

    /**
     * Pauses or resumes elections on this node. The public method of Ratis does this
     * asynchronously, so calls could overtake each other.
     */
    public void pauseElections(boolean paused) {
        try {
            pause.invoke(role(), paused);
        } catch (Throwable e) {
            throw failed(e);
        }
    }

    /**
     * Gives a listener the role of a follower. The configuration of the Raft group alone decides
     * whose votes count.
     *
     * <p>A node in Ratis's listener role refuses its vote while it becomes a voter, so a leader
     * that fails then is never replaced. The later change of the role can also deadlock. Elections
     * must be paused.
     */
    void leaveListenerRole() {
        try {
            synchronized (division) {
                if (division.getInfo().isListener()) {
                    transition.invoke(role(), RaftPeerRole.FOLLOWER);
                }
            }
        } catch (Throwable e) {
            throw failed(e);
        }
    }

    /**
     * Lets a node vote that was restarted while it became a voter. Ratis would first wait for a
     * message of the leader, and the leader may need this vote to be elected.
     */
    void beginVoting() {
        try {
            synchronized (division) {
                if (division.getInfo().getLifeCycleState() == LifeCycle.State.STARTING) {
                    join.invoke(division, RaftPeerRole.FOLLOWER);
                }
            }
        } catch (Throwable e) {
            throw failed(e);
        }
    }

    /**
     * The time since this follower last heard from its leader, or since it became a follower; null
     * if this node is not a follower.
     */
    public @Nullable TimeDuration silence() {
        try {
            Object follower = follower();
            return follower == null || !division.getInfo().isFollower()
                    ? null
                    : ((Timestamp) lastHeard.getVolatile(follower)).elapsedTime();
        } catch (Throwable e) {
            throw failed(e);
        }
    }

    /**
     * Pretends that the last message of the leader is this old. This affects elections, and votes
     * for other nodes.
     */
    public void ageSilence(TimeDuration age) {
        try {
            Object follower = follower();
            if (follower != null) {
                lastHeard.setVolatile(follower, Timestamp.currentTime().addTime(age.negate()));
            }
        } catch (Throwable e) {
            throw failed(e);
        }
    }

    /**
     * Stands for election if the leader has been silent for this long, after all checks of Ratis.
     *
     * @return whether an election began
     */
    public boolean standAfter(TimeDuration silence) {
        try {
            synchronized (division) {
                Object follower = follower();
                if (follower == null || !(boolean) due.invoke(follower, silence)) {
                    return false;
                }
                stand.invoke(division, false);
                return true;
            }
        } catch (Throwable e) {
            throw failed(e);
        }
    }

    /**
     * Makes a candidate without a running election a follower, so that it can stand again. Ratis
     * leaves it a candidate if the vote could not be stored (RATIS-2645), or if elections were
     * paused when it stood.
     */
    public void leaveEndedElection() {
        try {
            synchronized (division) {
                DivisionInfo info = division.getInfo();
                // A node that its election has shut down must stay a candidate: that tells why.
                if (info.isCandidate() && lacksElection() && info.isAlive()) {
                    long term = info.getCurrentTerm();
                    Object _ = follow.invoke(division, term, false, "its election has ended");
                }
            }
        } catch (Throwable e) {
            throw failed(e);
        }
    }

    private boolean lacksElection() throws Throwable {
        Object round = ((AtomicReference<?>) election.invoke(role())).get();
        return !((AtomicBoolean) electionsPaused.invoke(role())).get()
                && (round == null || !((Thread) electionThread.invoke(round)).isAlive());
    }

    /** The term and the vote in memory. */
    RaftStorageMetadata vote() {
        try {
            long term = division.getInfo().getCurrentTerm();
            return RaftStorageMetadata.valueOf(term, (RaftPeerId) votedFor.invoke(division));
        } catch (Throwable e) {
            throw failed(e);
        }
    }

    /**
     * Replaces the members without the consent of the present majority, and elects this node. The
     * first entry of the new leader makes the change permanent.
     *
     * @param terms number of terms to skip, because the lost majority may have had leaders in them
     */
    public void electAmong(RaftView.Members now, long terms) {
        try {
            CompletableFuture<?> follows;
            synchronized (division) {
                if (leader() != null) {
                    return; // an interrupted takeover was completed at the start
                }
                // The first entry of the new leader will contain these members, so they get its
                // index.
                long next = division.getRaftLog().getNextIndex();
                members.invoke(
                        division,
                        ServerImplUtils.newRaftConfiguration(
                                now.voters(), now.listeners(), next, List.of(), List.of()));
                // Reset the role of this node, and store the new term.
                long term = division.getInfo().getCurrentTerm() + terms;
                follows = (CompletableFuture<?>) follow.invoke(division, term, true, "by force");
            }
            follows.join();
            pauseElections(false);
            boolean _ = standAfter(TimeDuration.ZERO);
        } catch (Throwable e) {
            throw failed(e);
        }
    }

    /**
     * Ends a hand-over that has failed at once, usually because the successor has just died. Ratis
     * would keep it as pending, and refuse all commands and hand-overs until the next election.
     *
     * @return whether there was one
     */
    public boolean endFailedHandover() {
        try {
            return clearIfAnswered((AtomicReference<?>) handover.invoke(division));
        } catch (Throwable e) {
            throw failed(e);
        }
    }

    private <T> boolean clearIfAnswered(AtomicReference<T> pending) throws Throwable {
        T request = pending.get();
        return request != null
                && ((CompletableFuture<?>) handoverReply.invoke(request)).isDone()
                && pending.compareAndSet(request, null);
    }

    /** Ratis's state of this leader, or null if this node does not lead. */
    public @Nullable LeaderState leader() {
        try {
            return (LeaderState) ((Optional<?>) leaderState.invoke(role())).orElse(null);
        } catch (Throwable e) {
            throw failed(e);
        }
    }

    /**
     * Makes a leader step down if no majority has answered it for an election timeout. Ratis checks
     * this only if no entry was written for that long. A leader that is heard by all nodes but
     * hears none of them would otherwise lead forever as long as it gets commands.
     */
    public void checkLeadership() {
        try {
            synchronized (division) {
                LeaderState leader = leader();
                if (leader != null) {
                    boolean _ = (boolean) checkLeadership.invoke(leader);
                }
            }
        } catch (Throwable e) {
            throw failed(e);
        }
    }
}
