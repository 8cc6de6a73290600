package io.hadron.cli.tools;

import io.hadron.cli.session.Session;
import io.hadron.cli.session.Target;
import io.hadron.client.HadronException;
import io.hadron.client.admin.CallerDescription;
import io.hadron.proto.ErrorCode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** The checks of {@code doctor} for the caller's own token. They need no right. */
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
            checks.add(check(session.admin().access().whoAmI()));
        } catch (HadronException.Invalid e) {
            if (e.code() != ErrorCode.NOT_AVAILABLE_YET) {
                throw e;
            }
            checks.add(Check.warn("caller", e.fault().message(), e.advice()));
        }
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
