package io.hadron.bench.compare;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Measures a publisher's latency beside the requests of twenty consoles that show the overview.
 * Browsers would run on other machines, so none is started.
 */
record OpenConsoles(AccessRun run, Broker node, HttpApi api) {
    private static final int CONSOLES = 20;
    private static final long POLL_MS = 2_000;
    private static final int WARM_POLLS = 2_000;
    private static final List<String> POLLED = List.of("/findings", "/series?from=15m", "/cluster");

    void measure() throws IOException {
        try (HttpApi.Connection http = api.connect()) {
            for (int i = 0; i < WARM_POLLS; i++) {
                poll(http);
            }
        }
        run.pairs(
                        run.latency("consoles", new Bar.RatioAtMost(1.1)),
                        new Variant("none", node),
                        new Variant("twenty", node, List.of(), this::open))
                .report(run.findings());
    }

    /** Returns the action that closes the consoles. It throws if a request has failed. */
    private Runnable open() {
        CountDownLatch closed = new CountDownLatch(1);
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        List<Future<Boolean>> consoles = new ArrayList<>();
        for (int i = 0; i < CONSOLES; i++) {
            long firstMs = i * POLL_MS / CONSOLES;
            consoles.add(
                    threads.submit(() -> {
                        try (HttpApi.Connection http = api.connect()) {
                            for (long ms = firstMs;
                                    !closed.await(ms, TimeUnit.MILLISECONDS);
                                    ms = POLL_MS) {
                                poll(http);
                            }
                        }
                        return true;
                    }));
        }
        return () -> {
            closed.countDown();
            threads.close();
            consoles.forEach(Future::resultNow);
        };
    }

    private static void poll(HttpApi.Connection http) {
        POLLED.forEach(path -> http.call("GET", path));
    }
}
