package io.hadron.server.api.credential;

import com.google.protobuf.ByteString;
import io.hadron.control.session.Caller;
import io.hadron.control.session.Reply;
import io.hadron.control.share.Team;
import io.hadron.core.model.RoleSpec;
import io.hadron.proto.AccessTokens;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.FailureCause;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.LoginRequest;
import io.hadron.server.api.Admission;
import io.hadron.server.api.Api;
import io.hadron.server.api.ApiConnection;
import io.hadron.server.api.AuthParts;
import io.hadron.server.api.Input;
import io.hadron.server.auth.Authentication;
import io.hadron.server.auth.Authentication.Accepted;
import io.hadron.server.auth.Authentication.Refused;
import io.hadron.server.auth.Credentials;
import io.hadron.server.auth.Expiry;
import io.hadron.server.auth.Refusals;
import io.hadron.server.gateway.GatewayAccess;
import io.hadron.server.gateway.Grant;
import io.hadron.server.gateway.HttpExchange;
import io.hadron.server.gateway.Refusal;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Judges the clients of the HTTP gateway by their own address, before they have a connection. */
public final class HttpAccess implements GatewayAccess {
    private static final String METHOD = "HTTP";

    private final Api api;
    private final AuthParts parts;

    public HttpAccess(Api api) {
        this.api = api;
        this.parts = AccessOperations.TABLE.handlersOf(api).sessions.parts();
    }

    @Override
    public Grant admit(HttpExchange request, String token) throws Refusal {
        Credentials given = Credentials.token(ByteString.copyFromUtf8(token));
        Accepted accepted =
                accepted(
                        api.admissions()
                                .visit(stranger(request), METHOD, given, !request.isTls())
                                .join());
        return new LiveGrant(accepted, new Expiry(parts.clocks, accepted.expiresMs()), parts);
    }

    @Override
    public String login(HttpExchange request, String user, String secret) throws Refusal {
        Caller stranger = stranger(request);
        Credentials given = new Credentials(user, ByteString.copyFromUtf8(secret), false);
        Accepted accepted = accepted(api.admissions().prove(stranger, METHOD, given).join());
        return switch (api.admissions()
                .enter(stranger.as(accepted.identity()), METHOD, accepted, _ -> {})) {
            case Admission.Admitted admitted -> startSession(admitted.connection());
            case Admission.Denied(Failure failure) -> throw refusal(failure);
        };
    }

    private static String startSession(ApiConnection connection) throws Refusal {
        try (connection) {
            String secret = AccessTokens.draw();
            LoginRequest login =
                    LoginRequest.newBuilder()
                            .setHash(ByteString.copyFrom(AccessTokens.hash(secret)))
                            .build();
            CompletableFuture<Optional<Failure>> done = new CompletableFuture<>();
            connection.call(
                    AccessOperations.LOGIN,
                    Input.of(login),
                    Reply.of(
                            _ -> done.complete(Optional.empty()),
                            failure -> done.complete(Optional.of(failure))));
            Optional<Failure> failure = done.join();
            if (failure.isPresent()) {
                throw refusal(failure.get());
            }
            return secret;
        }
    }

    @Override
    public List<RoleSpec> roles(List<String> names) {
        return names.stream()
                .map(parts.access.get()::role)
                .filter(Objects::nonNull)
                .map(role -> role.spec())
                .toList();
    }

    private static Caller stranger(HttpExchange request) {
        return new Caller(0, CLIENT_NAME, GatewayAccess.addressOf(request));
    }

    private static Accepted accepted(Authentication result) throws Refusal {
        return switch (result) {
            case Accepted accepted -> accepted;
            case Refused refused -> throw refusal(refused.failure());
        };
    }

    private static Refusal refusal(Failure failure) {
        ErrorCode code = Objects.requireNonNull(ErrorCode.of(failure.getCode()));
        return new Refusal(
                code,
                FailureCause.of(failure.getCause()),
                failure.getMessage(),
                failure.getAdvice());
    }

    private record LiveGrant(Accepted accepted, Expiry expiry, AuthParts parts) implements Grant {
        @Override
        public String caller() {
            return accepted.identity().id();
        }

        @Override
        public Team team() {
            return Team.of(accepted.identity());
        }

        @Override
        public boolean isAnonymous() {
            return accepted.equals(Accepted.ANONYMOUS);
        }

        @Override
        public @Nullable Refusal lapse() {
            Failure lapse =
                    expiry.hasCome()
                            ? Refusals.expired(accepted.expiresMs())
                            : accepted.proof().lapse(parts.access.get());
            return lapse == null ? null : refusal(lapse);
        }
    }
}
