package io.hadron.server.session;

import io.hadron.control.share.Team;
import io.hadron.proto.wire.Failure;

/** The decision about the credentials in a HELLO. */
public sealed interface HelloAnswer {
    /**
     * @param caller the id of the caller's identity
     * @param expiresInMs the time that the credentials have left; 0 = no limit
     */
    record Accepted(String caller, long expiresInMs, Team team) implements HelloAnswer {}

    record Refused(Failure failure) implements HelloAnswer {}
}
