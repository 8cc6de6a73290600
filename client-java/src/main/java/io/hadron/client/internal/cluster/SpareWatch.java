package io.hadron.client.internal.cluster;

import io.hadron.client.HadronException;
import io.hadron.client.internal.net.ChannelHandler;
import io.hadron.client.internal.net.Connection;
import io.hadron.client.internal.net.Frame;
import io.hadron.client.internal.net.ReplyHandler;
import io.hadron.proto.frame.FrameException;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.MetadataResponse;
import io.hadron.proto.wire.WatchRequest;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * A second watch of a stream, on another node. An idle client does not ping the node of its {@link
 * StreamWatch}. If that node freezes, the new leaders arrive here. Runs on the event loop.
 */
final class SpareWatch implements ReplyHandler, ChannelHandler {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final Connection connection;
    private final Consumer<MetadataResponse> told;
    private long channel;
    private boolean answered;
    private boolean over;

    private SpareWatch(Connection connection, Consumer<MetadataResponse> told) {
        this.connection = connection;
        this.told = told;
    }

    static SpareWatch open(Connection on, WatchRequest request, Consumer<MetadataResponse> told) {
        SpareWatch watch = new SpareWatch(on, told);
        watch.channel = on.open(Method.WATCH_METADATA, request, TIMEOUT, watch, watch);
        return watch;
    }

    boolean isOver() {
        return over;
    }

    /** A watch that awaits its answer is closed after it, since CLOSE has the same correlation. */
    void close() {
        if (!over && answered) {
            connection.closeChannel(channel, TIMEOUT, () -> {});
        }
        over = true;
    }

    @Override
    public boolean allowsRest() {
        return true;
    }

    @Override
    public void replied(Frame frame) throws FrameException {
        answered = true;
        if (over) {
            connection.closeChannel(channel, TIMEOUT, () -> {});
        } else {
            pushed(frame);
        }
    }

    @Override
    public void pushed(Frame frame) throws FrameException {
        MetadataResponse response = frame.header(MetadataResponse.parser());
        if (response.getStreamsCount() == 0) {
            close(); // the first watch reports the deletion
        } else {
            told.accept(response);
        }
    }

    @Override
    public void failed(HadronException error) {
        over = true;
    }

    @Override
    public void ended(HadronException why) {
        over = true;
    }
}
