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

/**
 * The table as the database's catalog describes it. A migration makes it unequal.
 *
 * @param id the table's number in PostgreSQL, which changes when it is created anew
 * @param rowSecurity whether policies decide which rows the user sees
 */
record TableShape(long id, boolean rowSecurity, List<Column> columns) {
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

    private static final int TINY_BYTES = 255;
    private static final int MAX_BYTES_OF_A_CHARACTER = 4;

    TableShape {
        columns = List.copyOf(columns);
    }

    /** Call it in a transaction. */
    static TableShape read(Session session, OutboxConfig config) throws SQLException {
        Dialect dialect = config.database().dialect();
        try (Statement query = session.statement();
                ResultSet rows =
                        query.executeQuery(
                                dialect == Dialect.POSTGRES
                                        ? POSTGRES + session.relation() + " ORDER BY attnum"
                                        : "SHOW COLUMNS FROM " + config.table().sql(dialect))) {
            return dialect == Dialect.POSTGRES ? ofPostgres(rows) : ofMariaDb(rows);
        }
    }

    private static TableShape ofPostgres(ResultSet rows) throws SQLException {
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
        return new TableShape(id, rowSecurity, columns);
    }

    private static TableShape ofMariaDb(ResultSet rows) throws SQLException {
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
        return new TableShape(0, false, columns);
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
