package io.hadron.core.backup;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.EndRules;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject.PipelineInfo;
import io.hadron.core.model.SchemaObject.StreamInfo;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Finds the streams that get the calls, answers and end events of pipelines. A copied state counts
 * these records as sent, so a copy needs their streams too.
 */
public final class NoticeStreams {
    private NoticeStreams() {}

    /**
     * Returns the {@code events.stream} of a pipeline, and the inputs of its callees and callers.
     *
     * @param earlierCallees the pipelines that the revisions of its instances call
     */
    public static SortedSet<QualifiedName> of(
            MetadataView view, QualifiedName name, Collection<String> earlierCallees) {
        SortedSet<QualifiedName> streams = new TreeSet<>();
        PipelineInfo own = view.pipeline(name);
        if (own == null || view.featureLevel() < FeatureLevel.HANDLERS) {
            return streams;
        }
        EndRules.Events events = own.spec().end().events();
        if (events != null) {
            streams.add(name.sibling(events.stream()));
        }
        List<ObjectName> callees = own.spec().callees();
        for (PipelineInfo other : view.pipelines()) {
            ObjectName otherName = other.name().name();
            if (other.name().namespace().equals(name.namespace())
                    && (callees.contains(otherName)
                            || earlierCallees.contains(otherName.value())
                            || other.spec().callees().contains(name.name()))) {
                streams.add(name.sibling(other.spec().input()));
            }
        }
        return streams;
    }

    /**
     * Returns some streams, followed by all that their pipelines reach, directly or through other
     * pipelines.
     */
    public static List<StreamInfo> addTo(MetadataView view, List<StreamInfo> chosen) {
        SortedMap<ObjectId, List<QualifiedName>> readers = new TreeMap<>();
        for (PipelineInfo pipeline : view.pipelines()) {
            readers.computeIfAbsent(pipeline.streamId(), _ -> new ArrayList<>())
                    .add(pipeline.name());
        }
        List<StreamInfo> all = new ArrayList<>(chosen);
        SortedSet<QualifiedName> names = new TreeSet<>();
        chosen.forEach(stream -> names.add(stream.name()));
        for (int i = 0; i < all.size(); i++) {
            for (QualifiedName reader : readers.getOrDefault(all.get(i).id(), List.of())) {
                for (QualifiedName name : of(view, reader, List.of())) {
                    StreamInfo stream = view.stream(name);
                    if (stream != null && names.add(name)) {
                        all.add(stream);
                    }
                }
            }
        }
        return all;
    }
}
