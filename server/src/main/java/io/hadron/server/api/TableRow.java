package io.hadron.server.api;

import com.google.protobuf.MessageLite;
import io.hadron.core.cluster.MetadataView;
import io.hadron.server.api.Operation.Handler;
import io.hadron.server.api.Operation.Mode;
import io.hadron.server.api.Operation.Opener;
import io.hadron.server.api.Operation.Streaming;
import io.hadron.server.api.Operation.Trait;
import io.hadron.server.api.Operation.Unary;
import io.hadron.server.api.access.Needs;
import io.hadron.server.api.calls.RequestFailure;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Collects the facts of one operation. The handler comes last, and adds the row to its table. An
 * operation is audited as a change unless its row says otherwise, so a new one cannot be forgotten.
 *
 * @param <H> the table's handlers
 * @param <Q> the request
 * @param <R> the request as needs, audit and handler read it
 */
public final class TableRow<H, Q extends MessageLite, R> {
    private final Table.Heading<H, Q, R> heading;
    private final Table<H> table;
    private final Function<R, Needs> needs;
    private final Set<Trait> traits = EnumSet.noneOf(Trait.class);
    private Audited audited = Audited.CHANGE;
    private @Nullable BiFunction<R, MetadataView, AuditSubject> subject;
    private BiFunction<R, MetadataView, String> detail = (_, _) -> "";
    private BiFunction<R, MetadataView, String> order = (_, _) -> "";

    @FunctionalInterface
    public interface Answer<H, R, A> {
        A to(H handlers, Call<R, A> call) throws RequestFailure, InterruptedException;
    }

    TableRow(Table.Heading<H, Q, R> heading, Function<R, Needs> needs) {
        this.heading = heading;
        this.table = heading.table();
        this.needs = needs;
    }

    /** For questions, and for the traffic of applications. Refusals are still recorded. */
    public TableRow<H, Q, R> unaudited() {
        audited = Audited.NOT;
        return this;
    }

    /** The request gives access to the contents of records or messages. */
    public TableRow<H, Q, R> auditedAsRead() {
        audited = Audited.READ;
        return this;
    }

    /** A session begins or ends. */
    public TableRow<H, Q, R> auditedAsLogin() {
        audited = Audited.LOGIN;
        return this;
    }

    /** Gives the audit trail these objects and arguments, instead of the objects of the needs. */
    public TableRow<H, Q, R> subject(BiFunction<R, MetadataView, AuditSubject> words) {
        subject = words;
        return this;
    }

    /** Gives the audit trail these arguments, beside the objects of the needs. */
    public TableRow<H, Q, R> detail(BiFunction<R, MetadataView, String> words) {
        detail = words;
        return this;
    }

    /** Names the command behind a request, for an operation that serves several commands. */
    public TableRow<H, Q, R> order(BiFunction<R, MetadataView, String> words) {
        order = words;
        return this;
    }

    /** Other nodes may also send the request over the peer port. */
    public TableRow<H, Q, R> fromMembers() {
        traits.add(Trait.FROM_MEMBERS);
        return this;
    }

    /** The payload waits for the caller's publish quota. */
    TableRow<H, Q, R> publishes() {
        traits.add(Trait.PUBLISHES);
        return this;
    }

    /** The channel takes no credit, and does not count towards the limit of its connection. */
    TableRow<H, Q, R> onlyWatches() {
        traits.add(Trait.ONLY_WATCHES);
        return this;
    }

    /** A blocking request brings documents, and waits for heap before they are decoded. */
    TableRow<H, Q, R> hasDocuments() {
        traits.add(Trait.HAS_DOCUMENTS);
        return this;
    }

    /**
     * The handler runs on the calling thread and must not block. The input is released when it
     * returns.
     */
    public <A extends MessageLite> Unary<Q, A> atOnce(Handler<H, R, A> handler) {
        return unary(Mode.AT_ONCE, handler);
    }

    /** As {@link #atOnce}, but the handler releases the input, unless it throws. */
    public <A extends MessageLite> Unary<Q, A> takingOver(Handler<H, R, A> handler) {
        return unary(Mode.TAKING_OVER, handler);
    }

    /** The handler runs on a virtual thread, and may wait for shards and the cluster controller. */
    public <A extends MessageLite> Unary<Q, A> blocking(Answer<H, R, A> answer) {
        return unary(
                Mode.BLOCKING, (handlers, call) -> call.reply().answer(answer.to(handlers, call)));
    }

    /**
     * A blocking row that may revoke its own caller, who gets the answer before the connection
     * closes.
     */
    public <A extends MessageLite> Unary<Q, A> revoking(Answer<H, R, A> answer) {
        return unary(
                Mode.BLOCKING,
                (handlers, call) -> {
                    Pass pass = call.connection().pass();
                    pass.awaitAnswer();
                    try {
                        call.reply().answer(answer.to(handlers, call));
                    } finally {
                        pass.answered();
                    }
                });
    }

    /** The handler opens a channel. It runs on the calling thread and must not block. */
    <A extends MessageLite, P extends MessageLite> Streaming<Q, A, P> streaming(
            Opener<H, R, A, P> opener) {
        Opener<Api, R, A, P> bound =
                (api, request, channel) -> opener.open(table.handlersOf(api), request, channel);
        return table.add(new Streaming<>(facts(), new Operation.Opening<>(check(), bound)));
    }

    private <A extends MessageLite> Unary<Q, A> unary(Mode mode, Handler<H, R, A> handler) {
        Handler<Api, R, A> bound = (api, call) -> handler.handle(table.handlersOf(api), call);
        return table.add(new Unary<>(facts(), mode, new Operation.Steps<>(check(), bound)));
    }

    private Operation.Facts<Q> facts() {
        return new Operation.Facts<>(
                heading.name(), heading.parser(), audited, EnumSet.copyOf(traits));
    }

    private Operation.Check<Q, R> check() {
        return new Operation.Check<>(
                heading.reader(),
                needs,
                (request, needed) -> view -> subjectOf(request, needed, view));
    }

    private AuditSubject subjectOf(R request, Needs needed, MetadataView view) {
        AuditSubject named =
                subject != null
                        ? subject.apply(request, view)
                        : new AuditSubject(
                                AuditSubject.objectsOf(needed, view), detail.apply(request, view));
        return named.withOrder(order.apply(request, view));
    }
}
