package io.hadron.outbox;

import io.hadron.client.Event;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;

/** The statements on the table, on one connection. Not thread-safe. */
final class OutTable {
    /** A batch ends at this size, so that large rows fit into memory. */
    private static final long BATCH_BYTES = 16 << 20;

    private static final int FETCHED_ROWS = 100;

    private final Connection connection;
    private final OutboxConfig config;
    private final Dialect dialect;
    private final Columns columns;
    private final String waiting;

    OutTable(Connection connection, OutboxConfig config) throws SQLException {
        this.connection = connection;
        this.config = config;
        this.dialect = config.database().dialect();
        this.columns = new Columns(connection, config);
        this.waiting =
                " FROM "
                        + config.table()
                        + " WHERE "
                        + columns.sql(Part.PUBLISHED)
                        + " IS NULL AND "
                        + columns.sql(Part.ERROR)
                        + " IS NULL";
    }

    Columns columns() {
        return columns;
    }

    /**
     * Begins the session of a connector, and checks its privileges before the first row is
     * published.
     */
    void begin() throws SQLException {
        try (Statement statement = connection.createStatement()) {
            for (String sql :
                    dialect.session(
                            config.table(), connection.getMetaData().getDatabaseMajorVersion())) {
                statement.execute(sql);
            }
            statement.execute(finishing() + " WHERE 1 = 0");
            if (columns.has(Part.ERROR)) {
                statement.execute(
                        "UPDATE "
                                + config.table()
                                + " SET "
                                + columns.sql(Part.ERROR)
                                + " = NULL WHERE 1 = 0");
            }
        }
    }

    /** Takes the lock that makes this connector the working one. It ends with the connection. */
    boolean tryLock() throws SQLException {
        dropNotifications();
        return ask(dialect.lock(config.table()));
    }

    /** Keeps the database from ending the session. */
    void keepAlive() throws SQLException {
        ask("SELECT 1");
    }

    private boolean ask(String sql) throws SQLException {
        try (Statement query = connection.createStatement();
                ResultSet answer = query.executeQuery(sql)) {
            return answer.next() && answer.getBoolean(1);
        }
    }

    /**
     * Returns the waiting rows with the lowest ids. There is no cursor over ids, so a row that
     * commits late is found, too.
     */
    List<Row> next(int limit, Set<Object> passedOver) throws SQLException {
        String time =
                columns.has(Part.CREATED)
                        ? dialect.epochSeconds(columns.sql(Part.CREATED))
                        : "NULL";
        String sql =
                Stream.of(Part.ID, Part.KEY, Part.TYPE, Part.SUBJECT, Part.DATA, Part.STREAM)
                                .map(columns::sql)
                                .collect(Collectors.joining(", ", "SELECT ", ", " + time))
                        + waiting
                        + " ORDER BY "
                        + columns.sql(Part.ID)
                        + " LIMIT "
                        + (limit + passedOver.size());
        List<Row> rows = new ArrayList<>();
        // PostgreSQL fetches in parts only within a transaction.
        connection.setAutoCommit(dialect != Dialect.POSTGRES);
        try (PreparedStatement query = connection.prepareStatement(sql)) {
            query.setFetchSize(FETCHED_ROWS);
            try (ResultSet result = query.executeQuery()) {
                for (long bytes = 0; bytes < BATCH_BYTES && result.next(); ) {
                    Row row = row(result);
                    if (passedOver.contains(row.id())) {
                        continue;
                    }
                    rows.add(row);
                    byte[] value = row.event().value();
                    bytes += value == null ? 0 : value.length;
                }
            }
        }
        connection.setAutoCommit(true);
        return rows;
    }

    private Row row(ResultSet result) throws SQLException {
        Object id = result.getObject(1);
        if (id == null) {
            throw new OutboxException(
                    "a row of " + config.table() + " has no id",
                    "make the id column the primary key");
        }
        String type = result.getString(3);
        type = type == null || type.isEmpty() ? config.attributes().type() : type;
        byte[] data = bytes(result, 5, Part.DATA);
        Event event = type == null ? Event.record(null, data) : cloudEvent(result, type, data);
        String text =
                id instanceof byte[] binary
                        ? HexFormat.of().formatHex(binary)
                        : id instanceof Number
                                ? result.getBigDecimal(1).toPlainString()
                                : result.getString(1);
        return new Row(
                id instanceof byte[] binary ? ByteBuffer.wrap(binary) : id,
                text,
                result.getString(6),
                event.key(bytes(result, 2, Part.KEY)).id(text));
    }

    private Event cloudEvent(ResultSet result, String type, byte @Nullable [] data)
            throws SQLException {
        Event event =
                Event.ofType(type, data == null ? new byte[0] : data)
                        .source(config.attributes().source())
                        .contentType(config.attributes().contentType());
        String subject = result.getString(4);
        BigDecimal seconds = result.getBigDecimal(7);
        event = subject == null ? event : event.subject(subject);
        return seconds == null
                ? event
                : event.header(
                        "ce_time",
                        Instant.ofEpochMilli(seconds.movePointRight(3).longValue()).toString());
    }

    private byte @Nullable [] bytes(ResultSet result, int index, Part part) throws SQLException {
        if (columns.isBinary(part)) {
            return result.getBytes(index);
        }
        String text = result.getString(index);
        return text == null ? null : text.getBytes(StandardCharsets.UTF_8);
    }

    private String finishing() {
        return config.marks()
                ? "UPDATE "
                        + config.table()
                        + " SET "
                        + columns.sql(Part.PUBLISHED)
                        + " = CURRENT_TIMESTAMP(3)"
                : "DELETE FROM " + config.table();
    }

    /**
     * Deletes or marks published rows. Each has its own statement: one for all could scan the
     * table, and wait for uncommitted rows.
     */
    void finish(List<Row> rows) throws SQLException {
        if (rows.isEmpty()) {
            return;
        }
        connection.setAutoCommit(false);
        try (PreparedStatement change = connection.prepareStatement(finishing() + byId())) {
            for (Row row : rows) {
                change.setObject(1, parameter(row));
                change.addBatch();
            }
            change.executeBatch();
        }
        connection.setAutoCommit(true);
    }

    /**
     * Writes the reason into a row, which then no longer waits. The table must have a column for
     * it.
     */
    void refuse(Row row, String reason) throws SQLException {
        try (PreparedStatement change =
                connection.prepareStatement(
                        "UPDATE "
                                + config.table()
                                + " SET "
                                + columns.sql(Part.ERROR)
                                + " = ?"
                                + byId())) {
            change.setString(1, columns.fitting(reason));
            change.setObject(2, parameter(row));
            change.executeUpdate();
        }
    }

    private String byId() {
        return " WHERE " + columns.sql(Part.ID) + " = ?";
    }

    private static Object parameter(Row row) {
        if (!(row.id() instanceof ByteBuffer binary)) {
            return row.id();
        }
        byte[] bytes = new byte[binary.remaining()];
        binary.get(binary.position(), bytes);
        return bytes;
    }

    /** Waits for a notification where the database has them, at most for this time. */
    void awaitRows(int millis) throws SQLException {
        if (dialect == Dialect.POSTGRES) {
            connection.unwrap(PGConnection.class).getNotifications(millis);
        } else {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(millis));
        }
    }

    /**
     * Drops the notifications so far, which the driver would keep. The next query sees their rows.
     */
    void dropNotifications() throws SQLException {
        if (dialect == Dialect.POSTGRES) {
            connection.unwrap(PGConnection.class).getNotifications();
        }
    }

    TableStatus status() throws SQLException {
        String age =
                columns.has(Part.CREATED)
                        ? dialect.epochSeconds("CURRENT_TIMESTAMP(3)")
                                + " - "
                                + dialect.epochSeconds("min(" + columns.sql(Part.CREATED) + ")")
                        : "NULL";
        String refused =
                "(SELECT count(*) FROM "
                        + config.table()
                        + " WHERE "
                        + columns.sql(Part.PUBLISHED)
                        + " IS NULL AND "
                        + columns.sql(Part.ERROR)
                        + " IS NOT NULL)";
        try (Statement query = connection.createStatement();
                ResultSet result =
                        query.executeQuery("SELECT count(*), " + age + ", " + refused + waiting)) {
            result.next();
            return new TableStatus(
                    config.table(),
                    result.getLong(1),
                    columns.has(Part.CREATED) ? Math.max(0, result.getDouble(2)) : null,
                    result.getLong(3),
                    ask(dialect.isLocked(config.table())));
        }
    }
}
