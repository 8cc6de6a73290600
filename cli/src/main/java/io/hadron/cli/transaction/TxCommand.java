package io.hadron.cli.transaction;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.cli.output.Column;
import io.hadron.cli.output.Table;
import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.ExitCode;
import io.hadron.cli.session.Session;
import io.hadron.client.TransactionOutcome;
import io.hadron.client.admin.TransactionInfo;
import io.hadron.client.admin.TransactionList;
import io.hadron.operations.Figures;
import io.hadron.operations.Json;
import java.util.Locale;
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
            TransactionList list = session.admin().transactions();
            session.output()
                    .rows(list.transactions().stream().map(TxCommand::json).toList(), TABLE);
            if (list.omitted() > 0) {
                session.say(
                        Figures.count(list.omitted()) + " younger transactions are not listed.");
            }
            list.unanswered()
                    .forEach(problem -> session.say("warning: the list is incomplete: " + problem));
            return list.unanswered().isEmpty() ? ExitCode.OK : ExitCode.UNAVAILABLE;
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
            TransactionInfo info = session.admin().transaction(id);
            session.output().object(json(info), node -> text(info));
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
            TransactionInfo info = session.admin().abortTransaction(id);
            session.output()
                    .object(
                            outcome(info.id(), TransactionOutcome.ROLLED_BACK),
                            node -> "Transaction " + info.id() + " is rolled back.\n");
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
            TransactionOutcome found = session.client().outcomeOf(id);
            session.output().object(outcome(id, found), node -> found + "\n");
            return ExitCode.OK;
        }
    }

    private static ObjectNode outcome(String id, TransactionOutcome outcome) {
        return Json.object().put("id", id).put("outcome", outcome.name());
    }

    private static ObjectNode json(TransactionInfo info) {
        ObjectNode node =
                Json.object()
                        .put("id", info.id())
                        .put("state", state(info))
                        .put("ageMs", info.age().toMillis())
                        .put("client", info.client())
                        .put("records", info.records())
                        .put("acks", info.acks())
                        .put("waitsFor", info.waitsFor());
        info.participants().forEach(node.putArray("participants")::add);
        return node;
    }

    private static String state(TransactionInfo info) {
        return info.state().name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    private static String text(TransactionInfo info) {
        String head = "Transaction " + info.id() + ": " + state(info) + "\n";
        if (info.waitsFor().isEmpty()) {
            return head;
        }
        return head
                + "  age:          "
                + Figures.age(info.age().toMillis())
                + "\n  client:       "
                + (info.client().isEmpty()
                        ? "unknown"
                        : info.client()
                                + ", "
                                + Figures.count(info.records())
                                + " records, "
                                + Figures.count(info.acks())
                                + " acks")
                + "\n  participants: "
                + (info.participants().isEmpty() ? "none" : String.join(", ", info.participants()))
                + "\n  waits for:    "
                + info.waitsFor()
                + "\n";
    }
}
