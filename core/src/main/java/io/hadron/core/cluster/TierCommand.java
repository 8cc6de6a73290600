package io.hadron.core.cluster;

import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.LevelNeed;
import io.hadron.core.model.ObjectId;
import java.util.UUID;

/**
 * The commands of tiered storage, from feature level 18 on. Each is synced before it takes effect.
 */
public sealed interface TierCommand extends MetadataCommand
        permits AdvanceTier,
                TierCommand.SetIdentity,
                TierCommand.FolderEmptied,
                TierCommand.OfEvidence {
    @Override
    default LevelNeed levelNeed() {
        return LevelNeed.ofCommand("tiered storage needs", FeatureLevel.TIERING);
    }

    /**
     * Stores the value of the tier's identity file. The first value stays: a repetition changes
     * nothing, and another value is rejected.
     */
    record SetIdentity(UUID identity) implements TierCommand {}

    /**
     * The folder of a deleted stream was found empty. A repetition changes nothing.
     *
     * @param passes the passes that the tombstone asked for when this one began
     * @param timeMs the time on the sender's clock, in milliseconds since 1970
     */
    record FolderEmptied(ObjectId stream, int passes, long timeMs) implements TierCommand {}

    /**
     * Commits the next {@link io.hadron.core.tier.TierToken}, or a claim. Any other number is
     * rejected, and so is a repetition.
     */
    record SetToken(long number, long value) implements OfEvidence {}

    /**
     * The tier has another cluster's token. It is rejected unless the sender knew the newest token,
     * since a later one may be this cluster's own.
     */
    record YieldTier(long number) implements OfEvidence {}

    /**
     * Accepts the loss of tiered offsets. A repetition changes nothing.
     *
     * @param timeMs the time on the sender's clock, in milliseconds since 1970
     */
    record AcceptGap(ControlGroupId group, long first, long end, long timeMs)
            implements OfEvidence {}

    /** The commands on the tier's owner and on lost packs. */
    sealed interface OfEvidence extends TierCommand {
        @Override
        default LevelNeed levelNeed() {
            return LevelNeed.ofCommand(
                    "claims and accepted losses of the tier need", FeatureLevel.EVIDENCE);
        }
    }
}
