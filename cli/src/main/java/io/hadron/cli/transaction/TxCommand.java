package io.hadron.cli.transaction;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.cli.output.Column;
import io.hadron.cli.output.Table;
import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.ExitCode;
import io.hadron.cli.session.Session;
import io.hadron.operations.Figures;
import io.hadron.operations.Json;
import io.hadron.operations.transaction.TransactionOperations;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code hadron tx}. */
@Command(
        name = "tx",
        description = "List, describe and abort transactions, and ask for their outcome.",
        subcommands = {
            TxCommand.ListTransactions.class,
            TxCommand.DescribeTransaction.class,
            TxCommand.AbortTransaction.class,
            TxCommand.OutcomeOfTransaction.class
        })
public final class TxCommand {
    private static final Table TABLE =
            new Table(
                    Column.text("ID", "id"),
                    Column.text("STATE", "state"),
                    Column.millis("AGE", "ageMs"),
                    Column.text("CLIENT", "client"),
                    Column.number("RECORDS", "records"),
                    Column.number("ACKS", "acks"),
                    Column.text("WAITS FOR", "waitsFor"));

    private TxCommand() {}

    @Command(name = "list", description = "List the unfinished transactions, oldest first.")
    static final class ListTransactions extends CliCommand {
        @Override
        protected int run(Session session) {
            return session.print(TransactionOperations.list(session), TABLE);
        }
    }

    @Command(
            name = "describe",
            description = "Show a transaction, its participants, and the cause of its wait.")
    static final class DescribeTransaction extends CliCommand {
        @Parameters(
                index = "0",
                paramLabel = "ID",
                description = "Transaction id, for instance 2-0000004f1c.")
        private String id = "";

        @Override
        protected int run(Session session) {
            session.output().object(TransactionOperations.describe(session, id), TxCommand::text);
            return ExitCode.OK;
        }
    }

    @Command(
            name = "abort",
            description = "Roll back an open transaction. A committed one is refused.")
    static final class AbortTransaction extends CliCommand {
        @Parameters(
                index = "0",
                paramLabel = "ID",
                description = "Transaction id, for instance 2-0000004f1c.")
        private String id = "";

        @Override
        protected int run(Session session) {
            session.output()
                    .object(
                            TransactionOperations.abort(session, id),
                            node ->
                                    "Transaction "
                                            + node.path("id").asText()
                                            + " is rolled back.\n");
            return ExitCode.OK;
        }
    }

    @Command(
            name = "outcome",
            description = {
                "Print the final outcome: COMMITTED, ROLLED_BACK or FORGOTTEN.",
                "An open transaction is rolled back; tx describe only looks."
            })
    static final class OutcomeOfTransaction extends CliCommand {
        @Parameters(
                index = "0",
                paramLabel = "ID",
                description = "Transaction id, for instance 2-0000004f1c.")
        private String id = "";

        @Override
        protected int run(Session session) {
            session.output()
                    .object(
                            TransactionOperations.outcome(session, id),
                            node -> node.path("outcome").asText() + "\n");
            return ExitCode.OK;
        }
    }

    private static String text(ObjectNode node) {
        String client = node.path("client").asText();
        String waitsFor = node.path("waitsFor").asText();
        List<String> participants = Json.texts(node.path("participants"));
        String head =
                "Transaction "
                        + node.path("id").asText()
                        + ": "
                        + node.path("state").asText()
                        + "\n";
        if (waitsFor.isEmpty()) {
            return head;
        }
        return head
                + "  age:          "
                + Figures.age(node.path("ageMs").asLong())
                + "\n  client:       "
                + (client.isEmpty()
                        ? "unknown"
                        : client
                                + ", "
                                + Figures.count(node.path("records").asLong())
                                + " records, "
                                + Figures.count(node.path("acks").asLong())
                                + " acks")
                + "\n  participants: "
                + (participants.isEmpty() ? "none" : String.join(", ", participants))
                + "\n  waits for:    "
                + waitsFor
                + "\n";
    }
}
