package io.hadron.server.node;

import com.google.protobuf.Descriptors.Descriptor;
import io.hadron.control.session.Failures;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.Credit;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.Hello;
import io.hadron.server.admin.Readiness;
import io.hadron.server.session.HelloAnswer;
import io.hadron.server.session.Request;
import io.hadron.server.session.RequestHandler;
import io.hadron.server.session.Session;
import io.hadron.server.tls.Protection;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Refuses requests until the node is ready. Join requests of other nodes pass, since this node may
 * be waiting for them.
 */
final class GatedHandler implements RequestHandler {
    /**
     * Requests that need only the metadata and the partitions that they name. An answer about the
     * whole node would leave out the partitions that are not open yet.
     */
    private static final Set<Method> OF_PARTITIONS =
            EnumSet.of(
                    Method.METADATA,
                    Method.WATCH_METADATA,
                    Method.GET, // a subscription with createGroup() first looks for its group
                    Method.AUTHENTICATE,
                    Method.ALLOCATE_PRODUCER,
                    Method.PRODUCE,
                    Method.OFFSET,
                    Method.FETCH,
                    Method.READ_OPEN,
                    Method.SUBSCRIBE,
                    Method.SETTLE,
                    Method.CLOSE,
                    Method.TX_OPEN,
                    Method.TX,
                    Method.TX_STATUS,
                    Method.TX_LEASE,
                    Method.TX_PREPARE,
                    Method.PIPELINE_FIND,
                    Method.STAGE_OPEN,
                    Method.STAGE_REPORT);

    private final RequestHandler handler;
    private final Supplier<Readiness> readiness;
    private volatile @Nullable Supplier<@Nullable Failure> troubles;
    private volatile boolean open;
    private volatile boolean openForPartitions;

    GatedHandler(RequestHandler handler, Supplier<Readiness> readiness) {
        this.handler = handler;
        this.readiness = readiness;
    }

    /** Sets the source of the reasons why clients have to wait. */
    void troubles(Supplier<@Nullable Failure> source) {
        troubles = source;
    }

    @Override
    public @Nullable Failure trouble() {
        Supplier<@Nullable Failure> source = troubles;
        return open && source != null ? source.get() : open ? null : notReady();
    }

    private Failure notReady() {
        return Failures.of(
                ErrorCode.NOT_READY,
                "the node is starting: it waits for " + readiness.get().reason());
    }

    /** Lets clients use partitions, while the node opens the others. */
    void openForPartitions() {
        openForPartitions = true;
    }

    void open() {
        open = true;
    }

    @Override
    public CompletableFuture<HelloAnswer> admit(Session session, Hello hello) {
        // A refusal is final for a client, and a starting node may still register the admin token.
        // It may also lack the Issuer that would have made it ask for a certificate.
        boolean starting =
                !open && (!hello.getToken().isEmpty() || session.protection() == Protection.TLS);
        return handler.admit(session, hello)
                .thenApply(answer ->
                        starting && answer instanceof HelloAnswer.Refused
                                ? new HelloAnswer.Refused(notReady())
                                : answer);
    }

    @Override
    public @Nullable Failure judgeLarge(Session session, long group, int batchBytes) {
        return open || openForPartitions
                ? handler.judgeLarge(session, group, batchBytes)
                : notReady();
    }

    @Override
    public void handle(Request request) {
        if (open
                || request.method() == Method.JOIN
                || (openForPartitions && OF_PARTITIONS.contains(request.method()))) {
            handler.handle(request);
            return;
        }
        request.session().fail(request.method(), request.correlation(), notReady());
        request.release();
    }

    @Override
    public void credit(Session session, long channel, Credit credit) {
        handler.credit(session, channel, credit);
    }

    @Override
    public Descriptor headerType(Method method) {
        return handler.headerType(method);
    }

    @Override
    public boolean opensChannel(Method method) {
        return handler.opensChannel(method);
    }

    @Override
    public boolean hasChannel(Session session, long channel) {
        return handler.hasChannel(session, channel);
    }

    @Override
    public void closeChannel(Session session, long channel) {
        handler.closeChannel(session, channel);
    }

    @Override
    public void closed(Session session) {
        handler.closed(session);
    }
}
