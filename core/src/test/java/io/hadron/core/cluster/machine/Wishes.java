package io.hadron.core.cluster.machine;

import io.hadron.core.cluster.MetadataCommand.ApplyChangeSet;
import io.hadron.core.cluster.MetadataCommand.NodeStarted;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.document.Origin;
import io.hadron.core.model.GroupSpec;
import io.hadron.core.model.Labels;
import io.hadron.core.model.NamespaceSpec;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.OmittedCounts;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.Retention;
import io.hadron.core.model.StreamSpec;
import io.hadron.core.model.StreamType;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;

/** Short ways to write documents and commands in tests. */
public final class Wishes {
    public static final UUID CLUSTER = new UUID(1, 1);
    public static final UUID STORE = new UUID(2, 2);
    public static final NodeId NODE = new NodeId(1);

    private Wishes() {}

    public static NodeStarted nodeStarted(long session) {
        return new NodeStarted(CLUSTER, NODE, "localhost:7400", STORE, session, 1_000);
    }

    public static DesiredObject namespace(String name) {
        return new DesiredObject(name, Labels.NONE, NamespaceSpec.UNLIMITED, Origin.NONE);
    }

    public static DesiredObject stream(String name, Integer partitions) {
        return stream(name, partitions, Retention.UNLIMITED);
    }

    public static DesiredObject stream(String name, Integer partitions, Retention retention) {
        StreamSpec wish =
                new StreamSpec(
                        StreamType.STANDARD,
                        partitions == null ? 1 : partitions,
                        1,
                        retention,
                        StreamSpec.DEFAULT_MAX_RECORD_SIZE);
        return new DesiredObject(QualifiedName.parse(name), Labels.NONE, wish, Origin.NONE)
                .omitting(new OmittedCounts(partitions == null, true));
    }

    public static DesiredObject group(String name, String stream) {
        return new DesiredObject(
                QualifiedName.parse(name),
                Labels.NONE,
                GroupSpec.of(new ObjectName(stream)),
                Origin.NONE);
    }

    public static DesiredObject group(String name, String stream, String deadLetter) {
        GroupSpec plain = GroupSpec.of(new ObjectName(stream));
        GroupSpec spec =
                new GroupSpec(
                        plain.stream(),
                        plain.ordering(),
                        plain.delivery(),
                        new ObjectName(deadLetter),
                        plain.start(),
                        plain.openTransactions());
        return new DesiredObject(QualifiedName.parse(name), Labels.NONE, spec, Origin.NONE);
    }

    public static ObjectRef ref(String text) {
        return ObjectRef.parse(text);
    }

    public static ApplyChangeSet apply(String requestId, DesiredObject... objects) {
        return apply(requestId, ChangeSet.Options.NONE, objects);
    }

    public static ApplyChangeSet apply(
            String requestId, ChangeSet.Options options, DesiredObject... objects) {
        return ApplyChangeSet.of(
                ChangeSet.apply(requestId, Arrays.asList(objects), options), 2_000);
    }

    /** A deletion that names the loss. */
    public static ApplyChangeSet delete(String requestId, String... refs) {
        List<ObjectRef> all = Arrays.stream(refs).map(ObjectRef::parse).toList();
        return ApplyChangeSet.of(
                ChangeSet.deletion(requestId, all, ChangeSet.Options.NONE.allowing(all)), 3_000);
    }
}
