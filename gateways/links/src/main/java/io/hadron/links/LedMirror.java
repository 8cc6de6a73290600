package io.hadron.links;

import io.hadron.core.model.SchemaObject.StreamInfo;
import java.util.List;

/**
 * A mirror of which this node leads partitions.
 *
 * @param partitions led here, and proven to continue the source's log
 */
record LedMirror(
        StreamInfo stream, String sourceName, long sourceStreamId, List<Integer> partitions) {}
