package io.hadron.bench.cost;

import io.hadron.bench.compare.Pause;
import io.hadron.bench.cost.count.CountedNode;
import io.hadron.bench.cost.work.Work;
import io.hadron.bench.load.Pace;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Cuts the work of some nodes into slices. A slice lasts whole periods of the nodes' short timers.
 */
final class Meter {
    /** Deferred writes and messages end within this time. */
    private static final int SETTLE_MS = 300;

    private final List<CountedNode> nodes;
    private final boolean catchesUp;
    private int units;
    private int late;

    /**
     * Creates a meter.
     *
     * @param catchesUp whether late units follow in a burst, and share work. A busy machine then
     *     lowers the counts. Otherwise its delays can give a deferred write its own sync
     */
    Meter(List<CountedNode> nodes, boolean catchesUp) {
        this.catchesUp = catchesUp;
        this.nodes = nodes;
    }

    /** Causes units at a fixed rate, and returns a slice for each {@code step} units. */
    List<Slice> paced(Work work, int rate, int seconds, int step) throws Exception {
        // The first slice must inherit as much unfinished work as the last one leaves.
        cause(work, rate, Math.ceilDiv(rate, 5));
        List<Slice> slices = new ArrayList<>();
        Slice.Reading start = Slice.Reading.of(nodes);
        while (slices.size() < seconds * rate / step) {
            cause(work, rate, step);
            Slice.Reading end = Slice.Reading.of(nodes);
            slices.add(end.since(start, step));
            start = end;
        }
        return slices;
    }

    private void cause(Work work, int rate, int count) throws Exception {
        Pace schedule = Pace.of(rate, System.nanoTime());
        for (int i = 0; i < count; i++) {
            Pace pace = Pace.of(rate, catchesUp ? schedule.await(i) : System.nanoTime());
            work.next();
            long due = pace.await(1);
            units++;
            late += System.nanoTime() - due > pace.nanosPerRecord() / 2 ? 1 : 0;
        }
        work.finish();
    }

    double lateShare() {
        return Math.round(100.0 * late / units) / 100.0;
    }

    /** Causes nothing. The unit of the slices is a minute of one connection. */
    List<Slice> watch(int count, Duration length, int connections)
            throws IOException, InterruptedException {
        Pause.ms(SETTLE_MS);
        List<Slice> slices = new ArrayList<>();
        Slice.Reading start = Slice.Reading.of(nodes);
        while (slices.size() < count) {
            new Pace(start.nanos(), (double) length.toNanos()).await(1);
            Slice.Reading end = Slice.Reading.of(nodes);
            slices.add(end.since(start, connections * ((end.nanos() - start.nanos()) / 60e9)));
            start = end;
        }
        return slices;
    }
}
