package io.hadron.harness.scenario;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * A Markdown table with the last result of each scenario. The file is the only store of these
 * results.
 */
final class ResultTable {
    private static final String HEAD =
            """
            # Results of the harness

            The last run of each scenario, written by `./hadron harness`. The rules and columns are explained in
            `docs/reliability/README.md`.

            | id | fault | must hold | verdict | operations | without writes | run |
            |---|---|---|---|--:|---|---|
            """;

    /** Captures the id of a row that has a result, and its cells from the verdict on. */
    private static final Pattern PLAYED =
            Pattern.compile(
                    "(?m)^\\| (F\\d+) \\|[^|]*\\|[^|]*\\| ((?:good|\\*\\*BAD\\*\\*) \\|.*) \\|$");

    private static final String IN_EVERY_BUILD = "played by `UpgradesTest` in the whole suite";

    /** Scenarios whose regular runs write no report. */
    private static final Map<String, String> UNREPORTED =
            Map.of(
                    "F90",
                    IN_EVERY_BUILD,
                    "F91",
                    IN_EVERY_BUILD,
                    "F102",
                    "played by `./hadron compat`",
                    "F103",
                    "played by `./hadron compat`");

    private final Path file;

    ResultTable(Path file) {
        this.file = file;
    }

    /** Writes the table anew, with this result in place of the scenario's earlier one. */
    void update(Result result) throws IOException {
        Map<String, String> results = read();
        if (result.verdict() != Result.Verdict.SKIPPED) {
            results.put(result.id(), cells(result));
        }
        var text = new StringBuilder(HEAD);
        for (Scenario scenario : Catalog.all()) {
            String cells = results.computeIfAbsent(scenario.id(), _ -> whyNoResult(scenario));
            text.append("| ")
                    .append(
                            String.join(
                                    " | ",
                                    scenario.id(),
                                    scenario.what(),
                                    scenario.checks(),
                                    cells))
                    .append(" |\n");
        }
        Files.createDirectories(file.toAbsolutePath().getParent());
        Files.writeString(file, text);
    }

    static String verdict(Result result) {
        return result.verdict() == Result.Verdict.GOOD ? "good" : "**" + result.verdict().word() + "**";
    }

    private Map<String, String> read() throws IOException {
        Map<String, String> results = new HashMap<>();
        if (Files.exists(file)) {
            PLAYED.matcher(Files.readString(file))
                    .results()
                    .forEach(row -> results.put(row.group(1), row.group(2)));
        }
        return results;
    }

    private static String cells(Result result) {
        // Three nodes are the default.
        String options = result.played().words().replace(" --nodes 3 ", " ");
        return String.join(
                " | ",
                verdict(result),
                Long.toString(result.operations()),
                result.outage(),
                LocalDate.now(ZoneOffset.UTC) + " `" + options + "`");
    }

    private static String whyNoResult(Scenario scenario) {
        String player = UNREPORTED.get(scenario.id());
        return player != null
                ? player
                : Objects.requireNonNullElse(scenario.obstacle(), "not run yet");
    }
}
