package io.hadron.core.fields;

import static io.hadron.core.fields.ValueType.SIZE;
import static io.hadron.core.fields.ValueType.number;

import io.hadron.core.model.DataSize;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.NamespaceSpec;
import io.hadron.core.model.ObjectRef;
import java.util.Optional;

/** The definition of a Namespace. */
public final class NamespaceFields {
    static final FieldTable<NamespaceSpec> SPEC = new FieldTable<>();

    public static final FieldTable<NamespaceSpec> QUOTA =
            SPEC.section("quota", spec -> spec)
                    .doc("Limits for all streams of the namespace together.");
    public static final Field<Integer> QUOTA_PARTITIONS =
            QUOTA.optional("partitions", number(0, Integer.MAX_VALUE), NamespaceSpec::maxPartitions)
                    .since(FeatureLevel.ACCESS, "a quota")
                    .doc("The most partitions.");
    public static final Field<DataSize> QUOTA_DISK =
            QUOTA.optional("disk", SIZE, NamespaceSpec::maxDisk)
                    .since(FeatureLevel.TEAMS, "a disk quota")
                    .doc("The most bytes, for one copy of the records.");

    private NamespaceFields() {}

    static Optional<NamespaceSpec> read(FieldSource spec, ObjectRef self) {
        FieldSource quota = spec.section(QUOTA);
        Integer partitions = quota.find(QUOTA_PARTITIONS).orElse(null);
        DataSize disk = quota.find(QUOTA_DISK).orElse(null);
        quota.finish();
        return Optional.of(new NamespaceSpec(partitions, disk));
    }
}
