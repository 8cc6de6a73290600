package io.hadron.links;

import io.hadron.client.internal.progress.ProgressReading;
import io.hadron.proto.wire.ProgressEntry;
import java.util.List;

/** The progress on the source of one mirror, and the terms and problems of its reading. */
record SourceProgress(ProgressReading reading, List<ProgressEntry> entries) {}
