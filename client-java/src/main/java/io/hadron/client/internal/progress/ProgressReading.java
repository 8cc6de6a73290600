package io.hadron.client.internal.progress;

import io.hadron.client.HadronException;
import java.util.List;
import java.util.Set;

/**
 * The result of one read. The rows are complete only if there is no problem.
 *
 * @param gaps progress that a repeated read would also lack
 * @param hidden the namespaces in which the caller may not view all of Kafka's groups
 */
public record ProgressReading(
        List<ProgressRow> rows,
        List<Answer> answers,
        List<Unread> problems,
        List<Gap> gaps,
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

    /**
     * Progress that is left out.
     *
     * @param object as {@code Kind/namespace/name}; empty = the warning concerns no single object
     */
    public record Gap(String object, String warning) {}

    public List<String> warnings() {
        return gaps.stream().map(Gap::warning).toList();
    }

    public List<String> warningsAbout(Set<String> objects) {
        return gaps.stream()
                .filter(gap -> objects.contains(gap.object()))
                .map(Gap::warning)
                .toList();
    }
}
