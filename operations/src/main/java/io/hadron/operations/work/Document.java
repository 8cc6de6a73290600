package io.hadron.operations.work;

import io.hadron.client.admin.ObjectRef;
import io.hadron.core.model.Kind;
import io.hadron.core.model.Labels;
import io.hadron.core.model.Owned;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.WorkSpec;
import io.hadron.ddl.DdlRenderer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A stored connector, job, account or plugin.
 *
 * @param id higher for younger objects; a connector that starts afresh gets a new one
 * @param revision grows with each change under the same id
 */
public record Document(
        String namespace,
        String name,
        long id,
        long revision,
        long createdMs,
        Labels labels,
        WorkSpec spec) {
    public Kind kind() {
        return spec.kind();
    }

    public ObjectRef ref() {
        return new ObjectRef(kind().text(), namespace, name);
    }

    public boolean owns(Owned part) {
        return part.belongsTo(spec);
    }

    /** Returns {@code namespace/name} of an owned stream or group. */
    public String owned(Owned part) {
        return namespace + "/" + ownedName(part);
    }

    /** Returns the name of an owned stream or group, without the namespace. */
    public String ownedName(Owned part) {
        return part.nameFor(kind(), name, id);
    }

    /** Returns {@code namespace/name} of the group that holds the pause and the lag. */
    public String group() {
        return owned(owns(Owned.INPUT) ? Owned.INPUT : Owned.TASKS);
    }

    /** Returns the owned streams, then the owned groups. */
    public List<ObjectRef> ownedObjects() {
        List<ObjectRef> streams = new ArrayList<>();
        List<ObjectRef> groups = new ArrayList<>();
        for (Owned part : Owned.values()) {
            if (owns(part) && part.isStream()) {
                streams.add(new ObjectRef("Stream", namespace, ownedName(part)));
            }
            if (owns(part) && part.isGroup()) {
                groups.add(new ObjectRef("Group", namespace, ownedName(part)));
            }
        }
        return Stream.concat(streams.stream(), groups.stream()).toList();
    }

    /** Returns the text that gives this object another spec. */
    public String yaml(WorkSpec next) {
        return DdlRenderer.yaml(QualifiedName.of(namespace, name), labels, next);
    }
}
