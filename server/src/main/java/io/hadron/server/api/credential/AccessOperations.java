package io.hadron.server.api.credential;

import io.hadron.proto.wire.AccessSyncRequest;
import io.hadron.proto.wire.AccessSyncResponse;
import io.hadron.proto.wire.AuthenticateRequest;
import io.hadron.proto.wire.CallerInfo;
import io.hadron.proto.wire.LoginRequest;
import io.hadron.proto.wire.LogoutRequest;
import io.hadron.proto.wire.Revoked;
import io.hadron.proto.wire.TokenCreateRequest;
import io.hadron.proto.wire.TokenEntry;
import io.hadron.proto.wire.TokenListRequest;
import io.hadron.proto.wire.TokenListResponse;
import io.hadron.proto.wire.TokenRevokeRequest;
import io.hadron.proto.wire.UserCreateRequest;
import io.hadron.proto.wire.UserDeleteRequest;
import io.hadron.proto.wire.UserEntry;
import io.hadron.proto.wire.UserListRequest;
import io.hadron.proto.wire.UserListResponse;
import io.hadron.proto.wire.UserPasswordRequest;
import io.hadron.proto.wire.WhoAmIRequest;
import io.hadron.server.api.AccessChanges;
import io.hadron.server.api.AuditSubject;
import io.hadron.server.api.NodeParts;
import io.hadron.server.api.Operation.Unary;
import io.hadron.server.api.Table;
import io.hadron.server.api.access.Needs;
import io.hadron.server.api.access.Right;
import java.util.List;

/** The operations on tokens, users and sessions. */
public final class AccessOperations {
    public static final Table<AccessOperations> TABLE = Table.building(AccessOperations::new);

    private static final Needs CLUSTER_ADMIN = Needs.cluster(Right.CLUSTER_ADMIN);

    public static final Unary<AuthenticateRequest, CallerInfo> AUTHENTICATE =
            TABLE.row("AUTHENTICATE", AuthenticateRequest.parser())
                    .needs(Needs.EVERY_CALLER)
                    .unaudited() // the check of the token records it
                    .blocking((node, call) -> node.sessions.renew(call));

    public static final Unary<WhoAmIRequest, CallerInfo> WHO_AM_I =
            TABLE.row("WHO_AM_I", WhoAmIRequest.parser())
                    .needs(Needs.EVERY_CALLER)
                    .unaudited()
                    .blocking((node, call) -> node.sessions.whoAmI(call));

    public static final Unary<LoginRequest, CallerInfo> LOGIN =
            TABLE.row("LOGIN", LoginRequest.parser())
                    .needs(Needs.cluster(Right.LOGIN))
                    .auditedAsLogin()
                    .blocking((node, call) -> node.sessions.login(call));

    public static final Unary<LogoutRequest, Revoked> LOGOUT =
            TABLE.row("LOGOUT", LogoutRequest.parser())
                    .needs(Needs.EVERY_CALLER)
                    .auditedAsLogin()
                    .revoking((node, call) -> node.sessions.logout(call));

    public static final Unary<TokenCreateRequest, TokenEntry> TOKEN_CREATE =
            TABLE.row("TOKEN_CREATE", TokenCreateRequest.parser())
                    .needs(CLUSTER_ADMIN)
                    .subject((asked, _) ->
                            AuditSubject.withRoles(
                                    "Token/" + asked.getName(), asked.getRolesList()))
                    .blocking((node, call) -> node.tokens.create(call));

    public static final Unary<TokenListRequest, TokenListResponse> TOKEN_LIST =
            TABLE.row("TOKEN_LIST", TokenListRequest.parser())
                    .needs(CLUSTER_ADMIN)
                    .unaudited()
                    .blocking((node, call) -> node.tokens.list(call.request()));

    public static final Unary<TokenRevokeRequest, Revoked> TOKEN_REVOKE =
            TABLE.row("TOKEN_REVOKE", TokenRevokeRequest.parser())
                    .needs(CLUSTER_ADMIN)
                    .subject((asked, _) -> AuditSubject.of("Token/" + asked.getName(), ""))
                    .revoking((node, call) -> node.tokens.revoke(call));

    public static final Unary<UserCreateRequest, UserEntry> USER_CREATE =
            TABLE.row("USER_CREATE", UserCreateRequest.parser())
                    .needs(CLUSTER_ADMIN)
                    .subject((asked, _) ->
                            AuditSubject.withRoles("User/" + asked.getName(), asked.getRolesList()))
                    .blocking((node, call) -> node.users.create(call));

    public static final Unary<UserListRequest, UserListResponse> USER_LIST =
            TABLE.row("USER_LIST", UserListRequest.parser())
                    .needs(CLUSTER_ADMIN)
                    .unaudited()
                    .blocking((node, call) -> node.users.list(call.request()));

    public static final Unary<UserPasswordRequest, Revoked> USER_PASSWORD =
            TABLE.row("USER_PASSWORD", UserPasswordRequest.parser())
                    .needs(request ->
                            request.getName().isEmpty() ? Needs.EVERY_CALLER : CLUSTER_ADMIN)
                    .subject((asked, _) -> passwordOf(asked.getName()))
                    .revoking((node, call) -> node.users.changePassword(call));

    public static final Unary<UserDeleteRequest, Revoked> USER_DELETE =
            TABLE.row("USER_DELETE", UserDeleteRequest.parser())
                    .needs(CLUSTER_ADMIN)
                    .subject((asked, _) -> AuditSubject.of("User/" + asked.getName(), ""))
                    .revoking((node, call) -> node.users.delete(call));

    public static final Unary<AccessSyncRequest, AccessSyncResponse> ACCESS_SYNC =
            TABLE.row("ACCESS_SYNC", AccessSyncRequest.parser())
                    .needs(Needs.cluster(Right.NODE))
                    .unaudited()
                    .fromMembers()
                    .blocking((node, call) -> node.changes.sync(call.admissions(), call.request()));

    private final AccessChanges changes;
    private final TokenAnswers tokens;
    private final UserAnswers users;
    final SessionAnswers sessions;

    private AccessOperations(NodeParts parts) {
        changes = parts.accessChanges();
        tokens = new TokenAnswers(parts.auth(), changes);
        users = new UserAnswers(parts.auth(), changes);
        sessions = new SessionAnswers(parts.auth(), changes);
    }

    private static AuditSubject passwordOf(String user) {
        return user.isEmpty()
                ? new AuditSubject(List.of(), "own password")
                : AuditSubject.of("User/" + user, "");
    }
}
