package io.hadron.client.internal.pipeline;

import io.hadron.client.Message;
import io.hadron.client.StageTask;
import io.hadron.client.admin.InstanceInfo.Output;
import io.hadron.proto.wire.OutputTarget;
import io.hadron.proto.wire.TaskCause;
import io.hadron.proto.wire.TaskHead;
import io.hadron.proto.wire.TaskShape;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The part of a task that its leader has sent, and that never changes. */
abstract class DescribedTask implements StageTask {
    final StageSession session;
    final StageSettings settings;
    final TaskHead head;
    final TaskShape shape;
    final TaskContents contents;

    DescribedTask(StageSession session, TaskHead head, TaskShape shape, TaskContents contents) {
        this.session = session;
        this.settings = session.worker.settings();
        this.head = head;
        this.shape = shape;
        this.contents = contents;
    }

    @Override
    public String pipeline() {
        return session.pipeline.getName();
    }

    @Override
    public String stage() {
        return settings.stage();
    }

    @Override
    public String instance() {
        return instance(head.getRun());
    }

    private String instance(int run) {
        return session.partition + "/" + head.getOffset() + (run > 1 ? "#" + run : "");
    }

    @Override
    public long revision() {
        return shape.getRevision();
    }

    @Override
    public boolean dropsNewerOutputs() {
        return shape.getDropsOutputs();
    }

    @Override
    public boolean needsOwnKeys(String output) {
        OutputTarget target = OutputRecords.target(shape, shape.getOutputsList().indexOf(output));
        return target.getCompacted()
                && (target.getMany() || hasItem() || outputsTo(target.getStream()) > 1);
    }

    private long outputsTo(String stream) {
        return shape.getTargetsList().stream().filter(it -> it.getStream().equals(stream)).count();
    }

    boolean isSuspect() {
        return head.getSuspect();
    }

    @Override
    public int attempt() {
        return head.getAttempt();
    }

    @Override
    public int round() {
        return Math.max(1, head.getLoopRound());
    }

    @Override
    public String idempotencyKey() {
        return keyOf(head.getKey(), head.getRun(), stage(), index());
    }

    /** A leader sends no key for an event without an origin, and older leaders send none at all. */
    private String keyOf(String sent, int run, String stage, int item) {
        if (!sent.isEmpty()) {
            return sent;
        }
        long id = head.getKeyId() != 0 ? head.getKeyId() : session.pipeline.getId();
        return pipeline()
                + "@"
                + id
                + "/"
                + instance(run)
                + "/"
                + stage
                + (item >= 0 ? "/" + item : "");
    }

    @Override
    public Message root() {
        return contents.root();
    }

    @Override
    public Map<String, Message> inputs() {
        return contents.inputs();
    }

    @Override
    public Map<String, List<Message>> inputLists() {
        return contents.lists();
    }

    @Override
    public List<String> dependencies() {
        return shape.getInputsList();
    }

    @Override
    public Message item() {
        Message item = contents.item();
        return item == null ? StageTask.super.item() : item;
    }

    @Override
    public int index() {
        return shape.getEach().isEmpty() ? -1 : head.getIndex();
    }

    @Override
    public Optional<Cause> cause() {
        return head.hasCause()
                ? Optional.of(new Cause(head.getCause().getStage(), head.getCause().getReason()))
                : Optional.empty();
    }

    @Override
    public boolean causeUncertain() {
        return !head.getCause().getUncertainStage().isEmpty();
    }

    @Override
    public Optional<String> causeIdempotencyKey() {
        TaskCause cause = head.getCause();
        return causeUncertain()
                ? Optional.of(
                        keyOf(
                                cause.getUncertainKey(),
                                cause.getUncertainRun(),
                                cause.getUncertainStage(),
                                cause.hasUncertainItem() ? cause.getUncertainItem() : -1))
                : Optional.empty();
    }

    @Override
    public List<Output> declaredOutputs() {
        List<Output> declared = new ArrayList<>(shape.getOutputsCount());
        for (int i = 0; i < shape.getOutputsCount(); i++) {
            OutputTarget target = OutputRecords.target(shape, i);
            declared.add(new Output(shape.getOutputs(i), target.getOptional(), target.getMany()));
        }
        return Collections.unmodifiableList(declared);
    }

    @Override
    public List<String> outputs() {
        return shape.getOutputsList();
    }

    @Override
    public Duration timeout() {
        return Duration.ofMillis(shape.getTimeoutMs());
    }
}
