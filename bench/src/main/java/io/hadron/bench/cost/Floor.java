package io.hadron.bench.cost;

import io.hadron.bench.cost.count.Count;
import io.hadron.bench.cost.work.Protocol;
import java.util.Map;

/**
 * The least work that keeps the promises of one unit alone, when every replica syncs.
 *
 * <p>In a round, each node syncs once. Each follower costs four system calls, to send and read the
 * batch and its ack, and one wake. A stored payload is copied once from the client, twice for each
 * follower, and once into the file of each node.
 *
 * @param requests messages from clients
 * @param answers messages to clients
 * @param rounds writes that must be durable one after the other
 * @param stored payloads that arrive and are stored
 * @param delivered payloads that go to a client
 */
record Floor(int requests, int answers, int rounds, int stored, int delivered) {
    private static final int WIDEST_LOAD_BYTES = 64;

    /** Returns the floors of a row. Processor time has none. */
    static Map<Count, Double> of(Case subject, int nodes) {
        boolean pushes = subject.protocol() == Protocol.NATIVE;
        Floor floor =
                switch (subject.unit()) {
                    case RECORD, BATCH, BULK -> new Floor(1, 1, 1, 1, 0);
                    // A native ack shares the next record's sync. Other consumers await a durable
                    // ack.
                    case HANDLED -> pushes ? new Floor(2, 2, 1, 1, 1) : new Floor(3, 3, 2, 1, 1);
                    // The record and then the decision, which a single node can store together.
                    case TRANSACTION ->
                            subject.protocol() == Protocol.KAFKA
                                    ? new Floor(2, 2, 2, 1, 0)
                                    : new Floor(1, 1, nodes == 1 ? 1 : 2, 1, 0);
                    // The event and then the result.
                    case STAGE, TRIGGER -> new Floor(pushes ? 2 : 3, 3, 2, 2, 1);
                    case ROUND -> new Floor(1, 2, 1, 1, 2);
                    case IDLE -> new Floor(0, 0, 0, 0, 0);
                };
        return floor.counts(nodes, subject.unit().payloadBytes());
    }

    private Map<Count, Double> counts(double nodes, int payloadBytes) {
        double followers = nodes - 1;
        double syncs = rounds * nodes;
        return Map.of(
                Count.SYNCS,
                syncs,
                Count.SYSTEM_CALLS,
                requests + answers + 4 * rounds * followers + syncs,
                Count.WAKES,
                requests + rounds * followers + syncs,
                Count.WAKES_OUTSIDE_SYNCS,
                requests + rounds * followers,
                Count.KERNEL_COPIES,
                stored * (1 + 2 * followers + nodes) + delivered,
                Count.LIBRARY_COPIES,
                0.0,
                Count.ALLOCATED,
                0.0,
                Count.INSTRUCTIONS,
                stored * nodes * payloadBytes / WIDEST_LOAD_BYTES);
    }
}
