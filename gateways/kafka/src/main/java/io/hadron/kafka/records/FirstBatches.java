package io.hadron.kafka.records;

import java.util.LinkedHashSet;
import java.util.SequencedSet;

/**
 * Remembers producers whose first batch for a partition has failed, as it does during a fail-over.
 * The batches behind it then meet a partition that does not know the producer. They are only out of
 * order, which clients mend by a retry; {@code UNKNOWN_PRODUCER_ID} can stop librdkafka for good.
 * Thread-safe.
 */
final class FirstBatches {
    private static final int MOST = 10_000;

    /**
     * @param topic the hash of the name or id in the request; a collision only swaps two refusals
     */
    record Key(long producerId, int topic, int partition) {}

    private final SequencedSet<Key> failed = new LinkedHashSet<>();

    synchronized void failed(Key key) {
        failed.addLast(key);
        if (failed.size() > MOST) {
            failed.removeFirst();
        }
    }

    synchronized void stored(Key key) {
        failed.remove(key);
    }

    synchronized boolean isMissing(Key key) {
        return failed.contains(key);
    }
}
