package io.hadron.server.request;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.MessageLite;
import io.hadron.control.session.Caller;
import io.hadron.control.session.Failures;
import io.hadron.proto.AccessTokens;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.Closed;
import io.hadron.proto.wire.Credit;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.Hello;
import io.hadron.server.api.Admission;
import io.hadron.server.api.Api;
import io.hadron.server.api.ApiConnection;
import io.hadron.server.api.Operation;
import io.hadron.server.api.tables.AllOperations;
import io.hadron.server.auth.Credentials;
import io.hadron.server.session.HelloAnswer;
import io.hadron.server.session.Request;
import io.hadron.server.session.RequestHandler;
import io.hadron.server.session.Session;
import io.hadron.server.tls.Protection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Passes each request frame to the operation with the name of its method. Called on event loops.
 */
public final class Dispatcher implements RequestHandler {
    private final Api api;
    private final Vouchers vouchers;
    private final Map<Method, Operation<?>> operations = byMethod(AllOperations.ROWS);
    private final Map<Long, ApiConnection> connections = new ConcurrentHashMap<>();

    /** For a node without a gateway. */
    public Dispatcher(Api api) {
        this(api, new Vouchers(List.of()));
    }

    public Dispatcher(Api api, Vouchers vouchers) {
        this.vouchers = vouchers;
        this.api = api;
    }

    /**
     * @throws IllegalStateException unless each method of a request has exactly one operation
     */
    static Map<Method, Operation<?>> byMethod(List<Operation<?>> rows) {
        Map<String, Operation<?>> byName = new HashMap<>();
        for (Operation<?> row : rows) {
            if (byName.put(row.name(), row) != null) {
                throw new IllegalStateException("two handlers for requests " + row.name());
            }
        }
        Map<Method, Operation<?>> byMethod = new EnumMap<>(Method.class);
        for (Method method : Method.values()) {
            Operation<?> row = byName.get(method.name());
            if (row != null) {
                byMethod.put(method, row);
            } else if (method != Method.CLOSE) { // the network refuses CLOSE as a request
                throw new IllegalStateException("no handler for requests " + method);
            }
        }
        return byMethod;
    }

    @Override
    public CompletableFuture<HelloAnswer> admit(Session session, Hello hello) {
        String address =
                Objects.requireNonNullElse(
                        vouchers.addressIn(hello.getVoucher()), session.remoteAddress());
        Caller caller =
                new Caller(session.id(), session.clientName(), address).via(session.listener());

        return api.admissions()
                .admit(
                        caller,
                        "HELLO",
                        credentials(hello, session.protection()).showing(session.certificates()),
                        session::abort)
                .thenApply(admission ->
                        switch (admission) {
                            case Admission.Admitted admitted -> opened(session, admitted);
                            case Admission.Denied(Failure failure) ->
                                    new HelloAnswer.Refused(failure);
                        });
    }

    /** For the caller of a gateway, the node key only encrypts. */
    static Credentials credentials(Hello hello, Protection protection) {
        boolean relayed = !hello.getVoucher().isEmpty();
        boolean absent = relayed && hello.getToken().toStringUtf8().equals(AccessTokens.ABSENT);
        return new Credentials(
                hello.getUser(),
                absent ? ByteString.EMPTY : hello.getToken(),
                !relayed && protection == Protection.NODE);
    }

    private HelloAnswer opened(Session session, Admission.Admitted admitted) {
        Caller caller = admitted.connection().caller();
        connections.put(session.id(), admitted.connection());
        session.obey(admitted.connection().quota());
        if (!session.isOpen()) {
            closed(session); // the client has left during the check
        } else if (session.protection() == Protection.PLAIN) {
            api.admissions().notePlain(caller, "HELLO");
        }
        return new HelloAnswer.Accepted(
                caller.identity().id(), admitted.expiresInMs(), admitted.connection().team());
    }

    @Override
    public void closed(Session session) {
        ApiConnection connection = connections.remove(session.id());
        if (connection != null) {
            connection.close();
        }
    }

    @Override
    public @Nullable Failure judgeLarge(Session session, long group, int batchBytes) {
        ApiConnection connection = connections.get(session.id());
        return connection == null
                ? Failures.of(ErrorCode.CONNECTION_LOST, "the connection is closed")
                : connection.judgeLarge(group, batchBytes);
    }

    @Override
    public void handle(Request request) {
        ApiConnection connection = connections.get(request.session().id());
        if (connection == null) {
            request.release(); // the session has just closed: there is no client to answer
            return;
        }
        switch (Objects.requireNonNull(operations.get(request.method()))) {
            case Operation.Unary<?, ?> unary -> call(connection, unary, request);
            case Operation.Streaming<?, ?, ?> streaming -> open(connection, streaming, request);
        }
    }

    private static <Q extends MessageLite> void call(
            ApiConnection connection, Operation.Unary<Q, ?> operation, Request request) {
        connection.call(
                operation,
                new FrameInput<>(request, operation.parser()),
                new FrameReply<>(request));
    }

    private static <Q extends MessageLite> void open(
            ApiConnection connection, Operation.Streaming<Q, ?, ?> operation, Request request) {
        long id = request.correlation();
        connection.open(
                operation,
                id,
                new FrameInput<>(request, operation.parser()),
                new FrameFeed<>(connection.caller(), request.session(), request.method(), id));
    }

    @Override
    public void credit(Session session, long channel, Credit credit) {
        ApiConnection connection = connections.get(session.id());
        if (connection != null) {
            connection.grant(channel, credit);
        }
    }

    @Override
    public Descriptor headerType(Method method) {
        Operation<?> row = Objects.requireNonNull(operations.get(method));
        try {
            return ((Message) row.parser().parseFrom(ByteString.EMPTY)).getDescriptorForType();
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("every message may be empty", e);
        }
    }

    @Override
    public boolean opensChannel(Method method) {
        return operations.get(method) instanceof Operation.Streaming<?, ?, ?> row
                && !row.has(Operation.Trait.ONLY_WATCHES);
    }

    @Override
    public boolean hasChannel(Session session, long channel) {
        ApiConnection connection = connections.get(session.id());
        return connection != null && connection.hasChannel(channel);
    }

    @Override
    public void closeChannel(Session session, long channel) {
        ApiConnection connection = connections.get(session.id());
        if (connection != null) {
            connection.closeChannel(
                    channel,
                    () ->
                            session.respond(
                                    Method.CLOSE, channel, Closed.getDefaultInstance(), List.of()));
        }
    }
}
