package io.hadron.gateway.session;

import io.hadron.client.HadronException;
import io.hadron.gateway.caller.Caller;
import io.hadron.gateway.caller.Cookie;
import io.hadron.gateway.route.HttpAnswer;
import io.hadron.gateway.route.Param;
import io.hadron.gateway.route.Request;
import io.hadron.gateway.route.Route;
import io.hadron.proto.ErrorCode;
import io.hadron.server.gateway.GatewayAccess;
import io.hadron.server.gateway.GatewayHost;
import io.hadron.server.gateway.HttpExchange;
import io.hadron.server.gateway.IssuerLogins;
import io.hadron.server.gateway.IssuerLogins.Attempt;
import io.hadron.server.gateway.Refusal;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Leads a browser to a provider of OpenID Connect and back. Failures also end at the console, which
 * gets their text from a cookie: in the address, any site could write it.
 */
final class ProviderLogin {
    private static final String CALLBACK = "/session/callback";
    private static final int RANDOM_BYTES = 32;

    /** Keeps the cookie below the 4 KiB of browsers. */
    private static final Pattern PAGE = Pattern.compile("/[!-~]{0,2000}");

    private static final Param<String> NEXT =
            Param.text("next", "The console's page to open afterwards: the part after #.")
                    .orElse("");
    private static final Param<String> CODE = Param.text("code", "The provider's code.").orElse("");
    private static final Param<String> STATE =
            Param.text("state", "The state of the login.").orElse("");
    private static final Param<String> SENDER =
            Param.text("iss", "The provider's name.").orElse("");
    private static final Param<String> ERROR =
            Param.text("error", "The provider's refusal.").orElse("");

    private final IssuerLogins issuers;
    private final GatewayAccess access;

    /** Apart from the other logins, which must work while a provider hangs. */
    private final LoginLimit logins = new LoginLimit();

    private final String url;
    private final Cookie session;
    private final Cookie pending;
    private final Cookie failure;
    private final SecureRandom random = new SecureRandom();

    /** A login that waits for the provider. Its fields are secret to all but this browser. */
    private record Pending(Attempt attempt, String next) {
        String pack() {
            return CookieFields.pack(
                    attempt.issuer(), attempt.state(), attempt.nonce(), attempt.verifier(), next);
        }

        static @Nullable Pending unpack(String cookie, String callback) {
            List<String> fields = CookieFields.unpack(cookie, 5);
            return fields.isEmpty()
                    ? null
                    : new Pending(
                            new Attempt(
                                    fields.get(0),
                                    callback,
                                    fields.get(1),
                                    fields.get(2),
                                    fields.get(3)),
                            page(fields.get(4)));
        }
    }

    ProviderLogin(GatewayHost host) {
        this.issuers = host.issuers();
        this.access = host.access();
        this.url = host.config().admin().url();
        this.session = Cookie.session(host);
        this.pending = Cookie.of(host, "login", "Lax", Duration.ofMinutes(10));
        this.failure = Cookie.of(host, "failure", "Strict", Duration.ofMinutes(1));
    }

    List<String> names() {
        return issuers.names();
    }

    Route start() {
        return Route.get("/session/oidc/{name}", "Send a browser to an Issuer's login page.")
                .params(NEXT)
                .answerHeader("Location", "The login page, or the console after a failure.")
                .anonymous()
                .answersNoJson(this::leave);
    }

    Route callback() {
        return Route.get(CALLBACK, "Finish a login, and send the browser to the console.")
                .params(CODE, STATE, SENDER, ERROR)
                .anyParams()
                .anonymous()
                .crossSite()
                .answerHeader("Location", "The console.")
                .answersNoJson(this::arrive);
    }

    private HttpAnswer<Void> leave(Request request) {
        HttpExchange exchange = request.exchange();
        Attempt attempt =
                new Attempt(request.path("name"), callbackOf(exchange), draw(), draw(), draw());
        Pending login = new Pending(attempt, page(request.get(NEXT)));
        return orFailure(
                exchange,
                login.next(),
                () ->
                        HttpAnswer.redirect(issuers.loginPage(attempt))
                                .header("Set-Cookie", pending.set(exchange, login.pack())));
    }

    private HttpAnswer<Void> arrive(Request request) {
        HttpExchange exchange = request.exchange();
        Pending login = Pending.unpack(pending.valueIn(exchange), callbackOf(exchange));
        if (login == null || !isEqual(login.attempt().state(), request.get(STATE))) {
            // The cookie stays: another site must not spoil a login that is in progress.
            return failed(
                    exchange,
                    "",
                    "this browser did not begin the login at this address, began it more than ten minutes ago, or has begun another since",
                    "Sign in again from this page.");
        }
        return orFailure(exchange, login.next(), () -> finish(request, login))
                .header("Set-Cookie", pending.clear(exchange));
    }

    private HttpAnswer<Void> finish(Request request, Pending login) throws Refusal {
        String error = request.get(ERROR);
        if (!error.isEmpty() || request.get(CODE).isEmpty()) {
            throw new Refusal(
                    ErrorCode.UNAUTHORIZED,
                    "the provider refused the login"
                            + (error.matches("\\w{1,64}") ? ": " + error : ""),
                    "Sign in again, or ask the provider's administrator for access.");
        }
        HttpExchange exchange = request.exchange();
        String token = issuers.idToken(login.attempt(), request.get(CODE), request.get(SENDER));
        return toConsole(exchange, login.next())
                .header("Set-Cookie", session.set(exchange, access.login(exchange, "", token)));
    }

    private interface Step {
        HttpAnswer<Void> run() throws Refusal;
    }

    private HttpAnswer<Void> orFailure(HttpExchange exchange, String next, Step step) {
        try (var _ = logins.enter(exchange.client().getAddress())) {
            return step.run();
        } catch (Refusal e) {
            return failed(exchange, next, String.valueOf(e.getMessage()), e.advice());
        } catch (HadronException e) {
            return failed(exchange, next, e.fault().message(), e.advice());
        }
    }

    private HttpAnswer<Void> failed(
            HttpExchange exchange, String next, String message, String advice) {
        return toConsole(exchange, next)
                .header("Set-Cookie", failure.set(exchange, CookieFields.pack(message, advice)));
    }

    /** Answers with the state, and once with the failure of the browser's last login. */
    HttpAnswer<SessionState> withLastFailure(
            HttpExchange exchange,
            @Nullable Caller caller,
            Function<SessionState.@Nullable LoginError, SessionState> state) {
        List<String> texts = CookieFields.unpack(failure.valueIn(exchange), 2);
        if (texts.isEmpty()) {
            return HttpAnswer.json(state.apply(null));
        }
        // The Back button or any site can call the callback. That must not interrupt a console.
        boolean asked = caller == null || (caller.isAnonymous() && !names().isEmpty());
        var error = asked ? new SessionState.LoginError(texts.get(0), texts.get(1)) : null;
        return HttpAnswer.json(state.apply(error)).header("Set-Cookie", failure.clear(exchange));
    }

    /** The address is relative, so that it keeps the prefix of a proxy. */
    private static HttpAnswer<Void> toConsole(HttpExchange exchange, String next) {
        long folders =
                exchange.target().chars().takeWhile(c -> c != '?').filter(c -> c == '/').count()
                        - 1;
        return HttpAnswer.redirect("../".repeat((int) folders) + "console/#" + page(next));
    }

    /** A forged Host does no harm: the provider accepts only addresses that are registered. */
    private String callbackOf(HttpExchange exchange) {
        String own = (exchange.isTls() ? "https://" : "http://") + exchange.header("Host");
        return (url.isEmpty() ? own : url) + Route.PREFIX + CALLBACK;
    }

    private static String page(String next) {
        return PAGE.matcher(next).matches() ? next : "/";
    }

    private static boolean isEqual(String one, String other) {
        return MessageDigest.isEqual(
                one.getBytes(StandardCharsets.UTF_8), other.getBytes(StandardCharsets.UTF_8));
    }

    private String draw() {
        byte[] bytes = new byte[RANDOM_BYTES];
        random.nextBytes(bytes);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
