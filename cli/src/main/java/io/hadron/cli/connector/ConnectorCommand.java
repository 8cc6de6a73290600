package io.hadron.cli.connector;

import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.Confirmation;
import io.hadron.cli.session.ExitCode;
import io.hadron.cli.session.Patience;
import io.hadron.cli.session.Session;
import io.hadron.client.StartAt;
import io.hadron.operations.Deadline;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.connector.ConnectorOperations;
import io.hadron.operations.connector.ConnectorOrders;
import io.hadron.operations.connector.ConnectorRow;
import io.hadron.operations.connector.Skipping;
import io.hadron.operations.data.Starts;
import io.hadron.operations.work.Document;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hadron connector}. */
@Command(
        name = "connector",
        description = "Show and steer the sources and sinks that workers run.",
        subcommands = {
            ConnectorCommand.ListAll.class,
            ConnectorCommand.Describe.class,
            ConnectorCommand.Pause.class,
            ConnectorCommand.Resume.class,
            ConnectorCommand.Parked.class,
            ConnectorCommand.Retry.class,
            ConnectorCommand.Skip.class,
            ConnectorCommand.Discard.class,
            ConnectorCommand.Reset.class
        })
public final class ConnectorCommand {
    private ConnectorCommand() {}

    private static Document find(Session session, String name) {
        return ConnectorOperations.find(session, session.names().ref("Connector", name));
    }

    private static int show(Session session, ConnectorRow status) {
        session.output().object(status, ConnectorText::of);
        return ExitCode.OK;
    }

    @Command(name = "list", description = "List the connectors, with their states.")
    static final class ListAll extends CliCommand {

        @Override
        protected int run(Session session) {
            return session.print(
                    ConnectorOperations.list(
                            session,
                            session.listedNamespace(),
                            Deadline.after(session.timeout()),
                            session::say),
                    ConnectorText.TABLE);
        }
    }

    abstract static class OneOrAll extends CliCommand {
        @Parameters(
                index = "0",
                arity = "0..1",
                paramLabel = "NAME",
                description = "The connector.")
        private String name = "";

        @Option(names = "--all", description = "All connectors of the namespace.")
        private boolean all;

        abstract ConnectorOrders.Order order();

        @Override
        protected int run(Session session) {
            if (all != name.isEmpty()) {
                throw OperationFailure.usage(
                        "give either a NAME or --all", "hadron connector list shows the names");
            }
            return all
                    ? session.print(
                            ConnectorOrders.toAll(session, session.target().namespace(), order()),
                            ConnectorText.TABLE)
                    : show(session, order().give(session, find(session, name)));
        }
    }

    @Command(
            name = "describe",
            description = "Show a connector, its tasks, and the cause of its wait.")
    static final class Describe extends OneOrAll {
        @Override
        ConnectorOrders.Order order() {
            return ConnectorOrders.DESCRIBE;
        }
    }

    @Command(
            name = "pause",
            description = "Stop a connector. Running turns and calls still finish.")
    static final class Pause extends OneOrAll {
        @Override
        ConnectorOrders.Order order() {
            return ConnectorOrders.PAUSE;
        }
    }

    @Command(name = "resume", description = "Continue after a pause.")
    static final class Resume extends OneOrAll {
        @Override
        ConnectorOrders.Order order() {
            return ConnectorOrders.RESUME;
        }
    }

    @Command(name = "retry", description = "Run the parked tasks and records again.")
    static final class Retry extends OneOrAll {
        @Option(
                names = "--out-of-order",
                description =
                        "Also send records that later ones of their key may have passed. They can replace newer values.")
        private boolean outOfOrder;

        @Override
        ConnectorOrders.Order order() {
            return ConnectorOrders.retry(outOfOrder);
        }
    }

    @Command(name = "parked", description = "List the parked tasks and records, with their causes.")
    static final class Parked extends CliCommand {
        @Parameters(index = "0", paramLabel = "NAME", description = "The connector.")
        private String name = "";

        @Option(
                names = "--limit",
                paramLabel = "N",
                description = "At most this many. Default: 100.")
        private int limit = 100;

        @Override
        protected int run(Session session) {
            return session.print(
                    ConnectorOperations.parked(
                            session, session.names().ref("Connector", name), limit),
                    ConnectorText.PARKED);
        }
    }

    @Command(name = "skip", description = "Let a source pass one bad record.")
    static final class Skip extends CliCommand {
        @Parameters(index = "0", paramLabel = "NAME", description = "The connector.")
        private String name = "";

        @Option(
                names = "--record",
                paramLabel = "MARK",
                description = "The mark in the record's error. Default: the only bad record.")
        private String mark = "";

        @Option(
                names = "--dead-letter",
                paramLabel = "STREAM",
                description = "Copy the record to this stream.")
        private String deadLetter = "";

        @Option(
                names = {"-y", "--yes"},
                description = "Do not ask.")
        private boolean yes;

        @Override
        protected int run(Session session) {
            Document connector = find(session, name);
            Confirmation.require(
                    session,
                    yes || !mark.isEmpty() || !deadLetter.isEmpty(),
                    "Give up the bad record of " + connector.ref() + "?");
            return show(session, Skipping.skip(session, connector, mark, deadLetter));
        }
    }

    @Command(name = "discard", description = "Give up the parked files and records.")
    static final class Discard extends CliCommand {
        @Parameters(index = "0", paramLabel = "NAME", description = "The connector.")
        private String name = "";

        @Option(
                names = {"-y", "--yes"},
                description = "Do not ask.")
        private boolean yes;

        @Override
        protected int run(Session session) {
            Document connector = find(session, name);
            Confirmation.require(
                    session,
                    yes,
                    "Give up the parked files and records of " + connector.ref() + "?");
            return show(session, ConnectorOrders.discard(session, connector));
        }
    }

    @Command(name = "reset", description = "Move a sink in its input, or start a source afresh.")
    static final class Reset extends CliCommand {
        @Parameters(index = "0", paramLabel = "NAME", description = "The connector.")
        private String name = "";

        @Option(
                names = "--to",
                required = true,
                paramLabel = "START",
                description = "first, latest or a time; 15m is fifteen minutes ago.")
        private String to = "";

        @Option(
                names = "--drop-delayed",
                description = "Let a sink also skip the delayed messages before the position.")
        private boolean dropDelayed;

        @Option(
                names = {"-y", "--yes"},
                description = "Do not ask.")
        private boolean yes;

        @Override
        protected int run(Session session) {
            StartAt start = Starts.parse(session, "--to", to);
            Document connector = find(session, name);
            Confirmation.require(
                    session, yes, "Reset " + connector.ref() + ", and repeat or skip its records?");
            try (Patience patience =
                    new Patience(
                            session.env(),
                            dropDelayed
                                    ? "Resetting the connector"
                                    : "Resetting the connector; a sink first searches the records that it skips for delayed messages, unless you add --drop-delayed")) {
                return show(session, ConnectorOrders.reset(session, connector, start, dropDelayed));
            }
        }
    }
}
