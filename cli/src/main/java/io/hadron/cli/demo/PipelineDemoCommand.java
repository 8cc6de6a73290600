package io.hadron.cli.demo;

import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.ExitCode;
import io.hadron.cli.session.Session;
import io.hadron.operations.OperationFailure;
import java.io.IOException;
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
            "Turns 5,000 real flights into ticket orders for the workflow in examples/orders. Some wait for an approval, and some shipments fail. Checks that each order was shipped or refunded, once."
        })
final class PipelineDemoCommand extends CliCommand {
    @Option(
            names = "--orders",
            paramLabel = "N",
            description = "Number of orders, up to 20,000 (default: 5000).")
    private int orders = 5_000;

    @Option(
            names = "--keep",
            description =
                    "Run a shop until Ctrl-C instead, and print the address of its console: steady orders, parked instances and dead letters.")
    private boolean keep;

    @Override
    protected int run(Session session) throws Exception {
        List<DemoInput.Line> flights = keep ? List.of() : flights();
        Path data = Files.createTempDirectory("hadron-demo-").resolve("node-1");
        boolean right = false;
        try (DemoNode node = DemoCommand.start(session, data, 1)) {
            if (keep) {
                new KeptShop(session, node).run();
                right = true;
                return ExitCode.OK;
            }
            right =
                    new OrderRun(session, node, flights)
                            .run(DemoCommand.home().resolve("examples/orders/fulfil.yaml"));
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

    private List<DemoInput.Line> flights() throws IOException {
        List<DemoInput.Line> all = DemoInput.read(DemoInput.flights(DemoCommand.home())).lines();
        if (orders < 1 || orders > all.size()) {
            throw OperationFailure.usage(
                    "--orders must be 1 to " + all.size(), "hadron demo pipeline");
        }
        return all.subList(0, orders);
    }
}
