package io.hadron.server.api.access;

import io.hadron.control.session.Caller;
import io.hadron.control.session.Failures;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.planner.DocumentDefaults;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.Kind;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.model.WorkSpec;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.TopicNames;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.TxAck;
import io.hadron.proto.wire.TxRequest;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Checks the needs of one caller against one policy. A refusal does not show whether a hidden
 * object exists. Thread-safe.
 */
public final class Guard {
    private static final int MAX_REMEMBERED = 256;

    private final Caller caller;
    private final Policy policy;
    private final Supplier<MetadataView> metadata;
    private final LongFunction<Needs> channels;
    private final GrantedIds granted = new GrantedIds();
    private final Set<Needs.OnStage> stages = ConcurrentHashMap.newKeySet();
    private final Set<String> topics = ConcurrentHashMap.newKeySet();

    /** The ids that the connection has used under any policy. Null if no id is hidden. */
    private final @Nullable GrantedIds used;

    /**
     * @param channels gives the needs of the caller's channels
     */
    public Guard(
            Caller caller,
            Policy policy,
            Supplier<MetadataView> metadata,
            LongFunction<Needs> channels) {
        this(caller, policy, metadata, channels, new GrantedIds());
    }

    private Guard(
            Caller caller,
            Policy policy,
            Supplier<MetadataView> metadata,
            LongFunction<Needs> channels,
            @Nullable GrantedIds used) {
        this.caller = caller;
        this.policy = policy;
        this.metadata = metadata;
        this.channels = channels;
        this.used = used;
    }

    /** Returns the next guard of this connection. */
    public Guard with(Caller nextCaller, Policy nextPolicy) {
        return new Guard(nextCaller, nextPolicy, metadata, channels, used);
    }

    /** Returns a guard whose refusals name hidden objects too. They must not reach the caller. */
    public Guard forReports() {
        return new Guard(caller, policy, metadata, channels, null);
    }

    public Caller caller() {
        return caller;
    }

    MetadataView view() {
        return metadata.get();
    }

    public Policy policy() {
        return policy;
    }

    /** Returns the failure for the first need that the caller does not meet, or null. */
    public @Nullable Failure refusal(Needs needs) {
        if (policy.equals(Policy.OPEN)) {
            return null;
        }
        return switch (needs) {
            case Needs.OnPartition(Right right, long group) -> partition(right, group);
            case Needs.On(Right right, Target target) -> ask(right, target);
            case Needs.OfStatements(TxRequest request) -> statements(request);
            case Needs.OnGroupAt at -> groupAt(at);
            case Needs.OnPipeline(Right right, long id) ->
                    byId(right, Kind.PIPELINE, id, pipeline(id));
            case Needs.OnStage stage -> stage(stage);
            case Needs.OnTopics(List<String> names) -> topics(names);
            case Needs.OfDocument(DesiredObject document) -> document(document);
            case Needs.OfExpiry(ObjectRef job) ->
                    refusal(WorkNeeds.ofExpiry(metadata.get(), job, System.currentTimeMillis()));
            case Needs.OfChannel(long channel) -> refusal(channels.apply(channel));
            case Needs.All(List<Needs> parts) -> all(parts);
            case Needs.Either(Needs first, Needs second) -> {
                Failure refusal = refusal(first);
                yield refusal == null || refusal(second) == null ? null : refusal;
            }
        };
    }

    public boolean allows(Right right, Target target) {
        return policy.allows(caller, right, target);
    }

    /** Returns true if a list may show the object to the caller. */
    public boolean shows(SchemaObject object) {
        return allows(Right.VIEW, Target.of(object.ref()));
    }

    private @Nullable Failure ask(Right right, Target target) {
        return allows(right, target) ? null : forbidden(right, target);
    }

    /**
     * No rule names an owned object, so its refusal names the right that is missing on its owner.
     */
    private Failure forbidden(Right right, Target target) {
        Needs ofOwner = OwnedNeeds.of(metadata.get(), right, target);
        Failure cause = ofOwner == null ? null : refusal(ofOwner);
        return cause != null
                ? cause
                : Refusals.forbidden(
                        caller.identity(), right, ShareGroupNeeds.named(metadata.get(), target));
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

    private @Nullable Failure document(DesiredObject written) {
        DesiredObject document = new DocumentDefaults(metadata.get(), List.of()).completed(written);
        Failure refusal = refusal(DocumentNeeds.withCalls(metadata.get(), document));
        if (refusal != null
                && WorkNeeds.isPrescribed(metadata.get(), document)
                && allows(Right.WORK, Target.of(document.ref()))) {
            return null;
        }
        if (refusal == null && DocumentNeeds.choosesSource(metadata.get(), document)) {
            return refusal(Needs.object(Right.CLUSTER_ADMIN, document.ref()));
        }
        if (refusal == null
                && document.spec() instanceof WorkSpec work
                && work.kind() == Kind.ACCOUNT) {
            return refusal(WorkNeeds.ofAccount(metadata.get(), document.ref(), work));
        }
        SchemaObject present = refusal == null ? metadata.get().object(document.ref()) : null;
        return present == null ? refusal : refusal(DocumentNeeds.toReplace(present, document));
    }

    private @Nullable Failure topics(List<String> names) {
        for (int i = 0; i < names.size(); i++) {
            String topic = names.get(i);
            if (!topics.contains(topic)) {
                Failure refusal = ask(Right.TOPICS_SEND, new Target.Topic(topic));
                if (refusal != null) {
                    return refusal;
                }
                if (topic.length() <= TopicNames.MAX_LENGTH) {
                    remember(topics, topic);
                }
            }
        }
        return null;
    }

    private static <T> void remember(Set<T> allowed, T item) {
        if (allowed.size() >= MAX_REMEMBERED) {
            allowed.clear();
        }
        allowed.add(item);
    }

    private @Nullable Failure partition(Right right, long controlGroup) {
        return granted.contains(right, controlGroup)
                ? null
                : byId(right, Kind.STREAM, controlGroup, streamOf(controlGroup));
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
        if (refusal != null || granted.contains(Right.GROUPS, id)) {
            return refusal;
        }
        MetadataView view = metadata.get();
        refusal = byId(Right.GROUPS, Kind.GROUP, id, id < 1 ? null : view.group(new ObjectId(id)));
        // A deleted or hidden group will not appear, so the client must not repeat the transaction.
        return refusal != null
                        && id < view.nextId()
                        && refusal.getCode() == ErrorCode.UNAVAILABLE.number()
                ? Failures.of(ErrorCode.GROUP_DELETED, refusal.getMessage())
                : refusal;
    }

    private @Nullable Failure stage(Needs.OnStage stage) {
        if (stages.contains(stage)) {
            return null;
        }
        long id = stage.pipeline();
        SchemaObject.PipelineInfo pipeline = pipeline(id);
        if (pipeline == null) {
            return byId(Right.STAGES, Kind.PIPELINE, id, null);
        }
        Failure refusal =
                found(Right.STAGES, new Target.Stage(pipeline.name(), stage.stage()), id, pipeline);
        if (refusal == null && pipeline.spec().stageIndex(stage.stage()) >= 0) {
            remember(stages, stage);
        }
        return refusal;
    }

    private @Nullable Failure groupAt(Needs.OnGroupAt at) {
        SchemaObject stream = streamOf(at.controlGroup());
        return stream == null
                ? byId(at.right(), Kind.STREAM, at.controlGroup(), null)
                : ask(
                        at.right(),
                        new Target.Named(Kind.GROUP, stream.ref().namespace(), at.name()));
    }

    private @Nullable Failure byId(Right right, Kind kind, long id, @Nullable SchemaObject object) {
        if (object == null) {
            return allows(right, new Target.Unknown(id)) ? null : Refusals.unknown(kind, id);
        }
        Failure refusal = found(right, Target.of(object.ref()), id, object);
        if (refusal == null && kind != Kind.PIPELINE) {
            granted.add(right, id);
        }
        return refusal;
    }

    /**
     * Ids are easy to guess, so a hidden object must look like an unknown one. Clients retry that
     * answer. A caller that has lost its right knows the object, and gets the final answer.
     */
    private @Nullable Failure found(Right right, Target target, long id, SchemaObject object) {
        if (allows(right, target)) {
            if (used != null) {
                used.add(Right.VIEW, id);
            }
            return null;
        }
        return used == null || used.contains(Right.VIEW, id) || shows(object)
                ? forbidden(right, target)
                : Refusals.unknown(object.ref().kind(), id);
    }

    private @Nullable SchemaObject streamOf(long controlGroup) {
        MetadataView view = metadata.get();
        ControlGroup group =
                controlGroup < 1 ? null : view.controlGroup(new ControlGroupId(controlGroup));
        return group == null ? null : view.stream(group.stream());
    }

    private SchemaObject.@Nullable PipelineInfo pipeline(long id) {
        return id < 1 ? null : metadata.get().pipeline(new ObjectId(id));
    }
}
