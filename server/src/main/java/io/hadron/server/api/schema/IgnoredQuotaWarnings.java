package io.hadron.server.api.schema;

import io.hadron.core.model.Kind;
import io.hadron.core.model.SecurityMode;
import io.hadron.proto.wire.Change;
import io.hadron.proto.wire.ChangeResponse;
import io.hadron.proto.wire.FieldChange;

/** Warns an admin who sets the quota of a role on a node that ignores it. */
public final class IgnoredQuotaWarnings {
    private IgnoredQuotaWarnings() {}

    public static ChangeResponse warn(SecurityMode mode, ChangeResponse response) {
        if (mode != SecurityMode.OPEN) {
            return response;
        }
        ChangeResponse.Builder warned = response.toBuilder();
        for (Change.Builder change : warned.getChangesBuilderList()) {
            if (change.getObject().getKind().equals(Kind.ROLE.text())
                    && change.getFieldsList().stream().anyMatch(IgnoredQuotaWarnings::setsQuota)) {
                change.addWarnings(
                        "its quota has no effect while security.mode is open; see: hadron cluster secure");
            }
        }
        return warned.build();
    }

    private static boolean setsQuota(FieldChange field) {
        return field.getField().startsWith("spec.quota.") && !field.getTo().isEmpty();
    }
}
