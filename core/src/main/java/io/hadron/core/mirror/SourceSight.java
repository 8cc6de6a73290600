package io.hadron.core.mirror;

import org.jspecify.annotations.Nullable;

/**
 * A source's stream, as a look at its metadata or a mirror's pin shows it.
 *
 * @param streamId 0 = the cluster has no such stream
 */
public record SourceSight(String clusterId, long streamId, int partitions) {
    /**
     * Decides whether a partition may copy from this stream. A stop is final, so the driver must
     * confirm it with the source's newest metadata.
     *
     * @param pin null before the first contact is stored
     * @param name of the stream at the source
     */
    public CopyInput.Verdict judge(@Nullable SourceSight pin, String name, int partition) {
        if (pin == null) {
            return streamId == 0
                    ? new CopyInput.Barred(CopyState.REFUSED, "the source has no stream " + name)
                    : new CopyInput.Barred(
                            CopyState.UNREACHABLE,
                            "the cluster controller has not stored the first contact yet");
        }
        if (!clusterId.equals(pin.clusterId)) {
            return new CopyInput.Barred(
                    CopyState.SOURCE_GONE,
                    "the link leads to the cluster "
                            + clusterId
                            + ", but the mirror has copied from "
                            + pin.clusterId);
        }
        if (streamId != pin.streamId) {
            return new CopyInput.Barred(
                    CopyState.SOURCE_GONE,
                    "the source's stream "
                            + name
                            + " was deleted"
                            + (streamId == 0 ? "" : ", and created anew"));
        }
        return partition < partitions
                ? new CopyInput.Admitted()
                : new CopyInput.Barred(
                        CopyState.DIVERGED,
                        "the source's stream " + name + " has lost partition " + partition);
    }

    /**
     * Returns true if the mirror may take its pin, its partitions and its limits from this stream.
     */
    public boolean fits(@Nullable SourceSight pin) {
        return streamId != 0
                && (pin == null || (clusterId.equals(pin.clusterId) && streamId == pin.streamId));
    }
}
