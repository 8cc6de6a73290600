package io.hadron.control.stream;

import io.hadron.control.session.Reply;
import io.hadron.control.share.Team;
import io.hadron.core.tier.TierRow;
import io.hadron.core.tier.TierSettings;
import io.hadron.core.tier.TierStatus;
import io.hadron.proto.wire.Failure;
import java.nio.ByteBuffer;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The tier as a partition and its readers meet it. A partition has one only if the stream has
 * {@code retention.local}, or the metadata have a row of its packs. Shard thread only.
 */
public interface PartitionTier {
    /**
     * Reads back the ids and producers of the records that the log has lost and the tier still has.
     */
    interface Recall {
        /** Appends a gap that tells later leaders of this recall. */
        void announceIn(ByteBuffer gap);

        /** Does so unless the padding or an earlier term has. */
        void announce();

        /** One read or one note is under way at a time, which bounds the memory. */
        void step();

        /** Continues after a commit of the log. */
        void committed();

        boolean isDone();

        /** Returns the answer to a write that comes meanwhile. */
        Failure refusal();
    }

    /** A term begins after the rows of all earlier terms, so this node's metadata have them. */
    void lead();

    void stop();

    /** The regular check of retention. */
    void enforce();

    /** Must precede each commit: the first one of a term takes in whatever has survived. */
    void beforeCommit();

    /** True if nothing is under way that needs a leader. */
    boolean isQuiet();

    /** The time at which deleted packs need a leader again; {@link Long#MAX_VALUE} = never. */
    long quietUntilMs();

    /** The committed row. Only a leader is sure to know the newest one. */
    TierRow row();

    /** The batches below this offset are deleted. */
    long first();

    /** The first offset that is served from this disk. */
    long localFirst();

    /** The committed end of the packs. */
    long tierEnd();

    /** The end of the offsets that only the tier has, because the log has lost them. */
    long paddedEnd();

    /**
     * Whether the leader's log has lost the marker of an uploaded batch, and the row does not say
     * so yet. Only the packs know the outcome of such a batch.
     */
    boolean hasLostOutcomes();

    /** True if records may be deleted only through the row. */
    boolean holdsTrims();

    TierSettings.Times times();

    /** Never waits, and makes no request. */
    TierStatus status();

    /** Reports damage that a verification has found, until its offset is readable or deleted. */
    void noteDamage(long offset, String what);

    /**
     * Answers with the first offset from this one on in a piece with delays, or else with an offset
     * from which the search goes on.
     */
    void nextWithDelays(long from, Reply<Long> reply);

    /** Measures the local log soon, and uploads or trims if that is due. */
    void checkSoon();

    /** Reads from the packs. Returns whether the reader has its result already. */
    boolean read(PartitionRead read);

    /**
     * Finds the first offset with this time or a later one, or else an offset at or beyond the end
     * of the packs.
     */
    void offsetForTime(long from, long timeMs, Team team, Reply<Long> reply);

    /** See {@link VisibleRecords#hiddenFrom(long, Consumer)}. */
    void hiddenFrom(long offset, Consumer<OptionalLong> then);

    /** See {@link VisibleRecords#knownHiddenFrom}. */
    OptionalLong knownHiddenFrom(long offset);

    /**
     * Runs an action when the log has the origins of the packs, which may differ after a recovery.
     */
    void withOrigins(Runnable then, Consumer<Failure> failed);

    /** Deletes the batches below a mark through the row, and answers with the new first offset. */
    void deleteBefore(long mark, Reply<Long> reply);

    /**
     * Returns the end of the packs before known damage, of whose records the disks may have the
     * last good copy.
     */
    long intactEnd();

    /** Lowers a mark to the end of the packs that this replica has seen itself. */
    long seenUpTo(long mark);

    /** Withdraws the report of a trim that waits for unseen packs. */
    void withdrawUnseen();

    /** Returns the recall that a new leader must begin or continue, or null. */
    @Nullable Recall dueRecall(boolean beganInTier);
}
