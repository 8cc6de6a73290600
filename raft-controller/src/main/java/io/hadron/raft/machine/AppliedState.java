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
import java.util.List;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.LifeCycle;

/**
 * Runs the metadata machine on the Raft log. One write of the store changes both the state and its
 * place in the log, so a restart continues at the place in the store. A snapshot only syncs the
 * store.
 *
 * <p>Any failure while applying is fatal. Ratis would log the failure and continue, and the states
 * of the nodes would differ.
 */
final class AppliedState {
    private final MetadataStore store;
    private final ControllerListener listener;
    private final MachineEvents events;
    private final Consumer<TermIndex> advanceRatis;
    private final Consumer<TermIndex> resetRatis;

    /** Held during each use of the store. */
    private final StateLock storeLock = new StateLock();

    private volatile ImageServer.Applied applied;
    private volatile boolean failed;
    private boolean firstSeen;

    /**
     * True from the installation of a fetched state until {@link #reload}: the store is ahead of
     * Ratis.
     */
    private volatile boolean jumped;

    /**
     * Loads the state from the store.
     *
     * @param advanceRatis tells Ratis that the next entry is applied
     * @param resetRatis tells Ratis the place of a state that was loaded
     */
    AppliedState(
            MetadataStore store,
            ControllerListener listener,
            MachineEvents events,
            Consumer<TermIndex> advanceRatis,
            Consumer<TermIndex> resetRatis) {
        this.store = store;
        this.listener = listener;
        this.events = events;
        this.advanceRatis = advanceRatis;
        this.resetRatis = resetRatis;
        this.applied = load();
    }

    ImageServer.Applied current() {
        return applied;
    }

    MetadataState state() {
        return applied.state();
    }

    TermIndex place() {
        return applied.place();
    }

    StateLock lock() {
        return storeLock;
    }

    boolean hasFailed() {
        return failed;
    }

    boolean hasJumped() {
        return jumped;
    }

    /** Applies a command, and returns the reply to its sender. */
    Message apply(LogEntryProto entry) {
        storeLock.lock();
        try {
            if (entry.getIndex() <= applied.place().getIndex()) {
                // A fetched state contains this entry already. No caller on this node waits for it.
                return Message.EMPTY;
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
                    StoreChanges.guardsRecords(transition)
                            || StoreChanges.guardsTier(command, transition));
            if (transition.events().stream()
                    .anyMatch(MetadataEvent.NodeChanged.class::isInstance)) {
                events.nodesChanged(transition.state());
            }
            if (!transition.events().isEmpty()) {
                listener.onEvents(transition.state(), transition.events());
            }
            return new OutcomeMessage(transition.outcome());
        } catch (RuntimeException | IOException | Error failure) {
            throw fatal(failure);
        } finally {
            storeLock.unlock();
        }
    }

    /** Passes an entry that holds no command. */
    void skipTo(long term, long index) {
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

    private void move(
            List<MetadataChange> changes, MetadataState state, TermIndex place, boolean sync)
            throws IOException {
        noteFirst();
        store.apply(changes, place.getTerm(), place.getIndex());
        if (sync) {
            store.sync();
        }
        advanceRatis.accept(place);
        applied = new ImageServer.Applied(state, place);
        events.applied();
    }

    private void noteFirst() throws IOException {
        if (!firstSeen) {
            events.firstApply();
            firstSeen = true;
        }
    }

    /** Makes the state durable, and returns the index up to which Ratis may drop its log. */
    long sync() {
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

    /**
     * Replaces the state in the store by a fetched one, in one write. Only then may Ratis drop the
     * log. Ratis may still send older entries until {@link #reload}; they are skipped.
     */
    TermIndex install(ImageFetcher.Fetched fetched, TermIndex firstInLog) {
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
            resetRatis.accept(place);
        } catch (RuntimeException | IOException | Error failure) {
            throw fatal(failure);
        }
    }

    /** Loads the state from the store, and starts Ratis's paused machine under the same lock. */
    void reload(LifeCycle lifeCycle) throws IOException {
        storeLock.lock();
        try {
            lifeCycle.startAndTransition(() -> {
                ImageServer.Applied loaded = load();
                resetRatis.accept(loaded.place());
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

    private ImageServer.Applied load() {
        MetadataImage image = store.load();
        return new ImageServer.Applied(
                StoredState.read(image.entries().values(), Math.max(0, image.appliedIndex())),
                TermIndex.valueOf(image.appliedTerm(), image.appliedIndex()));
    }

    private IllegalStateException fatal(Throwable failure) {
        failed = true;
        events.fatal(failure);
        return new IllegalStateException("applying failed: " + failure, failure);
    }
}
