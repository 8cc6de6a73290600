package io.hadron.client.internal.copy;

/** The facts about a stream that its copy follows. */
public record SourceStream(long id, int partitions, int maxRecordBytes) {}
