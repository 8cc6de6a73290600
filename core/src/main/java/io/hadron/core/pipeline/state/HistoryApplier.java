package io.hadron.core.pipeline.state;

/** Removes ended instances from the history of a pipeline. Part of the stored format. */
record HistoryApplier(PartitionPipeline pipeline) {
    /** Forgets the oldest instances beyond a number, or beyond the size of a history. */
    void shorten(int kept) {
        PipelineInstance old;
        while (pipeline.following == null && (old = pipeline.instances.expire(kept)) != null) {
            release(old);
        }
    }

    /** See {@code PipelineEntry.HistoryExpired}. */
    void expired(int kept) {
        pipeline.instances.history.stream()
                .limit(pipeline.instances.history.size() - kept)
                .forEach(this::purge);
        shorten(kept);
    }

    /** See {@code PipelineEntry.HistoryAged}. */
    void aged(long endedByMs) {
        for (PipelineInstance old : pipeline.instances.expiredBy(endedByMs).toList()) {
            purge(old);
            pipeline.instances.remove(old);
            release(old);
        }
    }

    private void purge(PipelineInstance old) {
        old.blobs().forEach(pipeline.payloads::purge);
    }

    private void release(PipelineInstance old) {
        old.blobs().forEach(pipeline.payloads::release);
        if (--old.graph.users == 0) {
            pipeline.dropUnusedGraphs();
        }
    }
}
