package io.hadron.cli.schema;

import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.ExitCode;
import io.hadron.cli.session.Reminder;
import io.hadron.cli.session.Session;
import io.hadron.operations.schema.WaitResult;
import io.hadron.operations.schema.Waiting;
import io.hadron.operations.schema.WantedState;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "wait",
        description = {
            "Wait until an object or the cluster is ready, or an object is deleted.",
            "hadron wait Stream/shop/orders --for ready --timeout 60s; hadron wait cluster --for whole.",
            "Ends with exit code 5 when the time is over."
        })
public final class WaitCommand extends CliCommand {

    @Parameters(
            paramLabel = "KIND/NS/NAME | cluster",
            description = "Object to wait for, or the whole cluster.")
    private String object = "";

    @Option(
            names = "--for",
            paramLabel = "STATE",
            defaultValue = "ready",
            description =
                    "ready (default), whole, deleted, running (a connector), done (a job), tiered (a stream) or caught-up (a mirror or a link). A cluster is whole when all replicas"
                            + " are in sync.")
    private WantedState wanted = WantedState.READY;

    @Override
    protected int run(Session session) throws Exception {
        session.expectStartingNode();
        WaitResult result =
                new Waiting(session, wanted)
                        .await(session.names(), object, new Reminder(session)::waiting);
        session.output()
                .object(result, reached -> reached.object() + " is " + reached.state() + ".\n");
        return ExitCode.OK;
    }
}
