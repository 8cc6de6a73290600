package io.hadron.cli.link;

import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.ExitCode;
import io.hadron.cli.session.Session;
import io.hadron.cli.table.Column;
import io.hadron.cli.table.Table;
import io.hadron.operations.link.LinkStatus;
import io.hadron.operations.link.MirrorPartition;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "status", description = "Show the state and the lag of each mirrored partition.")
final class LinkStatusCommand extends CliCommand {
    private static final Table<MirrorPartition> TABLE =
            new Table<>(
                    Column.text("STREAM", MirrorPartition::stream),
                    Column.number("PARTITION", MirrorPartition::partition),
                    Column.text("STATE", MirrorPartition::state),
                    offsets("END", MirrorPartition::end),
                    offsets("SOURCE END", MirrorPartition::sourceEnd),
                    offsets("LAG", MirrorPartition::lagRecords),
                    Column.millis("BEHIND", row -> Math.round(1000 * row.lagSeconds())),
                    Column.number("LOST", MirrorPartition::lostOffsets),
                    offsets("UNPROVEN AT", MirrorPartition::unprovenAt),
                    new Column<>("PIPELINES", LinkStatusCommand::pipelines, false),
                    Column.text("PROBLEM", MirrorPartition::problem));

    @Parameters(
            arity = "0..1",
            paramLabel = "LINK",
            description = "Name of the link. Default: all links.")
    private String link = "";

    @Override
    protected int run(Session session) {
        List<MirrorPartition> rows = LinkStatus.of(session, link);
        session.output().rows(rows, TABLE);
        session.output().flush();
        LinkStatus.warnings(session, rows).forEach(text -> session.say("warning: " + text));
        LinkStatus.strays(session, link).forEach(text -> session.say("warning: " + text));
        if (rows.isEmpty()) {
            session.say("There are no mirrors; hadron link mirror creates them.");
        }
        return ExitCode.OK;
    }

    private static Column<MirrorPartition> offsets(
            String title, Function<MirrorPartition, @Nullable Long> offset) {
        return Column.number(title, row -> Objects.requireNonNullElse(offset.apply(row), -1L));
    }

    private static String pipelines(MirrorPartition row) {
        List<MirrorPartition.Follower> all = row.pipelines();
        long complete = all.stream().filter(MirrorPartition.Follower::complete).count();
        return all.isEmpty() ? "" : complete + " of " + all.size() + " copied";
    }
}
