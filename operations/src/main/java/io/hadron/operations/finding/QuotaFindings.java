package io.hadron.operations.finding;

import io.hadron.client.admin.ObjectInfo;
import io.hadron.operations.Figures;
import io.hadron.operations.finding.Finding.Kind;
import io.hadron.operations.schema.NamespaceStatus;
import io.hadron.operations.schema.ObjectFacts;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The rule for disk quotas of namespaces. */
final class QuotaFindings {
    private QuotaFindings() {}

    static List<Finding> of(List<ObjectInfo> namespaces) {
        return namespaces.stream().flatMap(each -> Stream.ofNullable(of(each))).toList();
    }

    private static @Nullable Finding of(ObjectInfo namespace) {
        NamespaceStatus use = ObjectFacts.of(namespace).diskUse();
        if (use == null) {
            return null;
        }
        long used = use.diskUsedBytes();
        long quota = use.diskQuotaBytes();
        if (used < quota - quota / 10) {
            return null;
        }
        return Kind.DISK_QUOTA
                .at(
                        namespace.ref().toString(),
                        "The namespace %s uses %s of its disk quota of %s%s."
                                .formatted(
                                        namespace.ref().name(),
                                        Figures.size(used),
                                        Figures.size(quota),
                                        used < quota ? "" : ", and takes no new records"))
                .criticalIf(used >= quota)
                .advise(
                        "Shorten the retention of streams, delete some, or have an administrator raise spec.quota.disk.",
                        "hadron describe " + namespace.ref());
    }
}
