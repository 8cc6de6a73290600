package io.hadron.server.api;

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
import io.hadron.server.api.Operation.Unary;
import io.hadron.server.api.access.Needs;
import io.hadron.server.api.access.Right;

/** The operations on tokens, users and sessions. */
public final class AccessOperations {
    static final Table TABLE = new Table();

    private static final Needs CLUSTER_ADMIN = Needs.cluster(Right.CLUSTER_ADMIN);

    public static final Unary<AuthenticateRequest, CallerInfo> AUTHENTICATE =
            TABLE.blocking(
                    "AUTHENTICATE",
                    AuthenticateRequest.parser(),
                    _ -> Needs.EVERY_CALLER,
                    (node, call) -> node.sessions.renew(call));

    public static final Unary<WhoAmIRequest, CallerInfo> WHO_AM_I =
            TABLE.blocking(
                    "WHO_AM_I",
                    WhoAmIRequest.parser(),
                    _ -> Needs.EVERY_CALLER,
                    (node, call) -> node.sessions.whoAmI(call));

    public static final Unary<LoginRequest, CallerInfo> LOGIN =
            TABLE.blocking(
                    "LOGIN",
                    LoginRequest.parser(),
                    _ -> Needs.cluster(Right.LOGIN),
                    (node, call) -> node.sessions.login(call));

    public static final Unary<LogoutRequest, Revoked> LOGOUT =
            TABLE.revoking(
                    "LOGOUT",
                    LogoutRequest.parser(),
                    _ -> Needs.EVERY_CALLER,
                    (node, call) -> node.sessions.logout(call));

    public static final Unary<TokenCreateRequest, TokenEntry> TOKEN_CREATE =
            TABLE.blocking(
                    "TOKEN_CREATE",
                    TokenCreateRequest.parser(),
                    _ -> CLUSTER_ADMIN,
                    (node, call) -> node.tokens.create(call));

    public static final Unary<TokenListRequest, TokenListResponse> TOKEN_LIST =
            TABLE.blocking(
                    "TOKEN_LIST",
                    TokenListRequest.parser(),
                    _ -> CLUSTER_ADMIN,
                    (node, call) -> node.tokens.list(call.request()));

    public static final Unary<TokenRevokeRequest, Revoked> TOKEN_REVOKE =
            TABLE.revoking(
                    "TOKEN_REVOKE",
                    TokenRevokeRequest.parser(),
                    _ -> CLUSTER_ADMIN,
                    (node, call) -> node.tokens.revoke(call));

    public static final Unary<UserCreateRequest, UserEntry> USER_CREATE =
            TABLE.blocking(
                    "USER_CREATE",
                    UserCreateRequest.parser(),
                    _ -> CLUSTER_ADMIN,
                    (node, call) -> node.users.create(call));

    public static final Unary<UserListRequest, UserListResponse> USER_LIST =
            TABLE.blocking(
                    "USER_LIST",
                    UserListRequest.parser(),
                    _ -> CLUSTER_ADMIN,
                    (node, call) -> node.users.list(call.request()));

    public static final Unary<UserPasswordRequest, Revoked> USER_PASSWORD =
            TABLE.revoking(
                    "USER_PASSWORD",
                    UserPasswordRequest.parser(),
                    request -> request.getName().isEmpty() ? Needs.EVERY_CALLER : CLUSTER_ADMIN,
                    (node, call) -> node.users.changePassword(call));

    public static final Unary<UserDeleteRequest, Revoked> USER_DELETE =
            TABLE.revoking(
                    "USER_DELETE",
                    UserDeleteRequest.parser(),
                    _ -> CLUSTER_ADMIN,
                    (node, call) -> node.users.delete(call));

    public static final Unary<AccessSyncRequest, AccessSyncResponse> ACCESS_SYNC =
            TABLE.blocking(
                    "ACCESS_SYNC",
                    AccessSyncRequest.parser(),
                    _ -> Needs.cluster(Right.NODE),
                    (node, call) ->
                            node.accessChanges.sync(
                                    call.connection().admissions(), call.request()));

    private AccessOperations() {}
}
