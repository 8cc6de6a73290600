package io.hadron.kafka.api;

import org.apache.kafka.common.requests.AbstractRequest;

/** Answers the requests of one key. */
@FunctionalInterface
public interface Handler<Q extends AbstractRequest> {
    /**
     * Ends the exchange, at once or later. A thrown {@code ApiException} becomes the error of the
     * whole request. Any other exception is logged as a defect.
     */
    void handle(Exchange<Q> exchange) throws InterruptedException;
}
