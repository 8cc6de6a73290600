package io.hadron.operations.schema;

import io.hadron.client.StartAt;
import io.hadron.client.admin.ChangeSet;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.model.GroupSpec;
import io.hadron.core.model.Names;
import io.hadron.core.model.NamespaceName;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.StartPosition;
import io.hadron.ddl.DdlParser;
import io.hadron.ddl.SourceFile;
import io.hadron.operations.Call;
import io.hadron.operations.data.Starts;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Refuses a new group whose start offset is probably a time: the group would silently start at the
 * end. The client checks this because no single node knows the ends of all partitions.
 */
final class GroupStarts {
    private static final Pattern LONG_NUMBER = Pattern.compile("[0-9]{8}");

    private GroupStarts() {}

    static void check(Call call, ChangeSet changes) {
        // Loading the parser takes time, and few files can have such an offset.
        List<SourceFile> files =
                changes.files().stream()
                        .filter(file -> LONG_NUMBER.matcher(file.text()).find())
                        .map(file -> new SourceFile(file.name(), file.text()))
                        .toList();
        if (files.isEmpty() || Names.namespaceProblem(changes.namespace()) != null) {
            return;
        }
        for (DesiredObject document :
                DdlParser.parse(files, new NamespaceName(changes.namespace())).documents()) {
            if (document.spec() instanceof GroupSpec group
                    && !group.mirror()
                    && group.start() instanceof StartPosition.AtOffset(long offset)) {
                check(call, document, group, StartAt.offset(offset));
            }
        }
    }

    private static void check(Call call, DesiredObject group, GroupSpec spec, StartAt start) {
        if (!Starts.mayBeTime(start) || exists(call, "Group", group.name())) {
            return;
        }
        String field = group.origin().of("spec.start") + ": start";
        QualifiedName stream = group.name().sibling(spec.stream());
        if (exists(call, "Stream", stream)) {
            Starts.check(call, field, start, stream.toString());
        } else {
            Starts.check(field, start, stream.toString(), 0);
        }
    }

    private static boolean exists(Call call, String kind, QualifiedName name) {
        return !call.admin().get(kind, name.namespace().value(), name.name().value()).isEmpty();
    }
}
