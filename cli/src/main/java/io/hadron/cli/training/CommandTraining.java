package io.hadron.cli.training;

import io.hadron.cli.CliRun;
import io.hadron.cli.demo.DemoNode;
import io.hadron.cli.session.Env;
import io.hadron.cli.session.ExitCode;
import io.hadron.cli.session.WarningLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Runs the daily commands against a temporary node, so that the start cache has their classes. */
public final class CommandTraining {
    private static final List<String> COMMANDS =
            List.of(
                    "--help",
                    "pub --help",
                    // An option before the command loads all commands, with their tables.
                    "-o json stream --help",
                    "stream create train --partitions 2",
                    "stream list",
                    "stream list -o table",
                    "pub train {\"k\":1} {\"k\":2} {\"k\":3} --key-field k",
                    "pub train --csv --quiet",
                    "pub train --atomic",
                    "peek train",
                    "peek train --last 1 -o table",
                    "peek train --format %v",
                    "sub train --from first --count 1",
                    "sub train --group train --create --count 1",
                    "group next train --nack",
                    "group describe train -o table",
                    "group list",
                    "group seek train --to 15m",
                    "explain default/train/0/1 --group train",
                    "dlq list",
                    "describe Stream/default/train -o table",
                    "get -o yaml",
                    "cluster status -o table",
                    "node list",
                    "wait cluster");

    private CommandTraining() {}

    /**
     * Takes the node's directory, and a folder with certificates for 127.0.0.1. Deletes the node's
     * directory, and its parent, at the end.
     */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        WarningLog.install(Env.ofProcess());
        String certificates = arguments[1];
        Map<String, String> tls =
                Map.of(
                        "HADRON_LISTEN_TLS_CERTIFICATE", certificates + "/node-127.0.0.1.pem",
                        "HADRON_LISTEN_TLS_KEY", certificates + "/node-127.0.0.1.key");
        try (DemoNode node = DemoNode.start(Path.of(arguments[0]), 1, tls)) {
            for (String command : COMMANDS) {
                run(CliRun.at(node.url()), command);
            }
            CliRun.Setup secured = CliRun.at("hadron+tls://127.0.0.1:" + node.port());
            run(secured.variable("HADRON_CA", certificates + "/ca.pem"), "pub train");
            node.stopAndDelete();
        }
        System.exit(ExitCode.OK);
    }

    private static void run(CliRun.Setup setup, String command) {
        CliRun run = setup.input("a,b\n1,2\n").run(command.split(" "));
        if (run.code() != ExitCode.OK) {
            throw new IllegalStateException("hadron " + command + " failed: " + run.err());
        }
    }
}
