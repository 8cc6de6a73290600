package io.hadron.storage.rocksdb;

import java.util.List;

/**
 * Deletes the batches of some logs below their low marks. The writer determines the range when it
 * adds the work to a commit, because a log may have been deleted or created again in the meantime.
 */
final class TrimmedKeys extends InternalWrite {
    private final List<Long> groups;

    TrimmedKeys(List<Long> groups) {
        this.groups = groups;
    }

    @Override
    void addTo(BatchAssembler assembler) {
        for (Long group : groups) {
            assembler.deleteTrimmed(group);
        }
    }
}
