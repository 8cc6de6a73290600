package io.hadron.outbox;

import io.hadron.ddl.FieldReader;
import io.hadron.ddl.SettingsFile;
import io.hadron.ddl.SourceFile;
import java.net.InetSocketAddress;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The settings of a connector. Immutable. */
public final class OutboxConfig {
    private static final int MAX_BATCH = 10_000;

    /** The attributes of CloudEvents that no column supplies. */
    record Attributes(@Nullable String type, String source, String contentType) {}

    private final Database database;
    private final TableName table;
    private final Map<Part, String> columns = new EnumMap<>(Part.class);
    private final @Nullable String stream;
    private final boolean marks;
    private final int batch;
    private final Duration poll;
    private final @Nullable ZoneId timeZone;
    private final @Nullable Boolean largeObjects;
    private final Attributes attributes;
    private final @Nullable InetSocketAddress metrics;

    private OutboxConfig(FieldReader fields, Map<String, String> variables) {
        database = Database.read(fields.mapping("database"), variables);
        table = fields.parsed("table", TableName::new).orElse(new TableName("outbox"));
        readColumns(fields.mapping("columns"));
        stream = fields.text("stream").orElse(null);
        if (!columns.containsKey(Part.STREAM) || Columns.NONE.equals(columns.get(Part.STREAM))) {
            fields.require("stream");
        }
        marks =
                fields.word(
                                "after",
                                text ->
                                        Optional.of(text)
                                                .filter(List.of("delete", "mark")::contains),
                                new TreeSet<>(List.of("delete", "mark")))
                        .filter("mark"::equals)
                        .isPresent();
        batch = fields.integer("batch", 1, MAX_BATCH).orElse(1_000);
        poll = fields.duration("poll").orElse(Duration.ofMillis(50));
        if (poll.toMillis() < 1 || poll.compareTo(Duration.ofHours(1)) > 0) {
            fields.problem("poll", "must be 1ms to 1h");
        }
        timeZone = fields.parsed("timeZone", OutboxConfig::zone).orElse(null);
        largeObjects =
                fields.word(
                                "largeObjects",
                                text ->
                                        Optional.of(text.toLowerCase(Locale.ROOT))
                                                .filter(List.of("true", "false")::contains),
                                new TreeSet<>(List.of("true", "false")))
                        .map(Boolean::valueOf)
                        .orElse(null);
        if (Boolean.TRUE.equals(largeObjects) && database.dialect() != Dialect.POSTGRES) {
            fields.problem("largeObjects", "only PostgreSQL has large objects");
        }
        attributes = readAttributes(fields.mapping("cloudEvents"), table.toString());
        FieldReader listener = fields.mapping("metrics");
        metrics = fields.has("metrics") ? readAddress(listener) : null;
    }

    /**
     * Parses a file of settings.
     *
     * @param variables the environment, which may hold the password
     * @throws OutboxException with all problems of the file
     */
    public static OutboxConfig parse(SourceFile file, Map<String, String> variables) {
        List<String> problems = new ArrayList<>();
        OutboxConfig config =
                SettingsFile.read(
                        file,
                        fields -> new OutboxConfig(fields, variables),
                        problem -> problems.add(problem.toString()));
        if (config == null) {
            throw new OutboxException(
                    String.join("\n", problems), "hadron outbox run --help shows an example");
        }
        return config;
    }

    private static ZoneId zone(String text) {
        try {
            return ZoneId.of(text);
        } catch (DateTimeException e) {
            throw new IllegalArgumentException("must be a zone such as UTC or Europe/Berlin", e);
        }
    }

    private void readColumns(FieldReader fields) {
        for (Part part : Part.values()) {
            fields.text(part.setting()).ifPresent(name -> columns.put(part, name));
        }
        fields.finish();
    }

    private static Attributes readAttributes(FieldReader fields, String table) {
        Attributes read =
                new Attributes(
                        fields.text("type").orElse(null),
                        fields.text("source")
                                .orElse("/outbox/" + table.replaceAll("[^A-Za-z0-9_.]", "")),
                        fields.text("contentType").orElse("application/json"));
        fields.finish();
        return read;
    }

    private static InetSocketAddress readAddress(FieldReader fields) {
        fields.require("port");
        InetSocketAddress address =
                new InetSocketAddress(
                        fields.text("host").orElse("127.0.0.1"),
                        fields.integer("port", 0, 65_535).orElse(0));
        fields.finish();
        return address;
    }

    Database database() {
        return database;
    }

    TableName table() {
        return table;
    }

    /** Returns the column that the settings name for a role, or null. */
    @Nullable String column(Part part) {
        return columns.get(part);
    }

    @Nullable String stream() {
        return stream;
    }

    boolean marks() {
        return marks;
    }

    int batch() {
        return batch;
    }

    Duration poll() {
        return poll;
    }

    /** Returns the zone of times without one; null = the zone of the database. */
    @Nullable ZoneId timeZone() {
        return timeZone;
    }

    /** Returns whether the data column holds numbers of large objects; null = not set. */
    @Nullable Boolean largeObjects() {
        return largeObjects;
    }

    Attributes attributes() {
        return attributes;
    }

    @Nullable InetSocketAddress metrics() {
        return metrics;
    }
}
