package io.hadron.kafka.topic;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.fields.TopicReplicas;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.KafkaNames;
import io.hadron.core.model.Kind;
import io.hadron.core.model.Names;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.server.api.Catalog;
import io.hadron.server.api.access.Needs;
import io.hadron.server.api.access.Right;
import io.hadron.server.api.access.Target;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Finds streams by the names and ids of topics. The streams of the broker and of connectors are
 * never found. No public method blocks or checks a right.
 *
 * <p>Another node may just have created a topic. Call {@code Catalog.catchUp} and look again before
 * you answer that a topic is unknown.
 */
public final class Topics {
    private Topics() {}

    public static @Nullable StreamInfo find(MetadataView view, String topic) {
        QualifiedName name = KafkaNames.stream(topic);
        return name == null ? null : view.stream(name);
    }

    /** A topic that was deleted and created again has another id. */
    public static @Nullable StreamInfo find(MetadataView view, Uuid id) {
        if (id.getMostSignificantBits() != clusterBits(view) || id.getLeastSignificantBits() < 1) {
            return null;
        }
        StreamInfo stream = view.stream(new ObjectId(id.getLeastSignificantBits()));
        return stream != null && KafkaNames.isTopic(stream.name()) ? stream : null;
    }

    public static Stream<StreamInfo> all(MetadataView view) {
        return view.streams().stream().filter(stream -> KafkaNames.isTopic(stream.name()));
    }

    public static String name(StreamInfo stream) {
        return KafkaNames.topic(stream.name());
    }

    /** Returns half of the cluster's id, followed by the stream's id. */
    public static Uuid id(MetadataView view, StreamInfo stream) {
        return new Uuid(clusterBits(view), stream.id().value());
    }

    /** Returns the control group of a partition, or null if the stream has no such partition. */
    public static @Nullable ControlGroup partition(
            MetadataView view, StreamInfo stream, int index) {
        return index < 0 || index >= stream.spec().partitions()
                ? null
                : view.controlGroup(ControlGroupKind.SPC, stream.id(), index);
    }

    public static int leaderEpoch(long term) {
        return (int) Math.min(term, Integer.MAX_VALUE);
    }

    /** Returns a right on a topic, which need not exist or have a valid name. */
    public static Needs needs(Right right, String topic) {
        KafkaNames.Scoped parts = KafkaNames.split(topic);
        return new Needs.On(
                right, new Target.Named(Kind.STREAM, parts.namespace().value(), parts.name()));
    }

    /** Returns true if the cleanup policy has {@code compact}, and lacks {@code delete}. */
    public static boolean isCompactOnly(StreamInfo stream) {
        return TopicConfigs.isCompactOnly(stream.spec(), stream.meta().labels());
    }

    static int factor(StreamInfo stream) {
        return TopicReplicas.factor(stream.spec(), stream.meta().labels());
    }

    static Stream<StreamInfo> visible(Catalog catalog, MetadataView view) {
        return all(view).filter(stream -> catalog.allows(Needs.object(Right.VIEW, stream.ref())));
    }

    static StreamInfo existing(MetadataView view, String topic) {
        StreamInfo stream = find(view, topic);
        if (stream == null) {
            throw Errors.UNKNOWN_TOPIC_OR_PARTITION.exception();
        }
        return stream;
    }

    /** The streams of the broker are hidden, so their names count as unknown. */
    static boolean isInvalid(String topic) {
        return KafkaNames.problem(topic) != null && !KafkaNames.isSystem(topic);
    }

    static ApiException invalid(String topic) {
        return new InvalidTopicException(
                "topic " + Names.quoted(topic) + ": " + KafkaNames.problem(topic));
    }

    private static long clusterBits(MetadataView view) {
        UUID cluster = view.clusterId();
        return cluster == null ? 0 : cluster.getMostSignificantBits();
    }
}
