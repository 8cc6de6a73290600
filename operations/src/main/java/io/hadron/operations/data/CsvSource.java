package io.hadron.operations.data;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.client.Event;
import io.hadron.operations.FailureKind;
import io.hadron.operations.Json;
import io.hadron.operations.OperationFailure;
import java.io.IOException;
import java.nio.CharBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads CSV with a header line, and turns each row into a JSON object. All values stay text.
 *
 * <p>It splits the rows itself. A CSV library reads ahead, which delays the rows of a pipe.
 */
public final class CsvSource implements EventSource {
    /** A failure of the conversion that begins so gets the advice about titles. */
    public static final String MISSING_FIELD = "there is no field ";

    public static final String NOT_UTF8 =
            "not UTF-8 text; convert the file, for instance with iconv -f WINDOWS-1252 -t UTF-8";
    private static final String TITLE =
            "; if a title or a comment stands above the header, pass over it with --skip-lines N";
    private static final String SEPARATORS = ",;\t|";

    /** A lone # and #17 are usual as the name and the value of a column of numbers. */
    private static final Pattern COMMENT = Pattern.compile("#+ |#+\\p{L}+:? |//");

    private final LineReader lines;
    private final int longestRow;
    private final Function<byte[], Event> toEvent;
    private final int skipLines;
    private final Consumer<String> say;
    private char separator;

    /** The header has a space after each separator. */
    private boolean spaced;

    private boolean pastFirstRow;
    private boolean saidComment;
    private List<String> columns = List.of();
    private CharBuffer unread = CharBuffer.allocate(0);
    private long position;
    private long rowStart;

    public CsvSource(
            LineReader lines,
            int longestRow,
            Function<byte[], Event> toEvent,
            int skipLines,
            Consumer<String> say) {
        this.skipLines = skipLines;
        this.say = say;
        this.lines = lines;
        this.longestRow = longestRow;
        this.toEvent = toEvent;
    }

    @Override
    public @Nullable Event next() {
        try {
            while (beginRow()) {
                if (position <= skipLines) {
                    continue;
                }
                if (columns.isEmpty()) {
                    readHeader();
                    continue;
                }
                List<String> cells = cells();
                // Spreadsheets write an empty row as separators.
                if (!cells.stream().allMatch(String::isEmpty)) {
                    return toEvent.apply(json(cells));
                }
            }
            return null;
        } catch (IOException | IllegalArgumentException e) {
            boolean lacksColumn = String.valueOf(e.getMessage()).startsWith(MISSING_FIELD);
            throw new OperationFailure(
                    FailureKind.FAILED,
                    "line " + position + ": " + e.getMessage() + (lacksColumn ? TITLE : ""),
                    "correct it and publish again, with the header line",
                    e);
        }
    }

    /** Moves to the next line that is not blank. Returns false at the end. */
    private boolean beginRow() throws IOException {
        do {
            position = lines.line() + 1;
            rowStart = lines.consumed();
            if (!readLine()) {
                return false;
            }
        } while (unread.chars().allMatch(Character::isWhitespace));
        return true;
    }

    private boolean readLine() throws IOException {
        byte[] line = lines.next();
        if (line == null) {
            return false;
        }
        String text = RecordJson.text(line);
        if (text == null || text.indexOf('\0') >= 0) {
            throw new IOException(
                    text == null
                            ? NOT_UTF8
                            : "a zero byte; convert UTF-16 with iconv -f UTF-16 -t UTF-8");
        }
        if (lines.consumed() - rowStart > longestRow) {
            throw new IOException(
                    "the row is too long for a record; a closing quote may be missing");
        }
        unread = CharBuffer.wrap(text + "\n");
        return true;
    }

    private void readHeader() throws IOException {
        String first = unread.toString();
        boolean declared = first.matches("sep=.\n"); // Excel's convention
        if (declared && !beginRow()) {
            return;
        }
        separator = declared ? first.charAt("sep=".length()) : separatorOf(first);
        String bare = unread.toString().replaceAll("\"[^\"]*\"", "q").stripTrailing();
        spaced =
                bare.contains(separator + " ")
                        && !Pattern.compile(Pattern.quote("" + separator) + "[^ ]")
                                .matcher(bare)
                                .find();
        List<String> names = new ArrayList<>(cells().stream().map(String::strip).toList());
        while (!names.isEmpty() && names.getLast().isEmpty()) {
            names.removeLast();
        }
        columns = names;
        if (!names.isEmpty() && COMMENT.matcher(names.getFirst()).lookingAt()) {
            say.accept(
                    "Line "
                            + position
                            + " looks like a comment, but is taken as the header"
                            + TITLE
                            + ".");
        }
        Set<String> seen = new HashSet<>();
        for (String column : columns) {
            if (!seen.add(column)) {
                throw new IOException("the header has the column '" + column + "' twice" + TITLE);
            }
        }
    }

    private static char separatorOf(String header) {
        String unquoted = header.replaceAll("\"[^\"]*\"", "");
        int most =
                SEPARATORS
                        .chars()
                        .boxed()
                        .max(
                                Comparator.comparingLong(separator ->
                                        unquoted.chars().filter(c -> c == separator).count()))
                        .orElseThrow();
        return (char) most;
    }

    private List<String> cells() throws IOException {
        List<String> cells = new ArrayList<>();
        do {
            if (spaced && !cells.isEmpty() && unread.charAt(0) == ' ') {
                unread.get();
            }
            cells.add(cell());
        } while (unread.get() != '\n');
        return cells;
    }

    /** Reads up to the separator or the end of the row. */
    private String cell() throws IOException {
        StringBuilder text = new StringBuilder();
        while (!isAtCellEnd()) {
            char next = unread.get();
            if (next == '"' && text.chars().allMatch(c -> c == ' ')) {
                return quoted();
            }
            text.append(next);
        }
        return text.toString();
    }

    private String quoted() throws IOException {
        StringBuilder text = new StringBuilder();
        while (unread.hasRemaining() || readLine()) {
            char next = unread.get();
            if (next == '"' && isAtCellEnd()) {
                return text.toString();
            }
            if (next == '"' && unread.get() != '"') {
                throw new IOException(
                        "not CSV: text follows a closing quote; write a quote inside quotes twice");
            }
            text.append(next);
        }
        throw new IOException("not CSV: a closing quote is missing");
    }

    private boolean isAtCellEnd() {
        return unread.charAt(0) == separator || unread.charAt(0) == '\n';
    }

    private byte[] json(List<String> cells) throws IOException {
        while (cells.size() > columns.size() && cells.getLast().isBlank()) {
            cells.removeLast();
        }
        if (cells.size() != columns.size()) {
            throw new IOException(
                    "the row has "
                            + cells.size()
                            + " columns, the header "
                            + columns.size()
                            + (cells.getFirst().startsWith("#")
                                    ? "; remove this line if it is a comment"
                                    : pastFirstRow ? "" : TITLE));
        }
        if (!pastFirstRow && cells.size() == 1 && cells.getFirst().matches("(?s).*[;\\t|].*")) {
            say.accept(
                    "The header has one column, but line "
                            + position
                            + " seems to have more"
                            + TITLE
                            + ".");
        }
        if (!saidComment && COMMENT.matcher(cells.getFirst()).lookingAt()) {
            saidComment = true;
            say.accept(
                    "Line "
                            + position
                            + " looks like a comment, but is published as a row; remove comments from the file.");
        }
        pastFirstRow = true;
        ObjectNode row = Json.object();
        for (int i = 0; i < cells.size(); i++) {
            row.put(columns.get(i), cells.get(i));
        }
        return Json.compact(row).getBytes(UTF_8);
    }

    @Override
    public long position() {
        return position;
    }

    @Override
    public String unit() {
        return "line";
    }

    @Override
    public String record(long at) {
        return "the record of line " + at;
    }

    @Override
    public boolean hasBuffered() throws IOException {
        return lines.hasBufferedText();
    }

    @Override
    public long consumed() {
        return lines.consumed();
    }
}
