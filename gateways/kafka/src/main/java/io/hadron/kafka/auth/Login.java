package io.hadron.kafka.auth;

import com.google.protobuf.ByteString;
import io.hadron.control.session.Caller;
import io.hadron.control.session.Failures;
import io.hadron.control.session.Reply;
import io.hadron.core.model.SecurityMode;
import io.hadron.kafka.api.Exchange;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.FailureCause;
import io.hadron.proto.Scram;
import io.hadron.proto.wire.AuthenticateRequest;
import io.hadron.proto.wire.CallerInfo;
import io.hadron.proto.wire.Failure;
import io.hadron.server.api.Admission;
import io.hadron.server.api.Admissions;
import io.hadron.server.api.ApiConnection;
import io.hadron.server.api.Input;
import io.hadron.server.api.credential.AccessOperations;
import io.hadron.server.auth.Authentication;
import io.hadron.server.auth.Credentials;
import io.hadron.server.auth.Refusals;
import io.hadron.server.auth.ScramClaim;
import io.hadron.server.kafka.KafkaHost;
import io.hadron.server.network.ClientSocket;
import io.hadron.server.network.Text;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.SaslAuthenticateRequest;
import org.apache.kafka.common.requests.SaslAuthenticateResponse;
import org.apache.kafka.common.requests.SaslHandshakeRequest;
import org.apache.kafka.common.requests.SaslHandshakeResponse;
import org.jspecify.annotations.Nullable;

/**
 * Leads one connection to the door: with SASL, with a client certificate, or without credentials
 * where the security mode allows that. A later handshake renews the token. One event loop, except
 * {@link #door} and {@link #name}.
 */
public final class Login {
    /** The step's name in the audit trail. */
    private static final String METHOD = "KAFKA_LOGIN";

    private static final String CHALLENGE = "{\"status\":\"invalid_token\"}";

    private enum Stage {
        NEW,
        AWAITS_TOKEN,
        /** After SaslHandshake v0, the token comes without a header. */
        AWAITS_BARE_TOKEN,
        CHECKING,
        /** OAUTHBEARER has failed, and the client must acknowledge that (RFC 7628, 3.2.2). */
        CHALLENGED,
        COMPLETE,
        CLOSED
    }

    private final Admissions admissions;
    private final boolean required;
    private final ClientSocket socket;
    private final Link link;
    private Stage stage = Stage.NEW;
    private @Nullable Mechanism mechanism;
    private @Nullable ScramExchange scram;
    private boolean bare;
    private String rejection = "";
    private volatile String name = "";
    private volatile @Nullable ApiConnection door;

    public Login(KafkaHost host, ClientSocket socket, Link link) {
        this.admissions = host.api().admissions();
        this.required = host.config().security().mode() == SecurityMode.REQUIRED;
        this.socket = socket;
        this.link = link;
    }

    /** Whether a stranger may send the request. */
    public static boolean precedes(ApiKeys key) {
        return key == ApiKeys.API_VERSIONS
                || key == ApiKeys.SASL_HANDSHAKE
                || key == ApiKeys.SASL_AUTHENTICATE;
    }

    public ApiConnection door() {
        return Objects.requireNonNull(door, "the client has not logged in");
    }

    /** The first client id of the connection, escaped for logs. */
    public String name() {
        return name;
    }

    public void noteName(String clientId) {
        if (name.isEmpty() && !clientId.isEmpty()) {
            name = Text.escape(clientId, 100);
        }
    }

    public boolean expectsBareToken() {
        return stage == Stage.AWAITS_BARE_TOKEN;
    }

    public boolean isOwed() {
        return required && door == null;
    }

    /**
     * Called before each request that needs the door. Tries to admit a client that has skipped
     * SASL. After false, the link is woken or closed.
     */
    public boolean isComplete() {
        if (stage == Stage.NEW) {
            admit(
                    Credentials.token(ByteString.EMPTY).showing(socket.certificates()),
                    _ -> link.wake(),
                    this::refuseWithoutSasl);
        } else if (stage == Stage.AWAITS_TOKEN) {
            link.closeAfterAnswers("the client sent another request in place of SaslAuthenticate");
        } else if (stage == Stage.CHALLENGED) {
            link.closeAfterAnswers(rejection);
        }
        return stage == Stage.COMPLETE;
    }

    private void refuseWithoutSasl(Failure failure) {
        if (isFinal(failure)) {
            socket.refuseCertificate(failure.getMessage());
        }
        link.closeAfterAnswers(
                isFinal(failure) && failure.getCause().equals(FailureCause.NO_TOKEN.name())
                        ? "this cluster requires a token: use SASL with PLAIN, SCRAM or OAUTHBEARER"
                        : failure.getMessage());
    }

    public void handshake(Exchange<SaslHandshakeRequest> exchange) {
        String asked = exchange.request().data().mechanism();
        boolean renews =
                stage == Stage.COMPLETE
                        && mechanism != null
                        && scram == null
                        && mechanism.saslName().equals(asked)
                        && exchange.version() > 0;
        var answer = new SaslHandshakeResponseData().setMechanisms(Mechanism.NAMES);
        if (stage != Stage.NEW && !renews) {
            outOfTurn(exchange);
        } else if (Mechanism.NAMES.contains(asked)) {
            mechanism = Mechanism.named(asked);
            bare = exchange.version() == 0;
            stage = bare ? Stage.AWAITS_BARE_TOKEN : Stage.AWAITS_TOKEN;
            exchange.answer(new SaslHandshakeResponse(answer));
        } else {
            exchange.answer(
                    new SaslHandshakeResponse(
                            answer.setErrorCode(Errors.UNSUPPORTED_SASL_MECHANISM.code())));
            link.closeAfterAnswers(
                    "the SASL mechanisms are "
                            + String.join(", ", Mechanism.NAMES)
                            + ", not "
                            + asked);
        }
    }

    private void outOfTurn(Exchange<?> exchange) {
        exchange.fail(Errors.ILLEGAL_SASL_STATE);
        if (stage != Stage.COMPLETE) {
            link.closeAfterAnswers(exchange.header().apiKey().name + " came out of turn");
        }
    }

    public void authenticate(Exchange<SaslAuthenticateRequest> exchange) {
        if (stage == Stage.CHALLENGED) {
            reject(exchange, rejection);
            return;
        }
        if (mechanism == null || (stage != Stage.AWAITS_TOKEN && !expectsBareToken())) {
            outOfTurn(exchange);
            return;
        }
        byte[] message = exchange.request().data().authBytes();
        Scram algorithm = mechanism.scram();
        if (algorithm != null) {
            continueScram(exchange, algorithm, message);
            return;
        }
        String token = mechanism.tokenIn(message);
        String actsAs = mechanism.actsAs(message);
        if (token == null) {
            malformed(exchange);
        } else if (door == null) {
            admit(
                    new Credentials("", ByteString.copyFromUtf8(token), false, actsAs),
                    ms -> confirm(exchange, ms),
                    failure -> refuse(exchange, failure));
        } else if (required && !actsAs.isEmpty() && !caller().identity().answersTo(actsAs)) {
            turnAway(exchange, Refusals.OTHER_NAME);
        } else {
            renew(exchange, ByteString.copyFromUtf8(token));
        }
    }

    private void continueScram(Exchange<?> exchange, Scram algorithm, byte[] message) {
        if (scram == null) {
            scram = ScramExchange.begin(algorithm, message);
            if (scram == null) {
                malformed(exchange);
            } else {
                send(exchange, scram.challenge());
            }
            return;
        }
        ScramClaim claim = scram.claimIn(message);
        if (claim == null) {
            malformed(exchange);
        } else {
            admit(
                    Credentials.scram(claim, scram.actsAs()),
                    _ -> confirmScram(exchange, claim),
                    failure -> refuse(exchange, failure));
        }
    }

    /** Names no lifetime, since a renewal could only prove the same token again. */
    private void confirmScram(Exchange<?> exchange, ScramClaim claim) {
        byte[] signature = admissions.sign(claim);
        if (signature == null) {
            reject(exchange, "the token was revoked");
        } else {
            send(exchange, ScramExchange.confirmation(signature));
        }
    }

    private static void send(Exchange<?> exchange, String message) {
        exchange.answer(
                new SaslAuthenticateResponse(
                        new SaslAuthenticateResponseData()
                                .setAuthBytes(message.getBytes(StandardCharsets.UTF_8))));
    }

    private void malformed(Exchange<?> exchange) {
        String used = Objects.requireNonNull(mechanism).saslName();
        turnAway(
                exchange,
                Failures.of(
                        ErrorCode.UNAUTHORIZED, "the message of SASL " + used + " is malformed"));
    }

    private Caller caller() {
        return door != null
                ? door().caller()
                : new Caller(socket.id(), name.isEmpty() ? "kafka" : name, socket.address())
                        .via(socket.listener());
    }

    /** Audits and rejects a message whose token is not checked. */
    private void turnAway(Exchange<?> exchange, Failure failure) {
        admissions.noteRefusal(caller(), METHOD, new Authentication.Refused(failure));
        reject(exchange, failure.getMessage());
    }

    private void admit(Credentials credentials, LongConsumer admitted, Consumer<Failure> denied) {
        stage = Stage.CHECKING;

        var _ =
                admissions
                        .admit(caller(), METHOD, credentials, this::disconnect)
                        .exceptionally(defect ->
                                new Admission.Denied(
                                        Failures.of(
                                                ErrorCode.INTERNAL,
                                                "the login met a defect: " + defect)))
                        .thenAccept(admission ->
                                link.onLoop(() -> {
                                    switch (admission) {
                                        case Admission.Admitted(
                                                        ApiConnection connection,
                                                        long expiresInMs) -> {
                                            String full =
                                                    stage == Stage.CLOSED
                                                            ? null
                                                            : socket.join(connection.team());
                                            if (full == null) {
                                                enter(connection);
                                                admitted.accept(expiresInMs);
                                            } else {
                                                connection.close();
                                                denied.accept(
                                                        Failures.of(ErrorCode.OVERLOADED, full));
                                            }
                                        }
                                        case Admission.Denied(Failure failure) ->
                                                denied.accept(failure);
                                    }
                                }));
    }

    private void enter(ApiConnection connection) {
        if (stage == Stage.CLOSED) {
            connection.close();
            return;
        }
        if (door == null && socket.isPlain()) {
            admissions.notePlain(connection.caller(), METHOD);
        }
        door = connection;
        stage = Stage.COMPLETE;
    }

    private void renew(Exchange<?> exchange, ByteString token) {
        stage = Stage.CHECKING;
        Reply<CallerInfo> reply =
                Reply.of(
                        caller ->
                                link.onLoop(() -> {
                                    enter(door());
                                    confirm(exchange, caller.getExpiresInMs());
                                }),
                        failure -> link.onLoop(() -> refuse(exchange, failure)));
        door().call(
                        AccessOperations.AUTHENTICATE,
                        Input.of(AuthenticateRequest.newBuilder().setToken(token).build()),
                        reply);
    }

    private static void confirm(Exchange<?> exchange, long expiresInMs) {
        // Clients convert the time to 32 bits or to nanoseconds.
        long lifetimeMs = Math.min(expiresInMs, Integer.MAX_VALUE);
        exchange.answer(
                new SaslAuthenticateResponse(
                        new SaslAuthenticateResponseData().setSessionLifetimeMs(lifetimeMs)));
    }

    /** Clients give up after an error of SASL, but connect again after a close. */
    private void refuse(Exchange<?> exchange, Failure failure) {
        if (!isFinal(failure)) {
            exchange.closeConnection(failure.getMessage());
            return;
        }
        rejection =
                failure.getMessage()
                        + ". "
                        + (mechanism == Mechanism.PLAIN
                                ? "The password must be a token: hadron token create makes one."
                                : failure.getAdvice());
        if (mechanism == Mechanism.OAUTHBEARER && !bare && stage != Stage.CLOSED) {
            stage = Stage.CHALLENGED;
            send(exchange, CHALLENGE);
        } else {
            reject(exchange, rejection);
        }
    }

    /** After a failed renewal, the weaker modes may still admit a new connection. */
    private boolean isFinal(Failure failure) {
        return (required || scram != null || door == null)
                && failure.getCode() == ErrorCode.UNAUTHORIZED.number();
    }

    private void reject(Exchange<?> exchange, String cause) {
        if (bare) {
            exchange.answerNothing();
        } else {
            exchange.fail(
                    Errors.SASL_AUTHENTICATION_FAILED.exception("Authentication failed: " + cause));
        }
        link.closeAfterAnswers(cause);
    }

    private void disconnect(Failure reason) {
        link.onLoop(() -> link.abort(reason.getMessage()));
    }

    public void close() {
        stage = Stage.CLOSED;
        ApiConnection open = door;
        if (open != null) {
            open.close();
        }
    }
}
