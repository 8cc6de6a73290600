package io.hadron.storage;

import io.hadron.storage.memory.MemoryStore;

/** Offends on purpose: a port sees a store behind it. */
public record NosyPort(MemoryStore store) {}
