package io.hadron.control.node;

import io.hadron.control.consumer.GroupDirectory;
import io.hadron.control.consumer.ProgressInstaller;
import io.hadron.control.courier.BatchCourier;
import io.hadron.control.session.Failures;
import io.hadron.control.stream.PartitionPlace;
import io.hadron.control.stream.ProduceCall;
import io.hadron.control.stream.ReadablePartition;
import io.hadron.control.stream.StartSearches;
import io.hadron.control.stream.StreamController;
import io.hadron.core.cluster.Dormancy;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.planner.LetterStreams;
import io.hadron.core.consumer.model.ConsumerEffect;
import io.hadron.core.consumer.model.ConsumerInput;
import io.hadron.core.consumer.model.GroupSettings;
import io.hadron.core.consumer.model.SkipCause;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.GroupSpec;
import io.hadron.core.model.GroupSpec.DeliveryPolicy;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.OnFailure;
import io.hadron.core.model.OpenTransactions;
import io.hadron.core.model.Ordering;
import io.hadron.core.model.OwnLetters;
import io.hadron.core.model.SchemaObject.GroupInfo;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.core.model.StartPosition;
import io.hadron.core.model.TargetPartition;
import io.hadron.core.text.Plural;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Failure;
import java.util.Collection;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Provides consumer controllers with the definitions of their consumer groups, from the metadata.
 * Thread-safe.
 */
public final class GroupDefinitions implements GroupDirectory {
    private static final Logger LOG = LoggerFactory.getLogger(GroupDefinitions.class);

    private final Supplier<MetadataView> metadata;
    private final NodeId self;
    private final Partitions partitions;
    private final BatchCourier courier;
    private final StartSearches starts = new StartSearches(this::exists);

    public GroupDefinitions(
            NodeId self,
            Supplier<MetadataView> metadata,
            Partitions partitions,
            BatchCourier courier) {
        this.self = self;
        this.metadata = metadata;
        this.partitions = partitions;
        this.courier = courier;
    }

    @Override
    public boolean exists(ObjectId group) {
        return metadata.get().group(group) != null;
    }

    @Override
    public String groupName(ObjectId group) {
        GroupInfo info = metadata.get().group(group);
        return info == null ? group.toString() : info.name().toString();
    }

    @Override
    public void groupsOf(
            ReadablePartition partition, Collection<ObjectId> known, Consumer<ConsumerInput> then) {
        MetadataView view = metadata.get();
        for (GroupInfo group : view.groupsOf(partition.place().stream())) {
            GroupSettings settings = settings(view, group, partition.place());
            Consumer<Long> configure =
                    start ->
                            then.accept(
                                    new ConsumerInput.GroupConfigured(
                                            group.id(), revision(view, group), settings, start));
            if (known.contains(group.id())) {
                configure.accept(partition.firstOffset());
            } else {
                resolveStart(partition, group.id(), startOn(view, partition, group), configure);
            }
        }
    }

    /**
     * The machine takes new settings only with a higher revision. Feature level 20 changes the
     * settings, so it adds one to the revision.
     */
    private static long revision(MetadataView view, GroupInfo group) {
        boolean raised =
                view.featureLevel() >= FeatureLevel.SAFE_DEFAULTS && !group.name().name().isOwned();
        return group.meta().revision() + (raised ? 1 : 0);
    }

    /**
     * Where the group starts on this partition. On a partition that was added after the group was
     * created, the group starts at the first record, so that it misses none. All ids come from one
     * counter, so the larger id is the newer one.
     */
    private static StartPosition startOn(
            MetadataView view, ReadablePartition partition, GroupInfo group) {
        boolean added = partition.log().group() > group.id().value();
        return added
                ? new StartPosition.First()
                : Objects.requireNonNull(view.stream(group.streamId())).copy().startOf(group);
    }

    @Override
    public @Nullable Failure startProblem(ReadablePartition partition, ObjectId group) {
        return starts.problem(partition, group);
    }

    private void resolveStart(
            ReadablePartition partition, ObjectId group, StartPosition start, Consumer<Long> then) {
        long low = partition.firstOffset();
        long end = partition.log().committedEnd();
        switch (start) {
            case StartPosition.First _ -> then.accept(low);
            case StartPosition.Latest _ -> then.accept(end);
            case StartPosition.AtOffset at -> then.accept(Math.clamp(at.offset(), low, end));
            case StartPosition.AtTime at -> starts.find(partition, group, at.timeMs(), then);
        }
    }

    private static GroupSettings settings(
            MetadataView view, GroupInfo group, PartitionPlace place) {
        DeliveryPolicy delivery = group.spec().delivery();
        TargetPartition letters = deadLetter(view, group, place);
        return new GroupSettings(
                delivery.maxInFlight(),
                letters == null || group.spec().limitsDeliveries() ? delivery.maxDeliveries() : 0,
                delivery.backoff(),
                letters,
                delivery.ackTimeout() == null ? 0 : delivery.ackTimeout().toMillis(),
                delivery.maxOutstanding(),
                group.spec().ordering() == Ordering.KEY ? group.spec().onFailure() : null);
    }

    /**
     * The partition that receives the dead letters: always the same one for each source partition.
     */
    private static @Nullable TargetPartition deadLetter(
            MetadataView view, GroupInfo group, PartitionPlace place) {
        GroupSpec spec = group.spec();
        if (OwnLetters.areKept(view.featureLevel(), group.name(), spec)) {
            return TargetPartition.ownLetters(group.id());
        }
        if (spec.choices().noLetters()) {
            // Without a target, only a reject gives a message up.
            return spec.limitsDeliveries() || spec.onFailure() == OnFailure.DEAD_LETTER
                    ? TargetPartition.NOWHERE
                    : null;
        }
        StreamInfo target = LetterStreams.target(view, group);
        return target == null
                ? null
                : new TargetPartition(target.id(), place.index() % target.spec().partitions());
    }

    @Override
    public void skipped(PartitionPlace place, ConsumerEffect.Skipped skipped) {
        if (skipped.cause() == SkipCause.TRIMMED) {
            LOG.warn(
                    "retention deleted {} of {} that group {} had not processed",
                    Plural.of(skipped.count(), "message"),
                    place,
                    groupName(skipped.group()));
        }
    }

    @Override
    public void publish(TargetPartition target, ProduceCall call) {
        MetadataView view = metadata.get();
        GroupInfo keeper = view.group(target.stream());
        if (keeper == null) {
            send(target, call);
            return;
        }
        StreamInfo letters = LetterStreams.of(view, keeper);
        if (letters == null) {
            refuse(
                    call,
                    "the group's letters have no stream yet: "
                            + partitions.requestLetters(keeper.id()));
        } else {
            send(new TargetPartition(letters.id(), 0), call);
        }
    }

    private void send(TargetPartition target, ProduceCall call) {
        ControlGroup place = placeOf(target);
        NodeId leader = place == null ? self : Dormancy.contact(metadata.get(), place);
        StreamController local = place == null ? null : partitions.partition(place.id().value());
        if (place != null && !leader.equals(self)) {
            courier.send(leader, place.id().value(), call);
        } else if (local != null) {
            local.shard().execute(() -> local.produce(call));
        } else {
            refuse(
                    call,
                    "partition "
                            + target.partition()
                            + " of the dead-letter stream is not open yet");
        }
    }

    private static void refuse(ProduceCall call, String why) {
        call.release().run();
        call.answer().failed(Failures.of(ErrorCode.UNAVAILABLE, why));
    }

    private @Nullable ControlGroup placeOf(TargetPartition target) {
        return metadata.get()
                .controlGroup(ControlGroupKind.SPC, target.stream(), target.partition());
    }

    @Override
    public boolean isGone(TargetPartition target) {
        MetadataView view = metadata.get();
        return view.stream(target.stream()) == null && view.group(target.stream()) == null;
    }

    @Override
    public boolean deletesByAge(TargetPartition target) {
        var stream = metadata.get().stream(target.stream());
        return stream != null && stream.spec().retention().time() != null;
    }

    @Override
    public long ackTimeoutMs(ObjectId group) {
        GroupInfo info = metadata.get().group(group);
        var timeout = info == null ? null : info.spec().delivery().ackTimeout();
        return timeout == null ? 0 : timeout.toMillis();
    }

    @Override
    public boolean waitsForTransactions(ObjectId group) {
        GroupInfo info = metadata.get().group(group);
        return info != null && info.spec().openTransactions() == OpenTransactions.WAIT;
    }

    @Override
    public @Nullable Failure readOnly(ObjectId group) {
        return ProgressInstaller.readOnly(metadata.get(), group);
    }
}
