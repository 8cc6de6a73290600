package io.hadron.server.network;

import io.hadron.proto.HealthCheck;
import io.hadron.server.config.NetworkConfig;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Enforces the timeouts of a connection: for HELLO, for the rest of a frame, and for silence. One
 * event loop.
 *
 * <p>A connection that holds nothing rests. Its client then sends no heartbeats, and the node sends
 * just enough to show that it lives.
 */
final class Liveness {

    private static final long FRAME_BYTES_PER_SECOND = 256 << 10;

    /** A resting client must answer after this many heartbeats of silence. */
    private static final int UNASKED_HEARTBEATS = 12;

    /**
     * The resting connections of a slot share one wake of the event loop. Odd, as loops alternate.
     */
    private static final int SLOTS = 49;

    /** The connection. */
    interface Watched {
        /** Returns whether a dead client would keep something from others. */
        boolean holdsSomething();

        /** Sends a frame that the client answers. */
        void ping();

        /** Sends a frame that needs no answer. */
        void showLife();

        void resting(boolean rests);

        void tooSlow(String what);
    }

    private final NetworkConfig config;
    private final EventLoop loop;
    private final Watched watched;
    private final int slot;
    private HealthCheck health;
    private long startedNanos;
    private long heardNanos;
    private volatile long sentNanos;
    private long askedNanos;
    private long frameSinceNanos;
    private long frameNumber;
    private long frameBytes;
    private boolean asked;
    private boolean greeted;
    private boolean paused;
    private boolean mayRest;
    private boolean resting;
    private boolean stopped;
    private @Nullable Future<?> tick;

    Liveness(NetworkConfig config, EventLoop loop, long session, Watched watched) {
        this.config = config;
        this.health = usual(config);
        this.loop = loop;
        this.slot = Math.floorMod(session, SLOTS);
        this.watched = watched;
    }

    static HealthCheck usual(NetworkConfig config) {
        return new HealthCheck(config.heartbeat(), HealthCheck.USUAL_MISSED_BEATS);
    }

    /** Follows the check that the handshake has agreed on. */
    void use(HealthCheck agreed) {
        if (!agreed.equals(health)) {
            health = agreed;
            heard();
            startChecks();
        }
    }

    private String missed() {
        return (health.missedBeats() == 3 ? "three" : health.missedBeats()) + " heartbeats";
    }

    void start() {
        startedNanos = now();
        heardNanos = startedNanos;
        sentNanos = startedNanos;
        startChecks();
    }

    private long now() {
        return loop.ticker().nanoTime();
    }

    private void startChecks() {
        long shortest =
                Math.min(
                        health.interval().toNanos(),
                        Math.min(
                                config.handshakeTimeout().toNanos(),
                                config.frameTimeout().toNanos()));
        long period = Math.max(TimeUnit.MILLISECONDS.toNanos(10), shortest / 2);
        repeat(this::check, period, period);
    }

    private void repeat(Runnable action, long firstNanos, long periodNanos) {
        if (!stopped) {
            cancelTick();
            tick = loop.scheduleAtFixedRate(action, firstNanos, periodNanos, TimeUnit.NANOSECONDS);
            watched.resting(resting);
        }
    }

    void stop() {
        stopped = true;
        cancelTick();
    }

    private void cancelTick() {
        if (tick != null) {
            tick.cancel(false);
        }
    }

    void heard() {
        heardNanos = now();
        asked = false;
    }

    /** Any thread. */
    void sent() {
        sentNanos = now();
    }

    void handshakeDone(boolean clientKnowsRest) {
        greeted = true;
        mayRest = clientKnowsRest;
        if (mayRest && !watched.holdsSomething()) {
            rest();
        }
    }

    /**
     * Notes the incomplete frame after a chunk of input, and wakes the connection if needed.
     *
     * @param number of the current or next frame
     * @param bytes length of that frame; 0 = unknown or not begun
     */
    void frame(boolean begun, long number, long bytes) {
        if (!begun) {
            frameNumber = 0;
        } else if (number != frameNumber) {
            frameNumber = number;
            frameSinceNanos = heardNanos;
        }
        frameBytes = bytes;
        wakeIfBusy();
    }

    /** Reading has paused for lack of memory on this node, so the timeouts stop. */
    void pause() {
        paused = true;
        wakeIfBusy();
    }

    void resume() {
        paused = false;
        heard();
        frameSinceNanos = heardNanos;
    }

    private boolean frameIsLate(long now) {
        long allowed =
                config.frameTimeout().toNanos()
                        + TimeUnit.SECONDS.toNanos(frameBytes / FRAME_BYTES_PER_SECOND);
        return frameNumber != 0 && now - frameSinceNanos > allowed;
    }

    private void check() {
        long now = now();
        long heartbeat = health.interval().toNanos();
        if (!greeted) {
            if (!paused && now - startedNanos > config.handshakeTimeout().toNanos()) {
                watched.tooSlow("no complete HELLO within the handshake timeout");
            }
            return;
        }
        if (!paused && now - heardNanos > health.missedBeats() * heartbeat) {
            watched.tooSlow("nothing was received for " + missed());
        } else if (!paused && frameIsLate(now)) {
            watched.tooSlow("a frame was not completed in time");
        } else if (mayRest && now - heardNanos >= heartbeat / 2 && !isBusy()) {
            watched.showLife();
            rest();
        } else if (now - sentNanos >= heartbeat / 2 || now - heardNanos >= heartbeat) {
            watched.ping();
        }
    }

    private boolean isBusy() {
        return paused || frameNumber != 0 || watched.holdsSomething();
    }

    private void rest() {
        resting = true;
        long period = TimeUnit.MILLISECONDS.toNanos(health.restMs());
        repeat(this::beatAtRest, Math.floorMod(period / SLOTS * slot - now(), period), period);
    }

    private void wakeIfBusy() {
        if (resting && isBusy()) {
            resting = false;
            heard(); // the client owed nothing so far
            startChecks();
        }
    }

    private void beatAtRest() {
        wakeIfBusy(); // a role may have got a quota
        long now = now();
        long heartbeat = health.interval().toNanos();
        if (asked && now - askedNanos > health.missedBeats() * heartbeat) {
            watched.tooSlow("a PING got no answer for " + missed());
        } else if (!asked && now - heardNanos > UNASKED_HEARTBEATS * heartbeat) {
            asked = true;
            askedNanos = now;
            watched.ping();
        } else {
            watched.showLife();
        }
    }
}
