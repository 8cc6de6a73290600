package io.hadron.client;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A task for unit tests of a handler. Immutable: each setting method returns a changed copy. */
public final class SampleTask implements StageTask {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final Message root;
    private final Inputs inputs;
    private final Attempt attempt;
    private final @Nullable Item item;
    private final @Nullable Origin cause;
    private final List<Output> outputs;

    private record Inputs(
            Map<String, Message> singles, Map<String, List<Message>> lists, List<String> absent) {}

    private record Attempt(int round, int number, Instant deadline, boolean cancelling) {}

    private record Origin(Cause cause, @Nullable String uncertainKey) {}

    private record Item(int index, Message message) {}

    SampleTask(Event root) {
        this(
                new SampleMessage(root, 0),
                new Inputs(Map.of(), Map.of(), List.of()),
                new Attempt(1, 1, Instant.now().plus(TIMEOUT), false),
                null,
                null,
                List.of());
    }

    private SampleTask(
            Message root,
            Inputs inputs,
            Attempt attempt,
            @Nullable Item item,
            @Nullable Origin cause,
            List<Output> outputs) {
        this.root = root;
        this.inputs = inputs;
        this.attempt = attempt;
        this.item = item;
        this.cause = cause;
        this.outputs = outputs;
    }

    /** Adds the output of another stage under the name {@code stage.output}. */
    public SampleTask input(String name, Event event) {
        Inputs more =
                new Inputs(with(inputs.singles, name, message(event)), inputs.lists, inputs.absent);
        return new SampleTask(root, more, attempt, item, cause, outputs);
    }

    /** Adds a list of another stage under the name {@code stage.output}. */
    public SampleTask inputList(String name, List<Event> events) {
        List<Message> list = events.stream().map(SampleTask::message).toList();
        Inputs more = new Inputs(inputs.singles, with(inputs.lists, name, list), inputs.absent);
        return new SampleTask(root, more, attempt, item, cause, outputs);
    }

    /** Declares an input that is absent, such as one in {@code uses} whose branch was not taken. */
    public SampleTask absentInput(String name) {
        List<String> absent = Stream.concat(inputs.absent.stream(), Stream.of(name)).toList();
        Inputs more = new Inputs(inputs.singles, inputs.lists, absent);
        return new SampleTask(root, more, attempt, item, cause, outputs);
    }

    /** Sets the number of the attempt. */
    public SampleTask attempt(int number) {
        return in(new Attempt(attempt.round, number, attempt.deadline, attempt.cancelling));
    }

    /** Sets the round of the stage's loop, from 1. */
    public SampleTask round(int round) {
        Checks.that(round >= 1, "round is below 1: " + round);
        return in(new Attempt(round, attempt.number, attempt.deadline, attempt.cancelling));
    }

    /** Sets the end of the attempt's time, which {@link #extend} leaves as it is. */
    public SampleTask deadline(Instant end) {
        return in(new Attempt(attempt.round, attempt.number, end, attempt.cancelling));
    }

    /** Sets whether the instance is being cancelled with compensation. */
    public SampleTask cancelling(boolean cancelling) {
        return in(new Attempt(attempt.round, attempt.number, attempt.deadline, cancelling));
    }

    private SampleTask in(Attempt changed) {
        return new SampleTask(root, inputs, changed, item, cause, outputs);
    }

    /** Sets the item, and its position from 0. */
    public SampleTask item(int index, Event event) {
        Checks.that(index >= 0, "index is negative: " + index);
        return new SampleTask(
                root, inputs, attempt, new Item(index, message(event)), cause, outputs);
    }

    /** Sets a stage that was given up as the cause. */
    public SampleTask cause(String stage, String reason) {
        Origin origin = new Origin(new Cause(stage, reason), null);
        return new SampleTask(root, inputs, attempt, item, origin, outputs);
    }

    /** Sets a stage that was given up, but may have had its effect under this key, as the cause. */
    public SampleTask uncertainCause(String stage, String reason, String idempotencyKey) {
        Origin origin = new Origin(new Cause(stage, reason), idempotencyKey);
        return new SampleTask(root, inputs, attempt, item, origin, outputs);
    }

    /** Sets a cancellation as the cause. */
    public SampleTask cancelled() {
        return cause("", "");
    }

    /** Sets the outputs that the stage declares. */
    public SampleTask declaredOutputs(List<Output> declared) {
        return new SampleTask(root, inputs, attempt, item, cause, List.copyOf(declared));
    }

    private static Message message(Event event) {
        return new SampleMessage(event, -1);
    }

    private static <T> Map<String, T> with(Map<String, T> map, String name, T value) {
        Map<String, T> more = new LinkedHashMap<>(map);
        more.put(name, value);
        return Collections.unmodifiableMap(more);
    }

    @Override
    public String pipeline() {
        return "default/sample";
    }

    @Override
    public String stage() {
        return "sample";
    }

    @Override
    public String instance() {
        return "0/0";
    }

    @Override
    public int attempt() {
        return attempt.number;
    }

    @Override
    public int round() {
        return attempt.round;
    }

    @Override
    public String idempotencyKey() {
        return "default/sample@1/0/0/sample"
                + (attempt.round > 1 ? "~" + attempt.round : "")
                + (item == null ? "" : "/" + item.index);
    }

    @Override
    public Message root() {
        return root;
    }

    @Override
    public Map<String, Message> inputs() {
        return inputs.singles;
    }

    @Override
    public Map<String, List<Message>> inputLists() {
        return inputs.lists;
    }

    @Override
    public Message item() {
        return item == null ? StageTask.super.item() : item.message;
    }

    @Override
    public int index() {
        return item == null ? -1 : item.index;
    }

    @Override
    public Optional<Cause> cause() {
        return Optional.ofNullable(cause).map(Origin::cause);
    }

    @Override
    public boolean causeUncertain() {
        return causeIdempotencyKey().isPresent();
    }

    @Override
    public Optional<String> causeIdempotencyKey() {
        return Optional.ofNullable(cause).map(Origin::uncertainKey);
    }

    @Override
    public boolean cancelling() {
        return attempt.cancelling;
    }

    @Override
    public Instant deadline() {
        return attempt.deadline;
    }

    @Override
    public List<String> dependencies() {
        return Stream.concat(StageTask.super.dependencies().stream(), inputs.absent.stream())
                .distinct()
                .toList();
    }

    @Override
    public List<Output> declaredOutputs() {
        return outputs;
    }

    @Override
    public List<String> outputs() {
        return outputs.stream().map(Output::name).toList();
    }

    @Override
    public Duration timeout() {
        return TIMEOUT;
    }

    @Override
    public void extend(Duration time) {
        Checks.notNegative("time", time);
    }
}
