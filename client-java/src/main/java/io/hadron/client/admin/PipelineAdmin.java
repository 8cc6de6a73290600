package io.hadron.client.admin;

import io.hadron.client.StageOutcome;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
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

    /** As {@link #list}, with the unknown outcomes and stray events of each pipeline. */
    default List<PipelineHealth> health(String namespace) {
        throw unsupported();
    }

    /** Returns the figures of one pipeline. */
    PipelineInfo describe(String pipeline);

    /** As {@link #describe}, with the figures of limits and calls. */
    default PipelineOverview overview(String pipeline) {
        return PipelineOverview.of(describe(pipeline));
    }

    /** As {@link #list}, with the figures of limits and calls. */
    default List<PipelineOverview> overviews(String namespace) {
        return list(namespace).stream().map(PipelineOverview::of).toList();
    }

    /** Returns instances by partition and offset, without their timelines. */
    List<InstanceInfo> instances(String pipeline, InstanceFilter filter);

    /** As {@link #instances(String, InstanceFilter)}, within a state and a time. */
    default List<InstanceInfo> instances(
            String pipeline, InstanceFilter filter, InstanceScope scope) {
        throw unsupported();
    }

    /** As {@link #visit(String, InstanceFilter, Predicate)}, within a state and a time. */
    default void visit(
            String pipeline,
            InstanceFilter filter,
            InstanceScope scope,
            Predicate<InstanceInfo> visitor) {
        throw unsupported();
    }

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

    /**
     * Returns up to 1,000 instances of a key, from all namespaces. See {@link #find(String,
     * InstanceFilter)}.
     */
    default FoundInstances find(String key) {
        return find("", InstanceFilter.ALL.withKey(key));
    }

    /**
     * Returns the instances of a key in all pipelines that the caller may see.
     *
     * @param namespace empty = all
     * @throws IllegalArgumentException if the filter has no key, or a limit below 1
     * @throws io.hadron.client.HadronException if a partition does not answer
     */
    default FoundInstances find(String namespace, InstanceFilter filter) {
        throw new UnsupportedOperationException("this client has no workflows");
    }

    /** Returns one instance with its timeline. */
    InstanceInfo instance(String pipeline, String id);

    /** As {@link #instance}, with the idempotency keys and unknown outcomes of its stages. */
    default InstanceDetails details(String pipeline, String id) {
        throw unsupported();
    }

    /** As {@link #details}, with the rounds, the caller and the children of the instance. */
    default InstanceOverview overview(String pipeline, String id) {
        return InstanceOverview.of(details(pipeline, id));
    }

    /**
     * Returns the event of an instance and its outputs, in the order of the stages. A value is cut
     * after 1 MiB, and all together have about 4 MiB at most. A record is missing unless the caller
     * may consume its stream; for an output without a stream, the pipeline's input.
     */
    default List<InstanceRecord> values(String pipeline, String id) {
        throw unsupported();
    }

    /**
     * Waits for the instance of an event that was published to the pipeline's input.
     *
     * @param id partition and offset of the event's receipt
     * @param enough sees the open instance at each look, and returns true to end the wait early
     * @return the instance at its end, or as it is when the wait ends; empty if the pipeline has
     *     not read the event by then
     * @throws io.hadron.client.HadronException.NotFound if the event has started no instance, or
     *     the pipeline's {@code history} no longer has it
     */
    default Optional<InstanceInfo> awaitEnd(
            String pipeline, String id, Duration time, Predicate<InstanceInfo> enough) {
        throw unsupported();
    }

    /**
     * Ends a parked stage with the outcome that an operator has looked up. The outputs get the ids
     * and headers of a worker's. Beside {@code manage}, outputs need the right to work on the
     * stage, or to publish to their streams.
     *
     * @param outcome {@code done()} with the stage's outputs and without notices, or {@code reject}
     * @return false if an operator had resolved it in this way before; the outputs of that call
     *     stand
     * @throws io.hadron.client.HadronException.Conflict if the stage is not parked
     */
    default boolean resolve(String pipeline, String id, String stage, StageOutcome outcome) {
        throw unsupported();
    }

    /** As {@link #resolve(String, String, String, StageOutcome)}, for the item with this index. */
    default boolean resolve(
            String pipeline, String id, String stage, int index, StageOutcome outcome) {
        throw unsupported();
    }

    /**
     * Reopens a dead-lettered instance with its revision and its idempotency keys. Stages that are
     * done do not run again.
     *
     * @throws io.hadron.client.HadronException.Conflict if the instance has ended otherwise
     */
    default void redrive(String pipeline, String id) {
        throw unsupported();
    }

    /**
     * Gives the parked stages of an instance all their attempts again.
     *
     * @return false if no stage was parked
     */
    boolean retry(String pipeline, String id);

    /**
     * As {@link #retry}, and moves the instance to the newest revision.
     *
     * @throws io.hadron.client.HadronException.Conflict with the reason, if that revision does not
     *     fit the past of the instance
     */
    default boolean retryLatest(String pipeline, String id) {
        throw new UnsupportedOperationException("this client has no workflows");
    }

    /**
     * Retries all instances that are parked at a stage; at any stage if it is empty. They run
     * within the pipeline's {@code maxParallel}. A compensation that a cancellation has left
     * undecided stays parked.
     *
     * @return their number
     */
    long retryParked(String pipeline, String stage);

    /**
     * As {@link #retryParked}, and moves the instances to the newest revision. Instances that it
     * does not fit stay parked, and are counted in the result.
     */
    default Retried retryParkedLatest(String pipeline, String stage) {
        throw new UnsupportedOperationException("this client has no workflows");
    }

    /**
     * Cancels an open instance, and runs the {@code onFailure} stages of the stages that this
     * stops, also in its children. Running attempts end first. The call does not wait for either.
     * An instance that nothing can compensate ends at once. A compensation of finished work that
     * lists no stopped stage is parked: {@link #retry} runs it, and {@link #abandon} does not.
     *
     * @throws io.hadron.client.HadronException.Conflict if the instance has ended otherwise
     */
    void cancel(String pipeline, String id);

    /**
     * Cancels the open instances of a key on all partitions, as {@link #cancel} does. It also needs
     * the right to consume the input.
     *
     * @return the ids of the instances
     */
    default List<String> cancelKey(String pipeline, String key) {
        return cancelKey(pipeline, key, true);
    }

    /** Calls {@link #cancelKey(String, String)} if true, and {@link #abandonKey} if false. */
    default List<String> cancelKey(String pipeline, String key, boolean compensate) {
        throw unsupported();
    }

    /**
     * Cancels all instances that are parked at a stage; at any stage if it is empty. Returns their
     * number.
     */
    long cancelParked(String pipeline, String stage);

    /**
     * Ends an open instance and its children at once, and undoes nothing. A compensation that has
     * begun stops too. Committed outputs stay; results of running attempts are refused.
     *
     * @throws io.hadron.client.HadronException.Conflict if the instance has ended otherwise
     */
    default void abandon(String pipeline, String id) {
        throw unsupported();
    }

    /** As {@link #cancelKey(String, String)}, without compensation: see {@link #abandon}. */
    default List<String> abandonKey(String pipeline, String key) {
        return cancelKey(pipeline, key, false);
    }

    /** As {@link #cancelParked}, without compensation: see {@link #abandon}. */
    default long abandonParked(String pipeline, String stage) {
        throw unsupported();
    }

    /** The same as {@link #cancel}. */
    default void compensate(String pipeline, String id) {
        cancel(pipeline, id);
    }

    /** The same as {@link #cancelParked}. */
    default long compensateParked(String pipeline, String stage) {
        return cancelParked(pipeline, stage);
    }

    /**
     * Runs an ended instance again, with its revision and its stored inputs: the stage and all that
     * follow it, and the stages that were never done. The delay of the event is ignored. The run
     * has new idempotency keys, and publishes its outputs again.
     *
     * @param fromStage empty = all stages
     * @return the id of the new run, such as {@code 3/4711#2}
     * @throws io.hadron.client.HadronException.Conflict if the instance is open
     */
    String rerun(String pipeline, String id, String fromStage);

    /**
     * As {@link #rerun}, with the newest revision.
     *
     * @throws io.hadron.client.HadronException.Conflict if the instance is open, or if that
     *     revision does not fit the stages that stay done
     */
    default String rerunLatest(String pipeline, String id, String fromStage) {
        throw new UnsupportedOperationException("this client has no workflows");
    }

    /**
     * Starts no instances and hands out no tasks until {@link #resume}. Running attempts may end.
     * The call takes a second, after which workers begin none of the tasks that they hold.
     */
    void pause(String pipeline);

    /** Ends a pause. */
    void resume(String pipeline);

    private static UnsupportedOperationException unsupported() {
        return new UnsupportedOperationException("this client does not have that call");
    }
}
