package io.hadron.control.node;

import io.hadron.control.shard.Shard;
import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.controller.SubmitResult;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.Tombstone;
import io.hadron.core.model.Tombstone.Purge;
import io.hadron.storage.StoreOp;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes data on this node when the cluster controller demands it, and confirms the deletion.
 * Thread-safe.
 */
final class ReplicaPurges {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaPurges.class);
    private static final long RETRY_MS = 1_000;

    private final NodeId self;
    private final CommandSender sender;
    private final DelayedActions timer;
    private final Set<Long> underWay = ConcurrentHashMap.newKeySet();

    /**
     * The confirmations for the next command. Guarded by its own monitor, as is {@link #sending}.
     */
    private final SequencedSet<Purge> waiting = new LinkedHashSet<>();

    private boolean sending;

    ReplicaPurges(NodeId self, CommandSender sender, DelayedActions timer) {
        this.self = self;
        this.sender = sender;
        this.timer = timer;
    }

    /** The purges for this node. */
    List<Purge> mine(Collection<Purge> purges) {
        return purges.stream().filter(purge -> purge.node().equals(self)).toList();
    }

    /**
     * Whether a whole stream was deleted. Otherwise it was a consumer group, which has no log of
     * its own.
     */
    static boolean isWholeLog(Tombstone tombstone) {
        return tombstone.id().equals(tombstone.stream());
    }

    /**
     * Deletes the log. Call this after the group was closed, with the shard that last wrote to it.
     */
    void drop(Purge purge, Shard shard) {
        long group = purge.controlGroup().value();
        underWay.add(group);
        shard.write(
                new StoreOp.DropLog(group),
                () -> {
                    underWay.remove(group);
                    confirm(List.of(purge));
                });
    }

    /**
     * Whether the group's data is being deleted. The group must not be opened again until that is
     * done.
     */
    boolean isUnderWay(long group) {
        return underWay.contains(group);
    }

    /**
     * Confirms with one command at a time. Each command rewrites a whole tombstone, so a command
     * for each partition would keep the controller from other work.
     */
    void confirm(Collection<Purge> purges) {
        synchronized (waiting) {
            waiting.addAll(purges);
            if (sending) {
                return;
            }
            sending = true;
        }
        sendNext();
    }

    private void sendNext() {
        List<Purge> batch = new ArrayList<>();
        synchronized (waiting) {
            while (batch.size() < MetadataCommand.STEP && !waiting.isEmpty()) {
                batch.add(waiting.removeFirst());
            }
            sending = !batch.isEmpty();
        }
        if (!batch.isEmpty()) {
            send(batch);
        }
    }

    private void send(List<Purge> batch) {
        var _ =
                sender.submit(new MetadataCommand.ConfirmPurges(batch))
                        .thenAccept(result -> {
                            if (result instanceof SubmitResult.Done) {
                                sendNext();
                            } else {
                                LOG.debug(
                                        "{} purges are not confirmed yet: {}",
                                        batch.size(),
                                        result);
                                timer.schedule(RETRY_MS, () -> send(batch));
                            }
                        });
    }
}
