package io.hadron.client;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** One attempt at one stage of an instance. Thread-safe. */
public interface StageTask {
    /** Creates a task with which a test can call a handler. */
    static SampleTask of(Event root) {
        return new SampleTask(root);
    }

    /** Returns the pipeline as {@code namespace/name}. */
    String pipeline();

    /** Returns the name of the stage. */
    String stage();

    /**
     * Returns the id of the instance: {@code partition/offset} of its event, with {@code #2} and so
     * on after a rerun.
     */
    String instance();

    /** Returns the number of this attempt, from 1. */
    int attempt();

    /**
     * Returns a text that is the same for all attempts at this stage of this instance, and differs
     * for all others. A rerun has a new one.
     */
    String idempotencyKey();

    /** Returns the event that has started the instance. */
    Message root();

    /**
     * Returns the outputs that the stage depends on, by {@code stage.output}. Their partition and
     * offset are -1.
     */
    Map<String, Message> inputs();

    /**
     * Returns one output that the stage depends on.
     *
     * @param name {@code stage.output}
     * @throws IllegalArgumentException if the stage has no such dependency
     */
    default Message input(String name) {
        Message input = inputs().get(name);
        Checks.that(
                input != null,
                "the stage "
                        + stage()
                        + " has no dependency "
                        + name
                        + "; it has "
                        + inputs().keySet());
        return Objects.requireNonNull(input);
    }

    /** Returns the names of the outputs that the instance's revision declares for the stage. */
    List<String> outputs();

    /** Returns the time limit of an attempt, as the instance's revision declares it. */
    Duration timeout();

    /**
     * Gives the attempt at least this much time from now on.
     *
     * @param time up to 7 days
     * @throws HadronException.StaleDelivery if the attempt is over: its time has run out, the
     *     instance was cancelled, or the partition has a new leader. The handler should stop
     */
    void extend(Duration time);
}
