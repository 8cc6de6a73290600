package io.hadron.outbox;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/** The SQL that differs between the databases. */
public enum Dialect {
    POSTGRES,
    MARIADB;

    /**
     * The database ends the session of a connector that is silent for this long, and so frees its
     * lock.
     */
    static final int SILENCE_SECONDS = 20;

    /** The first key of the advisory lock in PostgreSQL; the second is the id of the table. */
    private static final int LOCK_CLASS = 0x48616472;

    /** Returns a script that creates the table, with an example transaction in comments. */
    public String script(String table) {
        String name = name().toLowerCase(Locale.ROOT) + ".sql";
        try (InputStream in = Objects.requireNonNull(Dialect.class.getResourceAsStream(name))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .replace("${table}", OutboxConfig.tableName(table))
                    .replace("${name}", channel(table));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * The table's name as a plain word, for the channel of notifications and for names of indexes
     * and locks.
     */
    static String channel(String table) {
        return table.toLowerCase(Locale.ROOT).replaceAll("[\"`]", "").replaceAll("[^a-z0-9_]", "_");
    }

    String quoted(String column) {
        String mark = this == POSTGRES ? "\"" : "`";
        return mark + column.replace(mark, mark + mark) + mark;
    }

    String epochSeconds(String time) {
        return switch (this) {
            case POSTGRES -> "extract(epoch FROM CAST(" + time + " AS timestamptz))";
            case MARIADB -> "unix_timestamp(" + time + ")";
        };
    }

    /**
     * A query that takes the lock of the table for this session if it is free, and tells whether it
     * did.
     */
    String lock(String table) {
        return switch (this) {
            case POSTGRES ->
                    "SELECT pg_try_advisory_lock("
                            + LOCK_CLASS
                            + ", '"
                            + table
                            + "'::regclass::oid::int)";
            case MARIADB -> "SELECT get_lock(" + lockName(table) + ", 0)";
        };
    }

    String isLocked(String table) {
        return switch (this) {
            case POSTGRES ->
                    "SELECT count(*) > 0 FROM pg_locks WHERE locktype = 'advisory' AND granted AND classid = "
                            + LOCK_CLASS
                            + " AND objid = '"
                            + table
                            + "'::regclass AND database = (SELECT oid FROM pg_database WHERE datname = current_database())";
            case MARIADB -> "SELECT is_used_lock(" + lockName(table) + ") IS NOT NULL";
        };
    }

    private static String lockName(String table) {
        String plain = table.replace("`", "");
        return "concat('hadron:', md5("
                + (plain.contains(".") ? "'" + plain + "'" : "concat(database(), '." + plain + "')")
                + "))";
    }

    /** The statements that begin the session of a connector. */
    List<String> session(String table, int majorVersion) {
        if (this == MARIADB) {
            return List.of("SET SESSION wait_timeout = " + SILENCE_SECONDS);
        }
        List<String> statements =
                new ArrayList<>(
                        List.of(
                                // A deletion that a crash undoes only causes duplicates, which the
                                // stream drops.
                                "SET synchronous_commit = off",
                                // The statistics of an out table say that it is empty, also when it
                                // has a backlog.
                                "SET enable_seqscan = off",
                                "SET enable_sort = off",
                                "SET tcp_keepalives_idle = 5",
                                "SET tcp_keepalives_interval = 5",
                                "SET tcp_keepalives_count = 3",
                                "SET idle_in_transaction_session_timeout = '"
                                        + SILENCE_SECONDS
                                        + "s'",
                                "LISTEN " + quoted(channel(table))));
        if (majorVersion >= 12) {
            statements.add("SET jit = off");
        }
        if (majorVersion >= 14) {
            statements.add("SET idle_session_timeout = '" + SILENCE_SECONDS + "s'");
        }
        return statements;
    }
}
