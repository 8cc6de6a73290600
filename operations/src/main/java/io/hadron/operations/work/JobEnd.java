package io.hadron.operations.work;

import io.hadron.client.Event;
import java.io.DataOutputStream;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * The record in a job's stream {@code seen} that ends the job. All ends have one id, so the first
 * one wins.
 *
 * @param error empty unless the outcome is {@code ERROR}
 * @param result null unless the outcome is {@code DONE}
 */
public record JobEnd(Outcome outcome, long timeMs, String error, @Nullable StoredResult result) {
    public static final String ID = "end";

    /** The id of the record that follows the end when the results are deleted. */
    public static final String EXPIRY_ID = "expired";

    /** The names are stored. */
    public enum Outcome {
        DONE,
        ERROR,
        CANCELLED
    }

    public JobEnd {
        if ((outcome == Outcome.DONE) == (result == null)) {
            throw new IllegalArgumentException("a job has a result exactly if it is done");
        }
    }

    public static JobEnd done(long timeMs, StoredResult result) {
        return new JobEnd(Outcome.DONE, timeMs, "", result);
    }

    public static JobEnd failed(long timeMs, String error) {
        return new JobEnd(Outcome.ERROR, timeMs, error, null);
    }

    public static JobEnd cancelled(long timeMs) {
        return new JobEnd(Outcome.CANCELLED, timeMs, "", null);
    }

    public Event event() {
        return JobBytes.event(this::write).id(ID);
    }

    /** Returns the record with {@link #EXPIRY_ID}. */
    public static Event expiry() {
        return JobBytes.event(_ -> {}).id(EXPIRY_ID);
    }

    private void write(DataOutputStream out) throws IOException {
        out.writeUTF(outcome.name());
        out.writeLong(timeMs);
        out.writeUTF(JobBytes.shortened(error));
        if (result != null) {
            result.write(out);
        }
    }

    public static JobEnd decode(byte @Nullable [] record) {
        return JobBytes.read(
                record,
                in -> {
                    Outcome outcome = Outcome.valueOf(in.readUTF());
                    return new JobEnd(
                            outcome,
                            in.readLong(),
                            in.readUTF(),
                            outcome == Outcome.DONE ? StoredResult.read(in) : null);
                });
    }
}
