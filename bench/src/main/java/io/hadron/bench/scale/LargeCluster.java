package io.hadron.bench.scale;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.machine.MetadataMachine;
import io.hadron.core.cluster.placement.Domains;
import io.hadron.core.cluster.placement.Placement;
import io.hadron.core.cluster.quorum.GroupPair;
import io.hadron.core.cluster.state.MetadataEditor;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.cluster.state.Transition;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.GroupSpec;
import io.hadron.core.model.Labels;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeProfile;
import io.hadron.core.model.NodeVersions;
import io.hadron.core.model.ObjectMeta;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject.GroupInfo;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.core.model.StreamSpec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Makes the metadata of a cluster at rest. The machine refuses more than 100,000 partitions, so
 * streams are placed as it would place them, and written past it.
 */
final class LargeCluster {
    private static final UUID CLUSTER = new UUID(1, 1);

    private LargeCluster() {}

    static MetadataState withoutStreams(Sizes sizes) {
        MetadataState state =
                apply(
                        MetadataState.genesis(),
                        new MetadataCommand.RaiseLevel(null, FeatureLevel.NEWEST, 0));
        for (int node = 1; node <= sizes.nodes; node++) {
            state = apply(state, started(sizes, node, 1));
        }
        return state;
    }

    static MetadataCommand started(Sizes sizes, int node, long session) {
        int rack = (node - 1) / sizes.rackSize;
        String host = "node-" + node + ".hadron.invalid";
        Map<String, String> properties =
                Map.of(
                        NodeProfile.ZONE,
                        "z" + rack % sizes.zones,
                        NodeProfile.RACK,
                        "r" + rack,
                        NodeProfile.HEAP,
                        Long.toString(64L << 30));
        NodeProfile profile =
                new NodeProfile(
                        host + ":7400",
                        host + ":7401",
                        host + ":7402",
                        new TreeMap<>(properties),
                        new NodeVersions("bench", FeatureLevel.NEWEST, 1));
        return new MetadataCommand.NodeStarted(
                CLUSTER, new NodeId(node), profile, new UUID(2, node), session, 1, 0);
    }

    static MetadataState apply(MetadataState state, MetadataCommand command) {
        return accepted(state, command).state();
    }

    /** Throws if the machine refuses any part of the command. */
    static Transition accepted(MetadataState state, MetadataCommand command) {
        Transition transition = MetadataMachine.apply(state, state.version() + 1, command);
        List<?> refused =
                switch (transition.outcome()) {
                    case MetadataOutcome.Rejected rejected -> rejected.problems();
                    case MetadataOutcome.NodesDown down -> down.terms().refused();
                    case MetadataOutcome.TermsStarted terms -> terms.refused();
                    case MetadataOutcome.LearnersSet learners -> learners.refused();
                    case MetadataOutcome.EstablishedReported reported -> reported.refused();
                    default -> List.of();
                };
        if (!refused.isEmpty()) {
            throw new IllegalStateException("the metadata machine refused: " + refused.getFirst());
        }
        return transition;
    }

    static MetadataState of(Sizes sizes) {
        MetadataState state = withoutStreams(sizes);
        for (int made = 0; made < sizes.partitions; ) {
            MetadataEditor editor = new MetadataEditor(state, state.version() + 1);
            Placement placement = new Placement(state);
            for (int end = Math.min(sizes.partitions, made + StreamSpec.MAX_PARTITIONS);
                    made < end;
                    made += sizes.streamSize) {
                StreamSpec spec =
                        StreamSpec.standard()
                                .withReplicas(Sizes.REPLICAS)
                                .withPartitions(
                                        Math.min(sizes.streamSize, sizes.partitions - made));
                add(
                        editor,
                        placement,
                        new StreamInfo(
                                meta(editor),
                                QualifiedName.of("default", "s" + made / sizes.streamSize),
                                spec),
                        sizes.groups);
            }
            state = editor.state();
        }
        return state;
    }

    private static ObjectMeta meta(MetadataEditor editor) {
        return ObjectMeta.created(editor.nextObjectId(), Labels.NONE, null, 0);
    }

    private static void add(
            MetadataEditor editor, Placement placement, StreamInfo stream, boolean consumed) {
        editor.put(stream);
        if (consumed) {
            editor.put(
                    new GroupInfo(
                            meta(editor),
                            stream.name(),
                            stream.id(),
                            GroupSpec.of(stream.name().name())));
        }
        for (int partition = 0; partition < stream.spec().partitions(); partition++) {
            List<NodeId> replicas = placement.choose(stream.id(), Sizes.REPLICAS);
            for (ControlGroupKind kind :
                    consumed ? List.of(ControlGroupKind.values()) : List.of(ControlGroupKind.SPC)) {
                editor.put(
                        ControlGroup.created(
                                        editor.nextControlGroupId(),
                                        kind,
                                        stream.id(),
                                        partition,
                                        replicas)
                                .established());
            }
        }
    }

    /**
     * Hands a node further partitions from all streams, each in place of the member that is closest
     * to it.
     */
    static MetadataState withBusyNode(MetadataState state, NodeId node, int leaders) {
        List<ControlGroup> others =
                state.controlGroups().stream()
                        .filter(group ->
                                group.kind() == ControlGroupKind.SPC
                                        && !group.leader().equals(node))
                        .toList();
        int more = Math.min(others.size(), leaders - state.shareOf(node).leaders());
        MetadataEditor editor = new MetadataEditor(state, state.version() + 1);
        Domains domains = new Domains(state::node);
        for (long i = 0; i < more; i++) {
            GroupPair pair =
                    Objects.requireNonNull(
                            editor.pair(others.get((int) (i * others.size() / more)).id()));
            List<NodeId> set = new ArrayList<>(pair.replicas());
            set.remove(
                    set.contains(node)
                            ? node
                            : Collections.max(
                                    set,
                                    Comparator.comparingInt(
                                            member -> domains.crowdingOf(member, List.of(node)))));
            set.addFirst(node);
            pair.groups()
                    .forEach(group ->
                            editor.put(
                                    ControlGroup.created(
                                                    group.id(),
                                                    group.kind(),
                                                    group.stream(),
                                                    group.partition(),
                                                    set)
                                            .established()));
        }
        return editor.state();
    }
}
