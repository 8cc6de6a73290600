package io.hadron.client.admin;

import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * The figures of a pipeline, with the troubles that they do not show.
 *
 * @param uncertain the parked tasks of unknown outcome, by stage; stages without any are left out
 * @param strays one item for each kind that has occurred lately
 */
public record PipelineHealth(PipelineInfo info, Map<String, Long> uncertain, List<Strays> strays) {
    /**
     * Events that have missed their instance. All but kind and count describe the last one. Key,
     * type and producer are empty unless the caller may consume the input.
     *
     * @param kind UNCLAIMED (no instance took it), KEYLESS, UNTYPED, or TWIN (a trigger that has
     *     evaded {@code unique} in another partition). For LATE (no round of a loop took it),
     *     OVERFLOW (its wait's queue was full) and OLD_REVISION ({@code repeat.latest} does not
     *     fit; the type is the reason), the key is the id of the instance. For ONLY_UNTYPED (a
     *     pipeline with triggers has lately read no record with a type) and MALFORMED (a structured
     *     CloudEvent that cannot be read), it is the record's partition/offset. HELD has no other
     *     fields: a restore, forced promotion or recovery may have lost events, and has paused the
     *     pipeline
     * @param producer the event's source, or else the id of its producer
     */
    public record Strays(
            String kind, long count, String key, String type, String producer, Instant at) {}
}
