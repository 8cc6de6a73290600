package io.hadron.control.log;

import io.hadron.control.shard.StoredBatch;
import io.hadron.core.replication.PeerMessage;
import io.hadron.storage.SpaceState;
import io.hadron.storage.Store;

/** Keeps a follower from writing below {@code storage.fullBelow}. */
final class FullDisk {
    private FullDisk() {}

    /**
     * Leaves out a partition's records while the disk is full; the leader sends them again. Commit
     * and low mark still arrive, so that retention can make room.
     */
    static PeerMessage admit(PeerMessage message, Beside checked, Store store, long endOffset) {
        if (!(message instanceof PeerMessage.Entries e)
                || store.health().space() != SpaceState.FULL
                || !(checked instanceof Beside.Records records)
                || records.batches().stream().allMatch(StoredBatch::control)) {
            return message;
        }
        if (e.base() > endOffset) {
            // Entries that do not fit would make the leader begin again at once.
            return new PeerMessage.CommitNotice(e.term(), e.committedEnd(), e.lowMark());
        }
        return new PeerMessage.Entries(
                e.term(),
                e.session(),
                e.prevTerm(),
                e.prevTerm(),
                e.base(),
                e.base(),
                e.committedEnd(),
                e.lowMark());
    }
}
