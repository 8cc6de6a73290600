package io.hadron.bench.cost;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Measures a few rows for a second each, and holds them against the baseline.
 *
 * @param root the clone of the sources
 * @param dir the directory in which the nodes get a temporary one
 */
public record ShortForm(Path root, Path dir, PrintStream out) {
    static final List<Case> CASES =
            Case.matching(
                    List.of(
                            "record-native-plain",
                            "record-http-tls",
                            "handled-native-plain",
                            "transaction-native-plain",
                            "stage-native-plain",
                            "batch-kafka-plain"));

    private static final int ATTEMPTS = 4;

    /** Returns a sentence for each count that has grown by a fifth. */
    public List<String> check() throws IOException, InterruptedException {
        return checked().problems();
    }

    CostReport checked() throws IOException, InterruptedException {
        Baseline baseline = Baseline.read(file());
        try (CostRun run = CostRun.start(new Plan(root, dir, 3, 1, true))) {
            return compare(baseline, run::measure);
        }
    }

    /** Repeats the rows that have grown. A disturbance passes, but a regression stays. */
    CostReport compare(Baseline baseline, Function<Case, CostRow> measure) {
        CostTable table = new CostTable(out);
        table.head();
        Map<Case, CostRow> rows = new LinkedHashMap<>();
        List<Case> open = new ArrayList<>(CASES);
        List<String> problems = new ArrayList<>();
        for (int attempt = 0; attempt < ATTEMPTS && !open.isEmpty(); attempt++) {
            problems.clear();
            for (Case subject : List.copyOf(open)) {
                CostRow row = measure.apply(subject);
                table.add(row);
                rows.put(subject, row);
                List<String> found = baseline.entry(row.name()).problems(Baseline.Entry.of(row));
                problems.addAll(found);
                if (found.isEmpty()) {
                    open.remove(subject);
                }
            }
        }
        table.foot();
        return new CostReport(3, List.copyOf(rows.values()), problems);
    }

    CostReport rewrite() throws IOException, InterruptedException {
        CostReport report = CostReport.measure(new Plan(root, dir, 3, 3, true), CASES, out);
        new Baseline(report.rows().stream().map(Baseline.Entry::of).toList()).write(file());
        out.println("Wrote " + file());
        return report;
    }

    private Path file() {
        return root.resolve("bench/cost-baseline.json");
    }
}
