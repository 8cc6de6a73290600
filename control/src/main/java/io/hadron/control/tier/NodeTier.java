package io.hadron.control.tier;

import io.hadron.control.session.BufferPool;
import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.controller.SubmitResult;
import io.hadron.core.model.NodeId;
import io.hadron.core.tier.TierSettings;
import java.time.InstantSource;
import java.util.NavigableMap;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The parts of the tier that all partitions of a node share. Thread-safe. */
public final class NodeTier implements AutoCloseable {
    /**
     * The node around the tier.
     *
     * @param sender sends a command to the cluster controller
     * @param timer runs a short action after some milliseconds
     * @param clock never jumps
     * @param random positive numbers, practically unique across processes
     * @param diskReads threads for work that a reader waits for
     * @param agreedTime for the times of deletions, which other nodes read
     */
    public record Host(
            Supplier<MetadataView> metadata,
            Function<MetadataCommand, CompletionStage<SubmitResult>> sender,
            BiConsumer<Long, Runnable> timer,
            InstantSource clock,
            LongSupplier random,
            Executor diskReads,
            InstantSource agreedTime) {
        /** A node whose clock is assumed to be correct. */
        public Host(
                Supplier<MetadataView> metadata,
                Function<MetadataCommand, CompletionStage<SubmitResult>> sender,
                BiConsumer<Long, Runnable> timer,
                InstantSource clock,
                LongSupplier random,
                Executor diskReads) {
            this(metadata, sender, timer, clock, random, diskReads, clock);
        }
    }

    private final CountingBucket bucket;
    private final TierSettings settings;
    private final BufferPool buffers;
    private final Executor uploadThreads;
    private final LongSupplier random;
    private final TierIdentity identity;
    private final TierOwner owner;
    private final TierScrub scrub;

    /** Why this node cannot see the packs of a partition that waits to trim, by control group. */
    private final NavigableMap<Long, String> unseen = new ConcurrentSkipListMap<>();

    private final TierSweeper sweeper;
    private final DeletedFolders deletedFolders;
    private final PackReads reads;
    private final UploadTurns turns;
    private final RowRequests rows;
    private volatile Predicate<NodeId> lowDisks = _ -> false;

    /**
     * @param uploadThreads platform threads that may block on the disk
     */
    public NodeTier(
            TierBucket files,
            TierSettings settings,
            BufferPool buffers,
            Executor uploadThreads,
            Host host) {
        this.bucket = new CountingBucket(files, new AtomicLong(), new AtomicLong());
        this.settings = settings;
        this.buffers = buffers;
        this.uploadThreads = uploadThreads;
        this.random = host.random;
        this.identity =
                new TierIdentity(
                        bucket, host.metadata, host.sender, () -> new UUID(random(), random()));
        this.owner = new TierOwner(bucket, identity, host, settings.times());
        this.sweeper = new TierSweeper(bucket, identity, owner, host, settings.times());
        this.deletedFolders = new DeletedFolders(bucket, identity, owner, host, settings.times());
        this.reads =
                new PackReads(
                        bucket, settings, buffers, host.diskReads, host.clock, host.timer::accept);
        reads.identifyBy(identity::check);
        this.scrub = new TierScrub(bucket, reads, host, settings.times().sweepMs());
        this.turns = new UploadTurns(settings.rateBytes(), host.timer, host.clock::millis);
        this.rows = new RowRequests(host, settings.times().commitMs());
    }

    /**
     * Does the periodic work. Call it about once a second, after the node has registered.
     *
     * @param scrubMs the pause between two downloads of all packs; 0 = no downloads
     */
    public void tick(NodeId self, boolean leadsController, long scrubMs) {
        owner.tick(leadsController);
        scrub.tick(self, scrubMs);
        if (leadsController) {
            deletedFolders.tick();
        }
    }

    /** Sets the test for other nodes that are below {@code storage.lowBelow}. */
    public void watchDisks(Predicate<NodeId> isLow) {
        lowDisks = isLow;
    }

    public boolean hasLowDisk(NodeId node) {
        return lowDisks.test(node);
    }

    public long requests() {
        return bucket.requests().get();
    }

    public long errors() {
        return bucket.errors().get();
    }

    public long random() {
        return random.getAsLong();
    }

    public TierBucket bucket() {
        return bucket;
    }

    public TierSettings settings() {
        return settings;
    }

    public BufferPool buffers() {
        return buffers;
    }

    public Executor uploadThreads() {
        return uploadThreads;
    }

    public TierIdentity identity() {
        return identity;
    }

    public TierOwner owner() {
        return owner;
    }

    public TierScrub scrub() {
        return scrub;
    }

    /** Notes why a replica keeps records that should leave its disk; null = it no longer does. */
    public void setUnseen(long group, @Nullable String cause) {
        if (cause == null) {
            unseen.remove(group);
        } else {
            unseen.put(group, cause);
        }
    }

    /** Returns why this node cannot see packs that others have uploaded, or null. */
    public @Nullable String unseen() {
        var first = unseen.firstEntry();
        return first == null ? null : first.getValue();
    }

    public TierSweeper sweeper() {
        return sweeper;
    }

    public DeletedFolders deletedFolders() {
        return deletedFolders;
    }

    public PackReads reads() {
        return reads;
    }

    public UploadTurns turns() {
        return turns;
    }

    public RowRequests rows() {
        return rows;
    }

    @Override
    public void close() {
        reads.close();
    }
}
