package io.hadron.client;

import io.hadron.client.planted.BelowRoot;

/** Offends on purpose: a root package and a package below it need each other. */
public record RootRing(BelowRoot below) {}
