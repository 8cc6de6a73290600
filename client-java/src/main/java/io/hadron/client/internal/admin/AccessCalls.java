package io.hadron.client.internal.admin;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.hadron.client.Fault;
import io.hadron.client.HadronException;
import io.hadron.client.admin.AccessAdmin;
import io.hadron.client.admin.AccessToken;
import io.hadron.client.admin.CallerDescription;
import io.hadron.client.admin.LoginSession;
import io.hadron.client.admin.NewToken;
import io.hadron.client.admin.Revocation;
import io.hadron.client.admin.UserAccount;
import io.hadron.client.internal.cluster.Lane;
import io.hadron.proto.AccessTokens;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.Scram;
import io.hadron.proto.frame.Method;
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
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Administers tokens, users and sessions. */
final class AccessCalls implements AccessAdmin {
    private final Lane lane;

    AccessCalls(Lane lane) {
        this.lane = lane;
    }

    @Override
    public CallerDescription whoAmI() {
        return caller(
                call(
                        lane,
                        Method.WHO_AM_I,
                        WhoAmIRequest.getDefaultInstance(),
                        CallerInfo.parser()));
    }

    @Override
    public NewToken createToken(String name, List<String> roles, @Nullable Duration lifetime) {
        long lifetimeMs = lifetime == null ? 0 : TimeUnit.MILLISECONDS.convert(lifetime);
        if (lifetime != null && lifetimeMs < 1) {
            throw new IllegalArgumentException("lifetime must be at least 1 ms, not " + lifetime);
        }
        String secret = AccessTokens.draw();
        TokenCreateRequest request =
                TokenCreateRequest.newBuilder()
                        .setName(name)
                        .addAllRoles(roles)
                        .setHash(hash(secret))
                        .setScramVerifier(ByteString.copyFrom(Scram.verifier(name, secret)))
                        .setLifetimeMs(lifetimeMs)
                        .build();
        try {
            return new NewToken(
                    token(call(lane, Method.TOKEN_CREATE, request, TokenEntry.parser())), secret);
        } catch (HadronException e) {
            if (e.outcome() == HadronException.Outcome.DEFINITE) {
                throw e;
            }
            throw HadronException.of(
                    e.fault()
                            .withAdvice(
                                    "If hadron token list shows the token, revoke it: its secret is lost. Then create it again."),
                    e);
        }
    }

    @Override
    public List<AccessToken> tokens() {
        List<AccessToken> all = new ArrayList<>();
        TokenListRequest.Builder request = TokenListRequest.newBuilder();
        TokenListResponse page;
        do {
            page = call(lane, Method.TOKEN_LIST, request.build(), TokenListResponse.parser());
            for (TokenEntry entry : page.getTokensList()) {
                all.add(token(entry));
                request.setAfter(entry.getName());
            }
        } while (page.getMore());
        return List.copyOf(all);
    }

    @Override
    public Revocation revokeToken(String name) {
        return revoke(
                Method.TOKEN_REVOKE,
                TokenRevokeRequest.newBuilder().setRequestId(requestId()).setName(name).build());
    }

    @Override
    public UserAccount createUser(String name, String password, List<String> roles) {
        UserCreateRequest request =
                UserCreateRequest.newBuilder()
                        .setRequestId(requestId())
                        .setName(name)
                        .setPassword(password)
                        .addAllRoles(roles)
                        .build();
        return user(call(lane, Method.USER_CREATE, request, UserEntry.parser()));
    }

    @Override
    public List<UserAccount> users() {
        List<UserAccount> all = new ArrayList<>();
        UserListRequest.Builder request = UserListRequest.newBuilder();
        UserListResponse page;
        do {
            page = call(lane, Method.USER_LIST, request.build(), UserListResponse.parser());
            for (UserEntry entry : page.getUsersList()) {
                all.add(user(entry));
                request.setAfter(entry.getName());
            }
        } while (page.getMore());
        return List.copyOf(all);
    }

    @Override
    public Revocation setPassword(String user, String password) {
        return revoke(
                Method.USER_PASSWORD,
                UserPasswordRequest.newBuilder()
                        .setRequestId(requestId())
                        .setName(named(user))
                        .setPassword(password)
                        .build());
    }

    @Override
    public Revocation changePassword(String oldPassword, String newPassword) {
        return revoke(
                Method.USER_PASSWORD,
                UserPasswordRequest.newBuilder()
                        .setRequestId(requestId())
                        .setOldPassword(oldPassword)
                        .setPassword(newPassword)
                        .build());
    }

    @Override
    public Revocation deleteUser(String name) {
        return revoke(
                Method.USER_DELETE,
                UserDeleteRequest.newBuilder().setRequestId(requestId()).setName(name).build());
    }

    @Override
    public LoginSession login() {
        return startSession(lane);
    }

    @Override
    public LoginSession login(String user, String password) {
        Lane own = lane.withPassword(named(user), password);
        try {
            new BlockingCalls(own).await(own::connect);
            return startSession(own);
        } finally {
            own.loop().execute(own::close);
        }
    }

    @Override
    public Revocation logout() {
        return revoke(Method.LOGOUT, LogoutRequest.getDefaultInstance());
    }

    private static LoginSession startSession(Lane on) {
        String secret = AccessTokens.draw();
        LoginRequest request = LoginRequest.newBuilder().setHash(hash(secret)).build();
        return new LoginSession(
                caller(call(on, Method.LOGIN, request, CallerInfo.parser())), secret);
    }

    private Revocation revoke(Method method, MessageLite request) {
        Revoked answer = call(lane, method, request, Revoked.parser());
        return new Revocation(
                answer.getSilentNodesList(), Duration.ofMillis(answer.getMaxStaleMs()));
    }

    private static <M extends MessageLite> M call(
            Lane on, Method method, MessageLite request, Parser<M> parser) {
        try {
            return new BlockingCalls(on).call(method, request, parser);
        } catch (HadronException e) {
            if (e.code() != ErrorCode.UNKNOWN_METHOD) {
                throw e;
            }
            throw HadronException.of(
                    Fault.of(
                                    ErrorCode.NOT_AVAILABLE_YET,
                                    e.outcome(),
                                    "the node's version has no tokens and users")
                            .withAdvice("Upgrade all nodes, then run: hadron cluster upgrade"),
                    e);
        }
    }

    /** An empty name has another meaning on the wire. */
    private static String named(String user) {
        if (user.isEmpty()) {
            throw new IllegalArgumentException("the name of the user is empty");
        }
        return user;
    }

    private static String requestId() {
        return UUID.randomUUID().toString();
    }

    private static ByteString hash(String secret) {
        return ByteString.copyFrom(AccessTokens.hash(secret));
    }

    private static CallerDescription caller(CallerInfo info) {
        return new CallerDescription(
                info.getCaller(),
                info.getRolesList(),
                info.getDocumentsList(),
                time(info.getExpiresAtMs()),
                info.getSession(),
                info.getMode());
    }

    private static AccessToken token(TokenEntry entry) {
        return new AccessToken(
                entry.getName(),
                entry.getRolesList(),
                Instant.ofEpochMilli(entry.getCreatedAtMs()),
                entry.getCreatedBy(),
                time(entry.getExpiresAtMs()),
                time(entry.getLastUsedAtMs()));
    }

    private static UserAccount user(UserEntry entry) {
        return new UserAccount(
                entry.getName(),
                entry.getRolesList(),
                Instant.ofEpochMilli(entry.getCreatedAtMs()),
                entry.getCreatedBy());
    }

    private static @Nullable Instant time(long ms) {
        return ms == 0 ? null : Instant.ofEpochMilli(ms);
    }
}
