package io.hadron.gateway.session;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.client.HadronException;
import io.hadron.client.admin.CallerDescription;
import io.hadron.client.admin.Revocation;
import io.hadron.core.model.SecurityMode;
import io.hadron.gateway.caller.Caller;
import io.hadron.gateway.caller.Callers;
import io.hadron.gateway.caller.Cookie;
import io.hadron.gateway.caller.Refusals;
import io.hadron.gateway.route.Answer;
import io.hadron.gateway.route.Request;
import io.hadron.gateway.route.Route;
import io.hadron.operations.Json;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.access.AccessJson;
import io.hadron.operations.access.AccessOperations;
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
                        .handle(this::show),
                Route.post("/session", "Start a session, and set its cookie.")
                        .command("login")
                        .body("application/json", FORMS)
                        .maxBody(MAX_BODY_BYTES)
                        .anonymous()
                        .handle(this::login),
                Route.delete("/session", "End the session on all nodes.")
                        .command("logout")
                        .anonymous()
                        .handle(this::logout),
                providers.start(),
                providers.callback());
    }

    private Answer show(Request request) {
        Caller caller = signedIn(request);
        ObjectNode json =
                caller == null
                        ? withIssuers(
                                Json.object()
                                        .putNull("caller")
                                        .put("mode", host.config().security().mode().word()))
                        : describe(caller);
        HttpExchange exchange = request.exchange();
        Answer answer = providers.withLastFailure(exchange, caller, json);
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

    private ObjectNode describe(Caller caller) {
        CallerDescription self = caller.client().admin().access().whoAmI();
        ObjectNode json = AccessJson.of(self);
        json.set("rights", RightsJson.of(access.roles(self.roles())));
        return withIssuers(
                json.put("cluster", host.clusterId())
                        .put("node", host.node())
                        .put("url", brokerUrl())
                        .put("version", host.version()));
    }

    private String brokerUrl() {
        ListenConfig listen = host.config().listen();
        return (listen.tls().isSet() ? "hadron+tls://" : "hadron://")
                + HostPort.inAddress(listen.hostForClients())
                + ":"
                + listen.portForClients(host.port());
    }

    private ObjectNode withIssuers(ObjectNode json) {
        providers.names().forEach(json.putArray("issuers")::add);
        return json;
    }

    private Answer login(Request request) {
        HttpExchange exchange = request.exchange();
        try (var _ = logins.enter(exchange.client().getAddress())) {
            String secret = startSession(exchange, request.json());
            try (Caller caller = callers.authenticate(exchange, secret)) {
                return Answer.json(describe(caller))
                        .header("Set-Cookie", session.set(exchange, secret));
            }
        } catch (Refusal refusal) {
            throw Refusals.of(refusal);
        }
    }

    private String startSession(HttpExchange exchange, JsonNode body) throws Refusal {
        String user = text(body, "user").strip();
        String password = text(body, "password");
        String token = text(body, "token").replace("\ufeff", "").strip();
        if (body.size() == 2 && !user.isEmpty() && !password.isEmpty()) {
            return access.login(exchange, user, password);
        }
        if (body.size() == 1 && !token.isEmpty()) {
            return access.login(exchange, "", token);
        }
        throw OperationFailure.usage(
                "a login needs either a user and a password, or a token", "Send " + FORMS);
    }

    private static String text(JsonNode body, String field) {
        return Objects.requireNonNullElse(body.path(field).textValue(), "");
    }

    /** Succeeds without a session too, so that a browser can drop an old cookie. */
    private Answer logout(Request request) {
        Caller caller = signedIn(request);
        var ended =
                caller == null || caller.isAnonymous()
                        ? AccessOperations.report(
                                "anonymous", new Revocation(List.of(), Duration.ZERO))
                        : AccessOperations.report(
                                caller.id(), caller.client().admin().access().logout());
        return Answer.report(ended).header("Set-Cookie", session.clear(request.exchange()));
    }
}
