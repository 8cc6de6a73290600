package io.hadron.server.api.access;

import io.hadron.control.session.Caller;
import io.hadron.control.session.Failures;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.Kind;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.model.StageSpec;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.TxAck;
import io.hadron.proto.wire.TxRequest;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Checks the needs of one caller against one policy. A refusal names no object, so it does not show
 * whether the object exists. Thread-safe.
 */
public final class Guard {
    private static final int MAX_STAGES = 4_096;

    private final Caller caller;
    private final Policy policy;
    private final Supplier<MetadataView> metadata;
    private final LongFunction<Needs> channels;
    private final GrantedIds partitions = new GrantedIds();
    private final GrantedIds groups = new GrantedIds();

    /** The schema version at which each stage was allowed. Its outputs change with the schema. */
    private final Map<Needs.OnStage, Long> stages = new ConcurrentHashMap<>();

    /**
     * @param channels gives the needs of the caller's channels
     */
    public Guard(
            Caller caller,
            Policy policy,
            Supplier<MetadataView> metadata,
            LongFunction<Needs> channels) {
        this.caller = caller;
        this.policy = policy;
        this.metadata = metadata;
        this.channels = channels;
    }

    public Caller caller() {
        return caller;
    }

    /** Returns the failure for the first need that the caller does not meet, or null. */
    public @Nullable Failure refusal(Needs needs) {
        return switch (needs) {
            case Needs.OnPartition(Right right, long group) -> partition(right, group);
            case Needs.On(Right right, Target target) -> ask(right, target);
            case Needs.OfStatements(TxRequest request) -> statements(request);
            case Needs.OnGroupAt at -> ask(at.right(), groupAt(at));
            case Needs.OnPipeline(Right right, long id) ->
                    ask(right, target(pipeline(metadata.get(), id), id));
            case Needs.OnStage stage -> stage(stage);
            case Needs.OnTopics(List<String> topics) -> topics(topics);
            case Needs.OfDocument(DesiredObject document) ->
                    refusal(DocumentNeeds.of(document, metadata.get().object(document.ref())));
            case Needs.OfChannel(long channel) -> refusal(channels.apply(channel));
            case Needs.All(List<Needs> parts) -> all(parts);
            case Needs.Either(Needs first, Needs second) -> {
                Failure refusal = refusal(first);
                yield refusal == null || refusal(second) == null ? null : refusal;
            }
        };
    }

    /** Returns true if a list may show the object to the caller. */
    public boolean shows(SchemaObject object) {
        return policy.allows(caller, Right.VIEW, Target.of(object.ref()));
    }

    private @Nullable Failure ask(Right right, Target target) {
        return policy.allows(caller, right, target)
                ? null
                : Failures.builder(ErrorCode.UNAUTHORIZED, "the caller lacks the right " + right)
                        .setAdvice("Ask an administrator of the cluster for it.")
                        .build();
    }

    private @Nullable Failure all(List<Needs> parts) {
        for (Needs part : parts) {
            Failure refusal = refusal(part);
            if (refusal != null) {
                return refusal;
            }
        }
        return null;
    }

    private @Nullable Failure topics(List<String> topics) {
        for (String topic : topics) {
            Failure refusal = ask(Right.TOPICS_SEND, new Target.Topic(topic));
            if (refusal != null) {
                return refusal;
            }
        }
        return null;
    }

    private @Nullable Failure partition(Right right, long controlGroup) {
        if (partitions.contains(right, controlGroup)) {
            return null;
        }
        SchemaObject stream = streamOf(controlGroup);
        Failure refusal = ask(right, target(stream, controlGroup));
        if (refusal != null && (stream == null || !shows(stream))) {
            // Ids are easy to guess, so a hidden partition must look like an unknown one.
            return Failures.of(
                    ErrorCode.UNKNOWN_PARTITION,
                    "this node has no partition with control group " + controlGroup);
        }
        if (refusal == null && stream != null) {
            partitions.add(right, controlGroup);
        }
        return refusal;
    }

    private @Nullable Failure statements(TxRequest request) {
        Failure refusal = ask(Right.EVERY_CALLER, Target.CLUSTER);
        for (int i = 0; refusal == null && i < request.getBatchesCount(); i++) {
            refusal = partition(Right.PUBLISH, request.getBatches(i).getGroup());
        }
        for (int i = 0; refusal == null && i < request.getAcksCount(); i++) {
            refusal = ack(request.getAcks(i));
        }
        return refusal;
    }

    private @Nullable Failure ack(TxAck ack) {
        long id = ack.getConsumerGroupId();
        Failure refusal = partition(Right.CONSUME, ack.getGroup());
        if (refusal != null || groups.contains(Right.GROUPS, id)) {
            return refusal;
        }
        SchemaObject group = id < 1 ? null : metadata.get().group(new ObjectId(id));
        refusal = ask(Right.GROUPS, target(group, id));
        if (refusal == null && group != null) {
            groups.add(Right.GROUPS, id);
        }
        return refusal;
    }

    private @Nullable Failure stage(Needs.OnStage stage) {
        MetadataView view = metadata.get();
        if (stages.getOrDefault(stage, -1L) == view.schemaVersion()) {
            return null;
        }
        SchemaObject.PipelineInfo pipeline = pipeline(view, stage.pipeline());
        if (pipeline == null) {
            return ask(Right.STAGES, new Target.Unknown(stage.pipeline()));
        }
        int index = pipeline.spec().stageIndex(stage.stage());
        List<StageSpec.Output> outputs =
                index < 0 ? List.of() : pipeline.spec().stages().get(index).outputs();
        List<QualifiedName> streams = outputs.stream().map(StageSpec.Output::stream).toList();
        Failure refusal =
                ask(Right.STAGES, new Target.Stage(pipeline.name(), stage.stage(), streams));
        if (refusal == null && index >= 0) {
            if (stages.size() >= MAX_STAGES) {
                stages.clear();
            }
            stages.put(stage, view.schemaVersion());
        }
        return refusal;
    }

    private Target groupAt(Needs.OnGroupAt at) {
        SchemaObject stream = streamOf(at.controlGroup());
        return stream == null
                ? new Target.Unknown(at.controlGroup())
                : new Target.Named(Kind.GROUP, stream.ref().namespace(), at.name());
    }

    private @Nullable SchemaObject streamOf(long controlGroup) {
        MetadataView view = metadata.get();
        ControlGroup group =
                controlGroup < 1 ? null : view.controlGroup(new ControlGroupId(controlGroup));
        return group == null ? null : view.stream(group.stream());
    }

    private static SchemaObject.@Nullable PipelineInfo pipeline(MetadataView view, long id) {
        return id < 1 ? null : view.pipeline(new ObjectId(id));
    }

    private static Target target(@Nullable SchemaObject object, long id) {
        return object == null ? new Target.Unknown(id) : Target.of(object.ref());
    }
}
