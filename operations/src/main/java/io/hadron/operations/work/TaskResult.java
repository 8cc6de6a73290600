package io.hadron.operations.work;

import io.hadron.client.Event;
import org.jspecify.annotations.Nullable;

/**
 * A record of a job's stream of results, which has one for each finished task.
 *
 * @param task the place of the input in the listing, from 0
 * @param input the name of the file or record
 */
public record TaskResult(long task, String input, String worker, StoredResult result) {
    /** The kind of the tasks that have a result. */
    public static final String KIND = "run";

    public Event event() {
        return JobBytes.event(out -> {
            out.writeLong(task);
            out.writeUTF(JobBytes.shortened(input));
            out.writeUTF(JobBytes.shortened(worker));
            result.write(out);
        });
    }

    public static TaskResult decode(byte @Nullable [] record) {
        return JobBytes.read(
                record,
                in ->
                        new TaskResult(
                                in.readLong(), in.readUTF(), in.readUTF(), StoredResult.read(in)));
    }
}
