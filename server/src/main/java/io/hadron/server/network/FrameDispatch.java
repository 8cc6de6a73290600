package io.hadron.server.network;

import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.Parser;
import io.hadron.control.session.Failures;
import io.hadron.control.session.OutOfBuffersException;
import io.hadron.core.text.Plural;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.HealthCheck;
import io.hadron.proto.frame.FrameCodec;
import io.hadron.proto.frame.FrameException;
import io.hadron.proto.frame.FrameHead;
import io.hadron.proto.frame.FrameKind;
import io.hadron.proto.frame.FrameLayout;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.Credit;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.Hello;
import io.hadron.proto.wire.ImportRequest;
import io.hadron.proto.wire.ProduceRequest;
import io.hadron.proto.wire.TaskReportRequest;
import io.hadron.proto.wire.TxBatch;
import io.hadron.proto.wire.TxRequest;
import io.hadron.server.quota.ConnectionQuota;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks whether each frame is allowed in the connection's state. Handles frames that concern the
 * connection itself, and passes the others to the request handler. One event loop.
 */
final class FrameDispatch implements FrameSink {
    private static final Logger LOG = LoggerFactory.getLogger(FrameDispatch.class);
    private static final int SMALL_FRAME_BYTES = 1024;
    private static final int RESULT_HEAD_BYTES = 64 << 10;

    /**
     * A HELLO needs no credentials, and its unknown fields would take a hundred times their size.
     */
    private static final Parser<Hello> HELLO_PARSER =
            DiscardUnknownFieldsParser.wrap(Hello.parser());

    private final NetworkContext context;
    private final ClientSession session;
    private final ClientShare share;
    private final InboundBudget.Account account;
    private final OpenRequests requests;
    private final OpenRequests channels;
    private final Handshake handshake;
    private Runnable quotaPaid = () -> {};
    private boolean toldTrouble;

    FrameDispatch(
            NetworkContext context,
            ClientSession session,
            ClientShare share,
            OpenRequests requests,
            OpenRequests channels) {
        this.context = context;
        this.session = session;
        this.share = share;
        this.account = share.account();
        this.requests = requests;
        this.channels = channels;
        this.handshake = new Handshake(context, session, share);
    }

    void onHandshake(Runnable action) {
        handshake.onDecided(action);
    }

    @Override
    public boolean takesFrames() {
        return !handshake.isPending() && session.isOpen();
    }

    void onQuotaPaid(Runnable action) {
        quotaPaid = () -> session.onLoop(action);
    }

    @Override
    public boolean takesPayload(int number) {
        ConnectionQuota quota = session.quota();
        Method method = Method.of(number);
        return quota == null
                || method == null
                || !method.waitsForQuota()
                || !quota.mustPause(quotaPaid);
    }

    /** Sends a PING, with the reason if this node cannot work now. */
    void ping() {
        tell(context.handler().trouble());
    }

    /** Sends a PONG, unless the client must learn of a trouble or of its end. */
    void showLife() {
        Failure trouble = context.recentTrouble();
        if (trouble != null || toldTrouble) {
            tell(trouble);
        } else {
            session.send(OutboundFrame.plain(FrameKind.PONG, 0, null));
        }
    }

    HealthCheck health() {
        return handshake.health();
    }

    boolean clientKnowsRest() {
        return handshake.clientKnowsRest();
    }

    /** Watches of metadata do not count. */
    boolean holdsSomething() {
        ConnectionQuota quota = session.quota();
        return hasOpenRequests()
                || channels.size() > 0
                || (quota != null && quota.limitsConnections());
    }

    /** Whether the client waits for a response. */
    boolean hasOpenRequests() {
        return requests.size() > 0;
    }

    /** Tells the client why it has to wait. */
    void tell(@Nullable Failure trouble) {
        toldTrouble = trouble != null;
        session.send(OutboundFrame.plain(FrameKind.PING, 0, trouble));
    }

    /** The connection is gone. */
    void closed() {
        if (handshake.hasBegun()) {
            guarded(() -> context.handler().closed(session));
        }
    }

    @Override
    public boolean accept(FrameHead head, ByteBuffer headBytes, long frameBytes, int payloadBytes)
            throws FrameException {
        boolean hello = head.kind() == FrameKind.HELLO;
        boolean greeted = handshake.hasBegun();
        if (hello == greeted) {
            throw new FrameException(
                    greeted
                            ? "a second HELLO"
                            : "the first frame must be HELLO, not " + head.kind());
        }
        if (head.kind() == FrameKind.REQUEST) {
            Failure refusal = judgeRequest(head, headBytes, frameBytes, payloadBytes);
            if (refusal != null) {
                session.refuse(Method.of(head.method()), head.correlation(), refusal);
            }
            return refusal == null;
        }
        if ((!hello && frameBytes > SMALL_FRAME_BYTES) || payloadBytes > 0) {
            throw new FrameException(head.kind() + " frame of " + frameBytes + " bytes");
        }
        return true;
    }

    @Override
    public void dropped(FrameHead head, OutOfBuffersException why) {
        session.refuse(
                Method.of(head.method()),
                head.correlation(),
                Failures.of(ErrorCode.OVERLOADED, String.valueOf(why.getMessage())));
    }

    private @Nullable Failure judgeRequest(
            FrameHead head, ByteBuffer headBytes, long frameBytes, int payloadBytes)
            throws FrameException {
        long correlation = head.correlation();
        if (correlation == 0 || requests.contains(correlation) || channels.contains(correlation)) {
            throw new FrameException("correlation " + correlation + " is in use");
        }
        Limits limits = context.limits();
        Method method = Method.of(head.method());
        if (method == null || method == Method.CLOSE) {
            return Failures.of(ErrorCode.UNKNOWN_METHOD, "method " + head.method());
        }
        if (head.headerBytes() > HeaderHeap.SMALL_HEADER_BYTES) {
            Failure refusal = takeHeap(method, head, headBytes);
            if (refusal != null) {
                return refusal;
            }
        }
        boolean large = frameBytes > limits.frameBytes() || payloadBytes > limits.batchBytes();
        OptionalLong target = large ? targetOf(method, head, headBytes) : OptionalLong.empty();
        if (target.isPresent()) {
            Failure refusal =
                    context.handler().judgeLarge(session, target.getAsLong(), payloadBytes);
            if (refusal != null) {
                return refusal;
            }
        } else if (large
                && method == Method.STAGE_REPORT
                && frameBytes - RESULT_HEAD_BYTES <= limits.resultBytes()) {
            // The channel proves the right on a stage before the outputs take memory.
            long channel =
                    FrameCodec.header(headBytes, 0, head, TaskReportRequest.parser()).getChannel();
            if (!channels.contains(channel, Method.STAGE_OPEN.number())) {
                return Failures.of(
                        ErrorCode.UNKNOWN_CHANNEL,
                        "this connection has no worker's channel " + channel);
            }
        } else if (large) {
            return Failures.of(
                    ErrorCode.FRAME_TOO_LARGE,
                    "frame of " + frameBytes + " bytes, limits.maxFrame is " + limits.frameBytes());
        }
        if (requests.size() >= limits.requests()) {
            return Failures.of(
                    ErrorCode.TOO_MANY_CHANNELS,
                    "more than "
                            + limits.requests()
                            + " requests of this connection are unanswered");
        }
        if (opensChannel(method) && channels.size() >= limits.channels()) {
            return Failures.of(
                    ErrorCode.TOO_MANY_CHANNELS,
                    "this connection has reached its limit of "
                            + Plural.of(limits.channels(), "channel"));
        }
        // A team that is full of channels can still settle and publish, one request at a time.
        String full =
                requests.size() == 0 && !opensChannel(method)
                        ? null
                        : share.beginCall(requests.size() + channels.size());
        return full == null
                ? null
                : Failures.builder(ErrorCode.OVERLOADED, full)
                        .setAdvice(
                                "Close readers and consumers of these roles, or raise HADRON_HEAP.")
                        .build();
    }

    private @Nullable Failure takeHeap(Method method, FrameHead head, ByteBuffer headBytes) {
        ByteBuffer header = headBytes.slice(FrameLayout.HEADER, head.headerBytes());
        try {
            return share.takeHeap(
                    head.correlation(),
                    HeaderHeap.of(header, context.handler().headerType(method)));
        } catch (IOException e) {
            return Failures.of(
                    ErrorCode.INVALID_REQUEST,
                    method + ": header is not a valid message: " + e.getMessage());
        }
    }

    /**
     * Returns the partition of a request with exactly one batch, whose stream may allow a larger
     * frame.
     */
    private static OptionalLong targetOf(Method method, FrameHead head, ByteBuffer headBytes)
            throws FrameException {
        if (method == Method.PRODUCE) {
            return OptionalLong.of(
                    FrameCodec.header(headBytes, 0, head, ProduceRequest.parser()).getGroup());
        }
        if (method == Method.IMPORT) {
            return OptionalLong.of(
                    FrameCodec.header(headBytes, 0, head, ImportRequest.parser()).getGroup());
        }
        List<TxBatch> batches =
                method == Method.TX
                        ? FrameCodec.header(headBytes, 0, head, TxRequest.parser()).getBatchesList()
                        : List.of();
        return batches.size() == 1
                ? OptionalLong.of(batches.getFirst().getGroup())
                : OptionalLong.empty();
    }

    private boolean opensChannel(Method method) {
        return context.handler().opensChannel(method);
    }

    @Override
    public void frame(
            FrameHead head, ByteBuffer headBytes, @Nullable ByteBuf payload, long reserved)
            throws FrameException {
        if (head.kind() == FrameKind.REQUEST) {
            request(head, headBytes, payload, reserved);
            return;
        }
        account.release(reserved);
        switch (head.kind()) {
            case HELLO -> handshake.hello(FrameCodec.header(headBytes, 0, head, HELLO_PARSER));
            case CREDIT -> {
                Credit credit = FrameCodec.header(headBytes, 0, head, Credit.parser());
                if (channels.contains(head.correlation())) {
                    guarded(() -> context.handler().credit(session, head.correlation(), credit));
                }
            }
            case CLOSE -> closeChannel(head.correlation());
            case PING ->
                    session.send(OutboundFrame.plain(FrameKind.PONG, head.correlation(), null));
            case PONG -> {
                // A PONG has no content: Liveness counts every received byte.
            }
            case REQUEST, WELCOME, RESPONSE, ERROR, PUSH ->
                    throw new FrameException(head.kind() + " frames must not come from a client");
        }
    }

    private void request(
            FrameHead head, ByteBuffer headBytes, @Nullable ByteBuf payload, long reserved) {
        Method method = Method.of(head.method());
        if (method == null) {
            throw new IllegalStateException("accepted without a method");
        }
        requests.add(head.correlation(), System.nanoTime());
        if (opensChannel(method)) {
            channels.add(head.correlation(), head.method());
        }
        int payloadBytes = payload == null ? 0 : payload.readableBytes();
        context.events().request(method, head.payloadStart() + payloadBytes);
        FrameRequest request =
                new FrameRequest(
                        session,
                        method,
                        head,
                        headBytes,
                        payload,
                        new FrameRequest.Reservation(account, reserved));
        try {
            context.handler().handle(request);
        } catch (RuntimeException e) {
            LOG.error("request {} of {} failed unexpectedly", method, session.remoteAddress(), e);
            session.fail(
                    method,
                    head.correlation(),
                    Failures.of(
                            ErrorCode.INTERNAL,
                            "the request failed unexpectedly; see the node's log"));
            request.release();
        }
    }

    private void closeChannel(long channel) {
        if (channels.contains(channel) || context.handler().hasChannel(session, channel)) {
            guarded(() -> context.handler().closeChannel(session, channel));
        } else {
            session.fail(
                    Method.CLOSE,
                    channel,
                    Failures.of(ErrorCode.UNKNOWN_CHANNEL, "channel " + channel + " is not open"));
        }
    }

    private void guarded(Runnable action) {
        try {
            action.run();
        } catch (RuntimeException e) {
            LOG.error("closing {} after an unexpected failure", session.remoteAddress(), e);
            session.abort(
                    Failures.of(ErrorCode.INTERNAL, "an unexpected failure; see the node's log"));
        }
    }
}
