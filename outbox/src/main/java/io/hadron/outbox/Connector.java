package io.hadron.outbox;

import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * Publishes the rows of a table until its thread is interrupted. It keeps no state: a row stays in
 * the table until it is confirmed, and the stream drops repeated ids.
 *
 * <p>A lock in the database lets one connector work at a time. It only saves work: two connectors
 * would publish each row once, too.
 */
public final class Connector {
    private static final int STANDBY_MS = 250;
    private static final int RETRY_MS = 500;
    private static final int KEEP_ALIVE_MS = 1_000;
    private static final long SLOW_SECONDS = 2;
    private static final long REPEAT_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** The most refused rows that are passed over in a table without a column for errors. */
    private static final int MAX_UNMARKED = 1_000;

    private final OutboxConfig config;
    private final HadronClient client;
    private final String namespace;
    private final Consumer<String> say;
    private final OutboxMetrics metrics;
    private final Set<Object> unmarked = new HashSet<>();
    private final ScheduledThreadPoolExecutor watch =
            new ScheduledThreadPoolExecutor(
                    1, Thread.ofPlatform().daemon().name("outbox-watch").factory());
    private String lastTrouble = "";
    private long lastTroubleNanos;

    /**
     * Creates a connector.
     *
     * @param namespace the namespace of streams that are named without one
     * @param say receives messages for the operator, on any thread
     */
    public Connector(
            OutboxConfig config, HadronClient client, String namespace, Consumer<String> say) {
        this.config = config;
        this.client = client;
        this.namespace = namespace;
        this.say = say;
        this.metrics = new OutboxMetrics(config);
        watch.setRemoveOnCancelPolicy(true);
    }

    /**
     * Runs until the thread is interrupted. It waits for a database or a broker that is away.
     *
     * @throws OutboxException if the settings do not fit the database or the broker
     */
    public void run() {
        try (metrics;
                Targets targets = new Targets(client, namespace)) {
            metrics.listen(say);
            while (!Thread.currentThread().isInterrupted()) {
                session(targets);
            }
            Thread.interrupted();
        } finally {
            watch.shutdownNow();
        }
    }

    private void session(Targets targets) {
        try (Connection connection = watched(config.database()::connect)) {
            OutTable table = new OutTable(connection, config);
            check(targets, table);
            table.begin();
            standBy(table);
            work(table, targets);
        } catch (SQLException e) {
            if (Database.isPermanent(e)) {
                throw config.database().refusal(e);
            }
            trouble(config.database().describe(e));
        } catch (HadronException e) {
            if (!Thread.currentThread().isInterrupted()) {
                trouble(e.fault().message());
                targets.reset();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            metrics.working(false);
        }
    }

    private void check(Targets targets, OutTable table) {
        if (config.stream() == null) {
            return;
        }
        String[] name = targets.of(config.stream()).stream().split("/", 2);
        boolean integers =
                client.admin().get("Stream", name[0], name[1]).stream()
                        .anyMatch(stream -> stream.yaml().contains("\n    ids: integer\n"));
        if (integers && !table.columns().hasNumericIds()) {
            throw new OutboxException(
                    config.stream()
                            + " needs integer ids, and the ids of "
                            + config.table()
                            + " are no numbers",
                    "choose a stream with dedupe: {ids: text}");
        }
    }

    private void standBy(OutTable table) throws SQLException, InterruptedException {
        if (!table.tryLock()) {
            say.accept("Standing by: another connector works on " + config.table());
            do {
                Thread.sleep(STANDBY_MS);
            } while (!table.tryLock());
        }
        lastTrouble = "";
        metrics.working(true);
        say.accept(
                "Publishing the rows of "
                        + config.table()
                        + " to "
                        + Objects.requireNonNullElse(config.stream(), "the streams that they name")
                        + " (Ctrl-C ends)");
    }

    private void work(OutTable table, Targets targets) throws SQLException, InterruptedException {
        while (!Thread.currentThread().isInterrupted()) {
            List<Row> rows = watched(() -> table.next(config.batch(), unmarked));
            if (rows.isEmpty()) {
                table.awaitRows(
                        (int)
                                Math.min(
                                        config.poll().toMillis(),
                                        TimeUnit.SECONDS.toMillis(Dialect.SILENCE_SECONDS / 4)));
                continue;
            }
            Round round = new Round();
            await(round.send(rows, targets, config.stream()), table);
            round.sort(client);
            watched(() -> settle(round, table));
            metrics.count(round);
            table.dropNotifications();
        }
    }

    private static void await(CompletableFuture<Void> sent, OutTable table)
            throws SQLException, InterruptedException {
        while (true) {
            try {
                sent.get(KEEP_ALIVE_MS, TimeUnit.MILLISECONDS);
                return;
            } catch (TimeoutException e) {
                table.keepAlive();
            } catch (ExecutionException e) {
                return; // each row has its own result
            }
        }
    }

    private Round settle(Round round, OutTable table) throws SQLException {
        table.finish(round.confirmed());
        for (Map.Entry<Row, String> refusal : round.refused().entrySet()) {
            Row row = refusal.getKey();
            say.accept("Row " + row.idText() + " is refused: " + refusal.getValue());
            if (table.columns().has(Part.ERROR)) {
                table.refuse(row, refusal.getValue());
            } else if (unmarked.add(row.id()) && unmarked.size() > MAX_UNMARKED) {
                throw new OutboxException(
                        "more than "
                                + MAX_UNMARKED
                                + " rows are refused, and the table has no column for the reason",
                        "ALTER TABLE " + config.table() + " ADD error text");
            }
        }
        return round;
    }

    @FunctionalInterface
    private interface DatabaseCall<T> {
        T run() throws SQLException;
    }

    /** Tells the operator if the database takes long. */
    private <T> T watched(DatabaseCall<T> call) throws SQLException {
        Future<?> notice =
                watch.schedule(
                        () -> say.accept("Waiting for " + config.database()),
                        SLOW_SECONDS,
                        TimeUnit.SECONDS);
        try {
            return call.run();
        } finally {
            notice.cancel(false);
        }
    }

    private void trouble(String text) {
        if (!text.equals(lastTrouble) || System.nanoTime() - lastTroubleNanos > REPEAT_NANOS) {
            say.accept(text + "; trying again");
            lastTrouble = text;
            lastTroubleNanos = System.nanoTime();
        }
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(RETRY_MS));
    }
}
