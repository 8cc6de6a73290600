package io.hadron.client;

import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A task for unit tests of a handler. Immutable: each setting method returns a changed copy. */
public final class SampleTask implements StageTask {
    private final Message root;
    private final Inputs inputs;
    private final int attempt;
    private final @Nullable Item item;
    private final @Nullable Cause cause;
    private final List<Output> outputs;

    private record Inputs(Map<String, Message> singles, Map<String, List<Message>> lists) {}

    private record Item(int index, Message message) {}

    SampleTask(Event root) {
        this(new SampleMessage(root, 0), new Inputs(Map.of(), Map.of()), 1, null, null, List.of());
    }

    private SampleTask(
            Message root,
            Inputs inputs,
            int attempt,
            @Nullable Item item,
            @Nullable Cause cause,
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
        Inputs more = new Inputs(with(inputs.singles, name, message(event)), inputs.lists);
        return new SampleTask(root, more, attempt, item, cause, outputs);
    }

    /** Adds a list of another stage under the name {@code stage.output}. */
    public SampleTask inputList(String name, List<Event> events) {
        List<Message> list = events.stream().map(SampleTask::message).toList();
        Inputs more = new Inputs(inputs.singles, with(inputs.lists, name, list));
        return new SampleTask(root, more, attempt, item, cause, outputs);
    }

    /** Sets the number of the attempt. */
    public SampleTask attempt(int number) {
        return new SampleTask(root, inputs, number, item, cause, outputs);
    }

    /** Sets the item, and its position from 0. */
    public SampleTask item(int index, Event event) {
        Checks.that(index >= 0, "index is negative: " + index);
        return new SampleTask(
                root, inputs, attempt, new Item(index, message(event)), cause, outputs);
    }

    /** Sets a stage that was given up as the cause. */
    public SampleTask cause(String stage, String reason) {
        return new SampleTask(root, inputs, attempt, item, new Cause(stage, reason), outputs);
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
        return attempt;
    }

    @Override
    public String idempotencyKey() {
        return "default/sample@1/0/0/sample" + (item == null ? "" : "/" + item.index);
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
        return Optional.ofNullable(cause);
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
        return Duration.ofMinutes(5);
    }

    @Override
    public void extend(Duration time) {
        Checks.notNegative("time", time);
    }
}
