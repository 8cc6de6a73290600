package io.hadron.server.workflow;

import io.hadron.client.ReadMemory;

/** Lets a puller take tasks of any size. */
final class AnyMemory implements ReadMemory {
    @Override
    public int largestBatch() {
        return Integer.MAX_VALUE;
    }

    @Override
    public boolean tryTake(long bytes) {
        return true;
    }

    @Override
    public void give(long bytes) {}
}
