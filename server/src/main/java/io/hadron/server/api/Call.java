package io.hadron.server.api;

import io.hadron.control.session.Caller;
import io.hadron.control.session.Reply;
import io.hadron.server.api.access.Guard;
import io.hadron.server.api.access.Redaction;
import io.hadron.server.auth.Authentication.Accepted;

/** A request that has passed the check, as its handler gets it. */
public record Call<Q, A>(
        ApiConnection connection, Guard guard, Q request, Input<?> input, Reply<A> reply) {
    public Caller caller() {
        return guard.caller();
    }

    /** The credentials with which the caller was admitted, or has renewed its connection. */
    public Accepted credentials() {
        return connection.pass().accepted();
    }

    public Admissions admissions() {
        return connection.admissions();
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
