package io.hadron.worker.job;

import io.hadron.operations.work.Task;
import io.hadron.plugin.Fatal;
import io.hadron.plugin.Split;
import io.hadron.plugin.Splits;
import io.hadron.worker.plan.SplitBytes;
import io.hadron.worker.turn.Turn;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * One listing of a job's input, which is committed whole. A listing in parts could name two
 * versions of one file.
 */
final class JobListing implements Splits {
    static final int MAX_TASKS = 100_000;
    private static final int MAX_BYTES = 64 << 20;
    private static final int SPLIT_BYTES = 64 << 10;
    private static final int PAGE_SPLITS = 1_000;
    private static final int PAGE_BYTES = 192 << 10;

    private final Set<String> ids = new HashSet<>();
    private final List<Task> pages = new ArrayList<>();
    private final List<Split> page = new ArrayList<>();
    private int pageBytes;
    private long bytes;

    @Override
    public void add(Split split) {
        if (!ids.add(split.id())) {
            return;
        }
        if (ids.size() > MAX_TASKS) {
            throw new Fatal(
                    "The input has more than 100,000 files or records. Divide it among several jobs.");
        }
        if (!split.after().isEmpty()) {
            throw new Fatal(
                    "The source's splits wait for each other, which the tasks of a job cannot do. Read it into a stream with a Connector, and use source: stream.");
        }
        int size = SplitBytes.encode(List.of(split)).length;
        bytes += size;
        if (size > SPLIT_BYTES || bytes > MAX_BYTES) {
            throw new Fatal(
                    "The listing has more than 64 KiB for one input, or 64 MiB for all. Use shorter names, or divide the input among several jobs.");
        }
        page.add(split);
        pageBytes += size;
        if (page.size() == PAGE_SPLITS || pageBytes >= PAGE_BYTES) {
            pages.add(openPage().asPage());
            page.clear();
            pageBytes = 0;
        }
    }

    private Inputs openPage() {
        return new Inputs(total() - page.size(), page);
    }

    long total() {
        return ids.size();
    }

    void schedule(Turn turn) {
        if (pages.isEmpty()) {
            openPage().release(turn);
        } else {
            pages.forEach(full -> turn.schedule(full, Duration.ZERO));
            turn.schedule(openPage().asPage(), Duration.ZERO);
        }
    }
}
