package io.hadron.storage.rocksdb;

import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import org.rocksdb.RocksDBException;

/**
 * Internal work that must be ordered with the writes of users. The writer thread adds it to a
 * commit, while another thread waits for it.
 */
abstract class InternalWrite {
    private final CountDownLatch done = new CountDownLatch(1);
    private boolean committed;

    /** Adds the work to a commit. Called on the writer thread. */
    abstract void addTo(BatchAssembler assembler) throws RocksDBException, IOException;

    /** Called on the writer thread after the commit, and before the next one begins. */
    void afterCommit() throws RocksDBException, IOException {}

    /** Ends the wait. */
    final void end(boolean committed) {
        this.committed = committed;
        done.countDown();
    }

    /** Returns false if the writer has stopped before the work was committed. */
    final boolean await() throws InterruptedException {
        done.await();
        return committed;
    }
}
