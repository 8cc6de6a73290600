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
 * @param autoUntil records from before this time may have been placed by the distribution AUTO;
 *     {@link #NEVER_AUTO}, or {@link #STILL_AUTO} until a reader has seen its end
 */
record ShardPosition(
        String sequence, int parts, Instant time, int limit, String iterator, Instant autoUntil) {
    static final Instant NEVER_AUTO = Instant.MIN;
    static final Instant STILL_AUTO = Instant.MAX;
    static final int WHOLE = -1;
    static final int MAX_LIMIT = 10_000;

    /** Small, since the size of the records is not known yet. */
    private static final int FIRST_LIMIT = 4;

    private static final Pattern FORM =
            Pattern.compile(
                    "v1 time=(\\S+) sequence=(\\d*) parts=(-?\\d+) limit=(\\d+)(?: auto=(\\S+))? iterator=(.*)");

    static ShardPosition first(Instant time) {
        return new ShardPosition("", WHOLE, time, FIRST_LIMIT, "", NEVER_AUTO);
    }

    static ShardPosition of(byte[] checkpoint) {
        Matcher found = FORM.matcher(new String(checkpoint, UTF_8));
        if (!found.matches()) {
            throw new IllegalStateException(
                    "This version of the AWS plugin cannot read the checkpoint. Upgrade the plugin.");
        }
        String auto = found.group(5);
        return new ShardPosition(
                found.group(2),
                Integer.parseInt(found.group(3)),
                Instant.parse(found.group(1)),
                Integer.parseInt(found.group(4)),
                found.group(6),
                auto == null ? NEVER_AUTO : Instant.parse(auto));
    }

    byte[] checkpoint() {
        return String.format(
                        Locale.ROOT,
                        "v1 time=%s sequence=%s parts=%d limit=%d%s iterator=%s",
                        time,
                        sequence,
                        parts,
                        limit,
                        autoUntil.equals(NEVER_AUTO) ? "" : " auto=" + autoUntil,
                        iterator)
                .getBytes(UTF_8);
    }

    ShardPosition at(String record, int storedParts) {
        return new ShardPosition(record, storedParts, time, limit, "", autoUntil);
    }

    ShardPosition notBefore(Instant reached) {
        return reached.isAfter(time)
                ? new ShardPosition(sequence, parts, reached, limit, iterator, autoUntil)
                : this;
    }

    ShardPosition asking(int records, String next) {
        return new ShardPosition(
                sequence, parts, time, Math.clamp(records, 1, MAX_LIMIT), next, autoUntil);
    }

    ShardPosition withAutoUntil(Instant end) {
        return new ShardPosition(sequence, parts, time, limit, iterator, end);
    }
}
