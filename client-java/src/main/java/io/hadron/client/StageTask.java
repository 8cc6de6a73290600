package io.hadron.client;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** One attempt at one stage of an instance, or at one of its items. Thread-safe. */
public interface StageTask {
    /**
     * The reason why an {@code onFailure} stage runs.
     *
     * @param stage the stage that was given up; empty = the instance was cancelled
     * @param reason of the last failure of that stage
     */
    record Cause(String stage, String reason) {
        /** Returns whether an operator has cancelled the instance. */
        public boolean cancelled() {
            return stage.isEmpty();
        }
    }

    /**
     * An output that the stage declares.
     *
     * @param optional whether the handler may leave the output out
     * @param many whether the output is a list, for {@link StageOutcome.Done#outputs(String, List)}
     */
    record Output(String name, boolean optional, boolean many) {}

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

    /** Returns the revision of the pipeline's document that the instance runs; 0 = unknown. */
    default long revision() {
        return 0;
    }

    /**
     * Tells whether the node drops outputs that only a newer revision declares. It does from
     * feature level 19 on.
     */
    default boolean dropsNewerOutputs() {
        return false;
    }

    /**
     * Tells whether the records of an output may need keys of their own, because they form a list
     * in a compacted stream, or share one with another output. With the instance's key, they would
     * replace each other, so the node refuses all but a single record without a key.
     */
    default boolean needsOwnKeys(String output) {
        return false;
    }

    /** Returns the number of this attempt, from 1. A postponed attempt keeps its number. */
    int attempt();

    /** Returns the round of the stage's loop, from 1. It is 1 for a stage outside any loop. */
    default int round() {
        return 1;
    }

    /**
     * Returns a text that is the same for all attempts at this stage of this instance, and differs
     * for all others. Each item and each round has its own, and a rerun has a new one. From feature
     * level 14 on, the same event keeps its key after a restore or a promotion.
     */
    String idempotencyKey();

    /** Returns the event that has started the instance. */
    Message root();

    /**
     * Returns the single records that the stage depends on, by {@code stage.output}. Their
     * partition and offset are -1. The stream of an output without one is empty. An {@code
     * onFailure} stage lacks the outputs of failed and stopped stages. Of the outputs in {@code
     * uses}, only those that exist are here.
     */
    Map<String, Message> inputs();

    /**
     * Returns one output that the stage depends on.
     *
     * @param name {@code stage.output}
     * @throws IllegalArgumentException if the stage has no such dependency, or if the output is
     *     absent or a list
     */
    default Message input(String name) {
        Message input = inputs().get(name);
        if (input == null) {
            throw lacks(name);
        }
        return input;
    }

    /**
     * Returns an output that may be absent, such as one that the stage {@code uses}.
     *
     * @param name {@code stage.output}
     * @throws IllegalArgumentException if the stage has no such input, or if the output is a list
     */
    default Optional<Message> optionalInput(String name) {
        return isAbsent(name) ? Optional.empty() : Optional.of(input(name));
    }

    /**
     * Returns the lists that the stage depends on, by {@code stage.output}: {@code many} outputs,
     * and the outputs of {@code each} stages in the order of their items.
     */
    default Map<String, List<Message>> inputLists() {
        return Map.of();
    }

    /**
     * Returns one list that the stage depends on. The list may be empty.
     *
     * @param name {@code stage.output}
     * @throws IllegalArgumentException if the stage has no such dependency, or if the output is
     *     absent or a single record
     */
    default List<Message> inputList(String name) {
        List<Message> list = inputLists().get(name);
        if (list == null) {
            throw lacks(name);
        }
        return list;
    }

    /** As {@link #optionalInput}, for a list. */
    default Optional<List<Message>> optionalInputList(String name) {
        return isAbsent(name) ? Optional.empty() : Optional.of(inputList(name));
    }

    /** A misspelt name must not look like an absent output. */
    private boolean isAbsent(String name) {
        return dependencies().contains(name)
                && !inputs().containsKey(name)
                && !inputLists().containsKey(name);
    }

    /**
     * Returns the names in {@code dependencies} and {@code uses} as {@code stage.output}, absent
     * ones too.
     */
    default List<String> dependencies() {
        return Stream.concat(inputs().keySet().stream(), inputLists().keySet().stream()).toList();
    }

    private IllegalArgumentException lacks(String name) {
        if (inputLists().containsKey(name)) {
            return new IllegalArgumentException(name + " is a list; use inputList");
        }
        if (inputs().containsKey(name)) {
            return new IllegalArgumentException(name + " is a single record; use input");
        }
        if (dependencies().contains(name)) {
            return new IllegalArgumentException(
                    name
                            + " is absent, because its stage has failed or was stopped, or its branch was not taken; use optionalInput or optionalInputList");
        }
        return new IllegalArgumentException(
                "the stage "
                        + stage()
                        + " has no dependency "
                        + name
                        + "; it has "
                        + dependencies());
    }

    /** Returns whether this is a task of an {@code each} stage. */
    default boolean hasItem() {
        return index() >= 0;
    }

    /**
     * Returns the record of the list for which an {@code each} stage runs.
     *
     * @throws IllegalStateException if the stage has no {@code each}
     */
    default Message item() {
        throw new IllegalStateException(
                "the stage " + stage() + " has no 'each', so its tasks have no item");
    }

    /** Returns the position of the {@link #item} in its list, from 0; -1 without an item. */
    default int index() {
        return -1;
    }

    /** Returns why an {@code onFailure} stage runs; empty for other stages. */
    default Optional<Cause> cause() {
        return Optional.empty();
    }

    /**
     * Returns whether a failed or stopped stage that has called this {@code onFailure} stage may
     * have had its effect. Only a result and a reject are definite; an exception, a time limit and
     * a lost worker are not.
     */
    default boolean causeUncertain() {
        return false;
    }

    /**
     * Returns the idempotency key of the stage or item that makes the cause {@linkplain
     * #causeUncertain uncertain}, with which the handler can look its effect up; empty for a
     * certain cause.
     */
    default Optional<String> causeIdempotencyKey() {
        return Optional.empty();
    }

    /**
     * Returns whether the instance is being cancelled with compensation. The handler must still
     * find a definite answer: a result if the effect has happened, in any attempt, and a reject
     * only if it has not. {@link #extend} refreshes the value.
     */
    default boolean cancelling() {
        return false;
    }

    /** Returns the names of the outputs that the instance's revision declares for the stage. */
    List<String> outputs();

    /** Returns the declarations of the {@link #outputs}, in the same order. */
    default List<Output> declaredOutputs() {
        return outputs().stream().map(name -> new Output(name, false, false)).toList();
    }

    /** Returns the time limit of an attempt, as the instance's revision declares it. */
    Duration timeout();

    /**
     * Returns the end of this attempt's time, by the worker's clock. {@link #extend} moves it. A
     * task that does not know its start has its whole {@link #timeout} left.
     */
    default Instant deadline() {
        return Instant.now().plus(timeout());
    }

    /**
     * Gives the attempt at least this much time from now on. While the partition has no leader, the
     * call returns without a confirmation, and the worker asks the next leader for the time.
     *
     * @param time up to 7 days
     * @throws HadronException.StaleDelivery if the attempt is over: its time has run out, the
     *     instance was cancelled, or another worker has the task. The handler should stop
     */
    void extend(Duration time);
}
