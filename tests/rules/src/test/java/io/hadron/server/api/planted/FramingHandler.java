package io.hadron.server.api.planted;

import io.hadron.server.session.Request;

/** A handler that reads the native protocol's request. */
public final class FramingHandler {
    public long correlation(Request request) {
        return request.correlation();
    }
}
