package io.hadron.outbox;

import io.hadron.core.text.PrometheusText;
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
        PrometheusText page = new PrometheusText("hadron_outbox_");
        page.metric("working").series(working ? 1 : 0);
        page.metric("published_total").series(published.sum());
        page.metric("duplicates_total").series(duplicates.sum());
        page.metric("refused_total").series(refused.sum());
        try {
            TableStatus table = status();
            Double age = table.oldestSeconds();
            page.metric("database_up").series(1);
            page.metric("rows_waiting").series(table.waiting());
            page.metric("rows_refused").series(table.refused() + passedOver);
            page.metric("rows_skipped").series(table.skipped());
            if (age != null) {
                page.metric("oldest_age_seconds").series(age);
            }
        } catch (SQLException | OutboxException | CompletionException e) {
            // A missing figure must not look like an empty table.
            page.metric("database_up").series(0);
        }
        return page.toString();
    }

    @Override
    public void close() {
        if (server != null) {
            server.close();
        }
    }
}
