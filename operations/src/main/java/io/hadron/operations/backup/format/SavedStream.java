package io.hadron.operations.backup.format;

import io.hadron.core.consumer.model.OffsetRanges;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A stream whose records a point has.
 *
 * @param partitions the partitions, by index
 */
public record SavedStream(
        String name, long id, int maxRecordBytes, List<SavedPartition> partitions) {
    private static final int MOST_NAMED = 10;

    public SavedStream {
        partitions = List.copyOf(partitions);
    }

    /** Returns true if the stream belongs to a connector, job, account or plugin. */
    public boolean isOwned() {
        return name.contains("~");
    }

    /** Returns the text in {@link Coverage#missing} for the stream's damaged offsets, if any. */
    public Optional<String> damage() {
        List<String> places = new ArrayList<>();
        for (int index = 0; index < partitions.size(); index++) {
            OffsetRanges all = partitions.get(index).damaged();
            if (!all.isEmpty()) {
                places.add(
                        all.lowest(all.count(), MOST_NAMED)
                                + (all.size() > MOST_NAMED ? " and more" : "")
                                + " of "
                                + name
                                + "/"
                                + index);
            }
        }
        return places.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "the damaged offsets "
                                + String.join(
                                        ", ",
                                        places.subList(0, Math.min(MOST_NAMED, places.size())))
                                + (places.size() > MOST_NAMED ? ", and of more partitions" : "")
                                + " (the cluster could not read them, and an earlier point may have them; for a tiered stream, put the pack back or see hadron tier accept-loss)");
    }

    /**
     * Returns the stream with all offsets that its chain has, also those that retention has deleted
     * since.
     */
    public SavedStream fromStart() {
        return new SavedStream(
                name,
                id,
                maxRecordBytes,
                partitions.stream()
                        .map(each ->
                                new SavedPartition(
                                        0,
                                        each.end(),
                                        each.settledEnd(),
                                        each.proof(),
                                        each.commonMark(),
                                        each.lostOffsets(),
                                        0,
                                        each.damaged()))
                        .toList());
    }
}
