package io.hadron.cli.access;

import io.hadron.cli.session.Session;
import io.hadron.operations.Report;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Output that the commands of this package share. */
final class AccessText {

    private AccessText() {}

    static String roles(List<String> roles) {
        return roles.isEmpty() ? "none" : String.join(",", roles);
    }

    static String time(@Nullable Instant time) {
        return time == null ? "never" : time.toString();
    }

    /** Prints the report of a revocation. Returns the exit code. */
    static int print(Session session, Report<?> report, String text) {
        session.output().object(report.json(), _ -> text + "\n");
        return session.finish(report);
    }
}
