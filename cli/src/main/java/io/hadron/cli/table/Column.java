package io.hadron.cli.table;

import io.hadron.operations.Figures;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A column of a table.
 *
 * @param title heading
 * @param value returns the text of the column in a row
 * @param right whether to align the text to the right, like numbers
 */
public record Column<T>(String title, Function<T, String> value, boolean right) {
    /** Creates a column for a text field; {@code -} = null or empty. */
    public static <T> Column<T> text(String title, Function<T, ? extends @Nullable Object> field) {
        return new Column<>(title, row -> orDash(Objects.toString(field.apply(row), "")), false);
    }

    /** Creates a column for a whole number with thousands separators; {@code -} = -1. */
    public static <T> Column<T> number(String title, ToLongFunction<T> field) {
        return new Column<>(title, row -> Figures.count(field.applyAsLong(row)), true);
    }

    /** Creates a column for a duration in milliseconds, formatted by {@link Figures#age}. */
    public static <T> Column<T> millis(String title, ToLongFunction<T> field) {
        return new Column<>(title, row -> Figures.age(field.applyAsLong(row)), true);
    }

    public static <T> Column<T> bytes(String title, ToLongFunction<T> field) {
        return new Column<>(title, row -> Figures.size(field.applyAsLong(row)), true);
    }

    /** Creates a column that shows yes or no. */
    public static <T> Column<T> flag(String title, Predicate<T> field) {
        return new Column<>(title, row -> field.test(row) ? "yes" : "no", false);
    }

    private static String orDash(String text) {
        return text.isEmpty() ? "-" : text;
    }
}
