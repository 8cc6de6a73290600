package io.hadron.operations.job;

/** The state and the counts of a job. {@code open + running + done} is always {@code total}. */
public record JobState(Phase phase, long total, long running, long done) {
    /** The state of a job. NOT_STARTED has not listed its input, and HALTED has no worker. */
    public enum Phase {
        NOT_STARTED,
        IN_PROGRESS,
        HALTED,
        DONE,
        ERROR,
        CANCELLED
    }

    /** The share of the unfinished tasks that have a worker. */
    public enum Assignment {
        NONE,
        PARTIAL,
        FULL
    }

    /**
     * Figures that were read at different times.
     *
     * @param reported the tasks in the last reports, which may be those of workers that have just
     *     died
     * @param leased the messages that workers hold, including the planner's
     * @param staffed true if a live worker can run the job
     */
    record Counts(long results, long reported, long leased, boolean staffed) {}

    static JobState of(JobStreams.Marks marks, Counts counts) {
        long total = marks.listed() == null ? 0 : marks.listed().total();
        long done = Math.min(total, counts.results());
        if (marks.end() != null) {
            Phase phase =
                    switch (marks.end().outcome()) {
                        case DONE -> Phase.DONE;
                        case ERROR -> Phase.ERROR;
                        case CANCELLED -> Phase.CANCELLED;
                    };
            return new JobState(phase, total, 0, done);
        }
        if (marks.listed() == null) {
            return new JobState(Phase.NOT_STARTED, 0, 0, 0);
        }
        if (!counts.staffed()) {
            return new JobState(Phase.HALTED, total, 0, done);
        }
        long running = Math.min(total - done, Math.min(counts.reported(), counts.leased()));
        return new JobState(Phase.IN_PROGRESS, total, running, done);
    }

    public long open() {
        return total - running - done;
    }

    public Assignment assignment() {
        if (running == 0) {
            return Assignment.NONE;
        }
        return open() > 0 ? Assignment.PARTIAL : Assignment.FULL;
    }
}
