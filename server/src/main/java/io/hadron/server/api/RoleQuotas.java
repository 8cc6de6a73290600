package io.hadron.server.api;

import io.hadron.control.session.Caller;
import io.hadron.control.session.Failures;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.SecurityMode;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Failure;
import io.hadron.server.api.access.WouldRefuse;
import io.hadron.server.quota.ConnectionQuota;
import io.hadron.server.quota.Quotas;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Gives connections the quota of their caller's roles. The mode {@code mixed} slows callers down
 * but refuses none.
 */
record RoleQuotas(
        Quotas quotas,
        SecurityMode mode,
        Supplier<MetadataView> metadata,
        WouldRefuse wouldRefuse) {
    void apply(Caller caller, ConnectionQuota connection) {
        if (mode != SecurityMode.OPEN || !caller.identity().roles().isEmpty()) {
            var stated =
                    caller.identity().roles().stream()
                            .map(name -> metadata.get().access().role(name))
                            .filter(Objects::nonNull)
                            .map(role -> role.spec().quota());
            connection.apply(caller.identity().id(), Quotas.largest(stated));
        }
    }

    @Nullable Failure excess(Caller caller, ConnectionQuota connection) {
        String reason = connection.excess();
        if (reason == null) {
            return null;
        }
        if (mode == SecurityMode.MIXED) {
            wouldRefuse.note(caller, "HELLO", reason);
            return null;
        }
        return Failures.builder(ErrorCode.OVERLOADED, reason)
                .setAdvice(
                        "Close other clients of this caller, or raise spec.quota.connections of its role.")
                .build();
    }
}
