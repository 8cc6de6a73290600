package io.hadron.client;

import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A task for unit tests of a handler. Immutable: each setting method returns a changed copy. */
public final class SampleTask implements StageTask {
    private final Message root;
    private final Map<String, Message> inputs;
    private final int attempt;

    SampleTask(Event root) {
        this(new SampleMessage(root, 0), Map.of(), 1);
    }

    private SampleTask(Message root, Map<String, Message> inputs, int attempt) {
        this.root = root;
        this.inputs = inputs;
        this.attempt = attempt;
    }

    /** Adds the output of another stage under the name {@code stage.output}. */
    public SampleTask input(String name, Event event) {
        Map<String, Message> more = new LinkedHashMap<>(inputs);
        more.put(name, new SampleMessage(event, -1));
        return new SampleTask(root, Collections.unmodifiableMap(more), attempt);
    }

    /** Sets the number of the attempt. */
    public SampleTask attempt(int number) {
        return new SampleTask(root, inputs, number);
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
        return "default/sample@1/0/0/sample";
    }

    @Override
    public Message root() {
        return root;
    }

    @Override
    public Map<String, Message> inputs() {
        return inputs;
    }

    @Override
    public List<String> outputs() {
        return List.of();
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
