package io.hadron.cli.group;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.cli.output.Column;
import io.hadron.cli.output.Table;
import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.ExitCode;
import io.hadron.cli.session.Session;
import io.hadron.client.admin.DelayedMessage;
import io.hadron.operations.Json;
import io.hadron.operations.OperationFailure;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "delayed", description = "List the delayed messages of a group, or cancel one.")
final class DelayedCommand extends CliCommand {
    private static final Pattern PLACE = Pattern.compile("([0-9]{1,5})/([0-9]{1,18})");
    private static final Table TABLE =
            new Table(
                    Column.number("PARTITION", "partition"),
                    Column.number("OFFSET", "offset"),
                    Column.text("DUE", "due"),
                    Column.millis("IN", "dueInMs"));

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
        if (cancel != null) {
            cancel(session, name, cancel);
        } else {
            list(session, name);
        }
        return ExitCode.OK;
    }

    private void list(Session session, String name) {
        if (limit < 1 || limit == Integer.MAX_VALUE) {
            throw OperationFailure.usage(
                    "--limit " + limit + " is out of range", "for instance --limit 100");
        }
        List<DelayedMessage> found = session.admin().delayed(name, limit + 1);
        session.output().rows(found.stream().limit(limit).map(DelayedCommand::row).toList(), TABLE);
        if (found.size() > limit) {
            session.say("More messages are delayed; --limit shows them.");
        }
    }

    private static ObjectNode row(DelayedMessage message) {
        return Json.object()
                .put("partition", message.partition())
                .put("offset", message.offset())
                .put("due", message.due().toString())
                .put(
                        "dueInMs",
                        Math.max(0, message.due().toEpochMilli() - System.currentTimeMillis()));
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
        session.admin().cancelDelayed(name, partition, offset);
        session.output()
                .object(
                        Json.object()
                                .put("group", name)
                                .put("partition", partition)
                                .put("offset", offset)
                                .put("cancelled", true),
                        node -> "Cancelled " + place + " for group " + name + ".\n");
    }
}
