package io.hadron.aws;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Instant;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The checkpoint of a shard.
 *
 * @param sequence the last record that was reached; empty at first
 * @param parts the number of stored parts of that record, or {@link #WHOLE}
 * @param time no unread record has arrived before this time
 * @param limit the number of records to ask for
 * @param iterator the place of the next call, or empty. Only an iterator gets past a stretch
 *     without records, so it moves with the task
 */
record ShardPosition(String sequence, int parts, Instant time, int limit, String iterator) {
    static final int WHOLE = -1;
    static final int MAX_LIMIT = 10_000;

    /** Small, since the size of the records is not known yet. */
    private static final int FIRST_LIMIT = 4;

    private static final Pattern FORM =
            Pattern.compile(
                    "v1 time=(\\S+) sequence=(\\d*) parts=(-?\\d+) limit=(\\d+) iterator=(.*)");

    static ShardPosition first(Instant time) {
        return new ShardPosition("", WHOLE, time, FIRST_LIMIT, "");
    }

    static ShardPosition of(byte[] checkpoint) {
        Matcher found = FORM.matcher(new String(checkpoint, UTF_8));
        if (!found.matches()) {
            throw new IllegalStateException(
                    "This version of the AWS plugin cannot read the checkpoint. Upgrade the plugin.");
        }
        return new ShardPosition(
                found.group(2),
                Integer.parseInt(found.group(3)),
                Instant.parse(found.group(1)),
                Integer.parseInt(found.group(4)),
                found.group(5));
    }

    byte[] checkpoint() {
        return String.format(
                        Locale.ROOT,
                        "v1 time=%s sequence=%s parts=%d limit=%d iterator=%s",
                        time,
                        sequence,
                        parts,
                        limit,
                        iterator)
                .getBytes(UTF_8);
    }

    ShardPosition at(String record, int storedParts) {
        return new ShardPosition(record, storedParts, time, limit, "");
    }

    ShardPosition notBefore(Instant reached) {
        return reached.isAfter(time)
                ? new ShardPosition(sequence, parts, reached, limit, iterator)
                : this;
    }

    ShardPosition asking(int records, String next) {
        return new ShardPosition(sequence, parts, time, Math.clamp(records, 1, MAX_LIMIT), next);
    }
}
