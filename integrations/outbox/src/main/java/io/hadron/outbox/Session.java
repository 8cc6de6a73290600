package io.hadron.outbox;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;
import org.postgresql.PGStatement;

/**
 * One connection to the database. All work happens in short transactions, and the settings for
 * PostgreSQL end with each of them. The lock and the notifications outlast a transaction, so they
 * are used only if no pooler shares the session. Not thread-safe.
 */
final class Session implements AutoCloseable {
    /** The database ends a session that is silent for this long, and so frees its lock. */
    private static final int SILENCE_SECONDS = 20;

    /** The first key of the advisory lock in PostgreSQL; the second is the id of the table. */
    private static final int LOCK_CLASS = 0x48616472;

    /** The server gives up before the driver does, so no abandoned statement keeps waiting. */
    private static final String LIMITS =
            "SET TRANSACTION ISOLATION LEVEL READ COMMITTED; SET LOCAL lock_timeout = '20s';"
                    + " SET LOCAL statement_timeout = '55s';"
                    + " SET LOCAL idle_in_transaction_session_timeout = '20s';"
                    + " SET LOCAL jit = off;";

    /**
     * A deletion that a crash undoes only causes duplicates. The statistics of an out table say
     * that it is empty, also when it has a backlog.
     */
    private static final String TUNING =
            " SET LOCAL synchronous_commit = off; SET LOCAL enable_seqscan = off;"
                    + " SET LOCAL enable_sort = off;";

    /**
     * The driver sets the session's zone to that of this machine, which hides the server's.
     * log_timezone is the nearest that a plain user can read: initdb gives both the same value.
     */
    private static final String POSTGRES_ZONE =
            """
            SELECT coalesce((SELECT substr(setting, 10) FROM pg_db_role_setting, unnest(setconfig) setting
                WHERE setting ILIKE 'timezone=%'
                AND setdatabase IN (0, (SELECT oid FROM pg_database WHERE datname = current_database()))
                AND setrole IN (0, (SELECT oid FROM pg_roles WHERE rolname = session_user))
                ORDER BY setrole DESC, setdatabase DESC LIMIT 1), current_setting('log_timezone'))\
            """;

    @FunctionalInterface
    interface Work<T> {
        T run() throws SQLException;
    }

    private final OutboxConfig config;
    private final Notices notices;
    private final Connection connection;
    private final boolean postgres;
    private String prelude = LIMITS;
    private String zone = "";

    /** The server process that holds our lock; null while the session has no state. */
    private @Nullable String process;

    private Session(OutboxConfig config, Notices notices, Connection connection) {
        this.config = config;
        this.notices = notices;
        this.connection = connection;
        this.postgres = config.database().dialect() == Dialect.POSTGRES;
    }

    static Session open(OutboxConfig config, Notices notices) throws SQLException {
        Session session = new Session(config, notices, notices.watched(config.database()::connect));
        try {
            session.connection.setAutoCommit(false);
            session.transaction(session::prepare);
            return session;
        } catch (SQLException | RuntimeException e) {
            session.close();
            throw e;
        }
    }

    private boolean prepare() throws SQLException {
        if (postgres) {
            zone = Objects.requireNonNull(ask(POSTGRES_ZONE));
            prelude += " SET LOCAL TIME ZONE '" + zone.replace("'", "''") + "';";
        } else {
            connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
            execute(
                    "SET SESSION innodb_lock_wait_timeout = 20, lock_wait_timeout = 20,"
                            + " sql_safe_updates = 0, wait_timeout = "
                            + SILENCE_SECONDS);
            zone =
                    Objects.requireNonNull(
                            ask(
                                    "SELECT if(@@time_zone = 'SYSTEM', @@system_time_zone, @@time_zone)"));
        }
        return true;
    }

    DatabaseZone zone() throws SQLException {
        String sql =
                postgres
                        ? "SELECT extract(timezone FROM now())::int"
                        : "SELECT timestampdiff(SECOND, utc_timestamp(), now())";
        int seconds = transaction(() -> Integer.valueOf(Objects.requireNonNull(ask(sql))));
        return new DatabaseZone(zone, ZoneOffset.ofTotalSeconds(seconds));
    }

    /** Runs work in a transaction, and tells the operator if it takes long. */
    <T> T transaction(Work<T> work) throws SQLException {
        return notices.watched(() -> {
            try {
                begin();
                T result = work.run();
                connection.commit();
                return result;
            } catch (SQLException e) {
                try {
                    connection.rollback();
                } catch (SQLException lost) {
                    e.addSuppressed(lost);
                }
                throw e;
            }
        });
    }

    private void begin() throws SQLException {
        if (!postgres) {
            return;
        }
        try (Statement statement = connection.createStatement()) {
            boolean rows = statement.execute(prelude + " SELECT pg_backend_pid()");
            while (!rows) {
                rows = statement.getMoreResults();
            }
            ResultSet answer = statement.getResultSet();
            if (process != null && !(answer.next() && process.equals(answer.getString(1)))) {
                throw new SQLException("a pooler has exchanged the session", "08006");
            }
        }
    }

    Statement statement() throws SQLException {
        return connection.createStatement();
    }

    /** Prepares a statement that runs for many rows. */
    PreparedStatement repeated(String sql) throws SQLException {
        PreparedStatement statement = connection.prepareStatement(sql);
        if (process != null) {
            statement.unwrap(PGStatement.class).setPrepareThreshold(1);
        }
        return statement;
    }

    void execute(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /** Returns the first value of a query, or null. */
    @Nullable String ask(String sql) throws SQLException {
        try (Statement query = connection.createStatement();
                ResultSet answer = query.executeQuery(sql)) {
            return answer.next() ? answer.getString(1) : null;
        }
    }

    boolean isTrue(String condition) throws SQLException {
        return "1".equals(ask("SELECT CASE WHEN " + condition + " THEN 1 ELSE 0 END"));
    }

    /**
     * Returns whether a pooler gives the server's session to other clients between transactions.
     */
    boolean isShared() throws SQLException {
        return postgres && notices.watched(() -> Pooler.shares(connection, config.database()));
    }

    /** Makes this the session of a connector. */
    void tune(boolean shared) throws SQLException {
        prelude += TUNING;
        if (!postgres || shared) {
            return;
        }
        List<String> settings =
                new ArrayList<>(
                        List.of(
                                "SET tcp_keepalives_idle = 5",
                                "SET tcp_keepalives_interval = 5",
                                "SET tcp_keepalives_count = 3"));
        if (connection.getMetaData().getDatabaseMajorVersion() >= 14) {
            settings.add("SET idle_session_timeout = '" + SILENCE_SECONDS + "s'");
        }
        process =
                transaction(() -> {
                    execute(String.join("; ", settings));
                    return Objects.requireNonNull(ask("SELECT pg_backend_pid()"));
                });
    }

    /** Takes the lock that makes this connector the working one. It ends with the connection. */
    boolean tryLock() throws SQLException {
        return transaction(() -> {
            if (!postgres) {
                return isTrue("get_lock(" + lockName() + ", 0) = 1");
            }
            boolean locked =
                    isTrue(
                            "pg_try_advisory_lock("
                                    + LOCK_CLASS
                                    + ", "
                                    + relation()
                                    + "::oid::int)");
            if (locked) {
                execute("LISTEN " + Dialect.POSTGRES.quoted(config.table().channel()));
            }
            return locked;
        });
    }

    /** Returns whether any session holds the lock. Call it in a transaction. */
    boolean isLocked() throws SQLException {
        return isTrue(
                postgres
                        ? "EXISTS (SELECT FROM pg_locks WHERE locktype = 'advisory' AND granted AND classid = "
                                + LOCK_CLASS
                                + " AND objid = "
                                + relation()
                                + " AND database = (SELECT oid FROM pg_database WHERE datname = current_database()))"
                        : "is_used_lock(" + lockName() + ") IS NOT NULL");
    }

    /** Returns the table as a value in PostgreSQL. */
    String relation() {
        return "'" + config.table().sql(Dialect.POSTGRES) + "'::regclass";
    }

    private String lockName() throws SQLException {
        return "'" + config.table().lock(String.valueOf(ask("SELECT database()"))) + "'";
    }

    /** Keeps the database from ending the session. */
    void keepAlive() throws SQLException {
        transaction(() -> isTrue("1 = 1"));
        dropNotifications();
    }

    /** Waits for a notification where the session gets them, at most for this time. */
    void awaitRows(int millis) throws SQLException, InterruptedException {
        if (process == null) {
            Thread.sleep(millis);
        } else {
            connection.unwrap(PGConnection.class).getNotifications(millis);
        }
    }

    /** The driver would keep all notifications. The next query sees their rows anyway. */
    void dropNotifications() throws SQLException {
        if (postgres) {
            connection.unwrap(PGConnection.class).getNotifications();
        }
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
