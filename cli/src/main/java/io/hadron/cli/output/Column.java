package io.hadron.cli.output;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.operations.Figures;
import java.util.function.Function;

/**
 * A column of a table.
 *
 * @param title heading
 * @param value returns the text of the column in a row
 * @param right whether to align the text to the right, like numbers
 */
public record Column(String title, Function<JsonNode, String> value, boolean right) {
    /** Creates a column for a text field; {@code -} = empty. */
    public static Column text(String title, String field) {
        return new Column(title, row -> orDash(row.path(field).asText("")), false);
    }

    /** Creates a column for a whole number with thousands separators; {@code -} = -1. */
    public static Column number(String title, String field) {
        return new Column(title, row -> Figures.count(row.path(field).asLong()), true);
    }

    /** Creates a column for a duration in milliseconds, formatted by {@link Figures#age}. */
    public static Column millis(String title, String field) {
        return new Column(title, row -> Figures.age(row.path(field).asLong()), true);
    }

    public static Column bytes(String title, String field) {
        return new Column(title, row -> Figures.size(row.path(field).asLong()), true);
    }

    /** Creates a column that shows yes or no. */
    public static Column flag(String title, String field) {
        return new Column(title, row -> row.path(field).asBoolean() ? "yes" : "no", false);
    }

    private static String orDash(String text) {
        return text.isEmpty() ? "-" : text;
    }
}
