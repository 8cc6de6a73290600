package io.hadron.core.cluster.planner;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.placement.Placement;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.NamespaceName;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.StreamSpec;
import io.hadron.core.model.StreamType;
import java.util.List;

/**
 * A node's settings for new streams. The node writes them into the documents that it sends, since
 * all members of the cluster controller must plan alike.
 *
 * @param replicas 0 = three
 */
public record StreamDefaults(int partitions, int replicas) {
    /** The settings of a node that has chosen none. */
    static final StreamDefaults USUAL = new StreamDefaults(1, 0);

    /** Returns the replicas of a stream in a cluster that has enough nodes. */
    public int goal() {
        return replicas == 0 ? ReplicaGrowth.USUAL_REPLICAS : replicas;
    }

    /** Returns the default, or the number of usable nodes if that is lower. */
    public int replicasIn(MetadataView view) {
        return Math.clamp(Placement.usable(view), 1, goal());
    }

    /** Returns a new stream with the replicas that it gets now, and with the claim to the rest. */
    public StreamSpec withReplicas(MetadataView view, StreamSpec stream) {
        int count = replicasIn(view);
        return stream.withReplicas(
                count, count < goal() && view.featureLevel() >= FeatureLevel.SAFE_DEFAULTS);
    }

    /** Returns false if the documents mean the same without these defaults, in any state. */
    public boolean concern(List<DesiredObject> documents) {
        return documents.stream()
                .anyMatch(document ->
                        document.spec() instanceof StreamSpec stream
                                && (lacksPartitions(document, stream) || lacksReplicas(document)));
    }

    /** An OutTable stream has one partition, and a mirror has those of its source. */
    private boolean lacksPartitions(DesiredObject document, StreamSpec wish) {
        return partitions != 1
                && document.omitted().partitions()
                && wish.type() == StreamType.STANDARD
                && wish.mirror() == null;
    }

    private boolean lacksReplicas(DesiredObject document) {
        return replicas != 0 && document.omitted().replicas();
    }

    /**
     * Completes the documents of new streams. The result is right only at the view's schema
     * version.
     */
    public List<DesiredObject> fill(MetadataView view, List<DesiredObject> documents) {
        KafkaMirrors mirrors = new KafkaMirrors(view, documents);
        return documents.stream()
                .map(document ->
                        document.spec() instanceof StreamSpec stream
                                        && isNew(view, mirrors.completed(document))
                                ? filled(view, document, stream)
                                : document)
                .toList();
    }

    /** A mirror of Kafka must have its topic, or it would seem to replace itself. */
    static boolean isNew(MetadataView view, DesiredObject document) {
        if (!(document.spec() instanceof StreamSpec wish)) {
            return false;
        }
        QualifiedName name = document.name();
        var now = view.stream(name);
        return !name.namespace().equals(NamespaceName.SYSTEM)
                && !name.name().isOwned()
                && (now == null
                        || now.spec().type() != wish.type()
                        || MirrorRules.replaces(now.spec().mirror(), wish.mirror()));
    }

    private DesiredObject filled(MetadataView view, DesiredObject document, StreamSpec wish) {
        int count = lacksPartitions(document, wish) ? partitions : 1;
        StreamSpec whole =
                document.omitted().fill(wish, withReplicas(view, wish.withPartitions(count)));
        return new DesiredObject(document.name(), document.labels(), whole, document.origin());
    }
}
