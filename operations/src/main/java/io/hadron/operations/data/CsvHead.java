package io.hadron.operations.data;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hadron.operations.OperationFailure;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Judges the first lines of a CSV file: which of them is the header, and whether it is one. */
public final class CsvHead {
    private static final int MOST_LINES = 16;
    private static final Pattern WHOLE_NUMBER = Pattern.compile("-?\\d+");

    /** Columns are named by years or by their numbers, too. */
    private static final Pattern NUMBER_AS_NAME = Pattern.compile("(19|20)\\d\\d|0");

    /** Decimals, dates, mail addresses and UUIDs. */
    private static final List<Pattern> VALUES =
            Stream.of(
                            "-?\\d+[.,]\\d+",
                            "\\d{1,4}[-./]\\d\\d?[-./]\\d{1,4}([T ].*)?",
                            "\\S+@\\S+\\.\\S+",
                            "\\p{XDigit}{8}-[-\\p{XDigit}]{27}")
                    .map(Pattern::compile)
                    .toList();

    /** A line that is not blank. */
    private record Row(int line, String text, char separator, List<String> cells) {
        long filled() {
            return cells.stream().filter(cell -> !cell.isEmpty()).count();
        }
    }

    private final List<Row> rows = new ArrayList<>();

    /** Looks at the lines that need no waiting, and leaves them unread. */
    private CsvHead(LineReader lines) throws IOException {
        ByteArrayOutputStream taken = new ByteArrayOutputStream();
        byte[] line;
        while (lines.line() < MOST_LINES
                && (rows.isEmpty() || lines.hasBufferedText())
                && (line = lines.next()) != null) {
            taken.writeBytes(line);
            if (taken.size() < lines.consumed()) {
                taken.write('\n');
            }
            String text = new String(line, UTF_8);
            char separator = CsvSource.separatorOf(text);

            if (!text.isBlank()) {
                rows.add(new Row((int) lines.line(), text, separator, cellsOf(text, separator)));
            }
        }
        lines.unread(taken.toByteArray(), 0);
    }

    /**
     * Returns the number of lines above the header. The lines must end with line feeds alone.
     *
     * @throws OperationFailure if the file evidently has no header
     */
    public static int titleLines(LineReader lines, Consumer<String> say) throws IOException {
        List<Row> rows = new CsvHead(lines).rows;
        int header = headerAmong(rows);
        if (header > 0) {
            say.accept(
                    "Line "
                            + rows.get(header).line
                            + " is taken as the header, and the text above it is left out; --skip-lines chooses another line.");
            return rows.get(header).line - 1;
        }
        if (!rows.isEmpty()) {
            checkIsHeader(rows.getFirst(), rows.get(Math.min(1, rows.size() - 1)), say);
        }
        return 0;
    }

    private static List<String> cellsOf(String text, char separator) {
        List<String> cells = new ArrayList<>();
        StringBuilder cell = new StringBuilder();
        boolean quoted = false;
        for (int i = 0; i <= text.length(); i++) {
            if (i == text.length() || (text.charAt(i) == separator && !quoted)) {
                cells.add(cell.toString().strip());
                cell.setLength(0);
            } else if (text.charAt(i) == '"') {
                quoted = !quoted;
            } else {
                cell.append(text.charAt(i));
            }
        }
        return cells;
    }

    /**
     * A header follows a title if it has more names than each line above, and as many cells as the
     * row below.
     */
    private static int headerAmong(List<Row> rows) {
        long mostAbove = 0;
        for (int i = 0; i < rows.size() - 1 && !rows.getFirst().text.startsWith("sep="); i++) {
            Row row = rows.get(i);
            Row below = rows.get(i + 1);
            boolean fitsBelow = cellsOf(below.text, row.separator).size() == row.cells.size();
            boolean text = isComment(row) || isHeading(row, below);
            if (row.filled() > 1
                    && !text
                    && !isLabel(row)
                    && fitsBelow
                    && row.filled() > mostAbove) {
                // "Smith, Ann" may be the value of a file with one column.
                boolean prose =
                        i > 0 && row.line == i + 1 && row.text.contains(row.separator + " ");

                return prose || row.cells.stream().anyMatch(cell -> kindOf(cell) != null) ? 0 : i;
            }
            mostAbove = text ? mostAbove : Math.max(mostAbove, row.filled());
        }
        return 0;
    }

    /** A heading may have a comma, but then with a space after it, and a blank line below. */
    private static boolean isHeading(Row row, Row below) {
        return below.line > row.line + 1 && row.text.contains(", ") && !below.text.contains(", ");
    }

    private static boolean isComment(Row row) {
        return CsvSource.COMMENT.matcher(row.text).lookingAt();
    }

    /** Spreadsheets fill a line such as "Exported:,today" up with separators. */
    private static boolean isLabel(Row row) {
        return row.cells.getLast().isEmpty() && row.cells.getFirst().endsWith(":");
    }

    /** Returns the form of a cell that is rather a value than a name, or null. */
    private static @Nullable Pattern kindOf(String cell) {
        if (WHOLE_NUMBER.matcher(cell).matches()) {
            return NUMBER_AS_NAME.matcher(cell).matches() ? null : WHOLE_NUMBER;
        }
        return VALUES.stream()
                .filter(form -> form.matcher(cell).matches())
                .findFirst()
                .orElse(null);
    }

    private static void checkIsHeader(Row first, Row second, Consumer<String> say) {
        String advice =
                "name the columns with --columns a,b,c; if it is the header, add --skip-lines "
                        + (first.line - 1);
        String doubt = null;
        for (int i = 0; i < Math.min(first.cells.size(), second.cells.size()); i++) {
            Pattern kind = kindOf(first.cells.get(i));
            if (kind != null && kind.matcher(second.cells.get(i)).matches()) {
                doubt =
                        first.line
                                + " looks like a row, since '"
                                + first.cells.get(i)
                                + "' is no usual name of a column";
                // Whole numbers name the further columns of tables, such as sizes or weeks.
                if (i == 0 || !kind.equals(WHOLE_NUMBER)) {
                    throw OperationFailure.failed(
                            "line " + doubt + ". Nothing was published", advice);
                }
            }
        }
        if (doubt != null) {
            say.accept("Line " + doubt + ", but is taken as the header; " + advice + ".");
        }
    }
}
