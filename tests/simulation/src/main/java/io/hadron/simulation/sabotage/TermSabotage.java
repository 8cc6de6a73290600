package io.hadron.simulation.sabotage;

import io.hadron.core.cluster.MetadataEvent;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.NodeId;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.List;

/** Planted bugs in how a node interprets the controller's decisions about terms. */
public record TermSabotage(PlantedBug bug, NodeId self) {

    private boolean changesTerms() {
        return switch (bug) {
            case R1_TWO_LEADERS, R3_ASKS_A_MINORITY, R4_RECOVERS_FROM_NEW_SET -> true;
            default -> false;
        };
    }

    /** Returns the events for the node, changed as the planted bug demands. */
    public List<MetadataEvent> heard(List<MetadataEvent> events) {
        return changesTerms() ? events.stream().map(this::heard).toList() : events;
    }

    private MetadataEvent heard(MetadataEvent event) {
        return event instanceof MetadataEvent.TermStarted started
                ? new MetadataEvent.TermStarted(started.groups().stream().map(this::heard).toList())
                : event;
    }

    /** Returns the metadata for the node, changed as the planted bug demands. */
    public MetadataView heard(MetadataView state) {
        if (!changesTerms()) {
            return state;
        }
        return (MetadataView)
                Proxy.newProxyInstance(
                        MetadataView.class.getClassLoader(),
                        new Class<?>[] {MetadataView.class},
                        (proxy, method, args) -> {
                            if (method.getName().equals("controlGroups")) {
                                return state.controlGroups().stream().map(this::heard).toList();
                            }
                            try {
                                return method.invoke(state, args);
                            } catch (InvocationTargetException e) {
                                throw e.getCause();
                            }
                        });
    }

    private ControlGroup heard(ControlGroup group) {
        NodeId leader = group.leader();
        List<NodeId> base = group.establishedReplicas();
        switch (bug) {
            case R1_TWO_LEADERS -> {
                boolean usurps =
                        group.counts(self) && !group.isEstablished() && group.term() % 2 == 0;
                leader = usurps ? self : leader;
            }
            case R3_ASKS_A_MINORITY -> base = base.contains(self) ? List.of(self) : base;
            case R4_RECOVERS_FROM_NEW_SET -> base = base.isEmpty() ? base : group.replicas();
            default -> {}
        }
        return new ControlGroup(
                        group.id(),
                        group.kind(),
                        group.stream(),
                        group.partition(),
                        group.replicas(),
                        leader,
                        group.term(),
                        group.establishedTerm(),
                        base,
                        group.learners(),
                        group.caughtUp(),
                        group.leaving(),
                        List.of(),
                        null,
                        0,
                        null,
                        List.of())
                .withTier(group.tier());
    }
}
