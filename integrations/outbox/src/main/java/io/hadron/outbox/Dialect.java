package io.hadron.outbox;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;

/** The SQL that differs between the databases. MySQL has the dialect of MariaDB. */
public enum Dialect {
    POSTGRES,
    MARIADB;

    /** Returns a script that creates the table, with an example transaction in comments. */
    public String script(String table) {
        return script(table, false);
    }

    /**
     * As {@link #script(String)}.
     *
     * @param trigger adds a trigger that wakes the connector; only PostgreSQL has one
     * @throws IllegalArgumentException if the text is no name of a table
     */
    public String script(String table, boolean trigger) {
        TableName name = new TableName(table);
        return resource(name().toLowerCase(Locale.ROOT) + ".sql")
                .replace("${trigger}\n", trigger ? "\n" + resource("trigger.sql") + "\n" : "\n")
                .replace("${index}", name.object("_waiting"))
                .replace("${notify}", name.object("_notify"))
                .replace("${channel}", name.channel())
                .replace("${function}", name.inSchema(this, name.object("_notify")))
                .replace("${table}", name.sql(this));
    }

    private static String resource(String name) {
        try (InputStream in = Objects.requireNonNull(Dialect.class.getResourceAsStream(name))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    String quoted(String identifier) {
        String mark = this == POSTGRES ? "\"" : "`";
        return mark + identifier.replace(mark, mark + mark) + mark;
    }

    /** A time without a zone is read in the zone of the session. */
    String epochSeconds(String time) {
        return switch (this) {
            case POSTGRES -> "extract(epoch FROM CAST(" + time + " AS timestamptz))";
            case MARIADB -> "unix_timestamp(" + time + ")";
        };
    }

    /** Reads a time without a zone as if it were in UTC. */
    String wallSeconds(String time) {
        return switch (this) {
            case POSTGRES -> "extract(epoch FROM CAST(" + time + " AS timestamp))";
            case MARIADB -> "timestampdiff(MICROSECOND, '1970-01-01', " + time + ") * 0.000001";
        };
    }

    /** Makes a value of any type fit for the functions on texts. */
    String text(String value) {
        return this == POSTGRES ? "CAST(" + value + " AS text)" : value;
    }

    /** The SHA-256 of several values, in hexadecimal digits. */
    String digest(List<String> values) {
        return switch (this) {
            case POSTGRES ->
                    "encode(sha256(convert_to(CAST(ROW("
                            + String.join(", ", values)
                            + ") AS text), 'UTF8')), 'hex')";
            case MARIADB ->
                    values.stream()
                            .map(value -> "coalesce(sha2(" + value + ", 256), '')")
                            .collect(Collectors.joining(", ", "sha2(concat_ws(',', ", "), 256)"));
        };
    }
}
