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
     * Numbers of instances: those of open ones at present, the others since the pipeline was
     * created.
     *
     * @param parked instances with a parked stage; their other stages may run
     * @param lost offsets that retention deleted before the pipeline had read them
     * @param unmatched events that matched no trigger, counted from feature level 7 on
     * @param waiting open instances that only wait for an event or a time
     * @param compensated instances that have ended after an {@code onFailure} stage took over
     * @param duplicates triggers that repeated an id, or whose unique key had an open instance
     * @param unclaimed events of an awaited type that no instance took
     * @param keyedOpen open instances, if a revision in use has {@code unique} or awaits events;
     *     otherwise 0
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
            long unmatched,
            long waiting,
            long compensated,
            long duplicates,
            long unclaimed,
            long keyedOpen) {
        /** Creates the numbers of a pipeline that is no workflow. */
        public Instances(
                long open,
                long running,
                long parked,
                long started,
                long done,
                long cancelled,
                long deadLettered,
                long lost,
                long unmatched) {
            this(
                    open,
                    running,
                    parked,
                    started,
                    done,
                    cancelled,
                    deadLettered,
                    lost,
                    unmatched,
                    0,
                    0,
                    0,
                    0,
                    0);
        }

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
     * @param isWait whether the stage has {@code await}, and so takes no worker
     * @param awaiting waits that have begun; no part of {@code waiting}
     * @param skipped ended instances that have skipped the stage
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
            List<String> workers,
            boolean isWait,
            long awaiting,
            long skipped) {
        /** Creates the figures of a stage that neither waits nor is skipped. */
        public Stage(
                String name,
                long waiting,
                long backingOff,
                long inFlight,
                long parked,
                long done,
                long failed,
                Duration oldest,
                List<String> workers) {
            this(
                    name,
                    waiting,
                    backingOff,
                    inFlight,
                    parked,
                    done,
                    failed,
                    oldest,
                    workers,
                    false,
                    0,
                    0);
        }
    }
}
