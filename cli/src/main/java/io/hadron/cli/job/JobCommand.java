package io.hadron.cli.job;

import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.ExitCode;
import io.hadron.cli.session.Session;
import io.hadron.operations.Report;
import io.hadron.operations.job.Job;
import io.hadron.operations.job.JobOperations;
import io.hadron.operations.job.JobRow;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code hadron job}. */
@Command(
        name = "job",
        description = "Run code on workers, once for each file or record, and get the result.",
        subcommands = {
            SubmitCommand.class,
            JobCommand.ListJobs.class,
            JobCommand.DescribeJob.class,
            JobCommand.CancelJob.class,
            ResultCommand.class
        })
public final class JobCommand {
    private JobCommand() {}

    @Command(name = "list", description = "List the jobs, oldest first.")
    static final class ListJobs extends CliCommand {
        @Override
        protected int run(Session session) {
            return session.print(
                    JobOperations.list(session, session.listedNamespace()), JobText.TABLE);
        }
    }

    @Command(name = "describe", description = "Show a job, its counts, and the cause of its wait.")
    static final class DescribeJob extends CliCommand {
        @Parameters(index = "0", paramLabel = "NAME", description = "The job.")
        private String name = "";

        @Override
        protected int run(Session session) {
            session.output()
                    .object(
                            JobOperations.describe(session, session.names().ref("Job", name)),
                            JobText::of);
            return ExitCode.OK;
        }
    }

    @Command(
            name = "cancel",
            description =
                    "End a job, and interrupt its tasks. Their outputs and results so far stay.")
    static final class CancelJob extends CliCommand {
        @Parameters(index = "0", paramLabel = "NAME", description = "The job.")
        private String name = "";

        @Override
        protected int run(Session session) {
            Report<JobRow> report = Job.find(session, session.names().ref("Job", name)).cancel();
            session.output().object(report.json(), JobText::of);
            session.output().flush();
            return session.finish(report);
        }
    }
}
