package io.hadron.links.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hadron.core.mirror.SourceSight;
import java.util.UUID;

/**
 * Turns the leader epochs of one Kafka partition into origins, and back. So the mirror's log keeps
 * the last epoch with its batches. Mirrors store these numbers: the formula must never change.
 */
public record EpochOrigins(long base) {
    /** Formats 0 and 1 have no epoch, and neither have deleted offsets. */
    static final int NO_EPOCH = -1;

    public static EpochOrigins of(SourceSight pin, int partition) {
        return new EpochOrigins(number(pin.clusterId() + "/" + pin.streamId() + "/" + partition));
    }

    /** Returns a number from 1 to 2^62 that stands for a text. */
    public static long number(String text) {
        UUID hash = UUID.nameUUIDFromBytes(text.getBytes(UTF_8));
        return 1 + ((hash.getMostSignificantBits() ^ hash.getLeastSignificantBits()) >>> 2);
    }

    long origin(int epoch) {
        return base + 1 + Math.max(NO_EPOCH, epoch);
    }

    /** Returns true for the origin of another topic or cluster. */
    boolean isForeign(long origin) {
        return origin != 0 && (origin < base || origin > origin(Integer.MAX_VALUE));
    }

    int epoch(long origin) {
        return origin == 0 || isForeign(origin) ? NO_EPOCH : (int) (origin - base - 1);
    }
}
