package io.hadron.core.model;

/**
 * The counts that the document of a stream leaves out. An existing stream keeps them. A new one
 * gets one partition and three replicas, or fewer if there are fewer nodes.
 */
public record OmittedCounts(boolean partitions, boolean replicas) {
    public static final OmittedCounts NONE = new OmittedCounts(false, false);
    public static final OmittedCounts BOTH = new OmittedCounts(true, true);

    public StreamSpec fill(StreamSpec spec, int defaultPartitions, int defaultReplicas) {
        return spec.withPartitions(partitions ? defaultPartitions : spec.partitions())
                .withReplicas(replicas ? defaultReplicas : spec.replicas());
    }
}
