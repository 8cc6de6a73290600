package io.hadron.client.internal.consume;

import io.hadron.client.ReadMemory;
import io.hadron.client.StartAt;
import io.hadron.client.UndecidedListener;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a reader, as {@link io.hadron.client.ReaderBuilder} describes them.
 *
 * @param streamId 0 = any
 */
record ReadSettings(
        StartAt start,
        Map<Integer, StartAt> starts,
        Map<Integer, Long> origins,
        long streamId,
        int bufferBytes,
        @Nullable ReadMemory memory,
        @Nullable UndecidedListener skipped,
        boolean withAddressed) {}
