package io.hadron.operations.link;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a promotion makes writable, and what it may lose or repeat.
 *
 * @param link the name of the link
 * @param promoted false after a dry run or a refusal
 * @param mayLose whether records or progress may be missing; null if all mirrors were promoted
 *     earlier
 * @param streams the chosen mirrors, as namespace/name
 * @param partitions of these mirrors, and of the streams of their connectors
 * @param groups the following groups, or those of a Kafka
 * @param pipelines the following pipelines
 * @param schedules the following schedules
 * @param connectors the following connectors
 * @param warnings what stays behind at the source, or could not be checked
 */
public record PromotionResult(
        String link,
        boolean promoted,
        @Nullable Boolean mayLose,
        List<String> streams,
        List<Partition> partitions,
        List<Group> groups,
        List<Pipeline> pipelines,
        List<String> schedules,
        List<String> connectors,
        List<String> warnings) {

    /**
     * A partition in a promotion.
     *
     * @param loss the offsets that may be lost, in words; null = none
     */
    public record Partition(@JsonUnwrapped MirrorPartition mirror, @Nullable String loss) {}

    /**
     * A group in a promotion.
     *
     * @param group as namespace/name; kafka:* stands for the groups of Kafka's clients
     * @param stream the mirror that it reads
     * @param fresh whether its progress is that of the source
     * @param mayRepeat the most messages that it may get again; null = unknown
     */
    public record Group(String group, String stream, boolean fresh, @Nullable Long mayRepeat) {}

    /**
     * A pipeline in a promotion.
     *
     * @param pipeline as namespace/name
     * @param stream the mirror that it reads
     * @param complete whether each partition holds a whole state
     * @param fresh whether no work can repeat
     * @param open its open instances; null unless it is complete
     * @param paused whether it must be resumed
     * @param mayRepeat the work that may repeat, in words; null = none
     */
    public record Pipeline(
            String pipeline,
            String stream,
            boolean complete,
            boolean fresh,
            @Nullable Long open,
            boolean paused,
            @Nullable String mayRepeat) {}
}
