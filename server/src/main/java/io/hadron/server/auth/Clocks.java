package io.hadron.server.auth;

import java.time.InstantSource;
import java.util.function.LongSupplier;

/**
 * The clocks of authentication.
 *
 * @param wall may jump
 * @param steadyMs never jumps; only differences have a meaning
 */
public record Clocks(InstantSource wall, LongSupplier steadyMs) {}
