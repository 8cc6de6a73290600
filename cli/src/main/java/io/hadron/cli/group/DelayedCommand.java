package io.hadron.cli.group;

import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.ExitCode;
import io.hadron.cli.session.Session;
import io.hadron.cli.table.Column;
import io.hadron.cli.table.Table;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.group.DelayedRow;
import io.hadron.operations.group.GroupOperations;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "delayed", description = "List the delayed messages of a group, or cancel one.")
final class DelayedCommand extends CliCommand {
    private static final Pattern PLACE = Pattern.compile("([0-9]{1,5})/([0-9]{1,18})");
    private static final Table<DelayedRow> TABLE =
            new Table<>(
                    Column.number("PARTITION", DelayedRow::partition),
                    Column.number("OFFSET", DelayedRow::offset),
                    Column.text("DUE", DelayedRow::due),
                    Column.millis("IN", DelayedRow::dueInMs));

    @Parameters(index = "0", paramLabel = "GROUP", description = "[NAMESPACE/]NAME")
    private String group = "";

    @Option(
            names = "--cancel",
            paramLabel = "PARTITION/OFFSET",
            description = "Finish this message without delivering it. Other groups still get it.")
    private @Nullable String cancel;

    @Option(
            names = "--limit",
            paramLabel = "N",
            description = "List at most this many (default: 10000).")
    private int limit = 10_000;

    @Override
    protected int run(Session session) {
        String name = session.group(group);
        if (cancel == null) {
            return session.print(GroupOperations.delayed(session, name, limit), TABLE);
        }
        cancel(session, name, cancel);
        return ExitCode.OK;
    }

    private static void cancel(Session session, String name, String place) {
        Matcher matcher = PLACE.matcher(place);
        if (!matcher.matches()) {
            throw OperationFailure.usage(
                    place + " is not a message",
                    "write PARTITION/OFFSET, for instance --cancel 0/42");
        }
        int partition = Integer.parseInt(matcher.group(1));
        long offset = Long.parseLong(matcher.group(2));
        session.output()
                .object(
                        GroupOperations.cancelDelayed(session, name, partition, offset),
                        _ -> "Cancelled " + place + " for group " + name + ".\n");
    }
}
