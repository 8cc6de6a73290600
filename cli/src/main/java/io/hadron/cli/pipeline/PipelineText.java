package io.hadron.cli.pipeline;

import io.hadron.cli.table.Column;
import io.hadron.cli.table.Table;
import io.hadron.operations.Figures;
import io.hadron.operations.pipeline.PipelineStatus;
import io.hadron.operations.pipeline.StageFigures;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** The figures of a pipeline as text for people. */
public final class PipelineText {

    private PipelineText() {}

    public static String of(PipelineStatus status) {
        String name = status.namespace() + "/" + status.name();
        StringBuilder out =
                new StringBuilder(
                        name
                                + (status.paused() ? "  PAUSED" : "")
                                + "  on "
                                + status.input()
                                + "  revision "
                                + status.revision()
                                + "\n");
        out.append(Figures.count(status.running()))
                .append(" running")
                .append(ifAny(status.waiting(), "waiting"))
                .append(", ")
                .append(Figures.count(status.parked()))
                .append(" parked, ")
                .append(Figures.count(status.open()))
                .append(" open, ")
                .append(Figures.count(status.done()))
                .append(" done")
                .append(ifAny(status.compensated(), "compensated"))
                .append(ifAny(status.cancelled(), "cancelled"))
                .append(ifAny(status.deadLettered(), "dead-lettered"))
                .append(ifAny(status.lag(), "not read yet"))
                .append(ifAny(status.lost(), "lost to retention"))
                .append(ifAny(status.unmatched(), "matched no trigger"))
                .append(ifAny(status.duplicates(), "ignored as duplicate"))
                .append(ifAny(status.unclaimed(), "unclaimed by any wait"))
                .append('\n');
        List<StageFigures> stages = status.stages();
        out.append(table(stages).render(stages));
        status.problems()
                .forEach(problem ->
                        out.append("Problem: ").append(Table.oneLine(problem)).append('\n'));
        status.unanswered()
                .forEach(missing ->
                        out.append("Not counted: partition ")
                                .append(missing.partition())
                                .append(": ")
                                .append(Table.oneLine(missing.reason()))
                                .append('\n'));
        stages.stream()
                .filter(stage -> stage.waiting() > 0 && stage.workers().isEmpty())
                .forEach(stage ->
                        out.append("No worker: hadron pipeline work ")
                                .append(name)
                                .append(' ')
                                .append(stage.name())
                                .append(" --exec COMMAND\n"));
        stages.stream()
                .filter(stage -> stage.heldBack() > 0)
                .forEach(stage ->
                        out.append("Held back by the limit of ")
                                .append(stage.name())
                                .append(": ")
                                .append(Figures.count(stage.heldBack()))
                                .append('\n'));
        if (status.paused()) {
            out.append("Paused: hadron pipeline resume ").append(name).append('\n');
        }
        if (status.parked() > 0) {
            out.append("Next: hadron pipeline instances ").append(name).append(" --parked\n");
        }
        return out.toString();
    }

    /** Columns of workflows appear only where they apply. */
    private static Table<StageFigures> table(List<StageFigures> stages) {
        List<Column<StageFigures>> columns = new ArrayList<>();
        columns.add(Column.text("STAGE", StageFigures::name));
        columns.add(ofTasks("WAITING", row -> Figures.count(row.waiting())));
        columns.add(ofTasks("IN FLIGHT", row -> Figures.count(row.inFlight())));
        if (stages.stream().anyMatch(PipelineText::waits)) {
            columns.add(
                    new Column<>(
                            "AWAITING",
                            row -> waits(row) ? Figures.count(row.awaiting()) : "-",
                            true));
        }
        columns.add(Column.number("PARKED", StageFigures::parked));
        columns.add(Column.number("DONE", StageFigures::done));
        if (stages.stream().anyMatch(row -> row.skipped() > 0)) {
            columns.add(Column.number("SKIPPED", StageFigures::skipped));
        }
        columns.add(Column.number("FAILED", StageFigures::failed));
        columns.add(ofTasks("WORKERS", row -> Integer.toString(row.workers().size())));
        columns.add(ofTasks("OLDEST", row -> hasTasks(row) ? Figures.age(row.oldestMs()) : "-"));
        return new Table<>(columns);
    }

    private static Column<StageFigures> ofTasks(String title, Function<StageFigures, String> cell) {
        return new Column<>(
                title,
                row -> (row.isWait() || row.call()) && !hasTasks(row) ? "-" : cell.apply(row),
                true);
    }

    private static boolean waits(StageFigures stage) {
        return stage.isWait() || stage.awaiting() > 0;
    }

    private static boolean hasTasks(StageFigures stage) {
        return stage.waiting() + stage.inFlight() > 0;
    }

    private static String ifAny(long count, String words) {
        return count == 0 ? "" : ", " + Figures.count(count) + " " + words;
    }
}
