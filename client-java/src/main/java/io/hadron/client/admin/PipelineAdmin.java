package io.hadron.client.admin;

import java.util.List;
import java.util.function.Predicate;

/**
 * Shows and changes pipelines and their instances. A pipeline is named {@code namespace/name}, or
 * {@code name} in the namespace {@code default}; an instance is named {@code partition/offset}. All
 * calls wait for their answer, and throw {@link io.hadron.client.HadronException.NotFound} for an
 * unknown pipeline or instance.
 */
public interface PipelineAdmin {
    /** Returns the pipelines of a namespace; of all namespaces if it is empty. */
    List<PipelineInfo> list(String namespace);

    /** Returns the figures of one pipeline. */
    PipelineInfo describe(String pipeline);

    /** Returns instances by partition and offset, without their timelines. */
    List<InstanceInfo> instances(String pipeline, InstanceFilter filter);

    /**
     * Passes instances to a visitor without collecting them: partition by partition, the newest
     * first. Older nodes send the oldest first.
     *
     * @param filter its limit is the size of a page
     * @param visitor returns false to skip the rest of the partition
     */
    default void visit(String pipeline, InstanceFilter filter, Predicate<InstanceInfo> visitor) {
        throw new UnsupportedOperationException("this client cannot visit instances");
    }

    /** Returns one instance with its timeline. */
    InstanceInfo instance(String pipeline, String id);

    /**
     * Gives the parked stages of an instance all their attempts again.
     *
     * @return false if no stage was parked
     */
    boolean retry(String pipeline, String id);

    /**
     * Retries all instances that are parked at a stage; at any stage if it is empty. They run
     * within the pipeline's {@code maxParallel}.
     *
     * @return their number
     */
    long retryParked(String pipeline, String stage);

    /**
     * Ends an open instance. Committed outputs stay; results of running attempts are refused.
     *
     * @throws io.hadron.client.HadronException.Conflict if the instance has ended otherwise
     */
    void cancel(String pipeline, String id);

    /**
     * Cancels all instances that are parked at a stage; at any stage if it is empty. Returns their
     * number.
     */
    long cancelParked(String pipeline, String stage);

    /**
     * Runs an ended instance again, with its revision and its stored inputs: the stage and all that
     * follow it, and the stages that were never done.
     *
     * @param fromStage empty = all stages
     * @return the id of the new run, such as {@code 3/4711#2}
     * @throws io.hadron.client.HadronException.Conflict if the instance is open
     */
    String rerun(String pipeline, String id, String fromStage);

    /**
     * Starts no instances and hands out no tasks until {@link #resume}. Running attempts may end.
     * The call takes a second, after which workers begin none of the tasks that they hold.
     */
    void pause(String pipeline);

    /** Ends a pause. */
    void resume(String pipeline);
}
