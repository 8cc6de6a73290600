package io.hadron.server.api.credential;

import io.hadron.control.session.Caller;
import io.hadron.control.session.Failures;
import io.hadron.control.session.Identity;
import io.hadron.core.cluster.AccessCommand;
import io.hadron.core.model.PublicIssuers;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.model.SessionOwner;
import io.hadron.core.model.TokenHash;
import io.hadron.core.model.TokenInfo;
import io.hadron.core.model.UserInfo;
import io.hadron.ddl.DdlRenderer;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.AuthenticateRequest;
import io.hadron.proto.wire.CallerInfo;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.LoginRequest;
import io.hadron.proto.wire.Revoked;
import io.hadron.server.api.AccessChanges;
import io.hadron.server.api.Admissions;
import io.hadron.server.api.AuthParts;
import io.hadron.server.api.Call;
import io.hadron.server.api.calls.RequestFailure;
import io.hadron.server.auth.Authentication.Accepted;
import io.hadron.server.auth.Authentication.Refused;
import io.hadron.server.auth.Credentials;
import io.hadron.server.auth.Proof;
import io.hadron.server.auth.Refusals;
import java.time.Duration;

/** Answers the requests about the caller itself: renewal, login and logout. On virtual threads. */
record SessionAnswers(AuthParts parts, AccessChanges changes) {
    private static final long SESSION_MS = Duration.ofHours(12).toMillis();
    private static final Failure OTHER_CALLER =
            Refusals.unauthorized(
                    "the new token belongs to another caller than this connection",
                    "Open a new connection for that token.");

    CallerInfo renew(Call<AuthenticateRequest, ?> call) throws RequestFailure {
        Admissions admissions = call.admissions();
        Caller caller = call.caller();
        Credentials given = Credentials.token(call.request().getToken());
        return switch (admissions.prove(caller, "AUTHENTICATE", given).join()) {
            case Accepted next when mayBecome(caller.identity(), next.identity()) -> {
                admissions.renew(call.connection(), next);
                yield describe(next).build();
            }
            case Accepted _ -> {
                admissions.noteRefusal(caller, "AUTHENTICATE", new Refused(OTHER_CALLER));
                throw new RequestFailure(OTHER_CALLER);
            }
            case Refused refusal -> throw new RequestFailure(refusal.failure());
        };
    }

    /** Outside the mode {@code required}, an anonymous caller may present a token later. */
    private static boolean mayBecome(Identity now, Identity next) {
        return now.kind() == Identity.Kind.ANONYMOUS || now.id().equals(next.id());
    }

    CallerInfo whoAmI(Call<?, ?> call) {
        return withDocuments(call.credentials());
    }

    private CallerInfo withDocuments(Accepted accepted) {
        CallerInfo.Builder info = describe(accepted);
        for (String name : accepted.identity().roles()) {
            SchemaObject role = parts.access.get().role(name);
            if (role != null) {
                info.addDocuments(DdlRenderer.yaml(role));
            }
        }
        return info.build();
    }

    CallerInfo login(Call<LoginRequest, ?> call) throws RequestFailure, InterruptedException {
        Accepted caller = call.credentials();
        SessionOwner owner = ownerOf(caller.proof());
        TokenHash hash =
                AccessChanges.valid(() -> TokenHash.of(call.request().getHash().toByteArray()));
        long now = parts.clocks.wall().millis();
        // A signed token lasts minutes, and its Issuer has agreed to longer sessions.
        long expiresMs =
                caller.proof() instanceof Proof.Token && caller.expiresMs() != 0
                        ? Math.min(caller.expiresMs(), now + SESSION_MS)
                        : now + SESSION_MS;
        changes.grant(() ->
                new AccessCommand.StartSession(
                        hash, owner, caller.identity().roles(), expiresMs, now));
        return switch (parts.authenticator.lookUp(hash)) {
            case Accepted session -> withDocuments(session);
            case Refused refused -> throw new RequestFailure(refused.failure());
        };
    }

    private static SessionOwner ownerOf(Proof proof) throws RequestFailure {
        return switch (proof) {
            case Proof.Password(UserInfo user) -> SessionOwner.of(user);
            case Proof.Token(TokenInfo token) -> SessionOwner.of(token);
            case Proof.Signed signed when PublicIssuers.admitsAnybody(signed.issuer().spec()) ->
                    throw new RequestFailure(Refusals.OPEN_ISSUER);
            case Proof.Signed signed when signed.issuer().spec().login() ->
                    SessionOwner.of(signed.issuer(), signed.subject());
            case Proof.Signed _ ->
                    throw forbidden(
                            "tokens of this issuer may not start sessions",
                            "Use the token itself, or ask an administrator to set login: true in the Issuer.");
            case Proof.Certificate _ ->
                    throw forbidden(
                            "a certificate cannot start a session",
                            "Use the certificate itself, or log in with a password or a token.");
            case Proof.Session _ ->
                    throw forbidden(
                            "a session cannot start another session",
                            "Log in with a password or a token.");
            case Proof.None _ ->
                    throw new RequestFailure(
                            Refusals.unauthorized(
                                    "a session needs a password or a valid token",
                                    "Run hadron login --user NAME."));
        };
    }

    Revoked logout(Call<?, ?> call) throws RequestFailure, InterruptedException {
        if (!(call.credentials().proof() instanceof Proof.Session(TokenHash hash))) {
            throw AccessChanges.invalid(
                    "the caller has no session", "To end a token, run hadron token revoke NAME.");
        }
        return changes.revoke(call.admissions(), () -> new AccessCommand.EndSession(hash));
    }

    private CallerInfo.Builder describe(Accepted accepted) {
        return CallerInfo.newBuilder()
                .setCaller(accepted.identity().id())
                .addAllRoles(accepted.identity().roles())
                .setExpiresAtMs(accepted.expiresMs())
                .setExpiresInMs(accepted.expiresInMs(parts.clocks.wall().millis()))
                .setMode(parts.config.mode().word())
                .setSession(accepted.proof() instanceof Proof.Session);
    }

    private static RequestFailure forbidden(String message, String advice) {
        return new RequestFailure(
                Failures.builder(ErrorCode.FORBIDDEN, message).setAdvice(advice).build());
    }
}
