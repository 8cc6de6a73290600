package io.hadron.cli.training;

import io.hadron.cli.HadronCli;
import io.hadron.cli.demo.DemoNode;
import io.hadron.cli.session.Env;
import io.hadron.cli.session.ExitCode;
import io.hadron.cli.session.WarningLog;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Runs the daily commands against a temporary node, so that the start cache has their classes. */
public final class CommandTraining {
    private static final List<String> COMMANDS =
            List.of(
                    "--help",
                    "pub --help",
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

    /** Takes the node's directory. Deletes it, and its parent, at the end. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Env real = Env.ofProcess();
        WarningLog.install(real);
        try (DemoNode node = DemoNode.start(Path.of(arguments[0]))) {
            for (String command : COMMANDS) {
                Env env =
                        new Env(
                                new ByteArrayInputStream(
                                        "a,b\n1,2\n".getBytes(StandardCharsets.UTF_8)),
                                real.out(),
                                real.err(),
                                Map.of("HADRON_URL", node.url(), "XDG_CONFIG_HOME", arguments[0]),
                                real.terminals());
                if (HadronCli.run(env, command.split(" ")) != ExitCode.OK) {
                    throw new IllegalStateException("hadron " + command + " failed");
                }
            }
            node.stopAndDelete();
        }
        System.exit(ExitCode.OK);
    }
}
