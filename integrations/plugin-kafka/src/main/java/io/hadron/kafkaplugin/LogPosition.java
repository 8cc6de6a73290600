package io.hadron.kafkaplugin;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The checkpoint of a partition.
 *
 * @param offset the next offset to read
 * @param epoch the leader's epoch before that offset, by which Kafka detects a log that was cut and
 *     written again
 */
record LogPosition(long offset, Optional<Integer> epoch) {
    private static final Pattern FORM = Pattern.compile("v1 offset=(\\d+)(?: epoch=(\\d+))?");

    static LogPosition at(long offset) {
        return new LogPosition(offset, Optional.empty());
    }

    static LogPosition of(byte[] checkpoint) {
        Matcher found = FORM.matcher(new String(checkpoint, UTF_8));
        if (!found.matches()) {
            throw new IllegalStateException(
                    "This version of the Kafka plugin cannot read the checkpoint. Upgrade the plugin.");
        }
        return new LogPosition(
                Long.parseLong(found.group(1)),
                Optional.ofNullable(found.group(2)).map(Integer::valueOf));
    }

    byte[] checkpoint() {
        return ("v1 offset=" + offset + epoch.map(known -> " epoch=" + known).orElse(""))
                .getBytes(UTF_8);
    }
}
