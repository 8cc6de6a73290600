package io.hadron.core.backup;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.planner.KafkaGroupStream;
import io.hadron.core.cluster.planner.TransactionStream;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The metadata that a cut depends on. A survey must come from metadata that the cluster controller
 * has just confirmed.
 *
 * @param terms the term of each control group
 */
public record Survey(long schemaVersion, SortedMap<Long, Long> terms) {
    public Survey {
        terms = Collections.unmodifiableSortedMap(new TreeMap<>(terms));
    }

    public static Survey of(MetadataView view, Collection<ObjectId> streams) {
        SortedMap<Long, Long> terms = new TreeMap<>();
        groups(view, streams).forEach(group -> terms.put(group.id().value(), group.term()));
        return new Survey(view.schemaVersion(), terms);
    }

    /**
     * Returns the control groups of these streams, of transactions, and of Kafka's groups. A cut
     * may begin once all their terms are established.
     */
    public static List<ControlGroup> groups(MetadataView view, Collection<ObjectId> streams) {
        List<ObjectId> all = new ArrayList<>(streams);
        for (QualifiedName name : List.of(TransactionStream.NAME, KafkaGroupStream.NAME)) {
            SchemaObject.StreamInfo system = view.stream(name);
            if (system != null) {
                all.add(system.id());
            }
        }
        List<ControlGroup> groups = new ArrayList<>();
        for (ObjectId stream : all) {
            groups.addAll(view.controlGroupsOf(ControlGroupKind.SPC, stream));
            groups.addAll(view.controlGroupsOf(ControlGroupKind.SCC, stream));
        }
        return groups;
    }
}
