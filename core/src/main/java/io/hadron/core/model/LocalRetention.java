package io.hadron.core.model;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The limits up to which a tiered stream keeps records on the nodes' disks. Older records are only
 * in the tier. A null limit does not apply, and at least one limit is set.
 *
 * @param time at least one second
 * @param size bytes <em>per partition</em>; at least 1 MiB
 */
public record LocalRetention(@Nullable Duration time, @Nullable DataSize size) {
    public LocalRetention {
        if (time == null && size == null) {
            throw new IllegalArgumentException("local retention needs a time, a size, or both");
        }
        time = new Retention(time, size).time(); // checks both ranges
    }
}
