package io.hadron.client.internal.progress;

import io.hadron.client.HadronException;
import java.util.List;

/**
 * The result of one read. The rows are complete only if there is no problem.
 *
 * @param warnings progress that a repeated read would also lack
 * @param hidden the namespaces in which the caller may not view all of Kafka's groups
 */
public record ProgressReading(
        List<ProgressRow> rows,
        List<Answer> answers,
        List<Unread> problems,
        List<String> warnings,
        List<String> hidden) {
    /**
     * The term in which a control group has answered.
     *
     * @param stream 0 unless the control group is the partition of a chosen stream
     */
    public record Answer(long group, long term, long stream, int partition) {}

    /**
     * A partition whose rows are missing or incomplete.
     *
     * @param stream 0 = a coordinator of Kafka's groups
     */
    public record Unread(long stream, int partition, HadronException cause) {}

    /** Returns this reading, or throws its first problem. */
    public ProgressReading complete() {
        if (!problems.isEmpty()) {
            throw problems.get(0).cause();
        }
        return this;
    }
}
