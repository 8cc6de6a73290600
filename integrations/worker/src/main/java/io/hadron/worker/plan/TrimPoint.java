package io.hadron.worker.plan;

import io.hadron.client.admin.GroupInfo;
import java.util.stream.LongStream;

/**
 * Finds an offset below which all tasks are finished, while the group moves on.
 *
 * <p>A message passes these states, of which it may skip some: ahead of the head, outstanding while
 * its transaction is open, delayed, outstanding, finished. No single request shows them all. The
 * requests follow the same order, so a message cannot slip between them.
 */
final class TrimPoint {
    /** The requests. Each sees the group at a later time. */
    interface Group {
        GroupInfo.Offsets offsets();

        /** The lowest delayed offset, or -1. */
        long firstDelayed();
    }

    private TrimPoint() {}

    static long of(Group group) {
        GroupInfo.Offsets before = group.offsets();
        long delayed = group.firstDelayed();
        GroupInfo.Offsets after = group.offsets();
        return LongStream.of(before.oldestOutstanding(), delayed, after.oldestOutstanding())
                .filter(offset -> offset >= 0)
                .reduce(before.head(), Math::min);
    }
}
