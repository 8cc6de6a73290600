package io.hadron.raft.controller;

import io.hadron.core.cluster.MetadataCommand.ApplyChangeSet;
import io.hadron.core.cluster.MetadataCommand.NodeStarted;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.document.Origin;
import io.hadron.core.model.GroupSpec;
import io.hadron.core.model.Labels;
import io.hadron.core.model.NamespaceSpec;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeProfile;
import io.hadron.core.model.NodeVersions;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.StreamSpec;
import java.util.Collections;
import java.util.List;
import java.util.UUID;

/** Short ways to write commands in tests. */
public final class Wishes {
    public static final UUID CLUSTER = new UUID(0x1111, 1);
    public static final UUID STORE = new UUID(0x2222, 2);
    public static final NodeId NODE = new NodeId(1);

    private Wishes() {}

    public static NodeStarted nodeStarted(long session) {
        return new NodeStarted(CLUSTER, NODE, "localhost:7400", STORE, session, 1_000);
    }

    /** With the place of its controller. */
    static NodeStarted nodeStarted(long session, String controllerAddress) {
        NodeProfile profile =
                new NodeProfile(
                        "localhost:7400",
                        "",
                        controllerAddress,
                        Collections.emptySortedMap(),
                        NodeVersions.UNKNOWN);
        return new NodeStarted(CLUSTER, NODE, profile, STORE, session, 1, false, false, 1_000);
    }

    public static DesiredObject namespace(String name) {
        return new DesiredObject(name, Labels.NONE, NamespaceSpec.UNLIMITED, Origin.NONE);
    }

    public static DesiredObject stream(String name, int partitions) {
        StreamSpec wish = StreamSpec.standard().withPartitions(partitions);
        return new DesiredObject(QualifiedName.parse(name), Labels.NONE, wish, Origin.NONE);
    }

    public static DesiredObject group(String name, String stream) {
        GroupSpec spec = GroupSpec.of(new ObjectName(stream));
        return new DesiredObject(QualifiedName.parse(name), Labels.NONE, spec, Origin.NONE);
    }

    public static ApplyChangeSet apply(String requestId, DesiredObject... objects) {
        return ApplyChangeSet.of(
                ChangeSet.apply(requestId, List.of(objects), ChangeSet.Options.NONE), 2_000);
    }
}
