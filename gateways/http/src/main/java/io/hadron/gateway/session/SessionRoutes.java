package io.hadron.gateway.session;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.client.HadronException;
import io.hadron.client.admin.CallerDescription;
import io.hadron.client.admin.Revocation;
import io.hadron.core.model.SecurityMode;
import io.hadron.gateway.caller.Caller;
import io.hadron.gateway.caller.Callers;
import io.hadron.gateway.caller.Cookie;
import io.hadron.gateway.caller.Refusals;
import io.hadron.gateway.route.HttpAnswer;
import io.hadron.gateway.route.Request;
import io.hadron.gateway.route.Route;
import io.hadron.operations.Json;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.Report;
import io.hadron.operations.access.AccessOperations;
import io.hadron.operations.access.CallerDetails;
import io.hadron.operations.access.RevocationResult;
import io.hadron.server.config.HostPort;
import io.hadron.server.config.ListenConfig;
import io.hadron.server.gateway.GatewayAccess;
import io.hadron.server.gateway.GatewayHost;
import io.hadron.server.gateway.HttpExchange;
import io.hadron.server.gateway.Refusal;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Describes the caller, and starts and ends sessions. */
public final class SessionRoutes {
    private static final int MAX_BODY_BYTES = 32 << 10;
    private static final String FORMS =
            "{\"user\":\"ann\",\"password\":\"...\"} or {\"token\":\"...\"}";

    private final GatewayHost host;
    private final Callers callers;
    private final GatewayAccess access;
    private final Cookie session;
    private final LoginLimit logins = new LoginLimit();
    private final ProviderLogin providers;

    public SessionRoutes(GatewayHost host, Callers callers) {
        this.host = host;
        this.callers = callers;
        this.access = host.access();
        this.session = Cookie.session(host);
        this.providers = new ProviderLogin(host);
    }

    public List<Route> routes() {
        return List.of(
                Route.get("/session", "Show the caller, its rights, and the ways to sign in.")
                        .command("whoami")
                        .anonymous()
                        .answers(SessionState.class, this::show),
                Route.post("/session", "Start a session, and set its cookie.")
                        .command("login")
                        .body(LoginBody.class, FORMS)
                        .maxBody(MAX_BODY_BYTES)
                        .anonymous()
                        .answers(SessionState.SignedIn.class, this::login),
                Route.delete("/session", "End the session on all nodes.")
                        .command("logout")
                        .anonymous()
                        .answers(RevocationResult.class, this::logout),
                providers.start(),
                providers.callback());
    }

    private HttpAnswer<SessionState> show(Request request) {
        Caller caller = signedIn(request);

        HttpExchange exchange = request.exchange();
        HttpAnswer<SessionState> answer =
                providers.withLastFailure(
                        exchange,
                        caller,
                        error -> caller == null ? signedOut(error) : describe(caller, error));
        // With the cookie of an ended session, each poll of a forgotten tab would be a failed
        // login.
        return caller == null && !session.valueIn(exchange).isEmpty()
                ? answer.header("Set-Cookie", session.clear(exchange))
                : answer;
    }

    /** Returns null for a browser that must sign in. A wrong bearer token stays an error. */
    private @Nullable Caller signedIn(Request request) {
        boolean hasBearer = Callers.bearerOf(request.exchange()) != null;
        if (!hasBearer
                && session.valueIn(request.exchange()).isEmpty()
                && host.config().security().mode() == SecurityMode.REQUIRED) {
            return null; // a visit of the login page is no failed login
        }
        try {
            return request.caller();
        } catch (HadronException.Unauthorized refused) {
            if (hasBearer) {
                throw refused;
            }
            return null;
        }
    }

    private SessionState signedOut(SessionState.@Nullable LoginError error) {
        return new SessionState.SignedOut(
                null, host.config().security().mode().word(), providers.names(), error);
    }

    private SessionState.SignedIn describe(Caller caller, SessionState.@Nullable LoginError error) {
        CallerDescription self = caller.client().admin().access().whoAmI();
        return new SessionState.SignedIn(
                CallerDetails.of(self),
                SessionRights.of(access.roles(self.roles())),
                host.clusterId(),
                host.node(),
                brokerUrl(),
                host.version(),
                providers.names(),
                error);
    }

    private String brokerUrl() {
        ListenConfig listen = host.config().listen();
        return (listen.tls().isSet() ? "hadron+tls://" : "hadron://")
                + HostPort.inAddress(listen.hostForClients())
                + ":"
                + listen.portForClients(host.port());
    }

    private HttpAnswer<SessionState.SignedIn> login(Request request) {
        HttpExchange exchange = request.exchange();
        try (var _ = logins.enter(exchange.client().getAddress())) {
            String secret = startSession(exchange, request.json());
            try (Caller caller = callers.authenticate(exchange, secret)) {
                return HttpAnswer.json(describe(caller, null))
                        .header("Set-Cookie", session.set(exchange, secret));
            }
        } catch (Refusal refusal) {
            throw Refusals.of(refusal);
        }
    }

    private String startSession(HttpExchange exchange, JsonNode body) throws Refusal {
        LoginBody login = Json.read(body, LoginBody.class);
        String user = Objects.requireNonNullElse(login.user(), "").strip();
        String password = Objects.requireNonNullElse(login.password(), "");
        String token = Objects.requireNonNullElse(login.token(), "").replace("\ufeff", "").strip();
        if (body.size() == 2 && !user.isEmpty() && !password.isEmpty()) {
            return access.login(exchange, user, password);
        }
        if (body.size() == 1 && !token.isEmpty()) {
            return access.login(exchange, "", token);
        }
        throw OperationFailure.usage(
                "a login needs either a user and a password, or a token", "Send " + FORMS);
    }

    /** Succeeds without a session too, so that a browser can drop an old cookie. */
    private HttpAnswer<RevocationResult> logout(Request request) {
        Caller caller = signedIn(request);
        Report<RevocationResult> ended =
                caller == null || caller.isAnonymous()
                        ? AccessOperations.report(
                                "anonymous", new Revocation(List.of(), Duration.ZERO))
                        : AccessOperations.report(
                                caller.id(), caller.client().admin().access().logout());
        return HttpAnswer.report(ended).header("Set-Cookie", session.clear(request.exchange()));
    }
}
