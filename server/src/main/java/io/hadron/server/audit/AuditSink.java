package io.hadron.server.audit;

/** Takes audit events. Any thread; never blocks. Callers need not limit their rate. */
@FunctionalInterface
public interface AuditSink {

    void record(AuditEvent event);
}
