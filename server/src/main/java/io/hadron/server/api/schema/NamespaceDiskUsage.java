package io.hadron.server.api.schema;

import io.hadron.control.quota.DiskQuotas;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.JsonText;
import io.hadron.core.model.Kind;
import io.hadron.core.model.NamespaceName;
import io.hadron.core.model.SchemaObject.NamespaceInfo;
import io.hadron.proto.wire.DescribeResponse;
import io.hadron.proto.wire.GetResponse;
import io.hadron.proto.wire.ObjectInfo;
import java.util.function.Supplier;

/** Adds the use of its disk quota to each namespace in an answer. */
public record NamespaceDiskUsage(Supplier<MetadataView> metadata, DiskQuotas quotas) {
    public GetResponse addTo(GetResponse answer) {
        return answer.toBuilder()
                .clearObjects()
                .addAllObjects(answer.getObjectsList().stream().map(this::withUse).toList())
                .build();
    }

    public DescribeResponse addTo(DescribeResponse answer) {
        return answer.toBuilder().setObject(withUse(answer.getObject())).build();
    }

    private ObjectInfo withUse(ObjectInfo object) {
        NamespaceInfo namespace =
                object.getRef().getKind().equals(Kind.NAMESPACE.text())
                        ? metadata.get().namespace(new NamespaceName(object.getRef().getName()))
                        : null;
        if (namespace == null || namespace.maxDisk() == null) {
            return object;
        }
        JsonText facts =
                new JsonText()
                        .put("diskUsedBytes", quotas.usedBytes(namespace.id()))
                        .put("diskQuotaBytes", namespace.maxDisk().bytes());
        return object.toBuilder().setJson(facts.toString()).build();
    }
}
