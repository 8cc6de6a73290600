package io.hadron.control.log;

import io.hadron.control.shard.Shard;
import io.hadron.core.replication.ReplicationEffect.ReadState;
import io.hadron.core.replication.ReplicationEffect.SendState;
import io.hadron.storage.StateVisitor;
import io.hadron.storage.Store;
import io.hadron.storage.StoreClosedException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * A state that is being sent to another node. A disk thread reads it from one snapshot of the
 * store, and pauses while too many parts are unconfirmed. So only a few parts are in memory,
 * however large the state is.
 */
final class StateCopy implements Runnable, StateVisitor {

    /** Reading pauses while more unconfirmed bytes than this are in memory. */
    private static final long AHEAD_BYTES = 4 << 20;

    /** Identifies the parts of this copy, even across connections. */
    final long id;

    final ReadState question;

    /** The bank of the rows when the copy began. */
    final byte bank;

    private final StateSender sender;
    private final long group;
    private final Shard shard;
    private final LogServices services;
    private final AtomicLong ahead = new AtomicLong();
    volatile boolean cancelled;
    volatile boolean hasRows;

    // The fields up to {@code next} belong to the shard thread.
    final Deque<ByteBuffer> unconfirmed = new ArrayDeque<>();
    int confirmed;
    boolean isRead;
    boolean isOffered;

    /** Null after a reconnect, until the other node asks again. */
    @Nullable SendState header;

    /** A later request that this copy does not answer; it starts when this copy ends. */
    @Nullable ReadState next;

    // The remaining fields belong to the disk thread.
    private long base;
    private boolean offered;
    private boolean isStopped;
    private List<StateEntries.Entry> entries = new ArrayList<>();
    private long bytes;
    private int parts;

    StateCopy(ReadState question, StateSender sender, ReplicaLog log, LogServices services) {
        this.question = question;
        this.sender = sender;
        this.group = log.group();
        this.shard = log.shard();
        this.bank = log.rows().bank();
        this.services = services;
        this.id = services.host().random().getAsLong();
    }

    /** The offset at which the log continues after this state. */
    long base() {
        return base;
    }

    /**
     * Records that the other node has this many parts.
     *
     * @return whether that is more than before. Shard thread.
     */
    boolean confirm(int count) {
        boolean more = count > confirmed;
        while (confirmed < count && !unconfirmed.isEmpty()) {
            ahead.addAndGet(-unconfirmed.remove().remaining());
            confirmed++;
        }
        return more;
    }

    @Override
    public void run() {
        boolean complete = false;
        try {
            Store store = shard.store();
            // Read first, so that the state is never older than the start of the log.
            base = store.bounds(group).lowMark();
            store.forEachState(group, this);
            complete = !isStopped && (offered || offer()) && (!hasRows || add(false)) && add(true);
        } catch (StoreClosedException e) {
            return; // the node is stopping
        } catch (RuntimeException e) {
            shard.execute(() -> {
                throw e; // rethrown on the shard, which reports it; here the copy would never end
            });
        } finally {
            if (!complete) {
                cancelled = true;
            }
            shard.execute(() -> sender.readEnd(this));
        }
    }

    @Override
    public boolean visit(byte[] key, byte[] value) {
        if (!StateEntries.travels(key)) {
            return true;
        }
        if (StoredRows.isRow(key)) {
            if (key[0] != bank) {
                return true;
            }
            key[0] = StoredRows.FIRST_PREFIX;
            hasRows = true;
        }
        StateEntries.Entry entry = new StateEntries.Entry(key, value);
        entries.add(entry);
        bytes += entry.sizeBytes();
        isStopped =
                bytes >= services.host().sizes().statePartBytes()
                        && !((offered || offer()) && add(false));
        return !isStopped;
    }

    /** Asks the replication machine whether to send the state, once the snapshot is open. */
    private boolean offer() {
        CompletableFuture<Boolean> answer = new CompletableFuture<>();
        shard.runOrExecute(() -> answer.complete(sender.offer(this)));
        try {
            offered = answer.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // the node is stopping
        } catch (ExecutionException e) {
            throw new IllegalStateException(e);
        }
        return offered;
    }

    /** Sends the collected entries as one part. Returns false if reading must stop. */
    private boolean add(boolean last) {
        if (!awaitRoom()) {
            return false;
        }
        ByteBuffer part = new StateEntries(entries).encode(id, parts, last ? parts + 1 : 0);
        ahead.addAndGet(part.remaining());
        shard.runOrExecute(() -> sender.add(this, part));
        parts++;
        services.catchUp().spent(bytes);
        entries = new ArrayList<>();
        bytes = 0;
        return last || services.catchUp().await();
    }

    private boolean awaitRoom() {
        while (!cancelled) {
            if (ahead.get() <= AHEAD_BYTES && services.peers().hasRoom(question.to())) {
                return true;
            }
            if (!services.catchUp().pause()) {
                return false;
            }
        }
        return false;
    }
}
