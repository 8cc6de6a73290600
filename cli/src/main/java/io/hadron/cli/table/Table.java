package io.hadron.cli.table;

import java.util.List;

/** Formats rows and columns as text. */
public final class Table<T> {
    private static final String GAP = "   ";

    /** A longer cell widens only its own row. The id of one of Kafka's groups can have 32 KiB. */
    private static final int MAX_WIDTH = 400;

    private final List<Column<T>> columns;

    @SafeVarargs
    @SuppressWarnings("varargs")
    public Table(Column<T>... columns) {
        this(List.of(columns));
    }

    public Table(List<Column<T>> columns) {
        this.columns = List.copyOf(columns);
    }

    /** Returns the heading and one line per row. */
    public String render(List<? extends T> rows) {
        String[][] cells = new String[rows.size() + 1][columns.size()];
        int[] widths = new int[columns.size()];
        for (int c = 0; c < columns.size(); c++) {
            cells[0][c] = columns.get(c).title();
            for (int r = 0; r < rows.size(); r++) {
                cells[r + 1][c] = oneLine(columns.get(c).value().apply(rows.get(r)));
            }
            for (String[] row : cells) {
                if (row[c].length() <= MAX_WIDTH) {
                    widths[c] = Math.max(widths[c], row[c].length());
                }
            }
        }
        StringBuilder out = new StringBuilder();
        for (String[] row : cells) {
            StringBuilder line = new StringBuilder();
            for (int c = 0; c < row.length; c++) {
                String pad = " ".repeat(Math.max(0, widths[c] - row[c].length()));
                line.append(c == 0 ? "" : GAP)
                        .append(columns.get(c).right() ? pad + row[c] : row[c] + pad);
            }
            out.append(line.toString().stripTrailing()).append('\n');
        }
        return out.toString();
    }

    /** Replaces control characters, since data from others must not control the user's terminal. */
    public static String oneLine(String text) {
        StringBuilder out = null;
        for (int i = 0; i < text.length(); i++) {
            if (Character.isISOControl(text.charAt(i))) {
                out = out == null ? new StringBuilder(text) : out;
                out.setCharAt(i, ' ');
            }
        }
        return out == null ? text : out.toString();
    }
}
