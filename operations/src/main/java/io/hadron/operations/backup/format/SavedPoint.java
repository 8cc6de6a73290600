package io.hadron.operations.backup.format;

/** A complete point. */
public record SavedPoint(Manifest manifest, Contents contents) {}
