package io.hadron.client;

/**
 * Hears of the records of an open transaction that a reader leaves out. It runs on a thread of the
 * client, ahead of the polls.
 */
@FunctionalInterface
public interface UndecidedListener {
    /** Reports consecutive records that begin at the offset. */
    void skipped(String transaction, int partition, long offset, int records);
}
