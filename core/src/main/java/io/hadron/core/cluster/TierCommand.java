package io.hadron.core.cluster;

import io.hadron.core.model.ObjectId;
import java.util.UUID;

/**
 * The commands of tiered storage, from feature level 18 on. Each is synced before it takes effect.
 */
public sealed interface TierCommand extends MetadataCommand
        permits AdvanceTier, TierCommand.SetIdentity, TierCommand.FolderEmptied {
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
}
