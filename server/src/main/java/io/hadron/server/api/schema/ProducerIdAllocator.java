package io.hadron.server.api.schema;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.controller.SubmitResult;
import io.hadron.proto.ErrorCode;
import io.hadron.server.api.calls.RequestFailure;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Hands out producer ids, from blocks that the cluster controller allocates. Unused ids of a block
 * are lost when the process ends.
 */
public final class ProducerIdAllocator {
    private static final int BLOCK = 1_000;
    private static final long RENEWAL_MS = 1_000;

    private final ControllerCommands commands;
    private final ReentrantLock lock = new ReentrantLock();
    private long next;
    private long end;
    private long seenSchema;

    public ProducerIdAllocator(ControllerCommands commands) {
        this.commands = commands;
    }

    /**
     * Returns an id that the partitions of this schema know to be younger than they are. They then
     * refuse a batch that overtakes the producer's first one.
     */
    public long nextAfter(long schemaVersion) throws RequestFailure, InterruptedException {
        lock.lockInterruptibly();
        try {
            if (schemaVersion > seenSchema && next < end) {
                renew();
            }
            seenSchema = Math.max(seenSchema, schemaVersion);
            return next();
        } finally {
            lock.unlock();
        }
    }

    private void renew() throws InterruptedException {
        try {
            SubmitResult result =
                    commands.submit(new MetadataCommand.AllocateProducerIds(BLOCK))
                            .get(RENEWAL_MS, TimeUnit.MILLISECONDS);
            if (result instanceof SubmitResult.Done done
                    && done.outcome() instanceof MetadataOutcome.ProducerIdsAllocated block) {
                next = block.first();
                end = block.first() + block.count();
            }
        } catch (TimeoutException | ExecutionException e) {
            return; // the old block is still unique, and producers start without the controller
        }
    }

    public long next() throws RequestFailure, InterruptedException {
        lock.lockInterruptibly();
        try {
            if (next == end) {
                MetadataOutcome outcome =
                        commands.send(new MetadataCommand.AllocateProducerIds(BLOCK));
                if (!(outcome instanceof MetadataOutcome.ProducerIdsAllocated block)) {
                    throw new RequestFailure(
                            ErrorCode.INTERNAL, "producer ids were answered with " + outcome);
                }
                next = block.first();
                end = block.first() + block.count();
            }
            return next++;
        } finally {
            lock.unlock();
        }
    }
}
