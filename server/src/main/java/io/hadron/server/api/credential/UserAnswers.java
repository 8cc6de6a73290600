package io.hadron.server.api.credential;

import io.hadron.control.session.Identity;
import io.hadron.control.share.Team;
import io.hadron.core.cluster.AccessCommand;
import io.hadron.core.cluster.AccessView;
import io.hadron.core.model.PasswordHash;
import io.hadron.core.model.UserInfo;
import io.hadron.proto.wire.Revoked;
import io.hadron.proto.wire.UserCreateRequest;
import io.hadron.proto.wire.UserDeleteRequest;
import io.hadron.proto.wire.UserEntry;
import io.hadron.proto.wire.UserListRequest;
import io.hadron.proto.wire.UserListResponse;
import io.hadron.proto.wire.UserPasswordRequest;
import io.hadron.server.api.AccessChanges;
import io.hadron.server.api.AuthParts;
import io.hadron.server.api.Call;
import io.hadron.server.api.calls.RequestFailure;
import io.hadron.server.auth.Authentication.Accepted;
import io.hadron.server.auth.Authentication.Refused;
import io.hadron.server.auth.Authenticator;
import io.hadron.server.auth.Credentials;
import io.hadron.server.auth.HashQueue;
import io.hadron.server.auth.Proof;
import java.util.concurrent.CompletableFuture;

/** Creates, lists and deletes users, and changes their passwords. On virtual threads. */
record UserAnswers(AuthParts parts, AccessChanges changes) {
    UserEntry create(Call<UserCreateRequest, ?> call) throws RequestFailure, InterruptedException {
        UserCreateRequest request = call.request();
        String creator = call.caller().identity().id();
        PasswordHash password = hash(call, request.getPassword());
        AccessView access =
                changes.grant(() ->
                        new AccessCommand.CreateUser(
                                request.getRequestId(),
                                request.getName(),
                                password,
                                request.getRolesList(),
                                creator,
                                parts.clocks.wall().millis()));
        UserInfo user = access.user(request.getName());
        if (user == null) {
            throw AccessChanges.gone("the user");
        }
        return entry(user);
    }

    UserListResponse list(UserListRequest request) throws RequestFailure, InterruptedException {
        UserListResponse.Builder page = UserListResponse.newBuilder();
        int bytes = 0;
        for (UserInfo user : changes.fresh().usersAfter(request.getAfter())) {
            if (bytes >= TokenAnswers.PAGE_BYTES) {
                return page.setMore(true).build();
            }

            UserEntry entry = entry(user);
            bytes += entry.getSerializedSize();
            page.addUsers(entry);
        }
        return page.build();
    }

    Revoked changePassword(Call<UserPasswordRequest, ?> call)
            throws RequestFailure, InterruptedException {
        UserPasswordRequest request = call.request();
        Identity caller = call.caller().identity();
        boolean isUser = caller.kind() == Identity.Kind.USER;
        if (request.getName().isEmpty() && !isUser) {
            throw AccessChanges.invalid(
                    "the caller is no user, and has no password",
                    "Name the user, or start a session with hadron login --user NAME.");
        }
        String name = request.getName().isEmpty() ? caller.name() : request.getName();
        UserInfo user =
                isUser && name.equals(caller.name())
                        ? proveOldPassword(call, name)
                        : changes.fresh().user(name);
        PasswordHash password = hash(call, request.getPassword());
        return changes.revoke(
                call.admissions(),
                () ->
                        new AccessCommand.SetPassword(
                                request.getRequestId(),
                                name,
                                user == null ? 0 : user.id(),
                                user == null ? 0 : user.revision(),
                                password,
                                parts.clocks.wall().millis()));
    }

    /** A stolen session must not be enough to take over its user. */
    private UserInfo proveOldPassword(Call<UserPasswordRequest, ?> call, String name)
            throws RequestFailure {
        String old = call.request().getOldPassword();
        if (old.isEmpty()) {
            throw AccessChanges.invalid(
                    "a change of one's own password needs the old password",
                    "Give the old password too, or ask another administrator.");
        }
        return switch (parts.authenticator
                .check(Credentials.password(name, old), call.caller().host())
                .join()) {
            case Accepted accepted -> ((Proof.Password) accepted.proof()).user();
            case Refused refused -> throw new RequestFailure(refused.failure());
        };
    }

    Revoked delete(Call<UserDeleteRequest, ?> call) throws RequestFailure, InterruptedException {
        UserDeleteRequest request = call.request();
        UserInfo user = changes.fresh().user(request.getName());
        return changes.revoke(
                call.admissions(),
                () ->
                        new AccessCommand.DeleteUser(
                                request.getRequestId(),
                                request.getName(),
                                user == null ? 0 : user.id(),
                                parts.clocks.wall().millis()));
    }

    private PasswordHash hash(Call<?, ?> call, String password) throws RequestFailure {
        int length = password.codePointCount(0, password.length());
        if (length < Authenticator.MIN_PASSWORD || length > Authenticator.MAX_PASSWORD) {
            throw AccessChanges.invalid(
                    "a password must have 12 to 1,024 characters", "Choose another password.");
        }
        CompletableFuture<PasswordHash> hash =
                parts.hashes.hash(Team.of(call.caller().identity()), password);
        if (hash == null) {
            throw new RequestFailure(HashQueue.FULL);
        }
        return hash.join();
    }

    private static UserEntry entry(UserInfo user) {
        return UserEntry.newBuilder()
                .setName(user.name())
                .addAllRoles(user.roles())
                .setCreatedAtMs(user.createdMs())
                .setCreatedBy(user.createdBy())
                .build();
    }
}
