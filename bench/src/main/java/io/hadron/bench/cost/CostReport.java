package io.hadron.bench.cost;

import io.hadron.bench.cost.work.Unit;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * The result of a run, and its JSON.
 *
 * @param problems the counts that have grown above the baseline
 */
record CostReport(int nodes, List<CostRow> rows, List<String> problems) {
    static CostReport measure(Plan plan, List<Case> cases, PrintStream out)
            throws IOException, InterruptedException {
        List<CostRow> rows = new ArrayList<>();
        CostTable table = new CostTable(out);
        table.head();
        List<Case> busy = cases.stream().filter(each -> each.unit() != Unit.IDLE).toList();
        if (!busy.isEmpty()) {
            try (CostRun run = CostRun.start(plan)) {
                for (Case subject : busy) {
                    rows.add(run.measure(subject));
                    table.add(rows.getLast());
                }
            }
        }
        for (CostRow row : idle(plan.onOneNode(), cases)) {
            rows.add(row);
            table.add(row);
        }
        table.foot();
        return new CostReport(plan.nodes(), rows, List.of());
    }

    /** These rows mostly wait, so they run side by side, each on its own node. */
    private static List<CostRow> idle(Plan plan, List<Case> cases) throws InterruptedException {
        List<Callable<CostRow>> tasks = new ArrayList<>();
        for (Case subject : cases) {
            if (subject.unit() == Unit.IDLE) {
                tasks.add(() -> {
                    try (CostRun run = CostRun.start(plan)) {
                        return run.measure(subject);
                    }
                });
            }
        }
        if (!tasks.isEmpty()) {
            System.err.println("Watching idle connections for two minutes.");
        }
        List<CostRow> rows = new ArrayList<>();
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            for (Future<CostRow> row : threads.invokeAll(tasks)) {
                rows.add(row.get());
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException(
                    Objects.requireNonNullElse(e.getCause(), e).getMessage(), e);
        }
        return rows;
    }
}
