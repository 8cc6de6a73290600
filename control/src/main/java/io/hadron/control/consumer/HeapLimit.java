package io.hadron.control.consumer;

import io.hadron.control.stream.ReadablePartition;
import io.hadron.core.consumer.GroupReport;
import io.hadron.core.consumer.model.HeadLimit;
import io.hadron.core.model.ObjectId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops the head of a group whose waiting messages fill their part of the heap. Shard thread only.
 */
final class HeapLimit implements HeadLimit {
    private static final Logger LOG = LoggerFactory.getLogger(HeapLimit.class);
    private static final long RETRY_MS = 250;

    /** A stop is logged once in this many retries: once a minute. */
    private static final int RETRIES_PER_WARNING = 240;

    /** A stop of less than two seconds is not logged. */
    private static final int QUIET_RETRIES = 8;

    /** A group that holds nothing may always pass this many messages. */
    private static final int LEAST_MESSAGES = 256;

    private final LeadingMachine leader;
    private final ReadablePartition partition;

    private boolean waits;
    private long retries;

    HeapLimit(LeadingMachine leader, ReadablePartition partition) {
        this.leader = leader;
        this.partition = partition;
    }

    @Override
    public long of(ObjectId group, long head) {
        GroupReport report = leader.machine().report(group);
        long own = report == null ? 0 : report.heapBytes();
        long fit = partition.heap().backlogRoom(own) / GroupReport.MESSAGE_BYTES;
        if (own == 0) {
            return head + Math.max(fit, LEAST_MESSAGES);
        }
        if (fit == 0 && !waits && head < partition.log().committedEnd()) {
            retryLater();
        }
        return head + fit;
    }

    /** Other partitions free heap without a notice to this one. */
    private void retryLater() {
        if (++retries % RETRIES_PER_WARNING == QUIET_RETRIES) {
            LOG.warn(
                    "a consumer group of {} gets no new messages, because those that wait for a key, a delay or a retry fill their part of the heap. Finish them, or raise HADRON_HEAP",
                    partition.place());
        }
        waits = true;
        partition
                .shard()
                .schedule(
                        RETRY_MS,
                        () -> {
                            waits = false;
                            leader.queueFlush();
                        });
    }
}
