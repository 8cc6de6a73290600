package io.hadron.operations.pipeline;

import io.hadron.client.admin.InstanceInfo;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The event of an instance, and how far the instance has come.
 *
 * @param at the parked stages, or else those that are ready, running or waiting; joined by commas
 * @param revision the revision of the pipeline that it follows
 * @param key of its event, cut after 256 bytes; null = none, or hidden from the caller
 * @param type the CloudEvents type of its event, like key
 * @param eventId the CloudEvents id of its event, like key
 * @param started when it began
 * @param ended null while it is open
 * @param ageMs the time since its start, by the node's clock
 * @param reason of its last failure; empty = none, or hidden from the caller
 * @param behind the open instance of the same key just before it
 * @param delayedUntil null unless its event has a delay that is not over
 * @param cancelling whether it was cancelled with compensation
 */
public record InstanceFacts(
        String at,
        long revision,
        @Nullable String key,
        @Nullable String type,
        @Nullable String eventId,
        Instant started,
        @Nullable Instant ended,
        long ageMs,
        String reason,
        @Nullable String behind,
        @Nullable Instant delayedUntil,
        boolean cancelling) {

    static InstanceFacts of(InstanceInfo info) {
        return new InstanceFacts(
                String.join(",", Stages.at(info)),
                info.revision(),
                info.event().key(),
                info.event().type(),
                info.event().id(),
                info.started(),
                info.ended(),
                Duration.between(info.started(), info.now()).toMillis(),
                Stages.reason(info, ""),
                info.behind(),
                info.delayedUntil(),
                info.cancelling());
    }
}
