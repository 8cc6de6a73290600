package io.hadron.kafka.net;

import io.hadron.control.session.Payload;
import io.hadron.kafka.api.Client;
import io.hadron.kafka.api.Exchange;
import io.hadron.kafka.api.Route;
import io.hadron.server.session.OutOfMemory;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.requests.RequestHeader;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A request between its arrival and its answer. */
final class OpenExchange<Q extends AbstractRequest> implements Exchange<Q> {
    private static final Logger LOG = LoggerFactory.getLogger(OpenExchange.class);

    /** The end of an exchange: a response, a cause to close the connection, or neither. */
    record End(
            @Nullable AbstractResponse response, List<Payload> payloads, @Nullable String cause) {
        static final End SILENT = new End(null, List.of(), null);

        void release() {
            payloads.forEach(Payload::release);
        }
    }

    private final ClientState client;
    private final Route<Q> route;
    private final ParsedFrame frame;
    private final RequestMemory memory;
    private volatile @Nullable End end;
    private long allowance = Long.MAX_VALUE;
    private @Nullable Runnable onHurry;
    private boolean hurried;
    private boolean abandoned;

    OpenExchange(ClientState client, Route<Q> route, ParsedFrame frame, RequestMemory memory) {
        this.client = client;
        this.route = route;
        this.frame = frame;
        this.memory = memory;
    }

    ApiKeys key() {
        return route.key();
    }

    boolean isBare() {
        return frame.bare();
    }

    @Nullable End end() {
        return end;
    }

    void start(long allowedBytes) {
        allowance = allowedBytes;
        if (!route.blocking()) {
            run();
            return;
        }
        try {
            client.shared.blocking.execute(this::run);
        } catch (RejectedExecutionException _) {
            closeConnection("the node is stopping");
        }
    }

    private void run() {
        try {
            route.handler().handle(this);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            closeConnection("the node is stopping");
        } catch (RuntimeException e) {
            fail(e);
        } catch (Error e) {
            closeConnection(key().name + " met a defect");
            throw e;
        }
    }

    /** Asks the handler for an early end. Event loop. */
    void hurry() {
        Runnable action;
        synchronized (this) {
            hurried = true;
            action = end == null ? onHurry : null;
            onHurry = null;
        }
        try {
            if (action != null) {
                action.run();
            }
        } catch (RuntimeException e) {
            fail(e);
        }
    }

    /** Drops the answer, whenever it comes. Event loop. */
    void abandon() {
        synchronized (this) {
            abandoned = true;
            End reached = end;
            if (reached != null) {
                reached.release();
            }
        }
        hurry();
    }

    @Override
    @SuppressWarnings("unchecked") // the key decides the type
    public Q request() {
        return (Q) frame.request();
    }

    @Override
    public RequestHeader header() {
        return frame.header();
    }

    @Override
    public Client client() {
        return client;
    }

    @Override
    public RequestContext context() {
        return client.context(header());
    }

    @Override
    public Payload extract(BaseRecords records) {
        return memory.extract(frame.fields().startOf(records), records.sizeInBytes());
    }

    @Override
    public Runnable holdMemory() {
        return memory.hold();
    }

    @Override
    public long allowance() {
        // A larger answer would close the connection at each retry. Half is left for its fields.
        long mostBytes = client.shared.host.config().limits().outboundPerConnection().bytes();
        return Math.min(allowance, mostBytes / 2);
    }

    @Override
    public synchronized void onHurry(Runnable action) {
        onHurry = action;
        if (hurried) {
            client.link.onLoop(this::hurry);
        }
    }

    @Override
    public void answer(AbstractResponse response, List<Payload> payloads) {
        finish(new End(response, payloads, null));
    }

    @Override
    public void fail(Throwable error) {
        Throwable cause = Errors.maybeUnwrapException(error);
        OutOfMemory.check(cause);
        if (!(cause instanceof ApiException)) {
            LOG.error("request {} of {} met a defect", key().name, client.describe(), cause);
        }
        AbstractResponse response;
        try {
            response = request().getErrorResponse(cause);
        } catch (RuntimeException e) {
            LOG.debug("the library has no error answer for this {}", key().name, e);
            response = null;
        }
        if (response == null) {
            closeConnection(key().name + " has failed, and has no answer: " + cause);
        } else {
            answer(response);
        }
    }

    @Override
    public void answerNothing() {
        finish(End.SILENT);
    }

    @Override
    public void closeConnection(String cause) {
        finish(new End(null, List.of(), cause));
    }

    private void finish(End reached) {
        synchronized (this) {
            if (end != null || abandoned) {
                reached.release();
            }
            if (end != null) {
                return;
            }
            end = reached;
        }
        memory.end();
        client.link.wake();
    }
}
