package io.hadron.cli.link;

import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.Confirmation;
import io.hadron.cli.session.Session;
import io.hadron.cli.table.Column;
import io.hadron.cli.table.Table;
import io.hadron.core.text.Plural;
import io.hadron.operations.Figures;
import io.hadron.operations.Report;
import io.hadron.operations.link.Promotion;
import io.hadron.operations.link.PromotionResult;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "promote",
        description = {
            "Make mirrors writable, and start the objects that follow them: all or none.",
            "Stop the producers, consumers and workers at the source first."
        })
final class LinkPromoteCommand extends CliCommand {
    private static final Table<PromotionResult.Partition> PARTITIONS =
            new Table<>(
                    Column.text("STREAM", row -> row.mirror().stream()),
                    Column.number("PARTITION", row -> row.mirror().partition()),
                    Column.text("STATE", row -> row.mirror().state()),
                    Column.text("MAY BE LOST", PromotionResult.Partition::loss),
                    Column.number("LOST EARLIER", row -> row.mirror().lostOffsets()),
                    Column.text("PROBLEM", row -> row.mirror().problem()));
    private static final Table<PromotionResult.Group> GROUPS =
            new Table<>(
                    Column.text("GROUP", PromotionResult.Group::group),
                    Column.text("STREAM", PromotionResult.Group::stream),
                    new Column<>(
                            "MAY REPEAT",
                            row ->
                                    row.mayRepeat() != null
                                            ? "up to " + Figures.count(row.mayRepeat())
                                            : "all after the last copied progress",
                            false));

    private static final Table<PromotionResult.Pipeline> PIPELINES =
            new Table<>(
                    Column.text("PIPELINE", PromotionResult.Pipeline::pipeline),
                    Column.text("STREAM", PromotionResult.Pipeline::stream),
                    Column.text("MAY REPEAT", PromotionResult.Pipeline::mayRepeat));

    @Parameters(index = "0", paramLabel = "LINK", description = "Name of the link.")
    private String link = "";

    @Parameters(
            index = "1..*",
            arity = "0..*",
            paramLabel = "STREAM",
            description =
                    "Mirrors, or patterns as in link mirror, such as 'shop/*'. Default: all of the link.")
    private List<String> streams = new ArrayList<>();

    @Option(
            names = "--accept-loss",
            description =
                    "Also if the source is gone, a mirror is behind, or a group, pipeline or connector stays behind.")
    private boolean acceptLoss;

    @Option(names = "--dry-run", description = "Only show the possible losses.")
    private boolean dryRun;

    @Option(
            names = {"-y", "--yes"},
            description = "Do not ask for confirmation.")
    private boolean yes;

    @Override
    protected int run(Session session) {
        var order =
                new Promotion.Order(
                        link,
                        streams.stream()
                                .map(name ->
                                        Promotion.Order.isPattern(name)
                                                ? name
                                                : session.stream(name))
                                .toList(),
                        session.target().namespace(),
                        acceptLoss,
                        dryRun);
        Report<PromotionResult> report =
                Promotion.run(session, order, plan -> confirm(session, plan));
        session.output().object(report.json(), result -> losses(result) + summary(result));
        session.output().flush();
        return session.finish(report);
    }

    private void confirm(Session session, PromotionResult plan) {
        if (!yes) {
            session.say(losses(plan).stripTrailing());
        }
        Confirmation.require(session, yes, "Promote the mirrors with these losses?");
    }

    private static String losses(PromotionResult result) {
        var partitions =
                result.partitions().stream()
                        .filter(row ->
                                row.loss() != null
                                        || row.mirror().problem() != null
                                        || row.mirror().lostOffsets() > 0)
                        .toList();
        var groups = result.groups().stream().filter(row -> !row.fresh()).toList();
        var pipelines = result.pipelines().stream().filter(row -> !row.fresh()).toList();
        if (partitions.isEmpty() && groups.isEmpty() && pipelines.isEmpty()) {
            return Boolean.TRUE.equals(result.mayLose())
                    ? "The warnings name what may be lost or skipped.\n"
                    : "";
        }
        return (partitions.isEmpty() ? "" : PARTITIONS.render(partitions) + "\n")
                + (groups.isEmpty() ? "" : GROUPS.render(groups) + "\n")
                + (pipelines.isEmpty() ? "" : PIPELINES.render(pipelines) + "\n")
                + (Boolean.TRUE.equals(result.mayLose())
                        ? "Partitions lag independently: half a transaction may stay, or an ack without its results.\n"
                        : "");
    }

    private static String also(int count, String kind) {
        return count == 0 ? "" : ", " + Plural.of(count, kind);
    }

    private static String summary(PromotionResult result) {
        int count = result.streams().size();
        if (count == 0) {
            return "";
        }
        return (result.promoted() ? "Promoted " : "Checked ")
                + Plural.of(count, "mirror")
                + also(result.pipelines().size(), "pipeline")
                + also(result.schedules().size(), "schedule")
                + also(result.connectors().size(), "connector")
                + (Boolean.TRUE.equals(result.mayLose())
                        ? ".\n"
                        : result.warnings().isEmpty()
                                ? ": records and progress are up to date.\n"
                                : ": no record lags, but see the warnings.\n");
    }
}
