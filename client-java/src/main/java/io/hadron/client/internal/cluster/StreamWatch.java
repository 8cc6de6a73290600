package io.hadron.client.internal.cluster;

import io.hadron.client.HadronException;
import io.hadron.client.internal.net.ChannelHandler;
import io.hadron.client.internal.net.Connection;
import io.hadron.client.internal.net.Frame;
import io.hadron.client.internal.net.ReplyHandler;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.frame.FrameException;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.MetadataResponse;
import io.hadron.proto.wire.WatchRequest;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A channel on which a node pushes the leaders of a stream's partitions. Moves to another node when
 * its node closes the connection, stops answering, reaches no majority, or keeps naming leaders
 * that do not work: such a node may be cut off from the cluster without noticing. Runs on the event
 * loop.
 */
final class StreamWatch {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final long PATIENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(700);

    private static final long LOOK_MS = 500;
    private static final long QUIET_NANOS = TimeUnit.MILLISECONDS.toNanos(450);
    private static final long SILENT_NANOS = TimeUnit.MILLISECONDS.toNanos(1_100);

    private final Lane lane;
    private final StreamName stream;
    private final Consumer<MetadataResponse> told;
    private final Runnable hidden;
    private final Backoff backoff;
    private boolean wanted;
    private boolean unsupported;
    private int life;
    private @Nullable Connection connection;
    private long channel;
    private boolean live;
    private long doubtedNanos;
    private boolean doubted;
    private boolean looking;
    private @Nullable SpareWatch spare;
    private int spareAttempts;
    private long restedNanos = System.nanoTime();

    StreamWatch(Lane lane, StreamName stream, Consumer<MetadataResponse> told, Runnable hidden) {
        this.lane = lane;
        this.stream = stream;
        this.told = told;
        this.hidden = hidden;
        this.backoff = lane.backoff();
    }

    /** Returns whether a node currently pushes changes. */
    boolean isLive() {
        return live;
    }

    void start() {
        if (!wanted && !unsupported) {
            wanted = true;
            open("");
            if (!looking) {
                looking = true;
                lane.later(LOOK_MS, this::look);
            }
        }
    }

    /**
     * Detects a node that is suspended or unreachable, since such a node does not close its
     * connections.
     */
    private void look() {
        looking = wanted;
        if (!wanted) {
            return;
        }
        lane.links().prepare();
        Connection there = connection;
        if (live && there != null && there.isOpen()) {
            long now = System.nanoTime();
            long quietNanos = Math.min(there.quietNanos(), now - restedNanos);
            if (lane.links().isAvoided(there)) {
                leaveFor();
            } else if (mayRest(there)) {
                restedNanos = now;
            } else if (quietNanos > SILENT_NANOS) {
                lane.links().shun(there);
                leaveFor();
            } else if (quietNanos > QUIET_NANOS) {
                there.ping();
            }
        }
        lane.later(LOOK_MS, this::look);
    }

    /** Returns whether the client is idle, and would learn of new leaders without this node. */
    private boolean mayRest(Connection there) {
        NodeLinks links = lane.links();
        if (!there.isResting()) {
            return false;
        }
        if (!links.knowsSeveralNodes() || (spare != null && !spare.isOver())) {
            return links.allRest();
        }
        List<Connection> others = links.besides(there);
        if (!others.isEmpty() && links.restedLately()) {
            Connection other = others.get(Math.floorMod(spareAttempts++, others.size()));
            spare = SpareWatch.open(other, request(), told);
        }
        return false;
    }

    private WatchRequest request() {
        return WatchRequest.newBuilder()
                .setStream(stream.toString())
                .setOmitSameNodes(true)
                .build();
    }

    private void endLife() {
        live = false;
        if (spare != null) {
            spare.close();
            spare = null;
        }
    }

    private void leaveFor() {
        Connection there = connection;
        if (there != null) {
            String node = there.welcome().getNodeId();
            leave();
            open(node);
        }
    }

    void stop() {
        wanted = false;
        leave();
    }

    private void leave() {
        life++;
        endLife();
        Connection there = connection;
        connection = null;
        if (there != null && there.isOpen()) {
            there.closeChannel(channel, TIMEOUT, () -> {});
        }
    }

    /**
     * Notes that a leader named by this channel did not work. Moves to another node if that
     * continues.
     */
    void doubt() {
        Connection there = connection;
        if (!live || there == null) {
            return;
        }
        long now = System.nanoTime();
        if (!doubted) {
            doubted = true;
            doubtedNanos = now;
        } else if (now - doubtedNanos > PATIENCE_NANOS) {
            leaveFor();
        }
    }

    private void open(String notOn) {
        int mine = ++life;
        doubted = false;
        lane.links()
                .any(node -> !node.equals(notOn))
                .whenComplete((found, failure) -> {
                    if (mine != life || !wanted) {
                        return;
                    }
                    if (failure == null) {
                        open(found, mine);
                    } else if (!stopsAt(Calls.errorOf(failure))) {
                        later();
                    }
                });
    }

    private void open(Connection on, int mine) {
        connection = on;
        Life handler = new Life(mine);
        channel = on.open(Method.WATCH_METADATA, request(), TIMEOUT, handler, handler);
    }

    /** Stops after a refusal. The users of the stream get it for their own requests. */
    private boolean stopsAt(HadronException error) {
        boolean refused = error instanceof HadronException.Unauthorized;
        if (refused) {
            connection = null;
            stop();
            lane.doubt(stream);
        }
        if (error.code() == ErrorCode.FORBIDDEN) {
            // Transactions would go on with the known ids, and retry them as unknown.
            hidden.run();
        }
        return refused;
    }

    private void later() {
        int mine = ++life;
        endLife();
        connection = null;
        lane.later(
                backoff.nextMs(Duration.ZERO),
                () -> {
                    if (mine == life && wanted) {
                        open("");
                    }
                });
    }

    /** Handles one opening of the channel. Ignores events of earlier openings. */
    private final class Life implements ReplyHandler, ChannelHandler {
        private final int mine;

        private Life(int mine) {
            this.mine = mine;
        }

        @Override
        public boolean allowsRest() {
            return true;
        }

        @Override
        public void replied(Frame frame) throws FrameException {
            MetadataResponse response = frame.header(MetadataResponse.parser());
            if (mine == life) {
                live = response.getStreamsCount() > 0;
                if (live) {
                    backoff.reset();
                } else {
                    later();
                }
                told.accept(response);
            }
        }

        @Override
        public void pushed(Frame frame) throws FrameException {
            MetadataResponse response = frame.header(MetadataResponse.parser());
            if (mine == life) {
                doubted = false;
                if (response.getStreamsCount() == 0) {
                    later();
                }
                told.accept(response);
            }
        }

        @Override
        public void failed(HadronException error) {
            if (mine == life && !stopsAt(error)) {
                if (error.code() == ErrorCode.UNKNOWN_METHOD) {
                    unsupported = true;
                    stop();
                    return;
                }
                Connection on = connection;
                if (on != null && on.isOpen()) {
                    lane.links().shun(on);
                }
                later();
            }
        }

        @Override
        public void ended(HadronException why) {
            if (mine == life && !stopsAt(why)) {
                // The channel was up to date until now, so ask another node without a pause. Avoid
                // the same node: it may be isolated.
                Connection there = connection;
                connection = null;
                endLife();
                open(there == null ? "" : there.welcome().getNodeId());
            }
        }
    }
}
