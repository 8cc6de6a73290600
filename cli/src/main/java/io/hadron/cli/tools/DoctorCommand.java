package io.hadron.cli.tools;

import io.hadron.cli.output.Output;
import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.ExitCode;
import io.hadron.cli.session.Session;
import io.hadron.cli.table.Column;
import io.hadron.cli.table.Table;
import java.util.List;
import picocli.CommandLine.Command;

@Command(
        name = "doctor",
        description =
                "Check the local environment: JDK, ports, connection, versions, disk. Also warn of troubles in the cluster.")
public final class DoctorCommand extends CliCommand {
    @Override
    protected int run(Session session) {
        List<Check> checks = new Checkup(session).run();
        Output output = session.output();
        Table<Check> table =
                new Table<>(
                        Column.text("", Check::state),
                        Column.text("CHECK", Check::name),
                        Column.text("FOUND", Check::found),
                        new Column<>("DO", Check::advice, false));
        output.rows(checks, table);
        boolean failed = checks.stream().anyMatch(check -> check.state() == Check.State.FAIL);
        return failed ? ExitCode.FAILED : ExitCode.OK;
    }
}
