package io.hadron.outbox;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The counters of a connector, and their page for Prometheus. Thread-safe. */
final class OutboxMetrics implements AutoCloseable {
    private static final long WORKER_SECONDS = 5;

    private final OutboxConfig config;
    private final Supervisor supervisor;
    private final LongAdder published = new LongAdder();
    private final LongAdder duplicates = new LongAdder();
    private final LongAdder refused = new LongAdder();
    private volatile boolean working;
    private volatile int passedOver;
    private volatile @Nullable CompletableFuture<TableStatus> wanted;
    private @Nullable MetricsPort server;

    OutboxMetrics(OutboxConfig config, Supervisor supervisor) {
        this.supervisor = supervisor;
        this.config = config;
    }

    /** Serves the page if the settings name a port. */
    void listen(Consumer<String> say) {
        InetSocketAddress address = config.metrics();
        if (address == null) {
            return;
        }
        try {
            server = new MetricsPort(address, this::page);
        } catch (IOException e) {
            throw new OutboxException(
                    "cannot listen on "
                            + address.getHostString()
                            + ":"
                            + address.getPort()
                            + ": "
                            + e.getMessage(),
                    "choose another metrics.port");
        }
        say.accept("Metrics at " + server.url());
    }

    void count(Round round) {
        int stored = round.confirmed().size() - round.duplicates();
        supervisor.afterBatch(stored, round.refused().size());
        published.add(stored);
        duplicates.add(round.duplicates());
        refused.add(round.refused().size());
    }

    void working(boolean now) {
        working = now;
    }

    /** Sets the number of refused rows that no column marks. */
    void passedOver(int rows) {
        passedOver = rows;
    }

    /** Answers a scrape that got no connection of its own. The connector's thread calls it. */
    void serve(OutTable table) throws SQLException {
        CompletableFuture<TableStatus> request = wanted;
        if (request != null && !request.isDone()) {
            request.complete(table.status());
        }
    }

    private TableStatus status() throws SQLException {
        try {
            return TableStatus.of(config);
        } catch (SQLException e) {
            if (SqlFailure.of(e) != SqlFailure.LIMIT) {
                throw e;
            }
            CompletableFuture<TableStatus> request = new CompletableFuture<>();
            wanted = request;
            return request.orTimeout(WORKER_SECONDS, TimeUnit.SECONDS).join();
        }
    }

    /** One scrape at a time opens a connection to the database. */
    private synchronized String page() {
        String page =
                line("working", working ? 1 : 0)
                        + line("published_total", published.sum())
                        + line("duplicates_total", duplicates.sum())
                        + line("refused_total", refused.sum());
        try {
            TableStatus table = status();
            Double age = table.oldestSeconds();
            return page
                    + line("database_up", 1)
                    + line("rows_waiting", table.waiting())
                    + line("rows_refused", table.refused() + passedOver)
                    + line("rows_skipped", table.skipped())
                    + (age == null ? "" : line("oldest_age_seconds", age));
        } catch (SQLException | OutboxException | CompletionException e) {
            // A missing figure must not look like an empty table.
            return page + line("database_up", 0);
        }
    }

    private static String line(String name, Number value) {
        return "# TYPE hadron_outbox_%1$s %2$s\nhadron_outbox_%1$s %3$s\n"
                .formatted(name, name.endsWith("_total") ? "counter" : "gauge", value);
    }

    @Override
    public void close() {
        if (server != null) {
            server.close();
        }
    }
}
