package io.hadron.core.cluster;

import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.LevelNeed;
import io.hadron.core.model.Range;
import io.hadron.core.model.StreamSpec;

/**
 * Keeps the replicas of {@linkplain StreamSpec#grows growing} streams between two bounds. One
 * command changes about {@link #STEP} partitions, so a repetition takes the next streams. The
 * outcome is a {@link MetadataOutcome.ChangeSetApplied}.
 *
 * @param goal the number at which a stream stops growing
 */
public record ResizeStreams(int least, int most, int goal, long timeMs) implements MetadataCommand {
    public ResizeStreams {
        Range.check("least", least, 1, StreamSpec.MAX_REPLICAS);
        Range.check("most", most, least, Integer.MAX_VALUE);
    }

    @Override
    public LevelNeed levelNeed() {
        return LevelNeed.ofCommand("growing streams need", FeatureLevel.SAFE_DEFAULTS);
    }

    public StreamSpec applyTo(StreamSpec stream) {
        int count = Math.clamp(stream.replicas(), least, most);
        boolean waits = count == stream.replicas() && count < goal;
        return !stream.grows() || waits ? stream : stream.withReplicas(count, count < goal);
    }

    /** Returns false if the command would change nothing. */
    public boolean isDue(MetadataView view) {
        return view.streams().stream()
                .anyMatch(stream -> !applyTo(stream.spec()).equals(stream.spec()));
    }
}
