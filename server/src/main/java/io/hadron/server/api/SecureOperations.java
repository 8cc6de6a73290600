package io.hadron.server.api;

import io.hadron.proto.wire.NodeSecurity;
import io.hadron.proto.wire.SecurityRequest;
import io.hadron.proto.wire.SecurityResponse;
import io.hadron.server.api.Operation.Unary;
import io.hadron.server.api.access.Needs;
import io.hadron.server.api.access.Right;

/** The operations that lead a cluster from open to secured, and back. */
public final class SecureOperations {
    public static final Table<SecureAnswers> TABLE =
            Table.building(parts ->
                    new SecureAnswers(
                            parts.config(), parts.node(), parts.commands(), parts.fresh()));

    private static final Needs ADMIN = Needs.cluster(Right.CLUSTER_ADMIN);

    public static final Unary<SecurityRequest, SecurityResponse> SECURITY_STATUS =
            TABLE.row("SECURITY_STATUS", SecurityRequest.parser())
                    .needs(Needs.cluster(Right.CLUSTER_VIEW))
                    .unaudited()
                    .blocking((secure, call) ->
                            secure.status(
                                    call.connection().api, call.guard().refusal(ADMIN) == null));

    public static final Unary<SecurityRequest, SecurityResponse> SECURITY_UNDO =
            TABLE.row("SECURITY_UNDO", SecurityRequest.parser())
                    .needs(ADMIN)
                    .blocking((secure, call) -> secure.undo(call.connection().api));

    public static final Unary<SecurityRequest, NodeSecurity> SECURITY_NODE =
            TABLE.row("SECURITY_NODE", SecurityRequest.parser())
                    .needs(ADMIN.or(Needs.cluster(Right.NODE)))
                    .unaudited()
                    .fromMembers()
                    .blocking((secure, call) -> secure.own(call.connection().api));

    private SecureOperations() {}
}
