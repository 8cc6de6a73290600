package io.hadron.raft.machine;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataEvent;
import io.hadron.core.cluster.controller.ControllerListener;
import io.hadron.core.cluster.machine.MetadataMachine;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.cluster.state.Transition;
import io.hadron.raft.codec.CommandCodec;
import io.hadron.raft.codec.OutcomeMessage;
import io.hadron.storage.MetadataChange;
import io.hadron.storage.MetadataImage;
import io.hadron.storage.MetadataStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;

/**
 * Runs the metadata machine on the Raft log. One write of the store changes both the state and its
 * place in the log, so a restart continues at the place in the store. A snapshot only syncs the
 * store.
 *
 * <p>Any failure while applying is fatal. Ratis would log the failure and continue, and the states
 * of the nodes would differ.
 */
public final class ControllerStateMachine extends BaseStateMachine {
    private final MetadataStore store;
    private final ControllerListener listener;
    private final MachineEvents events;
    private final StateInstaller installer;
    private final CommitWatch commits = new CommitWatch();
    private final ImageServer images = new ImageServer(this::applied);

    /** Held during each use of the store. */
    private final StateLock storeLock = new StateLock();

    private volatile ImageServer.Applied applied;
    private volatile boolean closing;
    private volatile boolean failed;
    private volatile Supplier<CompletableFuture<Void>> beforeFlush =
            () -> CompletableFuture.completedFuture(null);
    private boolean firstSeen;

    /**
     * True from the installation of a fetched state until {@link #reinitialize}: the store is ahead
     * of Ratis.
     */
    private volatile boolean jumped;

    /** The last applied entry when the store was opened; index -1 for an empty store. */
    private final TermIndex opened;

    public ControllerStateMachine(
            MetadataStore store,
            ControllerListener listener,
            MachineEvents events,
            StateInstaller installer) {
        this.store = store;
        this.listener = listener;
        this.events = events;
        this.installer = installer;
        this.applied = load();
        this.opened = applied.place();
        if (opened.getIndex() >= 0) {
            setLastAppliedTermIndex(opened);
        }
    }

    public MetadataState state() {
        return applied.state();
    }

    /** The last entry that is applied. */
    public TermIndex place() {
        return applied.place();
    }

    private ImageServer.Applied applied() {
        return applied;
    }

    public TermIndex opened() {
        return opened;
    }

    public CommitWatch commits() {
        return commits;
    }

    public StateLock lock() {
        return storeLock;
    }

    /** After this call, it is no fault if Ratis closes this machine. */
    public void expectClose() {
        closing = true;
    }

    /**
     * For tests: every flush of the log waits for the result of the action, which is called on the
     * log's thread.
     */
    void beforeFlush(Supplier<CompletableFuture<Void>> action) {
        beforeFlush = action;
    }

    private ImageServer.Applied load() {
        MetadataImage image = store.load();
        return new ImageServer.Applied(
                StoredState.read(image.entries().values(), Math.max(0, image.appliedIndex())),
                TermIndex.valueOf(image.appliedTerm(), image.appliedIndex()));
    }

    @Override
    public void initialize(RaftServer server, RaftGroupId groupId, RaftStorage storage)
            throws IOException {
        super.initialize(server, groupId, storage);
        getLifeCycle().startAndTransition(() -> {});
    }

    // ------------------------------------------------------------------ applying

    @Override
    public TransactionContext startTransaction(RaftClientRequest request) throws IOException {
        TransactionContext context = super.startTransaction(request);
        context.setStateMachineContext(commits.begin());
        return context;
    }

    @Override
    public TransactionContext preAppendTransaction(TransactionContext context) throws IOException {
        try {
            RaftLog log = getServer().join().getDivision(getGroupId()).getRaftLog();
            LevelGate.check(
                    context.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer(),
                    applied.state(),
                    log.getNextIndex(),
                    index -> command(log.get(index)));
            return context;
        } catch (IOException | RuntimeException e) {
            endWatch(context);
            throw e;
        }
    }

    private static @Nullable ByteBuffer command(@Nullable LogEntryProto entry) {
        return entry == null || !entry.hasStateMachineLogEntry()
                ? null
                : entry.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer();
    }

    @Override
    public TransactionContext cancelTransaction(TransactionContext context) {
        endWatch(context);
        return context;
    }

    private void endWatch(TransactionContext context) {
        if (context.getStateMachineContext() instanceof CommitWatch.Started started) {
            commits.end(started);
        }
    }

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext context) {
        endWatch(context);
        LogEntryProto entry = context.getLogEntry();
        storeLock.lock();
        try {
            if (entry.getIndex() <= applied.place().getIndex()) {
                // A fetched state contains this entry already. No caller on this node waits for it.
                return CompletableFuture.completedFuture(Message.EMPTY);
            }
            MetadataCommand command =
                    CommandCodec.decode(
                            entry.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer());
            Transition transition =
                    MetadataMachine.apply(applied.state(), entry.getIndex(), command);
            NewerLevelException.check(transition.state().featureLevel());
            move(
                    StoreChanges.of(transition),
                    transition.state(),
                    TermIndex.valueOf(entry),
                    StoreChanges.guardsRecords(transition));
            if (transition.events().stream()
                    .anyMatch(MetadataEvent.NodeChanged.class::isInstance)) {
                events.nodesChanged(transition.state());
            }
            if (!transition.events().isEmpty()) {
                listener.onEvents(transition.state(), transition.events());
            }
            return CompletableFuture.completedFuture(new OutcomeMessage(transition.outcome()));
        } catch (RuntimeException | IOException | Error failure) {
            throw fatal(failure);
        } finally {
            storeLock.unlock();
        }
    }

    private void move(
            List<MetadataChange> changes, MetadataState state, TermIndex place, boolean sync)
            throws IOException {
        noteFirst();
        store.apply(changes, place.getTerm(), place.getIndex());
        if (sync) {
            store.sync();
        }
        updateLastAppliedTermIndex(place);
        applied = new ImageServer.Applied(state, place);
        events.applied();
    }

    private void noteFirst() throws IOException {
        if (!firstSeen) {
            events.firstApply();
            firstSeen = true;
        }
    }

    /**
     * Ratis does not pass its own entries to {@link #applyTransaction}, but they count as applied.
     */
    @Override
    public void notifyTermIndexUpdated(long term, long index) {
        storeLock.lock();
        try {
            if (index > applied.place().getIndex()) {
                // All nodes count these entries, so equal places mean equal states.
                move(List.of(), applied.state().at(index), TermIndex.valueOf(term, index), false);
            }
        } catch (RuntimeException | IOException | Error failure) {
            throw fatal(failure);
        } finally {
            storeLock.unlock();
        }
    }

    /**
     * Whether this node may follow a leader with the given entry in its log. An applied entry is
     * never replaced by one of a newer term, unless the cluster was taken over by force on a node
     * that did not have the entry. This node would then never catch up, or would wrongly pass for
     * one that has. The mismatch is fatal.
     */
    public boolean isOfThisHistory(TermIndex place) {
        TermIndex here = applied.place();
        if (place.getIndex() != here.getIndex() || place.getTerm() <= here.getTerm()) {
            return true;
        }
        events.fatal(
                new IllegalStateException(
                        "the leader's log has "
                                + place
                                + " where "
                                + here
                                + " is applied: the cluster was taken over by force without"
                                + " entries of this node; remove the node and add it anew"));
        return false;
    }

    /** Whether applying has failed. */
    public boolean hasFailed() {
        return failed;
    }

    private IllegalStateException fatal(Throwable failure) {
        failed = true;
        events.fatal(failure);
        return new IllegalStateException("applying failed: " + failure, failure);
    }

    // ------------------------------------------------------------------ snapshots

    @Override
    public long takeSnapshot() {
        storeLock.lock();
        try {
            if (jumped) {
                return RaftLog.INVALID_LOG_INDEX;
            }
            store.sync();
            return applied.place().getIndex();
        } catch (RuntimeException | Error failure) {
            throw fatal(failure);
        } finally {
            storeLock.unlock();
        }
    }

    @Override
    public @Nullable SnapshotInfo getLatestSnapshot() {
        TermIndex place = applied.place();
        return place.getIndex() < 0 ? null : new StoreSnapshot(place);
    }

    /** Answers other nodes that fetch the state in chunks. */
    @Override
    public CompletableFuture<Message> queryStale(Message question, long minIndex) {
        try {
            byte[] chunk = images.answer(question.getContent().asReadOnlyByteBuffer());
            return CompletableFuture.completedFuture(
                    Message.valueOf(UnsafeByteOperations.unsafeWrap(chunk)));
        } catch (IllegalArgumentException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /**
     * A linearizable read. Ratis calls this when all entries that were committed before the request
     * are applied here, so the reply is empty.
     */
    @Override
    public CompletableFuture<Message> query(Message request) {
        return CompletableFuture.completedFuture(Message.EMPTY);
    }

    @Override
    public CompletableFuture<TermIndex> notifyInstallSnapshotFromLeader(
            RoleInfoProto role, TermIndex firstInLog) {
        TermIndex place = applied.place();
        if (place.getIndex() >= 0 && place.getIndex() + 1 >= firstInLog.getIndex()) {
            return CompletableFuture.completedFuture(place);
        }
        if (jumped) {
            // Ratis must first load the last fetched state; the leader will ask again.
            return CompletableFuture.failedFuture(
                    new IOException("a fetched state is being loaded"));
        }
        return installer.fetch(role).thenApply(fetched -> install(fetched, firstInLog));
    }

    /**
     * Replaces the state in the store by a fetched one, in one write. Only then may Ratis drop the
     * log. Ratis may still send older entries until {@link #reinitialize}; they are skipped.
     */
    private TermIndex install(ImageFetcher.Fetched fetched, TermIndex firstInLog) {
        storeLock.lock();
        try {
            TermIndex place = fetched.place();
            if (place.getIndex() <= applied.place().getIndex()) {
                return applied.place();
            }
            if (place.getIndex() + 1 < firstInLog.getIndex()) {
                throw new IllegalStateException(
                        "the leader's state at " + place + " is older than its log");
            }
            requireReadable(fetched);
            replace(StoreChanges.replacing(store.load(), fetched.entries()), place);
            return place;
        } finally {
            storeLock.unlock();
        }
    }

    /** Checks a fetched state before it replaces anything. */
    private void requireReadable(ImageFetcher.Fetched fetched) {
        try {
            StoredState.read(fetched.entries(), fetched.place().getIndex());
        } catch (NewerLevelException e) {
            throw fatal(e);
        }
    }

    private void replace(List<MetadataChange> changes, TermIndex place) {
        try {
            events.jumping(place);
            noteFirst();
            jumped = true;
            store.apply(changes, place.getTerm(), place.getIndex());
            store.sync();
            applied = load();
            setLastAppliedTermIndex(place);
        } catch (RuntimeException | IOException | Error failure) {
            throw fatal(failure);
        }
    }

    @Override
    public void pause() {
        if (getLifeCycleState() != LifeCycle.State.PAUSED) {
            getLifeCycle().transition(LifeCycle.State.PAUSING);
            getLifeCycle().transition(LifeCycle.State.PAUSED);
        }
    }

    @Override
    public void reinitialize() throws IOException {
        storeLock.lock();
        try {
            getLifeCycle()
                    .startAndTransition(() -> {
                        ImageServer.Applied loaded = load();
                        setLastAppliedTermIndex(loaded.place());
                        applied = loaded;
                        if (jumped) {
                            jumped = false;
                            events.nodesChanged(loaded.state());
                            listener.onReplaced(loaded.state());
                        }
                    });
        } catch (RuntimeException | Error failure) {
            throw fatal(failure);
        } finally {
            storeLock.unlock();
        }
    }

    // ------------------------------------------------------------------ notices

    @Override
    public CompletableFuture<Void> flush(long index) {
        events.logged();
        return beforeFlush.get();
    }

    @Override
    public void notifyLeaderReady() {
        events.leading(true);
    }

    @Override
    public void notifyNotLeader(Collection<TransactionContext> pending) {
        commits.clear();
        events.leading(false);
    }

    @Override
    public void notifyLeaderChanged(RaftGroupMemberId self, @Nullable RaftPeerId leader) {
        events.leaderChanged(leader);
    }

    @Override
    public void notifyConfigurationChanged(
            long term, long index, RaftConfigurationProto configuration) {
        events.membersChanged(configuration);
    }

    /** After a failure of the log, Ratis still reports that it is running, but does nothing. */
    @Override
    public void notifyLogFailed(Throwable cause, @Nullable LogEntryProto entry) {
        events.fatal(cause);
    }

    @Override
    public void notifyServerShutdown(RoleInfoProto role, boolean allServer) {
        requireClosing("Ratis shut itself down");
    }

    @Override
    public void close() throws IOException {
        requireClosing("Ratis closed the state machine");
        super.close();
    }

    private void requireClosing(String what) {
        if (!closing) {
            events.fatal(new IllegalStateException(what));
        }
    }
}
