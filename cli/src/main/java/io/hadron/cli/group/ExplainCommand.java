package io.hadron.cli.group;

import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.ExitCode;
import io.hadron.cli.session.Session;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.group.GroupOperations;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "explain",
        description = {
            "Explain the state of a message in a consumer group.",
            "hadron explain orders/0/42 --group billing"
        })
public final class ExplainCommand extends CliCommand {
    private static final Pattern PLACE = Pattern.compile("(.+)/([0-9]{1,5})/([0-9]{1,18})");

    @Parameters(index = "0", paramLabel = "STREAM/PARTITION/OFFSET", description = "The message.")
    private String place = "";

    @Option(
            names = {"-g", "--group"},
            paramLabel = "GROUP",
            required = true,
            description = "The consumer group. For a pipeline, use hadron pipeline show.")
    private String group = "";

    @Override
    protected int run(Session session) {
        Matcher matcher = PLACE.matcher(place);
        if (!matcher.matches()) {
            throw OperationFailure.usage(
                    place + " is not a message",
                    "write STREAM/PARTITION/OFFSET, for instance shop/orders/0/42");
        }
        String stream = session.stream(matcher.group(1));
        String namespace = stream.substring(0, stream.indexOf('/') + 1);
        String full = session.group(group.contains("/") ? group : namespace + group);
        int partition = Integer.parseInt(matcher.group(2));
        long offset = Long.parseLong(matcher.group(3));
        session.output()
                .object(
                        GroupOperations.explain(session, full, stream, partition, offset),
                        found -> found.reason() + ": " + found.text() + "\n");
        return ExitCode.OK;
    }
}
