package io.hadron.cli.schema;

import io.hadron.cli.session.ExitCode;
import io.hadron.cli.session.FailureReport;
import io.hadron.cli.session.Session;
import io.hadron.client.admin.ChangeResult;
import io.hadron.operations.FailureKind;

/** Prints a plan. If the plan has problems, the exit code is the same as that of apply. */
final class Planned {
    private Planned() {}

    static int show(Session session, ChangeResult plan) {
        new ChangePrinter(session.output()).print(plan);
        session.output().flush();
        if (plan.problems().isEmpty()) {
            return ExitCode.OK;
        }
        FailureReport report = new FailureReport(session.env());
        report.problems(plan.problems());
        int count = plan.problems().size();
        report.message(
                (count == 1 ? "1 problem" : count + " problems") + ": apply would refuse this",
                "correct the problems above, then plan again");
        return ExitCode.of(FailureKind.of(plan.problems()));
    }
}
