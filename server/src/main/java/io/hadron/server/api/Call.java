package io.hadron.server.api;

import io.hadron.control.session.Caller;
import io.hadron.control.session.Reply;
import io.hadron.server.api.access.Guard;
import io.hadron.server.api.access.Redaction;

/** A request that has passed the check, as its handler gets it. */
record Call<Q, A>(
        ApiConnection connection, Guard guard, Q request, Input<?> input, Reply<A> reply) {
    Caller caller() {
        return guard.caller();
    }

    Checkpoint checkpoint() {
        return connection.checkpoint;
    }

    Redaction shown() {
        return new Redaction(guard);
    }

    Channels channels() {
        return connection.channels;
    }
}
