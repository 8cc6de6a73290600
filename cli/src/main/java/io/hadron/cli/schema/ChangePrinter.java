package io.hadron.cli.schema;

import io.hadron.cli.output.Output;
import io.hadron.cli.session.Session;
import io.hadron.operations.Report;
import io.hadron.operations.schema.ChangeReport;
import io.hadron.operations.schema.ChangeRow;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/** Prints changes as a diff for people or as JSON. */
public final class ChangePrinter {

    private final Output output;

    private ChangePrinter(Output output) {
        this.output = output;
    }

    /** Prints the changes, and then their problems. Returns the exit code. */
    public static int print(Session session, Report<ChangeReport> report) {
        return print(session, report, Function.identity());
    }

    /** Prints an answer that contains changes. */
    public static <T> int print(
            Session session, Report<T> report, Function<T, ChangeReport> changes) {
        Output output = session.output();
        output.object(report.json(), changes.andThen(new ChangePrinter(output)::diff));
        output.flush();
        return session.finish(report);
    }

    private String diff(ChangeReport result) {
        StringBuilder out = new StringBuilder();
        for (ChangeRow change : result.changes()) {
            if (!change.action().equals("none") || change.warnings() != null) {
                append(out, change);
            }
        }
        return out.append(summary(result)).append('\n').toString();
    }

    private void append(StringBuilder out, ChangeRow change) {
        String action = change.action();
        out.append(
                colored(
                        action,
                        sign(action)
                                + " "
                                + (action.equals("none") ? "unchanged" : action)
                                + "  "
                                + change.object()));
        if (change.losesData()) {
            out.append("   ").append(output.red("LOSES DATA: " + change.loss()));
        }
        out.append('\n');
        for (ChangeRow.Field field : change.fields()) {
            String from = field.from();
            String to = field.to();
            out.append("      ").append(field.field()).append(": ");
            if (!from.isEmpty()) {
                out.append(from).append(to.isEmpty() ? "" : " -> ");
            }
            out.append(to.isEmpty() ? " (removed)" : to).append('\n');
        }
        for (String warning : Objects.requireNonNullElse(change.warnings(), List.<String>of())) {
            out.append("      ").append(output.yellow("WARNING: " + warning)).append('\n');
        }
    }

    private static String sign(String action) {
        return switch (action) {
            case "create" -> "+";
            case "delete" -> "-";
            case "replace" -> "!";
            case "none" -> "=";
            default -> "~";
        };
    }

    private String colored(String action, String text) {
        return switch (action) {
            case "create" -> output.green(text);
            case "delete", "replace" -> output.red(text);
            default -> output.yellow(text);
        };
    }

    private static String summary(ChangeReport result) {
        ChangeReport.Summary counts = result.summary();
        String form =
                result.applied()
                        ? "Applied: %s created, %s changed, %s replaced, %s deleted, %s unchanged."
                        : "Plan: %s to create, %s to change, %s to replace, %s to delete, %s unchanged.";
        return form.formatted(
                counts.create(), counts.change(), counts.replace(), counts.delete(), counts.none());
    }
}
