package io.hadron.harness.workload;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Holds the messages of one client while their partition pauses. With one pause for all partitions,
 * the first message of a new leader would wait behind the others, and that wait would count as an
 * outage. Times are those of {@link System#nanoTime}.
 */
final class PacedQueue<T> {
    private final List<T> held = new ArrayList<>();
    private final ToIntFunction<T> partitionOf;
    private final long[] due;

    PacedQueue(int partitions, ToIntFunction<T> partitionOf, long now) {
        this.partitionOf = partitionOf;
        this.due = new long[partitions];
        Arrays.fill(due, now);
    }

    void add(T message) {
        held.add(message);
    }

    void pause(int partition, long until) {
        due[partition] = until;
    }

    /** Removes the oldest message whose partition does not pause. */
    @Nullable T takeDue(long now) {
        for (int i = 0; i < held.size(); i++) {
            if (nanosLeft(held.get(i), now) == 0) {
                return held.remove(i);
            }
        }
        return null;
    }

    /** Returns the time until a message is due, or {@code longest} if that is shorter. */
    Duration untilDue(long now, Duration longest) {
        return Duration.ofNanos(
                held.stream()
                        .mapToLong(each -> nanosLeft(each, now))
                        .reduce(longest.toNanos(), Math::min));
    }

    private long nanosLeft(T message, long now) {
        return Math.max(0, due[partitionOf.applyAsInt(message)] - now);
    }
}
