package io.hadron.kafka.api;

import io.hadron.control.session.Payload;
import io.hadron.server.api.ApiConnection;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.requests.RequestHeader;

/**
 * One request and its answer. The handler must end it, on any thread, also if the client is gone:
 * by {@link #answer}, {@link #fail}, {@link #answerNothing} or {@link #closeConnection}. Only the
 * first end counts.
 *
 * <p>Consecutive Produce requests of a connection overlap. Every other request runs alone. Answers
 * leave in the order of the requests.
 */
public interface Exchange<Q extends AbstractRequest> {
    /** Only the records of Produce point into the frame. All else stays valid after the end. */
    Q request();

    RequestHeader header();

    default short version() {
        return header().apiVersion();
    }

    Client client();

    /** The door, with the caller's identity. */
    default ApiConnection door() {
        return client().door();
    }

    /** Returns header, address and principal in the form that Kafka's libraries take. */
    RequestContext context();

    /**
     * Returns the records of one partition of a Produce request, before the end of the exchange.
     * The caller owns one reference, and may change the bytes. A small part of the frame is a copy.
     */
    Payload extract(BaseRecords records);

    /**
     * Keeps a Produce request's share of {@code limits.inbound} beyond the end of the exchange, for
     * batches that outlast the answer. Call before the end, and run the result once.
     */
    Runnable holdMemory();

    /**
     * The bytes of records that the consume quota and {@code limits.outboundPerConnection} allow
     * this Fetch, at least 1. The listener charges the quota.
     */
    long allowance();

    /**
     * Sets the action that ends a long poll early. It runs at most once, on the event loop, if the
     * connection closes or the node stops before the end of the exchange.
     */
    void onHurry(Runnable action);

    default void answer(AbstractResponse response) {
        answer(response, List.of());
    }

    /**
     * Answers with a response that contains {@link PayloadRecords}.
     *
     * @param payloads all payloads in the response; takes over one reference of each
     */
    void answer(AbstractResponse response, List<Payload> payloads);

    /** Answers the whole request with the error, as {@code getErrorResponse} builds it. */
    void fail(Throwable error);

    default void fail(Errors error) {
        fail(error.exception());
    }

    /** Ends a Produce request with {@code acks=0}. */
    void answerNothing();

    /** Closes the connection after the earlier answers, and logs the cause at a limited rate. */
    void closeConnection(String cause);
}
