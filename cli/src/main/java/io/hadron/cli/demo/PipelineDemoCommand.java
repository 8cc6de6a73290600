package io.hadron.cli.demo;

import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.ExitCode;
import io.hadron.cli.session.Session;
import io.hadron.operations.OperationFailure;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code hadron demo pipeline}. */
@Command(
        name = "pipeline",
        description = {
            "Show a pipeline at work, and kill the node in the middle.",
            "Turns 5,000 real flights into ticket orders that are reserved, charged and shipped (examples/orders). The card service fails now and then. Checks that every step happened once."
        })
final class PipelineDemoCommand extends CliCommand {
    @Option(
            names = "--orders",
            paramLabel = "N",
            description = "Number of orders, up to 20,000 (default: 5000).")
    private int orders = 5_000;

    @Override
    protected int run(Session session) throws Exception {
        Path home = DemoCommand.home();
        List<DemoInput.Line> flights = DemoInput.read(DemoInput.flights(home)).lines();
        if (orders < 1 || orders > flights.size()) {
            throw OperationFailure.usage(
                    "--orders must be 1 to " + flights.size(), "hadron demo pipeline");
        }
        Path data = Files.createTempDirectory("hadron-demo-").resolve("node-1");
        boolean right = false;
        try (DemoNode node = DemoCommand.start(session, data, 1)) {
            right =
                    new OrderRun(session, node, flights.subList(0, orders))
                            .run(home.resolve("examples/orders/fulfil.yaml"));
            session.output().flush();
            if (right) {
                node.stopAndDelete();
            }
            return right ? ExitCode.OK : ExitCode.FAILED;
        } finally {
            if (!right) {
                session.say("  Data and log are in " + data.getParent());
            }
        }
    }
}
