package io.hadron.client.planted;

import io.hadron.client.RootRing;

/** Offends on purpose, together with {@link RootRing}. */
public record BelowRoot(RootRing root) {}
