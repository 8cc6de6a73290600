package io.hadron.control.log;

import com.google.protobuf.ByteString;
import io.hadron.control.session.HeapPayload;
import io.hadron.control.session.Payload;
import io.hadron.control.shard.HeapOverfilledException;
import io.hadron.control.shard.Shard;
import io.hadron.control.shard.Tail;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.NodeId;
import io.hadron.core.replication.Backlog;
import io.hadron.core.replication.LogSummary;
import io.hadron.core.replication.PeerMessage;
import io.hadron.core.replication.ReplicationEffect;
import io.hadron.core.replication.ReplicationInput;
import io.hadron.core.replication.ReplicationInput.Designated;
import io.hadron.core.replication.ReplicationMachine;
import io.hadron.core.replication.StopReason;
import io.hadron.core.replication.TermIndex;
import io.hadron.core.replication.TermKind;
import io.hadron.proto.batch.Origins;
import io.hadron.storage.StoreOp;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The log of one control group on this node, as leader or follower. Combines the replication
 * machine, its effects on disk and on other replicas, and the newest batches in memory.
 *
 * <p>Shard thread only.
 */
public final class ReplicaLog {

    /**
     * The timestamp of a batch in a consumer log for which no caller waits. Each replica may put
     * off its sync until a later write, and the leader may send it with a later message. No version
     * uses the timestamps of these logs otherwise.
     */
    public static final long PATIENT = 0;

    private final long group;
    private final boolean cached;
    private final Shard shard;
    private final LogServices services;
    private final LogListener listener;
    private final ReplicationMachine machine;
    private final LogDisk disk;
    private final LogSender sender;
    private final DamageWatch damage;
    private final GivenUp givenUp;
    private final FullDisk fullDisk = new FullDisk();
    private final Incoming incoming;
    private final LogEffects effects;
    private final CommitNews news;
    private final ReplicationLoop loop;
    private final LogCleaning cleaning;
    private final OtherReplicas others = new OtherReplicas();
    private final TrimHold trimHold = new TrimHold(this);

    /**
     * Opens the group's log from disk.
     *
     * @param cached whether to keep new batches in memory for readers; with other replicas they are
     *     always kept
     * @param knownCommitted everything below this offset is known to be committed
     */
    public ReplicaLog(
            long group,
            boolean cached,
            long knownCommitted,
            StoredState state,
            Shard shard,
            LogServices services,
            LogListener listener) {
        this.group = group;
        this.cached = cached;
        this.shard = shard;
        this.services = services;
        this.listener = services.host().tap().between(this, listener);
        this.disk = new LogDisk(group, !cached, shard);
        this.givenUp = new GivenUp(group, services.self(), services.reports(), shard);
        this.machine = open(state, knownCommitted);
        this.sender = new LogSender(this, shard, services);
        this.incoming = new Incoming(this, services);
        DiskReads copies = cached ? services.catchUp() : DiskReads.FREE;
        this.news = new CommitNews(this.listener, shard, copies, shard::nanoTime);
        this.damage = new DamageWatch(this, shard, services);
        this.effects = new LogEffects(this, services, disk, sender, incoming, this.listener, news);
        this.loop = new ReplicationLoop(this, machine, effects);
        this.cleaning = new LogCleaning(effects, others);
        disk.keepTail(cached);
        disk.tail().ownedBy(new TailOwner(this));
    }

    private ReplicationMachine open(StoredState state, long knownCommitted) {
        try {
            return new ReplicationMachine(
                    services.self(),
                    disk.load(state, knownCommitted),
                    services.host().sizes().window());
        } catch (IllegalArgumentException | BufferUnderflowException e) {
            givenUp.unreadable(e);
            return ReplicationMachine.stopped(services.self(), StopReason.DAMAGED);
        }
    }

    /**
     * Reports that the data on disk cannot be decoded. The group stops at the next designation,
     * which names the other replicas.
     */
    public void unreadable(RuntimeException why) {
        givenUp.unreadable(why);
    }

    /**
     * Whether this damaged copy must be dropped and opened anew before the designation is applied.
     */
    public boolean isToBeDropped(Designated designation) {
        shard.checkThread();
        return damage.isToBeDropped(designation, services.self());
    }

    /** The write that stores the highest term seen, for a log that is created anew. */
    public static StoreOp fence(long group, long term) {
        return LogDisk.fenceOp(group, term);
    }

    /** Reports that an entry of this log failed its check. */
    public void damaged(ReadResult.Damaged found) {
        shard.checkThread();
        damage.found(found, others.size());
    }

    /**
     * Reports that the owner cannot use this copy although its checksums are valid. The copy is
     * replaced from another replica as soon as one exists.
     */
    public void useless(String why) {
        shard.checkThread();
        damage.useless(why, others.size());
    }

    /** Whether a damaged copy is being replaced. */
    public boolean isRepairing() {
        return damage.isRepairing();
    }

    /** Applies the controller's designation of leader and followers. */
    public void designated(Designated designation) {
        shard.checkThread();
        warnOfTerm(designation.term());
        others.update(
                designation, services.self(), peer -> stepPeer(peer, services.peers().isUp(peer)));
        fullDisk.established(designation.establishedTerm());
        disk.keepTail(cached || !others.isEmpty());
        RuntimeException bad = givenUp.designated(designation);
        if (bad instanceof HeapOverfilledException) {
            fail(StopReason.TOO_LARGE, bad);
        } else if (bad != null) {
            fail(StopReason.DAMAGED, bad);
            damage.found(new ReadResult.Damaged(disk.lowMark(), bad.toString()), others.size());
        } else {
            step(designation);
            damage.hasOthers(others.size());
        }
    }

    /** Reports that the controller has accepted the recovery of a term. */
    public void established(long term) {
        fullDisk.established(term);
    }

    /** Reports that a node was connected or disconnected. */
    public void peer(NodeId peer, boolean up) {
        if (!loop.isClosed() && others.contains(peer)) {
            sender.peerChanged(peer);
            stepPeer(peer, up);
        }
    }

    private void stepPeer(NodeId peer, boolean up) {
        step(up ? new ReplicationInput.PeerUp(peer) : new ReplicationInput.PeerDown(peer));
    }

    /** Handles a message of another replica; takes over its payload. */
    public void received(NodeId from, PeerMessage message, PeerPayload checked) {
        incoming.take(checked);
        try {
            if (message instanceof PeerMessage.Cleaning marks) {
                cleaning.received(from, marks);
            } else if (!loop.isClosed()
                    && !damage.isMuteIn(message.term())
                    && incoming.isComplete(from, message)) {
                warnOfTerm(message.term());
                trimHold.received(from, message);
                PeerMessage taken =
                        fullDisk.holdsBack(this)
                                ? fullDisk.admit(message, checked, endOffset(), shard.nanoTime())
                                : message;
                step(new ReplicationInput.Received(from, taken));
            }
        } finally {
            incoming.release();
        }
    }

    /** Another replica confirms the number of state parts that it has received. */
    public void confirmed(NodeId from, long copy, int parts) {
        sender.confirmed(from, copy, parts);
    }

    /** Feeds an input to the replication machine and carries out the effects. */
    public void step(ReplicationInput input) {
        loop.step(input);
    }

    /** Reports a completed write to the machine, unless the log is closed. */
    void durable(ReplicationInput input) {
        if (!loop.isClosed()) {
            step(input);
        }
    }

    /** Stops this replica after an error: notifies its owner and asks for another leader. */
    void fail(StopReason reason, RuntimeException why) {
        List<ReplicationEffect> _ = machine.step(new ReplicationInput.Stop(reason));
        stopped(reason, why);
    }

    /**
     * Reports that the owner's state machine failed on a request, which was not carried out. The
     * group stops on this node, and another node takes over.
     */
    public void defect(RuntimeException why) {
        shard.checkThread();
        fail(StopReason.DEFECT, why);
    }

    void stopped(StopReason reason, @Nullable RuntimeException why) {
        givenUp.stopped(reason, why);
        sender.hurry();
        news.tellAll();
        listener.stopServing(machine.fence(), reason);
    }

    /** Asks once for a new term with this node as its leader. */
    public void renewTerm() {
        services.reports().newTermNeeded(group, term(), node());
    }

    /** Asks for another leader if this node is the designated one. */
    public void leaveToAnother() {
        boolean _ = givenUp.leaveToAnother();
    }

    /**
     * Appends a batch at the end of the log, in the established term. Writes offset and term into
     * its header.
     *
     * @param payload exactly one batch; must stay valid until {@code durable} runs
     * @param count number of offsets in the batch
     * @param durable runs on the shard when the batch is on disk
     * @return the offset of the first record
     */
    public long append(Payload payload, int count, Runnable durable) {
        return append(payload, count, false, durable);
    }

    /** Appends a control batch that takes one offset, and returns the offset. */
    public long appendControl(ByteBuffer batch) {
        return append(new HeapPayload(batch), 1, true, () -> {});
    }

    /** As above, for a batch of either kind. */
    public long append(Payload payload, int count, boolean control, Runnable durable) {
        shard.checkThread();
        if (!(machine.step(new ReplicationInput.Propose(count)).getFirst()
                instanceof ReplicationEffect.Append append)) {
            throw new IllegalStateException("the replication machine did not accept the append");
        }
        effects.appendOwn(append, payload, control, durable);
        loop.queueTurnEnd();
        return append.baseOffset();
    }

    /** Reports that a caller waits for the commit of all entries so far, also of patient ones. */
    public void hurry() {
        sender.hurry();
    }

    /**
     * Reports that another node may soon lead this log. Its term would refuse entries that are
     * still held back, and their messages would be delivered again.
     */
    public void expectHandover() {
        if (isLeader()) {
            services.held().pause(shard.nanoTime());
            warnOfTerm(Long.MAX_VALUE);
        }
    }

    /** True if a log of this node has lately expected a handover. */
    public boolean isHandingOver() {
        return services.held().isPaused(shard.nanoTime());
    }

    private void warnOfTerm(long term) {
        if (term > machine.fence() && isServing()) {
            listener.termMayEnd();
        }
    }

    /** Reports that entries below this offset are on this node's disk. */
    void persisted(long end) {
        if (loop.isClosed()) {
            return;
        }
        step(new ReplicationInput.Persisted(end));
        if (machine.isServing()) {
            // Not the store's end: it may come from a write before the last truncation.
            listener.durable(machine.durableEnd());
        }
        sender.written();
    }

    /** Deletes everything below the offset, which must be committed. */
    public void trim(long newLowMark) {
        shard.checkThread();
        if (newLowMark > machine.committedEnd()) {
            throw new IllegalArgumentException(
                    "cannot trim to " + newLowMark + ", committed is " + machine.committedEnd());
        }
        if (disk.trim(trimHold.limit(newLowMark))) {
            step(new ReplicationInput.Trimmed(disk.lowMark()));
        }
    }

    /** Closes the log for good and frees its memory; the data on disk stays. */
    public void close(StopReason reason) {
        step(new ReplicationInput.Stop(reason));
        loop.close();
        damage.close();
        givenUp.close();
        incoming.close();
        sender.close();
        disk.close();
    }

    /** The first offset on this disk. */
    public long lowMark() {
        return disk.lowMark();
    }

    /** Entries of this log below this offset are on this node's disk. */
    long durableEnd() {
        return machine.durableEnd();
    }

    /** The highest term that this replica has seen. */
    long fence() {
        return machine.fence();
    }

    public long endOffset() {
        return machine.endOffset();
    }

    public long committedEnd() {
        return machine.committedEnd();
    }

    /** The number of start batches between this offset and the committed end. */
    public long controlOffsetsFrom(long offset) {
        return machine.terms().startsWithin(offset, machine.committedEnd());
    }

    public TermIndex terms() {
        return machine.terms();
    }

    /** The origins of all offsets that are not deleted, and of some before them. */
    public Origins origins() {
        return disk.origins().origins();
    }

    public OriginIndex originIndex() {
        return disk.origins();
    }

    /** The encoded origins of these offsets, for a client. */
    public ByteString originsBetween(long from, long end) {
        return disk.origins().encoded(from, end);
    }

    /** Whether new terms get an origin, and copied ones keep theirs. Consumer logs have none. */
    public boolean keepsOrigins() {
        return cached && services.featureLevel() >= FeatureLevel.SURVIVAL;
    }

    /** Last term and end of the durable log. */
    public LogSummary summary() {
        return new LogSummary(machine.terms().lastTerm(), machine.durableEnd());
    }

    /** Whether records were written within the last few seconds. */
    public boolean isInUse() {
        return disk.isInUse();
    }

    /** Whether new batches are kept in memory for readers. Thread-safe. */
    public boolean isCached() {
        return cached;
    }

    /** Whether the last term of this log takes copied batches. */
    public boolean isMirrorTerm() {
        return terms().kindAt(endOffset()) == TermKind.MIRROR_MARK;
    }

    /** Returns true also while the leader still recovers. */
    public boolean isLeader() {
        return machine.isLeader();
    }

    public boolean isServing() {
        return machine.isServing();
    }

    /** The current term; 0 before the first designation. */
    public long term() {
        return givenUp.reason() == null
                ? machine.fence()
                : Math.max(machine.fence(), givenUp.toldTerm());
    }

    /** Why this replica has stopped until its process restarts, or null. Thread-safe. */
    public @Nullable StopReason gaveUp() {
        return givenUp.reason();
    }

    /** The entries that other replicas have not acknowledged yet. */
    public Backlog backlog() {
        return machine.backlog();
    }

    public LogCleaning cleaning() {
        return cleaning;
    }

    /** Rises after each pass of compaction. Batches that were read before must not be kept. */
    public int passes() {
        return cleaning.passes();
    }

    public StoredRows rows() {
        return disk.rows();
    }

    TrimHold trimHold() {
        return trimHold;
    }

    public LogSizes sizes() {
        return services.host().sizes();
    }

    public long group() {
        return group;
    }

    public Shard shard() {
        return shard;
    }

    int others() {
        return others.size();
    }

    /** Whether no other node has, or is getting, a copy of this log. */
    public boolean isAlone() {
        return others.isEmpty();
    }

    public NodeId node() {
        return services.self();
    }

    Tail tail() {
        return disk.tail();
    }

    /** The disk must not be read from this offset on: it may still hold truncated entries. */
    public long unsureFrom() {
        return disk.unsureFrom();
    }
}
