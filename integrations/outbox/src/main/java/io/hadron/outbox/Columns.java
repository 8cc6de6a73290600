package io.hadron.outbox;

import io.hadron.outbox.Column.Kind;
import io.hadron.outbox.Column.Trait;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The columns that the table has for each role. A role that the settings do not name takes the
 * column with its default name, but only if that column's definition fits the role.
 */
final class Columns {
    /** The setting that leaves a role without a column. */
    static final String NONE = "none";

    private static final int MAX_REASON = 1_000;

    private final OutboxConfig config;
    private final List<Column> all;
    private final Map<Part, Column> found = new EnumMap<>(Part.class);
    private final List<String> notes = new ArrayList<>();

    /** Finds the columns, and throws an {@link OutboxException} if a needed one is unfit. */
    Columns(TableShape shape, OutboxConfig config) {
        this.config = config;
        this.all = shape.columns();
        List<String> missing = new ArrayList<>();
        for (Part part : Part.values()) {
            String named = config.column(part);
            String name = Objects.requireNonNullElse(named, part.defaultColumn());
            boolean needed =
                    part == Part.ID
                            || part == Part.DATA
                            || (part == Part.PUBLISHED && config.marks())
                            || (named != null && !named.equals(NONE));
            Optional<Column> column = find(name);
            if (column.isPresent()) {
                adopt(part, column.get(), needed);
            } else if (needed) {
                missing.add(name + " (columns." + part.setting() + ")");
            }
        }
        if (!missing.isEmpty()) {
            throw new OutboxException(
                    "the table " + config.table() + " has no column " + String.join(", ", missing),
                    "its columns are " + names(all) + "; name the right ones under columns");
        }
        chooseOrder();
        if (shape.rowSecurity() != RowSecurity.ALL_ROWS) {
            notes.add(
                    "Row security is active on "
                            + config.table()
                            + ": rows that its policies hide from this user are neither published"
                            + " nor counted. To publish all rows, exempt the user from restrictive policies, and run "
                            + RowSecurity.advice(config));
        }
    }

    private Optional<Column> find(String name) {
        String plain = TableName.unquoted(name);
        return all.stream()
                .filter(column -> column.name().equals(plain))
                .findFirst()
                .or(() -> all.stream().filter(column -> isMeant(column, plain)).findFirst());
    }

    private boolean isMeant(Column column, String name) {
        boolean cut =
                config.database().dialect() == Dialect.POSTGRES
                        && column.name().getBytes(StandardCharsets.UTF_8).length
                                == TableName.POSTGRES_BYTES;
        return cut
                ? name.regionMatches(true, 0, column.name(), 0, column.name().length())
                : name.equalsIgnoreCase(column.name());
    }

    private void adopt(Part part, Column column, boolean needed) {
        String misfit = misfit(part, column, config.column(part) != null);
        String setting = "columns." + part.setting();
        if (misfit == null) {
            found.put(part, column);
            if (hidesNewRows(part, column)) {
                notes.add(
                        "The column "
                                + column.name()
                                + " ("
                                + setting
                                + ") has a default. A row is published only if the application"
                                + " sets the column to null. Drop the default");
            }
        } else if (needed) {
            throw new OutboxException(
                    "the column " + column.name() + " cannot be " + setting + ": " + misfit,
                    "change the column, or name another one as " + setting);
        } else {
            notes.add(
                    "The column "
                            + column.name()
                            + " is not used: "
                            + misfit
                            + ". Name another column as "
                            + setting
                            + ", or "
                            + NONE);
        }
    }

    private static boolean hidesNewRows(Part part, Column column) {
        return (part == Part.PUBLISHED || part == Part.ERROR)
                && column.is(Trait.DEFAULT)
                && column.kind() != Kind.BOOLEAN;
    }

    /** Returns why a column cannot have a role, or null if it can. */
    private @Nullable String misfit(Part part, Column column, boolean named) {
        Kind kind = column.kind();
        boolean filled = column.is(Trait.NOT_NULL) || column.is(Trait.DEFAULT);
        String neverWaits = "it is NOT NULL or has a default, so new rows would never be published";
        return switch (part) {
            case ID, KEY, TYPE, SUBJECT, DATA, STREAM, ORDER -> null;
            case CREATED ->
                    column.isTime() || kind == Kind.NUMBER || kind == Kind.TEXT
                            ? null
                            : "it holds no time";
            case PUBLISHED -> {
                if (kind == Kind.BOOLEAN) {
                    yield null;
                }
                yield column.is(Trait.NOT_NULL) || (filled && !named && !config.marks())
                        ? neverWaits
                        : null;
            }
            case ERROR -> {
                if (column.is(Trait.NOT_NULL) || (filled && !named)) {
                    yield neverWaits;
                }
                yield kind == Kind.TEXT || kind == Kind.BINARY ? null : "it holds no text";
            }
        };
    }

    private void chooseOrder() {
        if (has(Part.ORDER) || hasNumericIds()) {
            return;
        }
        List<Column> counters = all.stream().filter(column -> column.is(Trait.COUNTER)).toList();
        if (counters.size() == 1 && config.column(Part.ORDER) == null) {
            found.put(Part.ORDER, counters.getFirst());
        } else if (config.column(Part.ORDER) == null) {
            notes.add(
                    "The ids of "
                            + config.table()
                            + " are no numbers, so the rows of a key may be published out of order."
                            + " Add a column that counts up, with an index, and name it as"
                            + " columns.order. If the ids grow with time, name the id column");
        }
    }

    /**
     * Throws an {@link OutboxException} if a role has lost its column, and a new column may hold
     * its values. Rows would be published without them, and then deleted.
     *
     * @param first the columns at the start: a migration may add the new column long before
     * @param last the columns of the last session
     */
    void checkRenamed(Columns first, Columns last) {
        List<Column> added =
                unused().stream().filter(column -> first.find(column.name()).isEmpty()).toList();
        for (Part part : List.of(Part.KEY, Part.TYPE, Part.SUBJECT, Part.STREAM, Part.CREATED)) {
            if (last.has(part) && !has(part) && !added.isEmpty()) {
                throw new OutboxException(
                        "the column "
                                + last.get(part).name()
                                + " of "
                                + config.table()
                                + " is gone, and may now be "
                                + names(added),
                        "set columns." + part.setting() + " to its new name, or to " + NONE);
            }
        }
    }

    /** Returns the doubts about the table that the operator should know. */
    List<String> notes() {
        return notes;
    }

    /** Lists the columns that have a role, and those that the records leave out. */
    String summary() {
        String used =
                found.entrySet().stream()
                        .map(role -> role.getKey().setting() + "=" + role.getValue().name())
                        .collect(Collectors.joining(", "));
        return unused().isEmpty() ? used : used + "; left out: " + names(unused());
    }

    private static String names(List<Column> columns) {
        return columns.stream().map(Column::name).collect(Collectors.joining(", "));
    }

    boolean has(Part part) {
        return found.containsKey(part);
    }

    /** Returns the column of a role that has one. */
    Column get(Part part) {
        return Objects.requireNonNull(found.get(part));
    }

    /** Returns the column for a statement, or NULL if the table has none for the role. */
    String sql(Part part) {
        return has(part) ? sql(get(part)) : "NULL";
    }

    String sql(Column column) {
        return config.database().dialect().quoted(column.name());
    }

    boolean isKind(Part part, Kind kind) {
        return has(part) && get(part).kind() == kind;
    }

    boolean hasNumericIds() {
        return isKind(Part.ID, Kind.NUMBER);
    }

    /** Returns the columns that find a row: the id, and the primary key unless the id is unique. */
    List<Column> keys() {
        Column id = get(Part.ID);
        List<Column> keys = new ArrayList<>(List.of(id));
        if (!id.is(Trait.UNIQUE)) {
            all.stream()
                    .filter(column -> column.is(Trait.PRIMARY) && !column.equals(id))
                    .forEach(keys::add);
        }
        return keys;
    }

    /** Returns whether the database ensures that no two rows have the same {@link #keys}. */
    boolean hasUniqueKeys() {
        return get(Part.ID).is(Trait.UNIQUE)
                || all.stream().anyMatch(column -> column.is(Trait.PRIMARY));
    }

    List<Column> unused() {
        return all.stream().filter(column -> !found.containsValue(column)).toList();
    }

    /** Shortens a reason so that it fits the column for errors, whatever its character set. */
    String fitting(String reason) {
        int length = get(Part.ERROR).length();
        String plain = reason.replaceAll("[^ -~]", "?");
        return plain.substring(0, Math.min(plain.length(), length > 0 ? length : MAX_REASON));
    }
}
