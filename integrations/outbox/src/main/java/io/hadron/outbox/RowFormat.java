package io.hadron.outbox;

import io.hadron.client.Codec;
import io.hadron.client.Event;
import io.hadron.outbox.Column.Kind;
import io.hadron.proto.ErrorCode;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Selects the values of a row, makes an event of them, and finds the same row again. */
final class RowFormat {
    /** Tells rows apart whose ids are equal, and whose primary keys are not. */
    static final String ROW_HEADER = "outbox-row";

    /**
     * The row's time where ce_time does not hold it. After ids began again, it may be the only
     * difference between a new row and an old record.
     */
    static final String CREATED_HEADER = "outbox-created";

    private static final int MAX_STREAM_NAME = 1_000;
    private static final List<Part> ATTRIBUTES = List.of(Part.KEY, Part.TYPE, Part.SUBJECT);

    private static final int KEY = 1;
    private static final int TYPE = 2;
    private static final int SUBJECT = 3;
    private static final int DATA = 4;
    private static final int STREAM = 5;
    private static final int TIME = 6;
    private static final int BYTES = 7;
    private static final int DIGEST = 8;
    private static final int DOUBT = 9;
    private static final int TIME_TEXT = 10;
    private static final int FIRST_KEY = 11;

    private final OutboxConfig config;
    private final Dialect dialect;
    private final Columns columns;
    private final Notices notices;
    private final @Nullable RowTime time;
    private final DataColumn data;
    private final List<Column> keys;
    private final boolean namesRow;
    private final String bytes;
    private final String digest;

    RowFormat(OutboxConfig config, Columns columns, @Nullable RowTime time, Notices notices) {
        this.config = config;
        this.dialect = config.database().dialect();
        this.columns = columns;
        this.notices = notices;
        this.time = time;
        this.data = DataColumn.of(columns, config);
        this.keys = columns.keys();
        this.namesRow = keys.stream().anyMatch(columns.unused()::contains);
        this.bytes =
                Stream.concat(
                                ATTRIBUTES.stream().filter(columns::has).map(this::bytesOf),
                                Stream.of(data.bytes()))
                        .map(size -> "coalesce(" + size + ", 0)")
                        .collect(Collectors.joining(" + "));
        List<String> hashed = new ArrayList<>(List.of(data.value()));
        Stream.of(Part.ID, Part.KEY, Part.TYPE, Part.SUBJECT, Part.STREAM, Part.CREATED, Part.ORDER)
                .filter(columns::has)
                .forEach(part -> hashed.add(columns.sql(part)));
        if (!columns.hasUniqueKeys()) {
            columns.unused().forEach(column -> hashed.add(columns.sql(column)));
        }
        this.digest = dialect.digest(hashed);
    }

    private String bytesOf(Part part) {
        String value = columns.sql(part);
        return "octet_length("
                + (columns.isKind(part, Kind.BINARY) ? value : dialect.text(value))
                + ")";
    }

    /** Returns the list for a SELECT. Larger values than the limit stay in the database. */
    String selection(long maxBytes) {
        List<String> values = new ArrayList<>();
        for (Part part : ATTRIBUTES) {
            values.add(
                    columns.has(part) ? upTo(maxBytes, bytesOf(part), columns.sql(part)) : "NULL");
        }
        values.add(upTo(maxBytes, data.bytes(), data.value()));
        values.add("left(" + dialect.text(columns.sql(Part.STREAM)) + ", " + MAX_STREAM_NAME + ")");
        values.add(time == null ? "NULL" : time.sql(dialect, columns.sql(Part.CREATED)));
        values.add(bytes);
        values.add(upTo(maxBytes, bytes, digest));
        values.add(data.doubt());
        values.add(RowTime.text(dialect, columns.sql(Part.CREATED)));
        keys.forEach(key -> values.add(columns.sql(key)));
        // ORDER BY would take a name that PostgreSQL derives for an expression for that column.
        for (int i = 0; i < values.size(); i++) {
            values.set(i, values.get(i) + " AS hadron_" + i);
        }
        return String.join(", ", values);
    }

    private static String upTo(long maxBytes, String size, String value) {
        return "CASE WHEN " + size + " <= " + maxBytes + " THEN " + value + " END";
    }

    Row read(ResultSet result) throws SQLException {
        List<Object> values = new ArrayList<>();
        for (Column key : keys) {
            values.add(keyValue(result, FIRST_KEY + values.size(), key));
        }
        Row.Version version =
                new Row.Version(values, result.getLong(BYTES), result.getString(DIGEST));
        String id = text(values.getFirst());
        String stream = result.getString(STREAM);
        if (result.getBoolean(DOUBT)) {
            return new Row(version, id, stream, null, data.problem());
        }
        if (id.isEmpty()) {
            return new Row(version, id, stream, null, ErrorCode.INVALID_ID + ": its id is empty");
        }
        if (version.digest() == null) {
            return new Row(version, id, stream, null, null);
        }
        try {
            byte[] key = bytes(result, KEY, columns.isKind(Part.KEY, Kind.BINARY));
            Event event = event(result).key(key).id(id);
            return new Row(version, id, stream, namesRow ? named(event, values) : event, null);
        } catch (IllegalArgumentException e) {
            return new Row(version, id, stream, null, String.valueOf(e.getMessage()));
        }
    }

    private Object keyValue(ResultSet result, int index, Column key) throws SQLException {
        if (result.getObject(index) == null) {
            throw new OutboxException(
                    "a row of " + config.table() + " has no id",
                    "make the id column the primary key");
        }
        if (key.kind() == Kind.BINARY) {
            return ByteBuffer.wrap(result.getBytes(index));
        }
        boolean number =
                key.kind() == Kind.NUMBER
                        || (key.kind() == Kind.BOOLEAN && dialect == Dialect.MARIADB);
        return number ? result.getBigDecimal(index) : result.getString(index);
    }

    private static String text(Object key) {
        return switch (key) {
            case ByteBuffer binary -> HexFormat.of().formatHex(copy(binary));
            case BigDecimal number -> number.toPlainString();
            default -> key.toString();
        };
    }

    private static byte[] copy(ByteBuffer binary) {
        byte[] bytes = new byte[binary.remaining()];
        binary.get(binary.position(), bytes);
        return bytes;
    }

    private static Event named(Event event, List<Object> keys) {
        String all = keys.stream().map(RowFormat::text).collect(Collectors.joining("\0"));
        return event.header(ROW_HEADER, TableName.hash("SHA-256", all).substring(0, 32));
    }

    private Event event(ResultSet result) throws SQLException {
        String own = attribute(result, TYPE, Part.TYPE);
        String type = own == null ? config.attributes().type() : own;
        String subject = attribute(result, SUBJECT, Part.SUBJECT);
        byte[] value = bytes(result, DATA, data.binary());
        Event event =
                type == null
                        ? Event.record(null, value)
                        : Event.ofType(type, value == null ? new byte[0] : value)
                                .source(config.attributes().source())
                                .contentType(config.attributes().contentType());
        return timed(subject == null ? event : event.header("ce_subject", subject), result);
    }

    /** Returns null for an empty value. MariaDB's driver would replace bytes that are no UTF-8. */
    private @Nullable String attribute(ResultSet result, int index, Part part) throws SQLException {
        boolean binary = dialect == Dialect.MARIADB && columns.isKind(part, Kind.BINARY);
        byte[] value = bytes(result, index, binary);
        try {
            return value == null || value.length == 0 ? null : Codec.text().decode(value);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("its " + part.setting() + " is no UTF-8 text", e);
        }
    }

    private Event timed(Event event, ResultSet result) throws SQLException {
        String written = result.getString(TIME_TEXT);
        if (written == null || time == null) {
            return event;
        }
        String text = result.getString(TIME);
        Instant created = text == null ? null : time.parse(text);
        if (created == null) {
            notices.once(
                    "A value of "
                            + columns.get(Part.CREATED).name()
                            + " (columns.created) cannot be read as a time. Such values are"
                            + " published in the header "
                            + CREATED_HEADER);
            return event.header(CREATED_HEADER, written);
        }
        return event.type() == null
                ? event.header(CREATED_HEADER, created.toString())
                : event.time(created);
    }

    private static byte @Nullable [] bytes(ResultSet result, int index, boolean binary)
            throws SQLException {
        if (binary) {
            return result.getBytes(index);
        }
        String text = result.getString(index);
        return text == null ? null : text.getBytes(StandardCharsets.UTF_8);
    }

    /** Returns the condition for one version of a row, with the parameters of {@link #bind}. */
    String condition(boolean hasDigest) {
        return keys.stream()
                        .map(key -> columns.sql(key) + " = ? AND ")
                        .collect(Collectors.joining())
                + (hasDigest ? digest : bytes)
                + " = ?";
    }

    void bind(PreparedStatement statement, int first, Row.Version version) throws SQLException {
        int index = first;
        for (Object key : version.keys()) {
            if (key instanceof ByteBuffer binary) {
                statement.setBytes(index++, copy(binary));
            } else if (dialect == Dialect.POSTGRES) {
                // The server gives the text the type of the column, so that the index applies.
                statement.setObject(index++, text(key), Types.OTHER);
            } else {
                statement.setObject(index++, key);
            }
        }
        if (version.digest() == null) {
            statement.setLong(index, version.bytes());
        } else {
            statement.setString(index, version.digest());
        }
    }
}
