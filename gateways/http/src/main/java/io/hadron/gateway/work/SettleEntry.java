package io.hadron.gateway.work;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.hadron.operations.Absent;
import io.hadron.operations.Schema;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A ticket with one verdict.
 *
 * <p>This record declares the body. {@link Settlement} parses it, and words each mistake.
 *
 * @param ticket as a receive has returned it
 * @param idempotencyKey if given, it must be that of the ticket's task
 * @param ack true = the work is done
 * @param outputs the task is done, with these outputs by name
 * @param notices topic messages to send when the task is done
 * @param reply the answer to a request
 * @param fail the attempt has failed for this reason; the back-off gives the delay
 * @param retryAfter the attempt has failed; the next one comes after this time, such as 30s
 * @param later the attempt has had no effect, and does not count; the next one comes after this
 *     time
 * @param unusable the work is done, but its result cannot be sent, for this reason; a task is
 *     parked
 * @param reason the reason for retryAfter or later
 * @param reject no further attempt can succeed, for this reason
 * @param extend the work needs this much more time, such as 30s
 */
record SettleEntry(
        String ticket,
        @Absent @Nullable String idempotencyKey,
        @Absent boolean ack,
        @Absent @Nullable Map<String, @Schema("TaskOutput") Object> outputs,
        @Absent @Nullable List<Notice> notices,
        @Absent @Nullable NewRecord reply,
        @Absent @Nullable String fail,
        @Absent @Nullable String retryAfter,
        @Absent @Nullable String later,
        @Absent @Nullable String unusable,
        @Absent @Nullable String reason,
        @Absent @Nullable String reject,
        @Absent @Nullable String extend) {
    /** A message for a topic. */
    record Notice(String topic, @JsonUnwrapped NewRecord message) {}
}
