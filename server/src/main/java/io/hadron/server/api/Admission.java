package io.hadron.server.api;

import io.hadron.proto.wire.Failure;

/** The answer of the door to a new connection. */
public sealed interface Admission {
    /**
     * The protocol must close the connection when the client is gone.
     *
     * @param expiresInMs the time that the credentials have left; 0 = no limit
     */
    record Admitted(ApiConnection connection, long expiresInMs) implements Admission {}

    record Denied(Failure failure) implements Admission {}
}
