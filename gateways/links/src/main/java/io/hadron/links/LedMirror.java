package io.hadron.links;

import io.hadron.core.model.SchemaObject.StreamInfo;
import java.util.List;
import java.util.function.IntToLongFunction;

/**
 * A mirror of which this node leads partitions.
 *
 * @param partitions led here, and proven to continue the source's log
 * @param provenTerm by partition: the source's term of the channel that is open now, or -1. Any
 *     thread
 */
record LedMirror(
        StreamInfo stream,
        String sourceName,
        long sourceStreamId,
        List<Integer> partitions,
        IntToLongFunction provenTerm) {}
