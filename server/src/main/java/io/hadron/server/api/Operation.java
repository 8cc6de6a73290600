package io.hadron.server.api;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.hadron.server.api.access.Needs;
import io.hadron.server.api.calls.RequestFailure;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * One row of a {@link Table}. {@link TableRow} explains its facts.
 *
 * @param <Q> the request
 */
public abstract sealed class Operation<Q extends MessageLite> {
    private final Facts<Q> facts;

    private Operation(Facts<Q> facts) {
        this.facts = facts;
    }

    /** The name for messages and logs. The native protocol's method has this name too. */
    public String name() {
        return facts.name();
    }

    /** Decodes a request, for protocols that carry protobuf. */
    public Parser<Q> parser() {
        return facts.parser();
    }

    public boolean has(Trait trait) {
        return facts.traits().contains(trait);
    }

    Audited audited() {
        return facts.audited();
    }

    /** An operation with one answer, for {@link ApiConnection#call}. */
    public static final class Unary<Q extends MessageLite, A extends MessageLite>
            extends Operation<Q> {
        final Mode mode;
        final Steps<Q, ?, A> steps;

        Unary(Facts<Q> facts, Mode mode, Steps<Q, ?, A> steps) {
            super(facts);
            this.mode = mode;
            this.steps = steps;
        }
    }

    /** An operation that opens a channel, for {@link ApiConnection#open}. */
    public static final class Streaming<
                    Q extends MessageLite, A extends MessageLite, P extends MessageLite>
            extends Operation<Q> {
        final Opening<Q, ?, A, P> steps;

        Streaming(Facts<Q> facts, Opening<Q, ?, A, P> steps) {
            super(facts);
            this.steps = steps;
        }
    }

    public enum Trait {
        HAS_DOCUMENTS,
        FROM_MEMBERS,
        PUBLISHES,
        ONLY_WATCHES
    }

    enum Mode {
        AT_ONCE,
        TAKING_OVER,
        BLOCKING
    }

    record Facts<Q>(String name, Parser<Q> parser, Audited audited, Set<Trait> traits) {}

    /** Needs, audit and handler see the same reading {@code R} of a request. */
    record Check<Q, R>(
            Reading<Q, R> reading,
            Function<R, Needs> needs,
            BiFunction<R, Needs, AuditSubject.Source> subject) {}

    record Steps<Q, R, A>(Check<Q, R> check, Handler<Api, R, A> handler) {}

    record Opening<Q, R, A, P>(Check<Q, R> check, Opener<Api, R, A, P> opener) {}

    /** Interprets a request before the check, so it must not look at the node. */
    @FunctionalInterface
    public interface Reading<Q, R> {
        R of(Q request) throws RequestFailure;
    }

    @FunctionalInterface
    public interface Handler<H, R, A> {
        void handle(H handlers, Call<R, A> call) throws RequestFailure, InterruptedException;
    }

    @FunctionalInterface
    interface Opener<H, R, A, P> {
        void open(H handlers, R request, ClientChannel<A, P> channel) throws RequestFailure;
    }
}
