package io.hadron.outbox;

import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.admin.ObjectInfo;
import io.hadron.core.fields.StreamFields;
import io.hadron.core.model.Dedupe;
import io.hadron.ddl.DocumentView;
import io.hadron.ddl.YamlException;
import io.hadron.proto.ErrorCode;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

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
    private static final int MAX_IDLE_MS = 1_000;
    private static final long REVIEW_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final long REPEAT_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** A migration may take a table, a column or a stream away for this long. */
    private static final Duration GRACE = Duration.ofSeconds(30);

    private static final Duration FINISH_WITHIN = Duration.ofSeconds(4);
    private static final Duration LEAVE_WITHIN = Duration.ofSeconds(1);

    private final OutboxConfig config;
    private final HadronClient client;
    private final Supervisor supervisor;
    private final Notices notices;
    private final OutboxMetrics metrics;
    private final Targets targets;
    private final Relay relay;
    private volatile boolean stopping;
    private volatile boolean publishing;
    private boolean hasWorked;
    private int passedChecks;
    private @Nullable Columns firstColumns;
    private @Nullable Columns lastColumns;
    private @Nullable Long refusedSinceNanos;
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
        this(config, client, namespace, say, Supervisor.NONE);
    }

    /** Creates a connector that runs within another program. */
    public Connector(
            OutboxConfig config,
            HadronClient client,
            String namespace,
            Consumer<String> say,
            Supervisor supervisor) {
        this.supervisor = supervisor;
        this.config = config;
        this.client = client;
        this.notices = new Notices(config.database(), say);
        this.metrics = new OutboxMetrics(config, supervisor);
        this.targets = new Targets(client, namespace, supervisor);
        this.relay = new Relay(config, client, targets, notices, metrics);
    }

    /**
     * Runs until the thread is interrupted, and then finishes the batch that is on its way. It
     * waits for a database or a broker that is away.
     *
     * @throws OutboxException if the settings do not fit the database or the broker
     */
    public void run() {
        try (notices;
                metrics;
                targets) {
            metrics.listen(notices::say);
            FutureTask<Boolean> sessions = new FutureTask<>(this::sessions);
            // An interrupt ends a virtual thread's wait on a socket, which a driver's call is.
            Thread worker = Thread.ofVirtual().name("outbox").start(sessions);
            try {
                sessions.get();
            } catch (InterruptedException e) {
                stop(worker);
            } catch (ExecutionException e) {
                throw e.getCause() instanceof RuntimeException failure
                        ? failure
                        : new IllegalStateException(e.getCause());
            }
        }
    }

    private void stop(Thread worker) {
        stopping = true;
        try {
            if (publishing && !worker.join(FINISH_WITHIN)) {
                notices.say("The last batch is not finished; its rows stay for the next start");
            }
            worker.interrupt();
            worker.join(LEAVE_WITHIN);
        } catch (InterruptedException e) {
            worker.interrupt();
            Thread.currentThread().interrupt();
        }
    }

    private boolean sessions() throws InterruptedException {
        while (!stopping) {
            config.database().useLogin(supervisor.login());
            try (Session session = Session.open(config, notices)) {
                work(session);
            } catch (Changed e) {
                notices.say(e.getMessage() + "; checking it again");
                targets.reset();
            } catch (OutboxException e) {
                refused(e);
            } catch (SQLException e) {
                if (SqlFailure.of(e).isPermanent()) {
                    refused(config.database().refusal(e, supervisor.urlSetting()));
                } else {
                    trouble(config.database().describe(e));
                }
            } catch (HadronException.Unauthorized e) {
                targets.reset();
                refused(
                        new OutboxException(
                                e.fault().message(),
                                e.code() == ErrorCode.FORBIDDEN ? Targets.RIGHTS : e.advice()));
            } catch (HadronException e) {
                trouble(e.fault().message());
                targets.reset();
            }
        }
        return true;
    }

    private void work(Session session) throws SQLException, InterruptedException {
        OutTable table = new OutTable(session, config, notices);
        checkColumns(table.columns());
        checkStream(table);
        boolean shared = session.isShared();
        session.tune(shared);
        table.checkPrivileges();
        passedChecks++;
        table.notes().forEach(notices::once);
        if (shared) {
            notices.once(
                    "A pooler shares the sessions of "
                            + config.database()
                            + ", so the connector polls, and takes no lock: other instances work, too");
        } else {
            standBy(session, table);
        }
        relay.reset();
        metrics.working(true);
        try {
            announce(table);
            relayRows(session, table);
        } finally {
            metrics.working(false);
        }
    }

    private void checkColumns(Columns now) {
        if (firstColumns == null || lastColumns == null) {
            firstColumns = now;
        } else {
            now.checkRenamed(firstColumns, lastColumns);
        }
        lastColumns = now;
    }

    private void checkStream(OutTable table) {
        targets.verify();
        if (config.stream() == null) {
            return;
        }
        String[] name = targets.of(config.stream()).publisher().stream().split("/", 2);
        boolean integers =
                client.admin().get("Stream", name[0], name[1]).stream()
                        .anyMatch(Connector::hasIntegerIds);
        if (integers && !table.columns().hasNumericIds()) {
            throw new OutboxException(
                    config.stream()
                            + " needs integer ids, and the ids of "
                            + config.table()
                            + " are no numbers",
                    "choose a stream with dedupe: {ids: text}");
        }
    }

    private static boolean hasIntegerIds(ObjectInfo stream) {
        try {
            return DocumentView.parse(stream.yaml())
                    .spec()
                    .is(StreamFields.IDS, Dedupe.IdKind.INTEGER);
        } catch (YamlException e) {
            throw new OutboxException(
                    "cannot read the document of " + stream.ref() + ": " + e.getMessage(),
                    "run the connector in the version of the nodes");
        }
    }

    private void standBy(Session session, OutTable table)
            throws SQLException, InterruptedException {
        if (session.tryLock()) {
            return;
        }
        notices.say("Standing by: another connector works on " + config.table());
        do {
            succeeded();
            metrics.serve(table);
            Thread.sleep(STANDBY_MS);
        } while (!session.tryLock());
    }

    private void announce(OutTable table) {
        notices.say(
                "Publishing the rows of "
                        + config.table()
                        + " to "
                        + Objects.requireNonNullElse(config.stream(), "the streams that they name")
                        + (supervisor.equals(Supervisor.NONE) ? " (Ctrl-C ends)" : "")
                        + "; columns: "
                        + table.columns().summary());
    }

    private void relayRows(Session session, OutTable table)
            throws SQLException, InterruptedException {
        long reviewedNanos = System.nanoTime() - REVIEW_NANOS;
        while (!stopping) {
            metrics.serve(table);
            List<Row> rows = relay.read(table);
            if (!rows.isEmpty()) {
                supervisor.beforeBatch();
                publish(rows, session, table);
                continue;
            }
            succeeded();
            if (System.nanoTime() - reviewedNanos >= REVIEW_NANOS) {
                table.review();
                reviewedNanos = System.nanoTime();
            }
            session.awaitRows((int) Math.min(config.poll().toMillis(), MAX_IDLE_MS));
        }
    }

    private void publish(List<Row> rows, Session session, OutTable table)
            throws SQLException, InterruptedException {
        // Set before stopping is read: a stop either sees this batch, or prevents it.
        publishing = true;
        try {
            if (!stopping) {
                relay.publish(rows, table, session);
                succeeded();
            }
        } finally {
            publishing = false;
        }
    }

    private void succeeded() {
        supervisor.succeeded();
        hasWorked = true;
        refusedSinceNanos = null;
        lastTrouble = "";
    }

    /** Ends the connector, unless the problem is new and may be a step of a migration. */
    private void refused(OutboxException problem) throws InterruptedException {
        long now = System.nanoTime();
        long since = Objects.requireNonNullElse(refusedSinceNanos, now);
        // A migration can also fall between the first checks and the first read. If the checks
        // pass again and the work fails again, the settings are wrong.
        boolean mayBeNew = hasWorked || passedChecks == 1;
        if (!mayBeNew || problem.isFinal() || now - since > GRACE.toNanos()) {
            throw problem;
        }
        refusedSinceNanos = since;
        trouble(String.valueOf(problem.getMessage()));
    }

    private void trouble(String text) throws InterruptedException {
        if (stopping) {
            return;
        }
        supervisor.failed(text);
        if (!text.equals(lastTrouble) || System.nanoTime() - lastTroubleNanos > REPEAT_NANOS) {
            notices.say(text + "; trying again");
            lastTrouble = text;
            lastTroubleNanos = System.nanoTime();
        }
        Thread.sleep(RETRY_MS);
    }
}
