package io.hadron.core.model;

import io.hadron.core.model.SchemaObject.RoleInfo;
import java.util.List;

/** The roles that every cluster has. They are not stored, and cannot be changed. */
public final class BuiltInRoles {
    public static final String ADMIN = "admin";
    public static final String OPERATOR = "operator";
    public static final String VIEWER = "viewer";

    public static final List<RoleInfo> ALL =
            List.of(
                    role(0, ADMIN, RoleSpec.ClusterRight.ADMIN),
                    role(1, OPERATOR, RoleSpec.ClusterRight.OPERATE),
                    role(2, VIEWER, RoleSpec.ClusterRight.VIEW));

    private BuiltInRoles() {}

    public static boolean contains(ObjectRef ref) {
        return ref.kind() == Kind.ROLE
                && ALL.stream().anyMatch(role -> role.name().equals(ref.name()));
    }

    private static RoleInfo role(int number, String name, RoleSpec.ClusterRight right) {
        // The counter of ids never gets this far.
        ObjectId id = new ObjectId(Long.MAX_VALUE - number);
        return new RoleInfo(
                ObjectMeta.created(id, Labels.NONE, null, 0),
                name,
                new RoleSpec(List.of(), right, RoleSpec.Quota.NONE));
    }
}
