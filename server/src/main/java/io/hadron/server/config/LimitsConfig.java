package io.hadron.server.config;

import io.hadron.core.model.DataSize;

/** Limits for clients. All are checked before memory is allocated. */
public record LimitsConfig(
        @Setting(
                        value = "100MiB",
                        doc =
                                "Largest maxRecordSize that a stream may have on this node. Documents that"
                                        + " ask for more are refused. Streams take records of 1MiB unless"
                                        + " their document says otherwise.")
                DataSize maxRecord,
        @Setting(
                        value = "8MiB",
                        doc =
                                "Largest record batch that a client may send. A stream whose"
                                        + " maxRecordSize is larger accepts batches with one such record.")
                DataSize maxBatch,
        @Setting(
                        value = "16MiB",
                        doc =
                                "Largest frame, except frames with a batch above maxBatch; at least"
                                        + " maxBatch and 64KiB.")
                DataSize maxFrame,
        @Setting(
                        value = "256MiB",
                        doc =
                                "Memory for requests that are being received or processed, for all connections together.")
                DataSize inbound,
        @Setting(
                        value = "64MiB",
                        doc =
                                "As inbound, for one connection. Reading pauses while it is used up. One larger"
                                        + " batch is accepted if nothing else is in memory.")
                DataSize inboundPerConnection,
        @Setting(
                        value = "128MiB",
                        doc =
                                "Bytes queued for a client that does not read. A connection above it is"
                                        + " closed with OVERLOADED.")
                DataSize outboundPerConnection,
        @Setting(
                        value = "640MiB",
                        doc =
                                "Direct memory for requests, cached batches and reads from disk; at"
                                        + " least inbound + shards.tailCache + 64MiB, and tier.cache"
                                        + " more on a node with a tier. To raise it, also"
                                        + " raise -XX:MaxDirectMemorySize in HADRON_JVM_OPTS, to 64MiB more"
                                        + " than this.")
                DataSize directMemory,
        @Setting(value = "10000", doc = "Client connections.") int maxConnections,
        @Setting(value = "4096", doc = "Unanswered requests on one connection.") int maxRequests,
        @Setting(value = "4096", doc = "Open readers and subscriptions on one connection.")
                int maxChannels) {
    private static final DataSize ROOM = DataSize.ofKib(64);

    public LimitsConfig {
        Checks.range("limits.maxRecord", maxRecord, "1KiB", "100MiB");
        Checks.range("limits.maxBatch", maxBatch, "65KiB", "256MiB");
        Checks.range("limits.maxFrame", maxFrame, "129KiB", "1GiB");
        atLeast("limits.maxFrame", maxFrame, "limits.maxBatch + 64KiB", maxBatch.plus(ROOM));
        atLeast("limits.inboundPerConnection", inboundPerConnection, "limits.maxFrame", maxFrame);
        atLeast("limits.inbound", inbound, "limits.inboundPerConnection", inboundPerConnection);
        atLeast("limits.outboundPerConnection", outboundPerConnection, "limits.maxFrame", maxFrame);
        Checks.range("limits.maxConnections", maxConnections, 1, 1_000_000);
        Checks.range("limits.maxRequests", maxRequests, 1, 1_000_000);
        Checks.range("limits.maxChannels", maxChannels, 1, 1_000_000);
    }

    /**
     * Largest record that this node accepts, for any stream: its batch must fit into the memory for
     * requests.
     */
    public int recordBytes() {
        return (int) Math.min(maxRecord.bytes(), inbound.bytes() - 2 * ROOM.bytes());
    }

    /** Largest batch for a stream with this record limit. The node's record limit applies, too. */
    public int batchBytes(int streamRecordBytes) {
        int record = Math.min(streamRecordBytes, recordBytes());
        return Math.max(maxBatch.toInt(), record + ROOM.toInt());
    }

    /** Largest result of a task: the largest record, and a batch of other outputs. */
    public int resultBytes() {
        return (int) Math.min(recordBytes() + maxBatch.bytes(), inbound.bytes() - ROOM.bytes());
    }

    private static void atLeast(String name, DataSize value, String floorName, DataSize floor) {
        Checks.that(
                value.compareTo(floor) >= 0,
                name + " (" + value + ") must be at least " + floorName + " (" + floor + ")");
    }
}
