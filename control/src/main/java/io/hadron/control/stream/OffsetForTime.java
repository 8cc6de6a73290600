package io.hadron.control.stream;

import io.hadron.control.session.Reply;
import io.hadron.control.share.Team;

/** Searches a time in the tier, and then on the disk. Shard thread only. */
record OffsetForTime(StreamController partition, long timeMs, Team team, Reply<Long> reply) {
    /** Continues the search. All records below the offset are older. */
    void from(long searched) {
        PartitionTier tier = partition.tier();
        if (tier != null && partition.isTiered(next(searched))) {
            long tierEnd = tier.tierEnd();
            tier.offsetForTime(
                    next(searched),
                    timeMs,
                    team,
                    Reply.of(
                            found -> {
                                if (found < tierEnd) {
                                    answer(found);
                                } else {
                                    from(tierEnd);
                                }
                            },
                            reply::fail));
            return;
        }
        TimeSearch.start(
                partition.log(),
                partition.diskReads(),
                timeMs,
                found -> {
                    // A trim may have taken the record from the disk meanwhile.
                    if (partition.isTiered(next(searched))) {
                        from(searched);
                    } else {
                        answer(Math.max(found, searched));
                    }
                });
    }

    private long next(long searched) {
        return Math.max(searched, partition.firstBatchOffset());
    }

    private void answer(long found) {
        reply.answer(
                Math.min(Math.max(found, partition.firstOffset()), partition.log().committedEnd()));
    }
}
