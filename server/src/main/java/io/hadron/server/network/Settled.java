package io.hadron.server.network;

import io.hadron.proto.frame.FrameKind;
import io.hadron.proto.frame.Method;
import java.util.function.Consumer;

/**
 * Tracks requests and channels when frames are written. A response ends its request, and keeps the
 * channel open if the method opens one. An error or a response to CLOSE ends the channel. Runs on
 * the writing thread.
 */
final class Settled implements Consumer<OutboundFrame> {
    private final OpenRequests requests;
    private final OpenRequests channels;
    private final Liveness liveness;
    private final NetworkEvents events;
    private final ClientShare share;

    Settled(
            OpenRequests requests,
            OpenRequests channels,
            Liveness liveness,
            NetworkEvents events,
            ClientShare share) {
        this.share = share;
        this.requests = requests;
        this.channels = channels;
        this.liveness = liveness;
        this.events = events;
    }

    @Override
    public void accept(OutboundFrame frame) {
        liveness.sent();
        events.sent(frame.weight());
        if (frame.kind() == FrameKind.RESPONSE) {
            answered(frame);
        } else if (frame.kind() == FrameKind.ERROR) {
            requests.remove(frame.correlation(), 0);
            channels.remove(frame.correlation(), 0);
            events.failed(frame.method(), frame.code());
        } else {
            return;
        }
        share.answered(frame.correlation(), requests.size() + channels.size());
    }

    private void answered(OutboundFrame frame) {
        Method method = frame.method();
        if (method == Method.CLOSE) {
            channels.remove(frame.correlation(), 0);
            return;
        }
        long since = requests.remove(frame.correlation(), 0);
        if (method != null && since != 0) {
            events.answered(method, System.nanoTime() - since);
        }
    }
}
