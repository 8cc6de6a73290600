package io.hadron.outbox;

import io.hadron.outbox.Column.Kind;
import java.nio.charset.StandardCharsets;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The statements on the table, for one session and one shape of the table. Not thread-safe. */
final class OutTable {
    /** A UUID of another version than 6 or 7, which are the two that grow with time. */
    private static final Pattern RANDOM_ID =
            Pattern.compile(
                    "(?i)[0-9a-f]{8}-?[0-9a-f]{4}-?[0-589a-f][0-9a-f]{3}-?[0-9a-f-]{16,17}");

    private final Session session;
    private final OutboxConfig config;
    private final Notices notices;
    private final Dialect dialect;
    private final String name;
    private final TableShape shape;
    private final Columns columns;
    private final @Nullable RowTime time;
    private final RowFormat format;
    private final String unpublished;
    private final String waiting;
    private Part order;

    OutTable(Session session, OutboxConfig config, Notices notices) throws SQLException {
        this.session = session;
        this.config = config;
        this.notices = notices;
        this.dialect = config.database().dialect();
        this.name = config.table().sql(dialect);
        this.shape = session.transaction(() -> TableShape.read(session, config));
        this.columns = new Columns(shape, config);
        this.time =
                columns.has(Part.CREATED)
                        ? new RowTime(columns.get(Part.CREATED), config.timeZone(), session.zone())
                        : null;
        this.format = new RowFormat(config, columns, time, notices);
        this.unpublished = columns.sql(Part.PUBLISHED) + (hasFlag() ? " IS NOT TRUE" : " IS NULL");
        this.waiting = unpublished + " AND " + columns.sql(Part.ERROR) + " IS NULL";
        this.order = columns.has(Part.ORDER) ? Part.ORDER : Part.ID;
    }

    private boolean hasFlag() {
        return columns.isKind(Part.PUBLISHED, Kind.BOOLEAN);
    }

    Columns columns() {
        return columns;
    }

    /** Returns the doubts about the table that the operator should know. */
    List<String> notes() {
        List<String> notes = new ArrayList<>(columns.notes());
        String zone = time == null ? null : time.note();
        if (zone != null) {
            notes.add(zone);
        }
        return notes;
    }

    /** Tries the statements before the first row is published. */
    void checkPrivileges() throws SQLException {
        shape.checkUsable(config);
        session.transaction(() -> {
            session.execute(finishing() + " WHERE 1 = 0");
            if (columns.has(Part.ERROR)) {
                session.execute(refusing("NULL") + " WHERE 1 = 0");
            }
            return true;
        });
    }

    /**
     * Returns the first waiting rows. There is no cursor over ids, so a row that commits late is
     * found, too.
     *
     * @throws Changed if the table is no longer the one that was checked
     */
    List<Row> next(ReadWindow window, Leftovers leftovers) throws SQLException {
        List<Row> rows =
                session.transaction(() -> {
                    List<Row> read = read(window, leftovers);
                    // The query has locked the table's definition until the transaction ends.
                    if (!read.isEmpty()) {
                        checkShape();
                    }
                    return read;
                });
        if (mayOrderByTime() && rows.stream().anyMatch(OutTable::hasRandomId)) {
            order = Part.CREATED;
            notices.once(
                    "The ids are random, so rows are published in the order of "
                            + columns.get(Part.CREATED).name()
                            + ". Rows with the same time have no order");
            return next(window, leftovers);
        }
        return rows;
    }

    private boolean mayOrderByTime() {
        return order == Part.ID
                && config.column(Part.ORDER) == null
                && !columns.hasNumericIds()
                && columns.has(Part.CREATED);
    }

    private static boolean hasRandomId(Row row) {
        return RANDOM_ID.matcher(row.idText()).matches();
    }

    private List<Row> read(ReadWindow window, Leftovers leftovers) throws SQLException {
        int limit = window.rows() + leftovers.passedOver();
        String sql =
                "SELECT "
                        + format.selection(window.rowBytes())
                        + " FROM "
                        + name
                        + " WHERE "
                        + waiting
                        + " ORDER BY "
                        + (order == Part.ID ? "" : columns.sql(order) + ", ")
                        + columns.sql(Part.ID)
                        + " LIMIT "
                        + limit;
        List<Row> rows = new ArrayList<>();
        List<Row.Version> seen = new ArrayList<>();
        try (Statement query = session.statement()) {
            query.setFetchSize(window.rows());
            try (ResultSet result = query.executeQuery(sql)) {
                while (result.next()) {
                    Row row = format.read(result);
                    seen.add(row.version());
                    if (rows.size() < window.rows() && !leftovers.isPassedOver(row.version())) {
                        rows.add(row);
                    }
                }
            }
        }
        if (seen.size() < limit) {
            leftovers.keepOnly(seen);
        }
        return rows;
    }

    private void checkShape() throws SQLException {
        if (!TableShape.read(session, config).equals(shape)) {
            throw new Changed("The table " + config.table() + " has changed");
        }
    }

    /** Checks the table again while no row waits, and names the columns that hold rows back. */
    void review() throws SQLException {
        session.transaction(() -> {
            checkShape();
            if (hidesByMark() && exists("NOT (" + unpublished + ")")) {
                notices.once(hiddenByMark());
            }
            // A table that keeps its published rows may be too large for this search.
            if (!config.marks()
                    && columns.has(Part.ERROR)
                    && exists(columns.sql(Part.ERROR) + " IS NOT NULL")) {
                notices.once(
                        "Rows with a value in "
                                + columns.get(Part.ERROR).name()
                                + " (columns.error) stay in the table. Set it to null to send them");
            }
            return true;
        });
    }

    private boolean exists(String condition) throws SQLException {
        return session.isTrue("EXISTS (SELECT 1 FROM " + name + " WHERE " + condition + ")");
    }

    private boolean hidesByMark() {
        return columns.has(Part.PUBLISHED) && !config.marks();
    }

    private String hiddenByMark() {
        return "Rows with a value in "
                + columns.get(Part.PUBLISHED).name()
                + " count as published, and stay in the table. If the column means something"
                + " else, set columns.published: "
                + Columns.NONE;
    }

    private String finishing() {
        return config.marks()
                ? "UPDATE "
                        + name
                        + " SET "
                        + columns.sql(Part.PUBLISHED)
                        + (hasFlag() ? " = TRUE" : " = CURRENT_TIMESTAMP(3)")
                : "DELETE FROM " + name;
    }

    private String refusing(String reason) {
        return "UPDATE " + name + " SET " + columns.sql(Part.ERROR) + " = " + reason;
    }

    /**
     * Deletes or marks published rows, if they are still as they were read.
     *
     * @return the rows that a constraint or a trigger holds back, with the database's message
     */
    Map<Row, String> finish(List<Row> rows) throws SQLException {
        Map<Row, String> held = new LinkedHashMap<>();
        try {
            if (!rows.isEmpty()) {
                session.transaction(() -> finishAll(rows));
            }
        } catch (SQLException e) {
            if (SqlFailure.of(e) != SqlFailure.ROW) {
                throw e;
            }
            if (rows.size() == 1) {
                held.put(rows.getFirst(), SqlFailure.text(e));
            } else {
                held.putAll(finish(rows.subList(0, rows.size() / 2)));
                held.putAll(finish(rows.subList(rows.size() / 2, rows.size())));
            }
        }
        return held;
    }

    /** Each row has its own statement: one for all could scan, and wait for uncommitted rows. */
    private int[] finishAll(List<Row> rows) throws SQLException {
        try (PreparedStatement change =
                session.repeated(finishing() + " WHERE " + format.condition(true) + stillWaits())) {
            for (Row row : rows) {
                format.bind(change, 1, row.version());
                change.addBatch();
            }
            return change.executeBatch();
        }
    }

    /** With unique keys the test is left out, so that the planner takes the index of the keys. */
    private String stillWaits() {
        return columns.hasUniqueKeys() ? "" : " AND " + waiting;
    }

    /** Writes the reasons into rows, which then no longer wait. The table must have the column. */
    void refuse(Map<Row, String> reasons) throws SQLException {
        session.transaction(() -> {
            for (Map.Entry<Row, String> refusal : reasons.entrySet()) {
                Row.Version row = refusal.getKey().version();
                String condition = format.condition(row.digest() != null) + stillWaits();
                try (PreparedStatement change =
                        session.repeated(refusing("?") + " WHERE " + condition)) {
                    String reason = columns.fitting(refusal.getValue());
                    if (columns.isKind(Part.ERROR, Kind.BINARY)) {
                        change.setBytes(1, reason.getBytes(StandardCharsets.UTF_8));
                    } else {
                        change.setString(1, reason);
                    }
                    format.bind(change, 2, row);
                    change.executeUpdate();
                }
            }
            return true;
        });
    }

    TableStatus status() throws SQLException {
        return session.transaction(() -> {
            long count = count(waiting);
            List<String> notes = notes();
            long hidden = hidesByMark() ? count("NOT (" + unpublished + ")") : 0;
            if (hidden > 0) {
                notes.add(hiddenByMark());
            }
            return new TableStatus(
                    config.table().toString(),
                    count,
                    time == null ? null : count == 0 ? Double.valueOf(0) : oldestSeconds(time),
                    count(unpublished + " AND " + columns.sql(Part.ERROR) + " IS NOT NULL"),
                    session.isLocked(),
                    hidden,
                    notes);
        });
    }

    private long count(String condition) throws SQLException {
        return Long.parseLong(session.ask("SELECT count(*) FROM " + name + " WHERE " + condition));
    }

    private @Nullable Double oldestSeconds(RowTime times) throws SQLException {
        String created = columns.sql(Part.CREATED);
        String real =
                columns.get(Part.CREATED).isTime() ? " AND " + created + " > '1970-01-02'" : "";
        String first =
                session.ask(
                        "SELECT "
                                + times.sql(dialect, "min(" + created + ")")
                                + " FROM "
                                + name
                                + " WHERE "
                                + waiting
                                + real);
        Instant oldest = first == null ? null : times.parse(first);
        String now = session.ask("SELECT " + dialect.epochSeconds("CURRENT_TIMESTAMP(3)"));
        return oldest == null || now == null
                ? null
                : Math.max(0, Double.parseDouble(now) - oldest.toEpochMilli() / 1000.0);
    }
}
