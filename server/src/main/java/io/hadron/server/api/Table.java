package io.hadron.server.api;

import com.google.protobuf.AbstractParser;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.ExtensionRegistryLite;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.hadron.server.api.Operation.Handler;
import io.hadron.server.api.Operation.Mode;
import io.hadron.server.api.Operation.Opener;
import io.hadron.server.api.Operation.Reading;
import io.hadron.server.api.Operation.Steps;
import io.hadron.server.api.Operation.Streaming;
import io.hadron.server.api.Operation.Unary;
import io.hadron.server.api.access.Needs;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Makes and collects operations. Each kind of row takes the needs of its request. */
final class Table {
    private final List<Operation<?>> rows = new ArrayList<>();

    @FunctionalInterface
    interface Answer<Q, A> {
        A to(Handlers node, Call<Q, A> call) throws RequestFailure, InterruptedException;
    }

    Stream<Operation<?>> rows() {
        return rows.stream();
    }

    /**
     * The handler runs on the calling thread and must not block. The input is released when it
     * returns.
     */
    <Q extends MessageLite, A extends MessageLite> Unary<Q, A> atOnce(
            String name, Parser<Q> parser, Function<Q, Needs> needs, Handler<Q, A> handler) {
        Steps<Q, Q, A> steps = new Steps<>(request -> request, needs, handler);
        return add(new Unary<>(name, parser, Mode.AT_ONCE, steps));
    }

    /** As {@link #atOnce}, but the handler releases the input, unless it throws. */
    <Q extends MessageLite, A extends MessageLite> Unary<Q, A> takingOver(
            String name, Parser<Q> parser, Function<Q, Needs> needs, Handler<Q, A> handler) {
        Steps<Q, Q, A> steps = new Steps<>(request -> request, needs, handler);
        return add(new Unary<>(name, parser, Mode.TAKING_OVER, steps));
    }

    /** The handler runs on a virtual thread, and may wait for shards and the cluster controller. */
    <Q extends MessageLite, A extends MessageLite> Unary<Q, A> blocking(
            String name, Parser<Q> parser, Function<Q, Needs> needs, Answer<Q, A> answer) {
        return blocking(name, parser, request -> request, needs, answer);
    }

    /** A blocking row whose targets must first be read from the request, as in documents. */
    <Q extends MessageLite, R, A extends MessageLite> Unary<Q, A> blocking(
            String name,
            Parser<Q> parser,
            Reading<Q, R> reading,
            Function<R, Needs> needs,
            Answer<R, A> answer) {
        Handler<R, A> handler =
                (node, call) -> {
                    node.system.before(call.request());
                    call.reply().answer(answer.to(node, call));
                };
        return add(new Unary<>(name, parser, Mode.BLOCKING, new Steps<>(reading, needs, handler)));
    }

    /**
     * A blocking row that may revoke its own caller, who gets the answer before the connection
     * closes.
     */
    <Q extends MessageLite, A extends MessageLite> Unary<Q, A> revoking(
            String name, Parser<Q> parser, Function<Q, Needs> needs, Answer<Q, A> answer) {
        return revoking(name, parser, request -> request, needs, answer);
    }

    <Q extends MessageLite, R, A extends MessageLite> Unary<Q, A> revoking(
            String name,
            Parser<Q> parser,
            Reading<Q, R> reading,
            Function<R, Needs> needs,
            Answer<R, A> answer) {
        Handler<R, A> handler =
                (node, call) -> {
                    node.system.before(call.request());
                    Pass pass = call.connection().pass();
                    pass.awaitAnswer();
                    try {
                        call.reply().answer(answer.to(node, call));
                    } finally {
                        pass.answered();
                    }
                };
        return add(new Unary<>(name, parser, Mode.BLOCKING, new Steps<>(reading, needs, handler)));
    }

    /** The handler opens a channel. It runs on the calling thread and must not block. */
    <Q extends MessageLite, A extends MessageLite, P extends MessageLite>
            Streaming<Q, A, P> streaming(
                    String name,
                    Parser<Q> parser,
                    Function<Q, Needs> needs,
                    Opener<Q, A, P> handler) {
        return add(new Streaming<>(name, parser, needs, handler));
    }

    private <O extends Operation<?>> O add(O row) {
        rows.add(row);
        return row;
    }

    /** Returns a parser for a request without fields. It accepts any bytes. */
    static <Q extends MessageLite> Parser<Q> unread(Q empty) {
        return new AbstractParser<>() {
            @Override
            public Q parsePartialFrom(CodedInputStream in, ExtensionRegistryLite registry) {
                return empty;
            }
        };
    }
}
