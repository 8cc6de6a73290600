package io.hadron.server.audit;

/**
 * One record of the audit trail.
 *
 * @param id unique over restarts; a repetition keeps it
 * @param timeMs of the event; of the last one if several were merged
 * @param subject the first object, or empty
 * @param json the data of the record
 */
public record AuditLine(String id, long timeMs, AuditEvent.Type type, String subject, String json) {
    /** The headers of a record and of its batch. */
    private static final int OVERHEAD_BYTES = 300;

    /** The approximate size, in memory and in the stream. */
    int bytes() {
        return OVERHEAD_BYTES + 3 * subject.length() + json.length();
    }
}
