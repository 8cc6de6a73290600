package io.hadron.kafka.api;

import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.AbstractRequest;

/**
 * One offered request.
 *
 * @param blocking whether the handler gets a virtual thread in place of the event loop
 */
public record Route<Q extends AbstractRequest>(
        ApiKeys key, short oldest, short latest, boolean blocking, Handler<Q> handler) {
    public boolean offers(short version) {
        return version >= oldest && version <= latest;
    }
}
