package io.hadron.operations.cluster;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.client.admin.AuditEntry;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/**
 * An entry of the audit: a possible loss of data, or a record of {@code _hadron/audit}. Only a
 * record has the fields from {@code node} on.
 *
 * @param time by the clock of the node that got the request
 * @param version the metadata version that first held a loss; 0 for a record
 * @param by the caller; for a loss {@code operator} or {@code node}
 * @param action the type of a record, or a word such as {@code forced-recovery}
 * @param text the action, for people
 * @param reason the operator's reason, or the result and detail of a record; may be empty
 */
public record AuditRow(
        Instant time,
        long version,
        String by,
        String action,
        String text,
        String reason,
        @JsonUnwrapped @Nullable AuditedRequest request) {
    public static AuditRow of(AuditEntry loss) {
        return new AuditRow(
                loss.time().truncatedTo(ChronoUnit.MILLIS),
                loss.version(),
                loss.by(),
                loss.action(),
                loss.text(),
                loss.reason(),
                null);
    }

    /** Reads a stored record. */
    static AuditRow of(JsonNode data) {
        AuditedRequest request = AuditedRequest.of(data);
        return new AuditRow(
                Instant.parse(data.path("time").asText()),
                0,
                request.caller(),
                request.type(),
                request.text(),
                request.reason(),
                request);
    }

    boolean isRoutine() {
        return request != null && request.isRoutine();
    }
}
