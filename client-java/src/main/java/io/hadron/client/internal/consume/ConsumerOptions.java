package io.hadron.client.internal.consume;

import io.hadron.client.internal.cluster.Reports;
import io.hadron.client.internal.cluster.StreamName;
import io.hadron.client.internal.transaction.Transactions;

/** Settings of a group consumer. */
record ConsumerOptions(
        StreamName stream,
        String group,
        String member,
        int maxInFlight,
        Reports reports,
        Transactions transactions) {
    /** Returns how many unsettled messages one partition may deliver: an even share, at least 1. */
    int creditOf(int partition, int partitions) {
        int even = maxInFlight / partitions;
        return Math.max(1, even + (partition < maxInFlight % partitions ? 1 : 0));
    }
}
