package io.hadron.control.log;

import io.hadron.control.shard.Tail;

/** Tells the tail cache how far a log has come. Shard thread only. */
record TailOwner(ReplicaLog log) implements Tail.Owner {
    @Override
    public long settledEnd() {
        return Math.min(log.durableEnd(), log.committedEnd());
    }

    @Override
    public boolean isLeader() {
        return log.isLeader();
    }
}
