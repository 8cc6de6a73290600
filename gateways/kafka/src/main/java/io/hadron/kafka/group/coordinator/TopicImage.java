package io.hadron.kafka.group.coordinator;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.kafka.topic.Topics;
import java.util.function.BiConsumer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.RemoveTopicRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.MetadataProvenance;
import org.jspecify.annotations.Nullable;

/** The streams as the library knows them. One thread updates the image, and any thread reads it. */
final class TopicImage {
    private volatile MetadataImage image = MetadataImage.EMPTY;
    private volatile long schemaVersion = -1;
    private long nextId;

    long schemaVersion() {
        return schemaVersion;
    }

    /** Tells the library of the changes. Blocks until the offsets of deleted topics are gone. */
    void update(MetadataView view, BiConsumer<MetadataDelta, MetadataImage> library) {
        if (view.schemaVersion() == schemaVersion) {
            return;
        }
        MetadataDelta delta = new MetadataDelta.Builder().setImage(image).build();
        for (Uuid id : image.topics().topicsById().keySet()) {
            if (Topics.find(view, id) == null) {
                delta.replay(new RemoveTopicRecord().setTopicId(id));
            }
        }
        Topics.all(view).forEach(stream -> add(delta, Topics.id(view, stream), stream));
        image = delta.apply(new MetadataProvenance(view.version(), 0, 0, true));
        library.accept(delta, image);
        nextId = view.nextId();
        schemaVersion = view.schemaVersion();
    }

    /** Replicas are left out: no assignor reads them, and each move would start a rebalance. */
    private void add(MetadataDelta delta, Uuid id, StreamInfo stream) {
        var known = image.topics().getTopic(id);
        if (known == null) {
            delta.replay(new TopicRecord().setTopicId(id).setName(Topics.name(stream)));
        }
        for (int i = known == null ? 0 : known.partitions().size();
                i < stream.spec().partitions();
                i++) {
            delta.replay(new PartitionRecord().setTopicId(id).setPartitionId(i));
        }
    }

    @Nullable Uuid idOf(String topic) {
        var known = image.topics().getTopic(topic);
        return known == null ? null : known.id();
    }

    /** A topic that is newer than the image is not deleted. Only for the updating thread. */
    boolean wasDeleted(Uuid id) {
        return id.getLeastSignificantBits() < nextId && image.topics().getTopic(id) == null;
    }
}
