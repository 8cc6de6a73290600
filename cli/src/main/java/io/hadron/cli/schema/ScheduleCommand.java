package io.hadron.cli.schema;

import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.ExitCode;
import io.hadron.cli.session.Session;
import io.hadron.client.admin.ObjectRef;
import io.hadron.operations.schema.ScheduleChange;
import io.hadron.operations.schema.ScheduleOperations;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code hadron schedule}. */
@Command(
        name = "schedule",
        description = "Pause, resume and trigger schedules.",
        subcommands = {
            ScheduleCommand.Pause.class,
            ScheduleCommand.Resume.class,
            ScheduleCommand.Trigger.class
        })
public final class ScheduleCommand {
    private ScheduleCommand() {}

    private static int show(Session session, ScheduleChange schedule, String unchanged) {
        session.output()
                .object(
                        schedule,
                        now ->
                                (now.changed() ? "" : unchanged + "\n")
                                        + ScheduleText.of(now.status()));
        return ExitCode.OK;
    }

    abstract static class Named extends CliCommand {
        @Parameters(index = "0", paramLabel = "NAME", description = "The schedule.")
        private String name = "";

        ObjectRef ref(Session session) {
            return session.names().ref("Schedule", name);
        }
    }

    @Command(name = "pause", description = "Stop the events of a schedule until it is resumed.")
    static final class Pause extends Named {
        @Override
        protected int run(Session session) {
            return show(
                    session,
                    ScheduleOperations.pause(session, ref(session)),
                    "It was paused already.");
        }
    }

    @Command(name = "resume", description = "End a pause. The times during the pause get no event.")
    static final class Resume extends Named {
        @Override
        protected int run(Session session) {
            return show(
                    session,
                    ScheduleOperations.resume(session, ref(session)),
                    "It was not paused.");
        }
    }

    @Command(name = "trigger", description = "Append one event now, also during a pause.")
    static final class Trigger extends Named {
        @Override
        protected int run(Session session) {
            session.output()
                    .object(
                            ScheduleOperations.trigger(session, ref(session)),
                            ScheduleText::triggered);
            return ExitCode.OK;
        }
    }
}
