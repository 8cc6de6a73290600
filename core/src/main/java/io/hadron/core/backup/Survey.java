package io.hadron.core.backup;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.planner.KafkaGroupStream;
import io.hadron.core.cluster.planner.TransactionStream;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.OwnLetters;
import io.hadron.core.model.Owned;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * The metadata that a cut depends on. A survey must come from metadata that the cluster controller
 * has just confirmed.
 *
 * @param terms the term of each control group
 * @param revisions by id, of the chosen streams and their groups and pipelines
 * @param sharedStreams the streams that any client may use or cause letters in, unlike those of a
 *     connector or job
 */
public record Survey(
        SortedMap<Long, Long> terms,
        SortedMap<Long, Long> revisions,
        SortedSet<Long> sharedStreams) {
    public Survey {
        terms = Collections.unmodifiableSortedMap(new TreeMap<>(terms));
        revisions = Collections.unmodifiableSortedMap(new TreeMap<>(revisions));
        sharedStreams = Collections.unmodifiableSortedSet(new TreeSet<>(sharedStreams));
    }

    public static Survey of(MetadataView view, Collection<ObjectId> streams) {
        SortedMap<Long, Long> terms = new TreeMap<>();
        groups(view, streams).forEach(group -> terms.put(group.id().value(), group.term()));
        SortedMap<Long, Long> revisions = new TreeMap<>();
        Consumer<SchemaObject> add =
                object -> revisions.put(object.id().value(), object.meta().revision());
        SortedSet<Long> shared = new TreeSet<>();
        for (ObjectId id : withSystemStreams(view, streams)) {
            SchemaObject.StreamInfo stream = Objects.requireNonNull(view.stream(id));
            add.accept(stream);
            view.groupsOf(id).forEach(add);
            if (!Owned.isOwned(stream.ref().name()) || OwnLetters.isName(stream.ref().name())) {
                shared.add(id.value());
            }
        }
        view.pipelines().stream()
                .filter(pipeline -> shared.contains(pipeline.streamId().value()))
                .forEach(add);
        return new Survey(terms, revisions, shared);
    }

    /**
     * True if a cut of this schema is still whole at a later survey. A point simply lacks new
     * groups, pipelines, connectors and jobs. But a new shared stream may have the results of a
     * saved ack, or decide commits that were not held.
     */
    boolean fits(Survey later) {
        return later.revisions.entrySet().containsAll(revisions.entrySet())
                && sharedStreams.containsAll(later.sharedStreams);
    }

    /**
     * Returns the control groups of these streams, of transactions, and of Kafka's groups. A cut
     * may begin once all their terms are established.
     */
    public static List<ControlGroup> groups(MetadataView view, Collection<ObjectId> streams) {
        List<ControlGroup> groups = new ArrayList<>();
        for (ObjectId stream : withSystemStreams(view, streams)) {
            groups.addAll(view.controlGroupsOf(ControlGroupKind.SPC, stream));
            groups.addAll(view.controlGroupsOf(ControlGroupKind.SCC, stream));
        }
        return groups;
    }

    private static List<ObjectId> withSystemStreams(
            MetadataView view, Collection<ObjectId> streams) {
        List<ObjectId> all = new ArrayList<>(streams);
        for (QualifiedName name : List.of(TransactionStream.NAME, KafkaGroupStream.NAME)) {
            SchemaObject.StreamInfo system = view.stream(name);
            if (system != null) {
                all.add(system.id());
            }
        }
        return all;
    }
}
