package io.hadron.cli.worker;

import picocli.CommandLine.Command;

/** {@code hadron worker}. */
@Command(
        name = "worker",
        description = "Run a worker for connectors and jobs.",
        subcommands = {RunWorker.class})
public final class WorkerCommand {
    private WorkerCommand() {}
}
