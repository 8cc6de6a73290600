package io.hadron.operations.work;

import io.hadron.client.Event;
import org.jspecify.annotations.Nullable;

/** The record in a job's stream {@code seen} that is committed with the listing. */
public record JobListed(long total) {
    public static final String ID = "listed";

    public Event event() {
        return JobBytes.event(out -> out.writeLong(total)).id(ID);
    }

    public static JobListed decode(byte @Nullable [] record) {
        return JobBytes.read(record, in -> new JobListed(in.readLong()));
    }
}
