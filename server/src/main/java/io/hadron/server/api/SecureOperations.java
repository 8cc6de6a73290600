package io.hadron.server.api;

import io.hadron.proto.wire.NodeSecurity;
import io.hadron.proto.wire.SecurityRequest;
import io.hadron.proto.wire.SecurityResponse;
import io.hadron.server.api.Operation.Unary;
import io.hadron.server.api.access.Needs;
import io.hadron.server.api.access.Right;

/** The operations that lead a cluster from open to secured, and back. */
public final class SecureOperations {
    static final Table TABLE = new Table();

    private static final Needs ADMIN = Needs.cluster(Right.CLUSTER_ADMIN);

    public static final Unary<SecurityRequest, SecurityResponse> SECURITY_STATUS =
            TABLE.blocking(
                    "SECURITY_STATUS",
                    SecurityRequest.parser(),
                    _ -> Needs.cluster(Right.CLUSTER_VIEW),
                    (node, call) ->
                            node.secure.status(
                                    call.connection().api, call.guard().refusal(ADMIN) == null));

    public static final Unary<SecurityRequest, SecurityResponse> SECURITY_UNDO =
            TABLE.blocking(
                    "SECURITY_UNDO",
                    SecurityRequest.parser(),
                    _ -> ADMIN,
                    (node, call) -> node.secure.undo(call.connection().api));

    public static final Unary<SecurityRequest, NodeSecurity> SECURITY_NODE =
            TABLE.blocking(
                    "SECURITY_NODE",
                    SecurityRequest.parser(),
                    _ -> ADMIN.or(Needs.cluster(Right.NODE)),
                    (node, call) -> node.secure.own(call.connection().api));

    private SecureOperations() {}
}
