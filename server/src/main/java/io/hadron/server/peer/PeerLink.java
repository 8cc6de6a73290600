package io.hadron.server.peer;

import io.hadron.core.model.NodeId;
import io.hadron.server.config.HostPort;
import io.hadron.server.metrics.PeerFigures;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import java.net.ConnectException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The link to one other node: its connection, and the verdict while there is none. The node with
 * the lower id dials. The other one only knocks after it has lost the connection: a closed port
 * means that the process is gone, not that the network is broken. One event loop.
 */
final class PeerLink {
    private static final Logger LOG = LoggerFactory.getLogger(PeerLink.class);
    private static final long FIRST_DELAY_MS = 10;
    private static final long LONGEST_DELAY_MS = 400;

    /** Time for a broken connection to come back before the node is reported as lost. */
    private static final long VERDICT_MS = 100;

    /** Time for a member to connect for the first time, in timeouts. */
    private static final int GRACE_TIMEOUTS = 10;

    /** The functions of the network that a link uses. */
    interface Dialing {
        /**
         * Connects and begins a handshake. If this node only knocks, closes the connection at once.
         */
        void connect(PeerLink link, HostPort address, boolean knock);

        EventLoop loop();

        PeerEvents events();
    }

    private final Dialing network;
    private final PeerContext context;
    private final boolean dials;
    private final PeerTraffic traffic = new PeerTraffic();
    private PeerPlace place;
    private volatile @Nullable PeerConnection connection;
    private volatile PeerState.Sight sight = PeerState.Sight.CONNECTING;
    private volatile long session;
    private volatile String refusal = "";
    private volatile long sinceNanos = System.nanoTime();
    private int failures;
    private boolean attempting;

    /** Session of the process that the last attempt expected. */
    private long attempted;

    private boolean dropped;
    private @Nullable Future<?> next;
    private @Nullable Future<?> verdict;

    PeerLink(Dialing network, PeerContext context, PeerPlace place) {
        this.network = network;
        this.context = context;
        this.place = place;
        this.dials = context.self().node().compareTo(place.node()) < 0;
    }

    NodeId node() {
        return place.node();
    }

    /** The open connection, or null. Any thread. */
    @Nullable PeerConnection connection() {
        return connection;
    }

    /** Any thread. */
    PeerState state() {
        PeerConnection open = connection;
        return new PeerState(
                place.node(),
                sight,
                session,
                (System.nanoTime() - sinceNanos) / 1_000_000,
                refusal,
                open == null ? 0 : open.outbox().queuedBytes());
    }

    /** The figures of the link, for metrics. Any thread. */
    PeerFigures figures() {
        PeerConnection open = connection;
        return new PeerFigures(
                place.node().toString(),
                open != null,
                traffic.in(),
                traffic.out(),
                open == null ? 0 : open.outbox().queuedBytes());
    }

    void start() {
        giveTime();
        attempt();
    }

    /** Gives a new process time to connect before it counts as lost. */
    private void giveTime() {
        see(PeerState.Sight.CONNECTING);
        cancel(verdict);
        verdict =
                network.loop()
                        .schedule(
                                () -> lost(false),
                                GRACE_TIMEOUTS * context.config().timeout().toNanos(),
                                TimeUnit.NANOSECONDS);
    }

    void move(PeerPlace newPlace) {
        boolean moved = !newPlace.address().equals(place.address());
        boolean restarted = newPlace.session() > Math.max(place.session(), session);
        place = newPlace;
        if (restarted && connection == null) {
            giveTime();
        }
        if (moved && connection == null) {
            failures = 0;
            cancel(next);
            next = null;
            attempt();
        }
    }

    void drop() {
        dropped = true;
        cancel(next);
        cancel(verdict);
        PeerConnection open = connection;
        if (open != null) {
            connection = null;
            open.close(PeerConnection.End.CLOSED, "the node is not a member any more");
            network.events().down(node());
        }
    }

    private void attempt() {
        if (dropped || attempting || connection != null) {
            return;
        }
        attempting = true;
        attempted = place.session();
        network.connect(this, place.address(), !dials);
    }

    /**
     * The handshake of a new connection has ended. An older connection is dead, even if it seems
     * open.
     */
    void connected(PeerConnection fresh, long newSession) {
        PeerConnection before = connection;
        if (before != null) {
            connection = null;
            before.close(PeerConnection.End.CLOSED, "a newer connection has replaced it");
            network.events().down(node());
        }
        cancel(next);
        next = null;
        cancel(verdict);
        verdict = null;
        attempting = false;
        failures = 0;
        refusal = "";
        session = newSession;
        see(PeerState.Sight.UP);
        fresh.countInto(traffic);
        connection = fresh;
        LOG.info("node {} is connected, session {}", node(), newSession);
        network.events().up(node(), newSession);
    }

    /** An open connection has ended. */
    void disconnected(PeerConnection which, PeerConnection.End end, String why) {
        if (connection != which) {
            return;
        }
        connection = null;
        network.events().down(node());
        if (dropped) {
            return;
        }
        if (end == PeerConnection.End.OVERFLOW || end == PeerConnection.End.CLOSED) {
            LOG.warn("reconnecting with node {}: {}", node(), why);
        } else {
            LOG.info("the connection with node {} has ended{}", node(), because(why));
        }
        if (end == PeerConnection.End.SILENT) {
            lost(false);
        } else {
            verdict = network.loop().schedule(() -> lost(false), VERDICT_MS, TimeUnit.MILLISECONDS);
        }
        attempt();
    }

    /** An attempt to connect has failed, or a knock was answered. */
    void failed(@Nullable Throwable cause, String why) {
        attempting = false;
        if (dropped || connection != null) {
            return;
        }
        boolean same = attempted == place.session();
        if (cause instanceof ConnectException && isRefusal(cause) && same && attempted > 0) {
            lost(true);
        } else if (cause != null) {
            LOG.debug("node {} is unreachable at {}", node(), place.address(), cause);
        }
        note(why);
        failures++;
        long longest = Math.min(LONGEST_DELAY_MS, FIRST_DELAY_MS << Math.min(failures, 10));
        long delay = longest / 2 + ThreadLocalRandom.current().nextLong(longest / 2 + 1);
        cancel(next);
        next = network.loop().schedule(this::attempt, delay, TimeUnit.MILLISECONDS);
    }

    /**
     * Whether the other machine has refused the connection. The messages of Netty's epoll transport
     * and the JDK differ, but both contain the reason.
     */
    static boolean isRefusal(Throwable cause) {
        return String.valueOf(cause.getMessage()).contains("refused");
    }

    private void note(String why) {
        if (!why.isEmpty() && !why.equals(refusal)) {
            LOG.warn("no connection with node {}: {}", node(), why);
        }
        refusal = why;
    }

    private void lost(boolean gone) {
        PeerState.Sight worse = gone ? PeerState.Sight.GONE : PeerState.Sight.LOST;
        if (dropped || connection != null || sight == worse || sight == PeerState.Sight.GONE) {
            return;
        }
        cancel(verdict);
        verdict = null;
        see(worse);
        LOG.warn("node {} is lost{}", node(), gone ? ": its process is gone" : "");
        network.events().lost(node(), Math.max(session, place.session()), gone);
    }

    private void see(PeerState.Sight seen) {
        sight = seen;
        sinceNanos = System.nanoTime();
    }

    private static String because(String why) {
        return why.isEmpty() ? "" : ": " + why;
    }

    private static void cancel(@Nullable Future<?> future) {
        if (future != null) {
            future.cancel(false);
        }
    }
}
