package io.hadron.core.tier;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * A stream's place in the tier, as the metadata record it.
 *
 * @param tag the random part of its folder's name; 0 for a stream from before feature level 19
 * @param gaps by partition and offset, and never adjacent
 */
public record StreamTier(long tag, List<TierGap> gaps) {
    public static final StreamTier NONE = new StreamTier(0, List.of());
    public static final int MOST_GAPS = 1_000;

    public StreamTier {
        gaps = List.copyOf(gaps);
    }

    public List<TierGap> gapsOf(int partition) {
        return gaps.isEmpty()
                ? gaps
                : gaps.stream().filter(gap -> gap.partition() == partition).toList();
    }

    /** Adds a gap, and forgets those of its partition that end at or below the first offset. */
    public StreamTier with(TierGap added, long first) {
        List<TierGap> next = new ArrayList<>();
        TierGap joined = added;
        for (TierGap gap : gaps) {
            if (gap.partition() != added.partition()) {
                next.add(gap);
            } else if (gap.end() >= added.first() && gap.first() <= added.end()) {
                joined =
                        new TierGap(
                                gap.partition(),
                                Math.min(gap.first(), joined.first()),
                                Math.max(gap.end(), joined.end()));
            } else if (gap.end() > first) {
                next.add(gap);
            }
        }
        next.add(joined);
        next.sort(Comparator.comparingInt(TierGap::partition).thenComparingLong(TierGap::first));
        return new StreamTier(tag, next);
    }
}
