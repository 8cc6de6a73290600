package io.hadron.core.model;

/**
 * The counts that the document of a stream leaves out. An existing stream keeps them. A new one
 * gets one partition and three replicas, or fewer until enough nodes have joined.
 */
public record OmittedCounts(boolean partitions, boolean replicas) {
    public static final OmittedCounts NONE = new OmittedCounts(false, false);
    public static final OmittedCounts BOTH = new OmittedCounts(true, true);

    /** Takes the omitted counts from {@code defaults}. */
    public StreamSpec fill(StreamSpec spec, StreamSpec defaults) {
        StreamSpec sized = partitions ? spec.withPartitions(defaults.partitions()) : spec;
        return replicas ? sized.withReplicas(defaults.replicas(), defaults.grows()) : sized;
    }
}
