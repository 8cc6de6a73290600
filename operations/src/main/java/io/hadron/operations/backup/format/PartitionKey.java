package io.hadron.operations.backup.format;

/** A partition, with the id of its stream in the saved cluster. */
public record PartitionKey(long stream, int partition) {}
