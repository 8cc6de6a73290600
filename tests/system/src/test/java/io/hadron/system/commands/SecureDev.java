package io.hadron.system.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.cli.CliRun;
import io.hadron.launch.Jvm;
import io.hadron.launch.NodeCommand;
import io.hadron.launch.NodeProcess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/** A process of {@code server dev --secure}, with its variables as a shell reads them. */
record SecureDev(NodeProcess process, String url, String token, String ca)
        implements AutoCloseable {
    static SecureDev start(Path data, int nodes) throws IOException, InterruptedException {
        NodeProcess process =
                NodeCommand.java(Jvm.frugalFlags(), Jvm.ownClasses())
                        .clearSettings()
                        .set("HADRON_STORAGE_RESERVE", "1MiB")
                        .dev(data, 0, 0)
                        .arguments("--secure", "--nodes", Integer.toString(nodes))
                        .start("dev");
        try {
            process.awaitReady(Duration.ofMinutes(4));
            String exports =
                    process.log()
                            .lines()
                            .filter(line -> line.startsWith("export "))
                            .collect(Collectors.joining("\n"));
            Process shell =
                    new ProcessBuilder(
                                    "sh",
                                    "-c",
                                    exports
                                            + "\nprintf '%s\\n' \"$HADRON_URL\" \"$HADRON_TOKEN\" \"$HADRON_CA\"")
                            .start();
            List<String> values = shell.inputReader(StandardCharsets.UTF_8).lines().toList();
            return new SecureDev(process, values.get(0), values.get(1), values.get(2));
        } catch (RuntimeException | IOException | InterruptedException e) {
            process.kill();
            throw e;
        }
    }

    CliRun.Setup stranger() {
        return CliRun.at(url).variable("HADRON_CA", ca);
    }

    CliRun.Setup admin() {
        return stranger().variable("HADRON_TOKEN", token);
    }

    /** Runs a command whose words have no spaces, and checks its exit code. */
    static CliRun expect(int code, CliRun.Setup shell, String command) {
        CliRun run = shell.run(command.split(" "));
        assertThat(run.code()).as("%s: %s%s", command, run.out(), run.err()).isEqualTo(code);
        return run;
    }

    @Override
    public void close() throws InterruptedException {
        process.stopOrKill(Duration.ofMinutes(1));
    }
}
