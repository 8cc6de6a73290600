package io.hadron.operations.pipeline;

import io.hadron.client.Event;
import io.hadron.client.Fault;
import io.hadron.client.HadronException;
import io.hadron.client.Publisher;
import io.hadron.client.PublisherOptions;
import io.hadron.client.Receipt;
import io.hadron.client.admin.InstanceFilter;
import io.hadron.client.admin.InstanceInfo;
import io.hadron.client.admin.InstanceRecord;
import io.hadron.client.admin.InstanceScope;
import io.hadron.client.admin.ObjectInfo;
import io.hadron.client.admin.PipelineAdmin;
import io.hadron.client.admin.PipelineInfo;
import io.hadron.client.internal.ClientTools;
import io.hadron.client.internal.pipeline.AwaitedInstance;
import io.hadron.core.fields.PipelineFields;
import io.hadron.core.fields.StageFields;
import io.hadron.core.model.DurationText;
import io.hadron.core.model.Names;
import io.hadron.core.model.TypePattern;
import io.hadron.ddl.SpecView;
import io.hadron.operations.Call;
import io.hadron.operations.Deadline;
import io.hadron.operations.DocumentViews;
import io.hadron.operations.FailureKind;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.Report;
import io.hadron.operations.data.Events;
import io.hadron.operations.data.RecordJson;
import io.hadron.operations.data.RecordPreview;
import io.hadron.operations.data.RecordRow;
import io.hadron.proto.ErrorCode;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Starts one instance by publishing its event, and follows it. */
public final class PipelineRun {
    /** The state of an event that has started no instance. */
    private static final String NONE = "NONE";

    private static final int BUFFER_BYTES = 64 << 10;
    private static final Duration POLL = Duration.ofMillis(20);
    private static final Duration PLACING = Duration.ofSeconds(10);

    /** The number of newest instances that are searched for a repeated id. */
    private static final int SEARCHED = 200;

    /** A start without a wait gives the pipeline this long to tell whether its id is known. */
    private static final Duration READING = Duration.ofMillis(100);

    private final Call call;
    private final String name;
    private final String input;
    private final SpecView spec;
    private final BooleanSupplier room;
    private final Set<String> toldWaits = new HashSet<>();

    /**
     * The event to publish.
     *
     * @param type null = the pipeline's only trigger
     * @param id the CloudEvents id; null = a new one
     */
    public record Trigger(@Nullable String key, @Nullable String type, @Nullable String id) {}

    /**
     * Looks the pipeline up by {@code namespace/name}.
     *
     * @param room tries to reserve the memory for the outputs
     */
    public PipelineRun(Call call, String name, BooleanSupplier room) {
        this.room = room;
        this.call = call;
        this.name = name;
        int slash = name.indexOf('/');
        List<ObjectInfo> found =
                call.admin().get("Pipeline", name.substring(0, slash), name.substring(slash + 1));
        if (found.isEmpty()) {
            throw HadronException.of(
                    Fault.of(
                            ErrorCode.UNKNOWN_PIPELINE,
                            "there is no pipeline " + Names.quoted(name)));
        }
        this.spec = DocumentViews.of(found.getFirst()).spec();
        this.input = name.substring(0, slash + 1) + spec.text(PipelineFields.INPUT);
    }

    /**
     * Publishes the event. The report has a failure unless the instance is done in time; its kind
     * is UNAVAILABLE if the instance goes on. An event that repeats an id gets the instance of the
     * first one.
     *
     * @param wait zero = return when the event is stored
     */
    public Report<RunResult> start(Trigger trigger, byte[] value, Duration wait) {
        Receipt receipt = publish(event(trigger, value));
        if (receipt.duplicate()) {
            throw new OperationFailure(
                    FailureKind.CONFLICT,
                    input + " has dropped the event as a duplicate of its id",
                    "To start another instance, use another --id");
        }
        String id = receipt.partition() + "/" + receipt.offset();
        RunResult result = RunResult.withoutInstance(name, id, "PUBLISHED");
        if (!wait.isZero()) {
            return orKnown(result, () -> follow(result, trigger, wait));
        }
        return mayBeRepeat(trigger) && hasNoInstance(id)
                ? orKnown(result, () -> followFirst(id, trigger, wait))
                : Report.of(result);
    }

    private boolean mayBeRepeat(Trigger trigger) {
        return trigger.id() != null && !spec.is(PipelineFields.DEDUPE, Duration.ZERO);
    }

    /** Returns false if that is not known, as for a caller that may only publish. */
    private boolean hasNoInstance(String id) {
        Deadline deadline = Deadline.after(READING);
        try {
            while (admin().awaitEnd(name, id, Duration.ZERO, _ -> true).isEmpty()
                    && !deadline.isOver()) {
                LockSupport.parkNanos(POLL.toNanos() / 4);
            }
            return false;
        } catch (HadronException e) {
            return e.code() == ErrorCode.UNKNOWN_INSTANCE;
        }
    }

    /** Answers a repeated event with the instance of its original. */
    private Report<RunResult> followFirst(String id, Trigger trigger, Duration wait) {
        List<InstanceInfo> same =
                mayBeRepeat(trigger)
                        ? newest(trigger.key(), SEARCHED).stream()
                                .filter(info -> Objects.equals(info.event().key(), trigger.key()))
                                .filter(info -> Objects.equals(info.event().id(), trigger.id()))
                                .toList()
                        : List.of();
        // Instances do not show their source, so several matches are ambiguous.
        if (same.size() != 1) {
            OperationFailure none = withoutInstance(id, trigger);
            Report<RunResult> report = Report.of(RunResult.withoutInstance(name, id, NONE));
            // Without a wait the call has done its job: the event is stored.
            return wait.isZero()
                    ? report.withNoteIf(true, "warning: " + none.text())
                    : report.withFailure(none.afterEffect());
        }
        RunResult first = RunResult.of(name, same.getFirst(), null);
        call.say(
                "The event "
                        + id
                        + " is a duplicate, and has started nothing. Its id has the instance "
                        + first.id()
                        + ".");
        return wait.isZero()
                ? Report.of(first)
                : follow(first, new Trigger(trigger.key(), trigger.type(), null), wait);
    }

    /** The event is stored, so a failed step must still answer with the result so far. */
    private Report<RunResult> orKnown(RunResult result, Supplier<Report<RunResult>> step) {
        try {
            return step.get();
        } catch (HadronException e) {
            return goesOn(result, "cannot be followed: " + e.fault().message());
        }
    }

    private Receipt publish(Event event) {
        PublisherOptions options =
                PublisherOptions.defaults()
                        .withBatchBytes(BUFFER_BYTES / 8)
                        .withBufferBytes(BUFFER_BYTES)
                        .withDeliveryTimeout(call.timeout());
        try (Publisher publisher = call.client().publisher(input, options)) {
            return publisher.publish(event);
        }
    }

    private Event event(Trigger trigger, byte[] value) {
        String key = trigger.key();
        if (key == null
                && spec.items(PipelineFields.STAGES).stream()
                        .anyMatch(stage -> !stage.texts(StageFields.AWAIT_TYPES).isEmpty())) {
            call.say("warning: without --key, no event can end a wait of this instance");
        }
        Event event =
                Event.record(key == null ? null : key.getBytes(StandardCharsets.UTF_8), value);
        String type = type(trigger.type());
        try {
            event = type == null ? event : Events.cloudEvent(event, type);
            return trigger.id() == null ? event : event.id(trigger.id());
        } catch (IllegalArgumentException e) {
            throw new OperationFailure(
                    FailureKind.USAGE, String.valueOf(e.getMessage()), "correct --type or --id", e);
        }
    }

    /** The choice among triggers is the caller's, since handlers may tell the types apart. */
    private @Nullable String type(@Nullable String given) {
        List<String> triggers = spec.texts(PipelineFields.TRIGGERS);
        if (triggers.isEmpty()
                || (given != null
                        && triggers.stream()
                                .anyMatch(each -> TypePattern.parse(each).matches(given)))) {
            return given;
        }
        if (given == null && triggers.size() == 1 && triggers.getFirst().matches("[^*>]+")) {
            return triggers.getFirst();
        }
        throw OperationFailure.usage(
                given == null
                        ? "several types of events start " + name
                        : "the type " + Names.quoted(given) + " does not start " + name,
                "give a --type that matches " + String.join(" or ", triggers));
    }

    private Report<RunResult> follow(RunResult result, Trigger trigger, Duration wait) {
        String id = result.id();
        Deadline deadline = Deadline.after(wait);
        AwaitedInstance instance;
        try {
            instance =
                    ClientTools.of(call.admin())
                            .awaitOutputs(name, id, wait, this::needsOperator)
                            .orElse(null);
        } catch (HadronException.NotFound e) {
            if (e.code() != ErrorCode.UNKNOWN_INSTANCE) {
                throw e;
            }
            long leftMs = Math.max(1, (deadline.nanos() - System.nanoTime()) / 1_000_000);
            return orKnown(
                    RunResult.withoutInstance(name, id, NONE),
                    () -> followFirst(id, trigger, Duration.ofMillis(leftMs)));
        }
        if (instance == null) {
            return goesOn(
                    result,
                    "has not begun, because the pipeline has not read its event yet"
                            + obstacle(List.of()));
        }
        return withOutputs(instance, wait);
    }

    private Report<RunResult> withOutputs(AwaitedInstance instance, Duration wait) {
        InstanceInfo info = placed(instance.info());
        if (!awaitRoom()) {
            return goesOn(
                    RunResult.of(name, info, null),
                    "is " + info.state() + ", but the node has no memory for its outputs now");
        }
        Map<String, @Nullable Object> outputs = new LinkedHashMap<>();
        RunResult result = RunResult.of(name, info, outputs);
        return orKnown(
                result,
                () -> {
                    addOutputs(outputs, info, instance);
                    return verdict(result, info, wait);
                });
    }

    private Report<RunResult> verdict(RunResult result, InstanceInfo info, Duration wait) {
        String id = result.id();
        if (info.state().equals("DONE")) {
            return Report.of(result);
        }
        String at = Stages.at(info).isEmpty() ? "" : " at " + String.join(", ", Stages.at(info));
        if (info.ended() == null && Stages.parked(info).isEmpty()) {
            return goesOn(
                    result,
                    "is still "
                            + info.state()
                            + at
                            + " after "
                            + DurationText.format(wait)
                            + obstacle(Stages.at(info)));
        }
        String reason = Stages.reason(info, "");
        return Report.of(result)
                .withFailure(
                        OperationFailure.failed(
                                        name
                                                + " "
                                                + id
                                                + (info.ended() == null
                                                        ? " is parked" + at
                                                        : " has ended as " + info.state())
                                                + (reason.isEmpty() ? "" : ": " + reason),
                                        "Its stages may have had effects, which a second run would repeat. "
                                                + show(id))
                                .afterEffect());
    }

    /** An output reaches its stream a moment after its stage is done, and is read from there. */
    private InstanceInfo placed(InstanceInfo first) {
        Deadline deadline = Deadline.after(PLACING);
        InstanceInfo info = first;
        while (!deadline.isOver()
                && !info.stages().stream()
                        .flatMap(stage -> stage.outputs().stream())
                        .allMatch(InstanceInfo.Output::placed)) {
            LockSupport.parkNanos(POLL.toNanos());
            info = admin().instance(name, info.id());
        }
        return info;
    }

    private boolean awaitRoom() {
        Deadline deadline = Deadline.after(call.timeout());
        while (!room.getAsBoolean()) {
            if (deadline.isOver() || Thread.currentThread().isInterrupted()) {
                return false;
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
        return true;
    }

    private boolean needsOperator(InstanceInfo info) {
        for (InstanceInfo.Stage stage : info.stages()) {
            if (stage.state().equals("WAITING") && toldWaits.add(stage.name())) {
                call.say(
                        name
                                + " "
                                + info.id()
                                + " waits at "
                                + stage.name()
                                + (stage.awaits().isEmpty()
                                        ? ""
                                        : " for the event " + String.join(" or ", stage.awaits()))
                                + (stage.at() == null ? "" : " until " + stage.at())
                                + ".");
            }
        }
        return info.state().equals("PARKED");
    }

    private String obstacle(List<String> at) {
        PipelineInfo figures = admin().describe(name);
        return figures.paused()
                ? "; the pipeline is paused"
                : figures.stages().stream()
                        .filter(stage ->
                                at.contains(stage.name())
                                        && stage.waiting() > 0
                                        && stage.workers().isEmpty())
                        .map(stage -> "; " + stage.name() + " has no worker")
                        .collect(Collectors.joining());
    }

    /**
     * Adds the pipeline's {@code returns}, or else all outputs, in the form of a task's inputs. A
     * record that cannot be shown is null.
     */
    private void addOutputs(
            Map<String, @Nullable Object> outputs, InstanceInfo info, AwaitedInstance instance) {
        Map<String, List<@Nullable RecordPreview>> lists = new HashMap<>();
        List<String> returns = spec.texts(PipelineFields.RETURNS);
        for (InstanceInfo.Stage stage : info.stages()) {
            stage.outputs().stream()
                    .filter(output -> output.count() != null)
                    .forEach(output -> outputs.put(stage.name() + "." + output.name(), List.of()));
        }
        Set<String> warnings = new LinkedHashSet<>();
        for (InstanceRecord value :
                instance.outputs().apply(output -> returns.isEmpty() || returns.contains(output))) {
            RecordPreview record = preview(value);
            if (record == null) {
                warnings.add(value.name() + " is not shown: " + value.missing());
            } else if (value.isCut()) {
                warnings.add(value.name() + " is cut");
            }
            if (value.index() == null) {
                outputs.put(value.name(), record);
            } else {
                var list = lists.computeIfAbsent(value.name(), _ -> new ArrayList<>());
                list.add(record);
                outputs.put(value.name(), list);
            }
        }
        if (!returns.isEmpty()) {
            outputs.keySet().retainAll(returns);
        }
        warnings.forEach(warning -> call.say("warning: " + warning));
    }

    private static @Nullable RecordPreview preview(InstanceRecord value) {
        if (value.record() == null) {
            return null;
        }
        RecordRow row = new RecordJson(false).row(value.record());
        return value.isCut()
                ? new RecordPreview(row, true, Math.toIntExact(value.bytes()), false, null, null)
                : RecordPreview.whole(row);
    }

    private OperationFailure withoutInstance(String id, Trigger trigger) {
        String key = trigger.key();
        boolean unique = key != null && spec.is(PipelineFields.UNIQUE, true);
        InstanceInfo first = unique ? newest(key, 1).stream().findFirst().orElse(null) : null;
        if (first != null) {
            return new OperationFailure(
                    FailureKind.CONFLICT,
                    "the event "
                            + id
                            + " is a duplicate, and has started nothing: its key has the instance "
                            + first.id()
                            + ", which is "
                            + first.state(),
                    show(first.id()));
        }
        String gone = "has ended, and the pipeline's history has not kept its instance";
        return unique || mayBeRepeat(trigger)
                ? new OperationFailure(
                        FailureKind.CONFLICT,
                        "the event " + id + " is a duplicate, or its run " + gone,
                        "The duplicates are counted in hadron pipeline list " + name)
                : new OperationFailure(
                        FailureKind.NOT_FOUND,
                        "the run of the event " + id + " " + gone,
                        "Read the streams of its outputs. For later runs, raise history in the pipeline's document.");
    }

    /** Returns the newest instances that the caller may see: of a key, or else of any. */
    private List<InstanceInfo> newest(@Nullable String key, int limit) {
        InstanceFilter filter = key == null ? InstanceFilter.ALL : InstanceFilter.ALL.withKey(key);
        try {
            return new InstanceSearch(call, name)
                    .newest(new InstanceQuery(filter, InstanceScope.ANY, null), limit);
        } catch (HadronException.Unauthorized e) {
            return List.of();
        }
    }

    private Report<RunResult> goesOn(RunResult result, String state) {
        String id = result.id();
        return Report.of(result)
                .withFailure(
                        new OperationFailure(
                                        FailureKind.UNAVAILABLE,
                                        name + " " + id + " " + state,
                                        "Its event is stored, so do not run it again. " + show(id))
                                .afterEffect());
    }

    private String show(String id) {
        return "See hadron pipeline show " + name + " " + id;
    }

    private PipelineAdmin admin() {
        return call.admin().pipelines();
    }
}
