package io.hadron.gateway.session;

import io.hadron.operations.Absent;
import org.jspecify.annotations.Nullable;

/** Either a user and a password, or a token. */
record LoginBody(
        @Absent @Nullable String user,
        @Absent @Nullable String password,
        @Absent @Nullable String token) {}
