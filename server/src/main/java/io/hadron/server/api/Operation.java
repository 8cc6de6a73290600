package io.hadron.server.api;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.hadron.server.api.access.Needs;
import java.util.function.Function;

/**
 * One row of a {@link Table}.
 *
 * @param <Q> the request
 */
public abstract sealed class Operation<Q extends MessageLite> {
    private final String name;
    private final Parser<Q> parser;
    final Audited audited;

    private Operation(String name, Parser<Q> parser) {
        this.name = name;
        this.parser = parser;
        this.audited = Audited.of(name);
    }

    /** The name for messages and logs. The native protocol's method has this name too. */
    public String name() {
        return name;
    }

    /** Decodes a request, for protocols that carry protobuf. */
    public Parser<Q> parser() {
        return parser;
    }

    /** An operation with one answer, for {@link ApiConnection#call}. */
    public static final class Unary<Q extends MessageLite, A extends MessageLite>
            extends Operation<Q> {
        final Mode mode;
        final Steps<Q, ?, A> steps;

        Unary(String name, Parser<Q> parser, Mode mode, Steps<Q, ?, A> steps) {
            super(name, parser);
            this.mode = mode;
            this.steps = steps;
        }
    }

    /** An operation that opens a channel, for {@link ApiConnection#open}. */
    public static final class Streaming<
                    Q extends MessageLite, A extends MessageLite, P extends MessageLite>
            extends Operation<Q> {
        final Function<Q, Needs> needs;
        final Opener<Q, A, P> handler;

        Streaming(
                String name, Parser<Q> parser, Function<Q, Needs> needs, Opener<Q, A, P> handler) {
            super(name, parser);
            this.needs = needs;
            this.handler = handler;
        }
    }

    enum Mode {
        AT_ONCE,
        TAKING_OVER,
        BLOCKING
    }

    /** The needs and the handler see the same reading {@code R} of a request. */
    record Steps<Q, R, A>(Reading<Q, R> reading, Function<R, Needs> needs, Handler<R, A> handler) {}

    /** Interprets a request before the check, so it must not look at the node. */
    @FunctionalInterface
    interface Reading<Q, R> {
        R of(Q request) throws RequestFailure;
    }

    @FunctionalInterface
    interface Handler<Q, A> {
        void handle(Handlers node, Call<Q, A> call) throws RequestFailure, InterruptedException;
    }

    @FunctionalInterface
    interface Opener<Q, A, P> {
        void open(Handlers node, Q request, ClientChannel<A, P> channel) throws RequestFailure;
    }
}
