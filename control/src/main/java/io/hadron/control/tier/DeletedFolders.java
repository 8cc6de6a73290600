package io.hadron.control.tier;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.TierCommand;
import io.hadron.core.cluster.controller.SubmitResult;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.Tombstone;
import io.hadron.core.tier.PackName;
import io.hadron.core.tier.TierSettings;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Empties the folders of deleted streams after {@code tier.deleteAfter}, and again later for the
 * uploads that were under way. Only a tombstone allows that, and stream ids are never reused, so
 * two nodes may do it at once. Thread-safe.
 */
public final class DeletedFolders {
    private static final Logger LOG = LoggerFactory.getLogger(DeletedFolders.class);
    private static final int MOST_PASSES = 4;

    private final TierBucket bucket;
    private final TierIdentity identity;
    private final TierOwner owner;
    private final Supplier<MetadataView> metadata;
    private final Function<MetadataCommand, CompletionStage<SubmitResult>> controller;
    private final LongSupplier nowMs;
    private final TierSettings.Times times;
    private final Set<ObjectId> running = new TreeSet<>();

    /** The cause for each stream whose last pass failed. */
    private final NavigableMap<ObjectId, String> failures = new TreeMap<>();

    /** Streams take turns in the order of their ids, so failing ones do not hold up the others. */
    private long lastBegun;

    DeletedFolders(
            TierBucket bucket,
            TierIdentity identity,
            TierOwner owner,
            NodeTier.Host host,
            TierSettings.Times times) {
        this.bucket = bucket;
        this.identity = identity;
        this.owner = owner;
        this.metadata = host.metadata();
        this.controller = host.sender();
        this.nowMs = host.agreedTime()::millis;
        this.times = times;
    }

    /** Begins the passes that are due. The cluster controller's leader calls it periodically. */
    public synchronized void tick() {
        forgetEndedFailures();
        for (Tombstone tombstone : metadata.get().tombstones()) {
            if (running.size() == MOST_PASSES) {
                return;
            }
            if (tombstone.id().value() > lastBegun
                    && isDue(tombstone)
                    && running.add(tombstone.id())) {
                lastBegun = tombstone.id().value();
                begin(tombstone);
            }
        }
        lastBegun = 0;
    }

    /** Returns why the packs of a deleted stream stay, or null. */
    public synchronized @Nullable String problem() {
        forgetEndedFailures();
        return failures.isEmpty() ? null : failures.firstEntry().getValue();
    }

    /** Another leader may have finished the pass. */
    private void forgetEndedFailures() {
        failures.keySet().removeIf(stream -> !isDue(metadata.get().tombstone(stream)));
    }

    private boolean isDue(@Nullable Tombstone tombstone) {
        long now = nowMs.getAsLong();
        return tombstone != null
                && Math.max(0, now - tombstone.deletedMs()) >= times.deleteAfterMs()
                && tombstone.needsTierPass(now, times.secondSweepMs());
    }

    private void begin(Tombstone tombstone) {
        if (!identity.exists()) {
            report(tombstone);
            return;
        }
        String folder =
                PackName.folder(
                        Objects.requireNonNull(metadata.get().clusterId()),
                        tombstone.id().value(),
                        tombstone.tierTag());
        FolderPass pass = new FolderPass(bucket, identity, folder, what -> failed(tombstone, what));
        pass.checkIdentity(() -> empty(pass, "", tombstone));
    }

    private void empty(FolderPass pass, String after, Tombstone tombstone) {
        pass.list(
                after,
                page ->
                        pass.deletePacks(
                                owner,
                                FolderPass.names(page),
                                page.size() < FolderPass.PAGE
                                        ? () -> report(tombstone)
                                        : () -> empty(pass, page.getLast().name(), tombstone)));
    }

    /** If the command is lost, the tombstone asks for the pass again. */
    private void report(Tombstone tombstone) {
        var emptied =
                new TierCommand.FolderEmptied(
                        tombstone.id(), tombstone.tierPasses(), nowMs.getAsLong());
        var _ = controller.apply(emptied).whenComplete((_, _) -> reported(tombstone));
    }

    private synchronized void reported(Tombstone tombstone) {
        running.remove(tombstone.id());
        failures.remove(tombstone.id());
    }

    private synchronized void failed(Tombstone tombstone, String what) {
        running.remove(tombstone.id());
        String problem =
                "the packs of the deleted " + tombstone.ref() + " stay in the tier: " + what;
        if (failures.put(tombstone.id(), problem) == null) {
            LOG.warn("{}", problem);
        }
    }
}
