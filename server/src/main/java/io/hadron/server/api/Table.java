package io.hadron.server.api;

import com.google.protobuf.AbstractParser;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.ExtensionRegistryLite;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.hadron.server.api.access.Needs;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The operations of one feature, and the way to build their handlers.
 *
 * @param <H> the handlers; each node has its own
 */
public final class Table<H> {
    private final Function<Api, H> handlers;
    private final List<Operation<?>> rows = new ArrayList<>();

    Table(Function<Api, H> handlers) {
        this.handlers = handlers;
    }

    /** A node builds the handlers once, at their first use. Building must not block. */
    public static <H> Table<H> building(Function<NodeParts, H> build) {
        return new Table<>(api -> api.built(build));
    }

    /** Begins a row. The native protocol's method must have the same name. */
    public <Q extends MessageLite> Heading<H, Q, Q> row(String name, Parser<Q> parser) {
        return new Heading<>(this, name, parser, request -> request);
    }

    /** A row that cannot have a handler before it has stated its needs. */
    public record Heading<H, Q extends MessageLite, R>(
            Table<H> table, String name, Parser<Q> parser, Operation.Reading<Q, R> reader) {

        /** For a request whose targets must first be read from it, as in documents. */
        public <T> Heading<H, Q, T> reading(Operation.Reading<Q, T> next) {
            return new Heading<>(table, name, parser, next);
        }

        public TableRow<H, Q, R> needs(Needs always) {
            return needs(_ -> always);
        }

        public TableRow<H, Q, R> needs(Function<R, Needs> needs) {
            return new TableRow<>(this, needs);
        }
    }

    public Stream<Operation<?>> rows() {
        return rows.stream();
    }

    public H handlersOf(Api api) {
        return handlers.apply(api);
    }

    public H handlersOf(ApiConnection connection) {
        return handlersOf(connection.api);
    }

    <O extends Operation<?>> O add(O row) {
        rows.add(row);
        return row;
    }

    /** Returns a parser for a request without fields. It accepts any bytes. */
    public static <Q extends MessageLite> Parser<Q> unread(Q empty) {
        return new AbstractParser<>() {
            @Override
            public Q parsePartialFrom(CodedInputStream in, ExtensionRegistryLite registry) {
                return empty;
            }
        };
    }
}
