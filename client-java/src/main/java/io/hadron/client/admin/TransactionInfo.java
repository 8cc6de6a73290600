package io.hadron.client.admin;

import java.time.Duration;
import java.util.List;

/**
 * A transaction as its controller sees it. Of a finished transaction only the id and the state are
 * known. After a change of the controller's leader, the client and the counts are unknown, and the
 * age counts from that change.
 *
 * @param client name and address of the client
 * @param participants its partitions and their consumer groups; in a list only the first five
 * @param waitsFor the cause that keeps it from finishing, for people
 */
public record TransactionInfo(
        String id,
        Phase state,
        Duration age,
        String client,
        long records,
        long acks,
        List<String> participants,
        String waitsFor) {
    public TransactionInfo {
        participants = List.copyOf(participants);
    }

    /** The states of a transaction. */
    public enum Phase {
        /** It takes statements, and can still be rolled back. */
        OPEN,
        /** The decision to commit is being replicated. */
        DECIDING,
        /** It is committed, and some participants have not confirmed that yet. */
        COMMITTING,
        COMMITTED,
        ROLLED_BACK,
        /** It ended so long ago that its outcome is no longer stored. */
        FORGOTTEN
    }
}
