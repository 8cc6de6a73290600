package io.hadron.cli.tools;

import io.hadron.cli.session.Session;
import io.hadron.cli.session.Target;
import io.hadron.client.HadronException;
import io.hadron.client.admin.AccessToken;
import io.hadron.client.admin.CallerDescription;
import io.hadron.proto.ErrorCode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * The checks of {@code doctor} for the caller's token. An admin also learns of other tokens that
 * end soon.
 */
final class CallerCheck {
    private static final Duration SOON = Duration.ofDays(7);

    private CallerCheck() {}

    static void run(Session session, List<Check> checks) {
        Target target = session.target();
        if (!target.credentials().hasToken()) {
            return;
        }
        if (target.isExposed()) {
            checks.add(
                    Check.warn(
                            "caller",
                            "the token travels without TLS",
                            "set listen.tls on the nodes, and use hadron+tls://"));
        }
        try {
            CallerDescription caller = session.admin().access().whoAmI();
            checks.add(check(caller));
            if (caller.roles().contains("admin")) {
                checkOthers(session, checks);
            }
        } catch (HadronException.Invalid e) {
            if (e.code() != ErrorCode.NOT_AVAILABLE_YET) {
                throw e;
            }
            checks.add(Check.warn("caller", e.fault().message(), e.advice()));
        }
    }

    private static void checkOthers(Session session, List<Check> checks) {
        List<String> ending;
        try {
            ending =
                    session.admin().access().tokens().stream()
                            .filter(CallerCheck::endsSoon)
                            .map(AccessToken::name)
                            .toList();
        } catch (HadronException e) {
            checks.add(Check.warn("tokens", "not checked: " + e.fault().message(), e.advice()));
            return;
        }
        if (!ending.isEmpty()) {
            checks.add(
                    Check.warn(
                            "tokens",
                            ending.size()
                                    + " in use will expire within a week, such as "
                                    + ending.getFirst(),
                            "see hadron token list, and replace them in time"));
        }
    }

    private static boolean endsSoon(AccessToken token) {
        Instant now = Instant.now();
        Instant end = token.expires();
        Instant used = token.lastUsed();
        return end != null
                && used != null
                && end.isAfter(now)
                && end.isBefore(now.plus(SOON))
                && used.isAfter(now.minus(SOON));
    }

    private static Check check(CallerDescription caller) {
        if (caller.id().equals("anonymous")) {
            return Check.warn(
                    "caller",
                    "the token names no caller; the mode " + caller.mode() + " lets that pass",
                    "hadron cluster secure shows the next step");
        }
        Instant end = caller.expires();
        String found =
                caller.id()
                        + " with the roles "
                        + caller.roles()
                        + (end == null ? "" : ", until " + end);
        // Sessions and signed tokens are meant to be short.
        boolean ending =
                end != null
                        && !caller.session()
                        && caller.id().startsWith("token:")
                        && end.isBefore(Instant.now().plus(SOON));
        return ending
                ? Check.warn("caller", found, "replace it in time: hadron token create")
                : Check.ok("caller", found);
    }
}
