package io.hadron.outbox;

import io.hadron.outbox.Column.Kind;
import io.hadron.outbox.Column.Trait;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The table as the database's catalog describes it. A migration makes it unequal.
 *
 * @param id the table's number in PostgreSQL, which changes when it is created anew
 * @param cascades whether deleting a row also deletes rows of this table that refer to it
 */
record TableShape(long id, RowSecurity rowSecurity, boolean cascades, List<Column> columns) {
    /** The columns from the sixth on are the traits, in their order. */
    private static final String POSTGRES =
            """
            SELECT attrelid::bigint, row_security_active(attrelid), attname,
                coalesce(base.typname, own.typname), greatest(atttypmod, own.typtypmod) - 4,
                attnotnull OR own.typnotnull,
                coalesce(pg_get_expr(adbin, adrelid) NOT LIKE 'NULL%', false),
                attidentity <> '' OR coalesce(pg_get_expr(adbin, adrelid) LIKE 'nextval(%', false),
                EXISTS (SELECT FROM pg_index WHERE indrelid = attrelid AND indisprimary AND attnum = ANY (indkey)),
                EXISTS (SELECT FROM pg_index WHERE indrelid = attrelid AND indisunique AND indisvalid
                    AND indnkeyatts = 1 AND indkey[0] = attnum AND indpred IS NULL)
            FROM pg_attribute JOIN pg_type own ON own.oid = atttypid
                LEFT JOIN pg_type base ON base.oid = own.typbasetype
                LEFT JOIN pg_attrdef ON adrelid = attrelid AND adnum = attnum
            WHERE attnum > 0 AND NOT attisdropped AND attrelid =
            """;

    /** MariaDB's information_schema hides foreign keys from users with privileges on one table. */
    private static final Pattern CASCADE_TO_ITSELF =
            Pattern.compile(
                    "^CREATE TABLE (.+) \\(\n(?s:.*) REFERENCES \\1 \\(.*\\) ON DELETE CASCADE");

    private static final int MYSQL_COMMAND_DENIED = 1142;
    private static final int TINY_BYTES = 255;
    private static final int MAX_BYTES_OF_A_CHARACTER = 4;

    TableShape {
        columns = List.copyOf(columns);
    }

    /** Throws an {@link OutboxException} if a connector would lose rows, or never finish one. */
    void checkUsable(OutboxConfig config) {
        if (rowSecurity == RowSecurity.NO_ROWS) {
            throw new OutboxException(
                    "row security lets this user read and "
                            + (config.marks() ? "mark" : "delete")
                            + " no row of "
                            + config.table(),
                    RowSecurity.advice(config));
        }
        if (cascades) {
            throw new OutboxException(
                    "a foreign key of "
                            + config.table()
                            + " to itself has ON DELETE CASCADE, which would delete unpublished rows",
                    "drop the foreign key, or set after: mark");
        }
    }

    /** Call it in a transaction. */
    static TableShape read(Session session, OutboxConfig config) throws SQLException {
        Dialect dialect = config.database().dialect();
        boolean cascades = !config.marks() && cascades(session, config);
        try (Statement query = session.statement();
                ResultSet rows =
                        query.executeQuery(
                                dialect == Dialect.POSTGRES
                                        ? POSTGRES + session.relation() + " ORDER BY attnum"
                                        : "SHOW COLUMNS FROM " + config.table().sql(dialect))) {
            return dialect == Dialect.POSTGRES
                    ? ofPostgres(rows, cascades, () -> RowSecurity.read(session, config))
                    : ofMariaDb(rows, cascades);
        }
    }

    private static boolean cascades(Session session, OutboxConfig config) throws SQLException {
        if (config.database().dialect() == Dialect.POSTGRES) {
            return session.isTrue(
                    "EXISTS (SELECT FROM pg_constraint WHERE confdeltype = 'c'"
                            + " AND confrelid = conrelid AND conrelid = "
                            + session.relation()
                            + ")");
        }
        try (Statement query = session.statement();
                ResultSet table =
                        query.executeQuery(
                                "SHOW CREATE TABLE " + config.table().sql(Dialect.MARIADB))) {
            return table.next() && CASCADE_TO_ITSELF.matcher(table.getString(2)).find();
        } catch (SQLException e) {
            // The DELETE privilege suffices for a table. A view needs more, and has no foreign
            // keys.
            if (e.getErrorCode() == MYSQL_COMMAND_DENIED) {
                return false;
            }
            throw e;
        }
    }

    private static TableShape ofPostgres(
            ResultSet rows, boolean cascades, Session.Work<RowSecurity> policies)
            throws SQLException {
        long id = 0;
        boolean rowSecurity = false;
        List<Column> columns = new ArrayList<>();
        while (rows.next()) {
            id = rows.getLong(1);
            rowSecurity = rows.getBoolean(2);
            Set<Trait> traits = EnumSet.noneOf(Trait.class);
            int index = 6;
            for (Trait trait : Trait.values()) {
                if (rows.getBoolean(index++)) {
                    traits.add(trait);
                }
            }
            Kind kind =
                    switch (rows.getString(4)) {
                        case "text", "varchar", "bpchar", "citext" -> Kind.TEXT;
                        case "bytea" -> Kind.BINARY;
                        case "int2", "int4", "int8", "numeric" -> Kind.NUMBER;
                        case "bool" -> Kind.BOOLEAN;
                        case "timestamptz" -> Kind.INSTANT;
                        case "timestamp", "date" -> Kind.LOCAL_TIME;
                        case "oid" -> Kind.LARGE_OBJECT;
                        default -> Kind.OTHER;
                    };
            columns.add(new Column(rows.getString(3), kind, Math.max(0, rows.getInt(5)), traits));
        }
        return new TableShape(
                id, rowSecurity ? policies.run() : RowSecurity.ALL_ROWS, cascades, columns);
    }

    private static TableShape ofMariaDb(ResultSet rows, boolean cascades) throws SQLException {
        List<Column> columns = new ArrayList<>();
        while (rows.next()) {
            Set<Trait> traits = EnumSet.noneOf(Trait.class);
            if (rows.getString("Null").equals("NO")) {
                traits.add(Trait.NOT_NULL);
            }
            if (rows.getString("Default") != null) {
                traits.add(Trait.DEFAULT);
            }
            if (String.valueOf(rows.getString("Extra")).contains("auto_increment")) {
                traits.add(Trait.COUNTER);
            }
            if ("PRI".equals(rows.getString("Key"))) {
                traits.add(Trait.PRIMARY);
            } else if ("UNI".equals(rows.getString("Key"))) {
                traits.add(Trait.UNIQUE);
            }
            String type = rows.getString("Type").toLowerCase(Locale.ROOT);
            columns.add(new Column(rows.getString("Field"), kindOf(type), lengthOf(type), traits));
        }
        return new TableShape(0, RowSecurity.ALL_ROWS, cascades, columns);
    }

    private static Kind kindOf(String type) {
        if (type.equals("tinyint(1)") || type.equals("bit(1)")) {
            return Kind.BOOLEAN;
        }
        return switch (type.replaceFirst("[( ].*", "")) {
            case "char", "varchar", "tinytext", "text", "mediumtext", "longtext" -> Kind.TEXT;
            case "binary", "varbinary", "tinyblob", "blob", "mediumblob", "longblob" -> Kind.BINARY;
            case "tinyint", "smallint", "mediumint", "int", "bigint", "decimal" -> Kind.NUMBER;
            case "timestamp" -> Kind.INSTANT;
            case "datetime", "date" -> Kind.LOCAL_TIME;
            default -> Kind.OTHER;
        };
    }

    private static int lengthOf(String type) {
        if (type.matches("(var)?(char|binary)\\([0-9]+\\).*")) {
            return Integer.parseInt(type.substring(type.indexOf('(') + 1, type.indexOf(')')));
        }
        return type.matches("tiny(text|blob).*") ? TINY_BYTES / MAX_BYTES_OF_A_CHARACTER : 0;
    }
}
