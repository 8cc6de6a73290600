package io.hadron.client.admin;

import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The figures of a pipeline, summed over the partitions that have answered.
 *
 * @param paused whether any partition is paused
 * @param lag records of the input that the pipeline has not looked at
 * @param unplaced committed outputs that are not in their streams yet
 * @param problems why outputs cannot be written, or events cannot be read
 * @param unanswered partitions that are in no sum, each with the reason
 */
public record PipelineInfo(
        String name,
        String input,
        long revision,
        boolean paused,
        long lag,
        long unplaced,
        Instances instances,
        List<Stage> stages,
        List<String> problems,
        Map<Integer, String> unanswered) {
    /**
     * Numbers of instances: the first three of now, the others since the pipeline was created.
     *
     * @param parked instances with a parked stage; their other stages may run
     * @param lost offsets that retention deleted before the pipeline had read them
     * @param unmatched events that matched no trigger, counted from feature level 7 on
     */
    public record Instances(
            long open,
            long running,
            long parked,
            long started,
            long done,
            long cancelled,
            long deadLettered,
            long lost,
            long unmatched) {
        /** Creates the numbers without unmatched events. */
        public Instances(
                long open,
                long running,
                long parked,
                long started,
                long done,
                long cancelled,
                long deadLettered,
                long lost) {
            this(open, running, parked, started, done, cancelled, deadLettered, lost, 0);
        }
    }

    /**
     * The figures of one stage.
     *
     * @param waiting tasks that are ready, including those in back-off
     * @param failed failed attempts
     * @param oldest the time since the oldest unfinished task became ready
     */
    public record Stage(
            String name,
            long waiting,
            long backingOff,
            long inFlight,
            long parked,
            long done,
            long failed,
            Duration oldest,
            List<String> workers) {}
}
