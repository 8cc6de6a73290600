package io.hadron.server.api;

import io.hadron.control.session.Caller;
import io.hadron.control.session.Reply;
import io.hadron.server.api.access.Guard;

/** A request that has passed the check, as its handler gets it. */
record Call<Q, A>(
        ApiConnection connection, Guard guard, Q request, Input<?> input, Reply<A> reply) {
    Caller caller() {
        return guard.caller();
    }

    Channels channels() {
        return connection.channels;
    }
}
