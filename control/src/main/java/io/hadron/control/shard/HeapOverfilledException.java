package io.hadron.control.shard;

/** Ends the loading of a replica's state before the node runs out of memory. */
public final class HeapOverfilledException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public HeapOverfilledException(HeapAccount account) {
        super("the node needs about HADRON_HEAP=" + account.neededHeap(), null, false, false);
    }
}
