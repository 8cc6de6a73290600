package io.hadron.outbox;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * The columns that the table has for each role. A role that the settings do not name uses its
 * default column if the table has it.
 */
final class Columns {
    private static final Set<Integer> BINARY =
            Set.of(Types.BINARY, Types.VARBINARY, Types.LONGVARBINARY, Types.BLOB);
    private static final Set<Integer> NUMERIC =
            Set.of(
                    Types.TINYINT,
                    Types.SMALLINT,
                    Types.INTEGER,
                    Types.BIGINT,
                    Types.NUMERIC,
                    Types.DECIMAL);

    private record Found(String quoted, int type, int precision) {}

    private final Map<Part, Found> found = new EnumMap<>(Part.class);

    /** Finds the columns, and throws an {@link OutboxException} if a needed one is missing. */
    Columns(Connection connection, OutboxConfig config) throws SQLException {
        Map<String, Found> all = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        try (Statement query = connection.createStatement();
                ResultSet none =
                        query.executeQuery("SELECT * FROM " + config.table() + " WHERE 1 = 0")) {
            ResultSetMetaData table = none.getMetaData();
            for (int i = 1; i <= table.getColumnCount(); i++) {
                all.put(
                        table.getColumnName(i),
                        new Found(
                                config.database().dialect().quoted(table.getColumnName(i)),
                                table.getColumnType(i),
                                table.getPrecision(i)));
            }
        }
        List<String> missing = new ArrayList<>();
        for (Part part : Part.values()) {
            String name = Objects.requireNonNullElse(config.column(part), part.defaultColumn());
            Found column = all.get(name);
            boolean needed =
                    config.column(part) != null
                            || part == Part.ID
                            || part == Part.DATA
                            || (part == Part.PUBLISHED && config.marks());
            if (column != null) {
                found.put(part, column);
            } else if (needed) {
                missing.add(name + " (columns." + part.setting() + ")");
            }
        }
        if (!missing.isEmpty()) {
            throw new OutboxException(
                    "the table " + config.table() + " has no column " + String.join(", ", missing),
                    "its columns are "
                            + String.join(", ", all.keySet())
                            + "; name the right ones under columns");
        }
    }

    boolean has(Part part) {
        return found.containsKey(part);
    }

    /** Returns the column for a statement, or NULL if the table has none for the role. */
    String sql(Part part) {
        Found column = found.get(part);
        return column == null ? "NULL" : column.quoted();
    }

    boolean isBinary(Part part) {
        Found column = found.get(part);
        return column != null && BINARY.contains(column.type());
    }

    boolean hasNumericIds() {
        return NUMERIC.contains(Objects.requireNonNull(found.get(Part.ID)).type());
    }

    /** Shortens a reason so that it fits the column for errors. */
    String fitting(String reason) {
        int room = Objects.requireNonNull(found.get(Part.ERROR)).precision();
        return room > 0 && reason.length() > room ? reason.substring(0, room) : reason;
    }
}
