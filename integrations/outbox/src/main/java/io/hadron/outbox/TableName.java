package io.hadron.outbox;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The name of a table as the user wrote it: one or two identifiers, which may be quoted. */
final class TableName {
    private static final String NAME =
            "([\\p{L}_][\\p{L}\\p{N}_$-]*|\"[^\"'\\p{Cntrl}]+\"|`[^`'\\p{Cntrl}]+`)";
    private static final Pattern TABLE = Pattern.compile("(?:" + NAME + "[.])?" + NAME);
    private static final Pattern CAPITAL = Pattern.compile("[A-Z]");

    /** PostgreSQL cuts longer identifiers, and {@code pg_notify} fails for a longer channel. */
    static final int POSTGRES_BYTES = 63;

    private final String text;
    private final @Nullable String schema;
    private final String name;

    /**
     * @throws IllegalArgumentException if the text is no name of a table
     */
    TableName(String text) {
        Matcher parts = TABLE.matcher(text);
        if (!parts.matches()) {
            throw new IllegalArgumentException("must be NAME or SCHEMA.NAME");
        }
        this.text = text;
        this.schema = parts.group(1);
        this.name = parts.group(2);
    }

    /** Returns the name for a statement. It may be a reserved word. */
    String sql(Dialect dialect) {
        return inSchema(dialect, identifier(dialect, name));
    }

    /** Qualifies another object with the schema of the table. */
    String inSchema(Dialect dialect, String object) {
        return schema == null ? object : identifier(dialect, schema) + "." + object;
    }

    private static String identifier(Dialect dialect, String part) {
        String meant = unquoted(part);
        if (meant.equals(part) && dialect == Dialect.POSTGRES) {
            meant = CAPITAL.matcher(part).replaceAll(one -> one.group().toLowerCase(Locale.ROOT));
        }
        // No reserved word contains "outbox", so the usual names stay easy to read.
        return meant.matches("([a-z_]+[0-9_]*)?outbox[a-z0-9_]*") ? meant : dialect.quoted(meant);
    }

    static String unquoted(String part) {
        return part.matches("\".+\"|`.+`") ? part.substring(1, part.length() - 1) : part;
    }

    /** Returns the channel of notifications. Triggers in users' databases rely on it. */
    String channel() {
        String word =
                text.toLowerCase(Locale.ROOT).replaceAll("[\"`]", "").replaceAll("[^a-z0-9_]", "_");
        return word.substring(0, Math.min(word.length(), POSTGRES_BYTES));
    }

    /** Returns a plain name for an index or a trigger, which no other table's object gets. */
    String object(String suffix) {
        String word = channel();
        if (text.matches("[a-z_][a-z0-9_.]*") && (word + suffix).length() <= POSTGRES_BYTES) {
            return word + suffix;
        }
        return "outbox_" + hash("SHA-256", text).substring(0, 16) + suffix;
    }

    /**
     * Returns the name of the lock in MariaDB and MySQL, which connectors of all versions share.
     * MySQL 9.6 has no function md5, so the hash is made here.
     */
    String lock(String database) {
        String plain = unquoted(name);
        return "hadron:"
                + hash("MD5", (schema == null ? database : unquoted(schema)) + "." + plain);
    }

    static String hash(String algorithm, String text) {
        try {
            return HexFormat.of()
                    .formatHex(
                            MessageDigest.getInstance(algorithm)
                                    .digest(text.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public String toString() {
        return text;
    }
}
