package io.hadron.client.internal.consume;

import io.hadron.client.Message;
import io.hadron.client.internal.cluster.Reports;
import io.hadron.client.internal.cluster.StreamName;
import io.hadron.client.internal.pull.PullBuffer;
import io.hadron.client.internal.pull.PullChannel;
import io.hadron.client.internal.transaction.Transactions;
import org.jspecify.annotations.Nullable;

/**
 * Settings of a group consumer.
 *
 * @param pulls gets the messages instead of the inbox; null = the consumer does not pull
 */
record ConsumerOptions(
        StreamName stream,
        String group,
        String member,
        int maxInFlight,
        Reports reports,
        Transactions transactions,
        @Nullable PullBuffer<Message> pulls,
        boolean takesRuns,
        boolean hasHandler) {
    /** Returns how many unsettled messages one partition may deliver: an even share, at least 1. */
    int creditOf(int partition, int partitions) {
        if (pulls != null) {
            return PullChannel.OLD_WINDOW;
        }
        int even = maxInFlight / partitions;
        return Math.max(1, even + (partition < maxInFlight % partitions ? 1 : 0));
    }
}
