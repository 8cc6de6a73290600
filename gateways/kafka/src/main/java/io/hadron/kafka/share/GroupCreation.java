package io.hadron.kafka.share;

import io.hadron.control.consumer.ProgressInstaller;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.document.Origin;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.GroupSpec;
import io.hadron.core.model.KafkaNames;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject.GroupInfo;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.core.model.ShareGroupNames;
import io.hadron.core.model.StartPosition;
import io.hadron.kafka.topic.GroupConfigs;
import io.hadron.kafka.topic.NativeGroups;
import io.hadron.kafka.topic.ObjectEdit;
import io.hadron.kafka.topic.ShareDefaults;
import io.hadron.kafka.topic.Topics;
import io.hadron.proto.wire.Failure;
import io.hadron.server.api.ApiConnection;
import io.hadron.server.api.calls.RequestFailure;
import io.hadron.server.api.kafkagroup.KafkaGroupHost;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Creates the native groups with which a share group reads new topics. Blocks.
 *
 * @param followed the topics to which the member had subscribed before their streams came
 */
record GroupCreation(
        ApiConnection door,
        ShareDefaults defaults,
        QualifiedName share,
        Set<QualifiedName> followed) {
    /**
     * Creates all groups or none, with the member's rights. Refuses with an {@code ApiException}.
     */
    void create(MetadataView known, List<StreamInfo> streams) throws InterruptedException {
        if (NativeGroups.of(known, id()).isEmpty()) {
            requireFreeId();
        }
        ObjectEdit creation = ObjectEdit.ofGroup(view -> changeAt(view, streams));
        ObjectEdit.run(door, List.of(creation), false);
        if (creation.error().isFailure()) {
            throw creation.error().exception();
        }
    }

    /** A share group that took over the id of a consumer group would skip that group's backlog. */
    private void requireFreeId() throws InterruptedException {
        try {
            if (KafkaGroupHost.shows(door, id())) {
                throw new GroupIdNotFoundException(
                        id() + " is a consumer group; delete it, or use another group id");
            }
        } catch (RequestFailure e) {
            throw new TimeoutException(e.failure().getMessage(), e);
        }
    }

    private @Nullable ChangeSet changeAt(MetadataView view, List<StreamInfo> streams) {
        List<GroupInfo> present = NativeGroups.of(view, id());
        // The link may be about to bring the group, with its progress.
        present.stream()
                .filter(group -> !NativeGroups.isRestoring(group))
                .forEach(group -> requireLocal(view, group));
        GroupInfo oldest = present.isEmpty() ? null : present.getFirst();
        if (oldest != null && NativeGroups.isRestoring(oldest)) {
            // Its configs come back at the end of the restore.
            throw new TimeoutException("the group " + oldest.name() + " is being restored");
        }
        // The name of a deleted topic's group stays free, so that a backup can bring both back.
        boolean first = present.isEmpty();
        List<DesiredObject> groups = new ArrayList<>();
        for (StreamInfo stream : streams) {
            if (view.stream(stream.id()) != null && NativeGroups.on(view, share, stream) == null) {
                groups.add(
                        document(view, first ? share : furtherName(view, stream), stream, oldest));
                first = false;
            }
        }
        return groups.isEmpty() ? null : ObjectEdit.put(groups);
    }

    private QualifiedName furtherName(MetadataView view, StreamInfo stream) {
        requireSeveralTopics(view, id());
        QualifiedName name = NativeGroups.furtherName(share, stream);
        if (view.group(name) != null) {
            throw new InvalidRequestException(
                    "the share group "
                            + id()
                            + " needs the name "
                            + name
                            + " for the topic "
                            + Topics.name(stream)
                            + "; give that group the label "
                            + ShareGroupNames.LABEL
                            + ": "
                            + share.name()
                            + ", or delete it");
        }
        return name;
    }

    /** A further topic is treated as the oldest one is, so that it does not lack dead letters. */
    private DesiredObject document(
            MetadataView view, QualifiedName name, StreamInfo stream, @Nullable GroupInfo oldest) {
        GroupConfigs configs = GroupConfigs.of(view, id(), oldest, defaults);
        ObjectName input = stream.name().name();
        StartPosition start = start(configs, stream, oldest);
        GroupSpec spec =
                oldest == null
                        ? configs.newSpec(input, start, defaults.backoff())
                        : like(oldest.spec(), input, start);
        Map<String, String> labels = new TreeMap<>(Map.of(ShareGroupNames.CREATED_LABEL, "share"));
        if (!name.equals(share)) {
            labels.put(ShareGroupNames.LABEL, share.name().value());
        }
        return new DesiredObject(
                name, configs.keptIn(labels, view.featureLevel()), spec, Origin.NONE);
    }

    private StartPosition start(
            GroupConfigs configs, StreamInfo stream, @Nullable GroupInfo oldest) {
        StartPosition start = configs.start(door.nowMs());
        if (oldest != null && !GroupConfigs.isShareGroup(oldest) && !configs.namesStart()) {
            // An offset means nothing in another topic.
            start =
                    oldest.spec().start() instanceof StartPosition.AtOffset
                            ? new StartPosition.First()
                            : oldest.spec().start();
        }
        // All records of such a topic were written after the member had subscribed.
        return start instanceof StartPosition.Latest && followed.contains(stream.name())
                ? new StartPosition.First()
                : start;
    }

    /** Leaves out the types, which would hide the records of a topic with other types. */
    private static GroupSpec like(GroupSpec model, ObjectName stream, StartPosition start) {
        return new GroupSpec(
                stream,
                model.ordering(),
                model.delivery(),
                stream.equals(model.deadLetter()) ? null : model.deadLetter(),
                start,
                model.openTransactions(),
                model.onFailure(),
                false,
                List.of(),
                model.laterWithin(),
                model.limit(),
                model.commitWithin(),
                model.choices());
    }

    /** Refuses a group that follows its original at the source of a mirror. */
    static void requireLocal(MetadataView view, GroupInfo group) {
        Failure following = ProgressInstaller.readOnly(view, group.id());
        if (following != null) {
            throw new InvalidRequestException(
                    following.getMessage() + ". " + following.getAdvice());
        }
    }

    static void requireSeveralTopics(MetadataView view, String id) {
        if (view.featureLevel() < FeatureLevel.SHARE_TOPICS) {
            throw new InvalidRequestException(
                    "the share group "
                            + id
                            + " can read only one topic below feature level "
                            + FeatureLevel.SHARE_TOPICS
                            + "; run hadron cluster upgrade");
        }
    }

    private String id() {
        return KafkaNames.topic(share);
    }
}
