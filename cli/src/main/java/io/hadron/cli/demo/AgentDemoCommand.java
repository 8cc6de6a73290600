package io.hadron.cli.demo;

import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.ExitCode;
import io.hadron.cli.session.Session;
import io.hadron.operations.Json;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;

/** {@code hadron demo agent}. */
@Command(
        name = "agent",
        description = {
            "Show an agent's tool loop, and kill the agent and the node in the middle.",
            "A script stands in for the model. It refunds orders with a tool, and the costly refund waits for an approval. Checks that each order was refunded once."
        })
final class AgentDemoCommand extends CliCommand {
    @Override
    protected int run(Session session) throws Exception {
        Path data = Files.createTempDirectory("hadron-demo-").resolve("node-1");
        boolean right = false;
        try (DemoNode node = DemoCommand.start(session, data, 1)) {
            AgentRun.Tally result;
            // The folder lies in the node's, which is deleted after Ctrl-C too.
            try (AgentRun run = new AgentRun(session, node, data.resolve("agent"))) {
                result = run.run();
            }
            right = result.right();
            session.output().object(result, AgentDemoCommand::verdict);
            session.output().flush();
            if (right) {
                node.stopAndDelete();
            }
            return right ? ExitCode.OK : ExitCode.FAILED;
        } finally {
            if (!right) {
                session.say("  Data and logs are in " + data.getParent());
            }
        }
    }

    private static String verdict(AgentRun.Tally result) {
        return result.right()
                ? result.toolCalls()
                        + " calls of the tool made "
                        + result.refunds()
                        + " refunds for "
                        + result.orders()
                        + " orders. The costly one came after its approval.\n"
                : "WRONG: " + Json.compact(result) + "\n";
    }
}
