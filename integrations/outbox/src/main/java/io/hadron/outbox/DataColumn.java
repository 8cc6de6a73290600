package io.hadron.outbox;

import io.hadron.outbox.Column.Kind;

/**
 * The expressions for the data of a row. In PostgreSQL the column may hold the number of a large
 * object: JPA's {@code @Lob} writes one, also into a column of type text.
 *
 * @param value the data
 * @param bytes the size of the data; null for no data
 * @param doubt true for a row whose data cannot be published as they are
 * @param problem the reason for refusing such a row
 */
record DataColumn(String value, boolean binary, String bytes, String doubt, String problem) {
    /** The mode INV_READ of {@code lo_open}. */
    private static final int READ = 0x40000;

    static DataColumn of(Columns columns, OutboxConfig config) {
        Dialect dialect = config.database().dialect();
        String column = columns.sql(Part.DATA);
        Kind kind = columns.get(Part.DATA).kind();
        Boolean setting = config.largeObjects();
        if (setting == null ? kind == Kind.LARGE_OBJECT : setting) {
            String object = largeObject(column);
            return new DataColumn(
                    "lo_get(" + object + ")",
                    true,
                    "lo_lseek64(lo_open(" + object + ", " + READ + "), 0, 2)",
                    column + " IS NOT NULL AND " + object + " IS NULL",
                    "its data name no large object that exists");
        }
        boolean mayRefer =
                dialect == Dialect.POSTGRES
                        && setting == null
                        && (kind == Kind.TEXT || kind == Kind.NUMBER);
        return new DataColumn(
                column,
                kind == Kind.BINARY,
                "octet_length(" + (kind == Kind.BINARY ? column : dialect.text(column)) + ")",
                mayRefer ? largeObject(column) + " IS NOT NULL" : "FALSE",
                "its data are the number of a large object, as JPA's @Lob writes it. Set"
                        + " largeObjects: true to publish the object, or false to publish the number");
    }

    /** The large object that the column names, or null. CASE keeps the cast from other texts. */
    private static String largeObject(String column) {
        return ("(CASE WHEN octet_length(@::text) > 10 THEN NULL WHEN @::text !~ '^[0-9]+$' THEN NULL"
                        + " WHEN @::text::bigint < 4294967296 THEN (SELECT objects.oid FROM"
                        + " pg_largeobject_metadata objects WHERE objects.oid = @::text::oid) END)")
                .replace("@", column);
    }
}
