package io.hadron.ddl;

import io.hadron.core.model.FileText;
import io.hadron.core.model.Place;
import io.hadron.ddl.YamlException.Reason;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.MappingStartEvent;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.events.SequenceStartEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.nodes.Tag;
import org.snakeyaml.engine.v2.parser.ParserImpl;
import org.snakeyaml.engine.v2.scanner.StreamReader;

/**
 * The YAML reader of documents and settings. Builds trees with positions from the parser's events.
 */
public final class YamlTree {
    private final ParserImpl parser;
    private final String file;
    private final int linesBefore;
    private final boolean strict;
    private int lastSeenLine;
    private int parts;

    private YamlTree(SourceFile source, int linesBefore, boolean strict) {
        // The engine copies an unfinished word at each refill: a small buffer takes quadratic time.
        LoadSettings settings =
                LoadSettings.builder()
                        .setLabel("ddl")
                        .setCodePointLimit(DdlLimits.MAX_BYTES)
                        .setBufferSize(Math.max(1024, source.text().length() / 8))
                        .build();
        this.parser = new ParserImpl(settings, new StreamReader(settings, source.text()));
        // Otherwise each place would have its own copy of a name that needs cleaning.
        this.file = new Place(source.name(), 0, 0).file();
        this.linesBefore = linesBefore;
        this.strict = strict;
        this.lastSeenLine = linesBefore + 1;
    }

    /**
     * Returns the root of each document in a text from the node's operator. Anchors and tags are
     * accepted, but no aliases. The caller must limit the length of the text.
     */
    public static List<YamlNode> read(SourceFile source) throws YamlException {
        List<YamlNode> roots = new ArrayList<>();
        new YamlTree(source, 0, false).documents(roots::add);
        return roots;
    }

    /**
     * Reads a part of a file from a client: without anchors and tags, and within all {@link
     * DdlLimits}.
     *
     * @param roots also receives the documents before a fault
     */
    static void readStrictly(SourceFile part, int linesBefore, Consumer<YamlNode> roots)
            throws YamlException {
        new YamlTree(part, linesBefore, true).documents(roots);
    }

    /**
     * Returns a remark on a typographic character near a syntax error, or an empty text. Also
     * checks the previous line, because the parser often detects an error one line too late.
     */
    public static String lookAlike(List<String> lines, int line) {
        for (int i = Math.min(line, lines.size()); i > 0 && i >= line - 1; i--) {
            String found = FileText.lookAlike(lines.get(i - 1));
            if (!found.isEmpty()) {
                return "; line " + i + " holds " + found;
            }
        }
        return "";
    }

    private void documents(Consumer<YamlNode> roots) throws YamlException {
        try {
            while (parser.hasNext()) {
                if (next().getEventId() == Event.ID.DocumentStart) {
                    // Documents that only "..." divides are in memory together, so their parts add
                    // up.
                    roots.accept(value(next(), 0));
                }
            }
        } catch (MarkedYamlEngineException e) {
            throw new YamlException(
                    Reason.SYNTAX,
                    place(e.getProblemMark()),
                    YamlProblems.text(String.valueOf(e.getProblem())));
        } catch (ReaderException e) {
            // The reader runs ahead of the events, so the line is unknown.
            throw new YamlException(
                    Reason.SYNTAX,
                    new Place(file, 0, 0),
                    YamlProblems.text(String.valueOf(e.getMessage())));
        } catch (RuntimeException e) {
            // The YAML engine throws exceptions of other types for some malformed texts, such as a
            // NumberFormatException for an invalid escape.
            throw new YamlException(
                    Reason.SYNTAX,
                    place(Optional.empty()),
                    YamlProblems.text(String.valueOf(e.getMessage())));
        }
    }

    private Event next() {
        Event event = parser.next();
        lastSeenLine = Math.max(lastSeenLine, place(event.getStartMark()).line());
        return event;
    }

    private Place place(Optional<Mark> mark) {
        return mark.map(m -> new Place(file, linesBefore + m.getLine() + 1, m.getColumn() + 1))
                .orElseGet(() -> new Place(file, lastSeenLine, 0));
    }

    private YamlNode node(Event event, int depth) throws YamlException {
        Place place = place(event.getStartMark());
        if (depth > DdlLimits.MAX_DEPTH) {
            throw new YamlException(
                    Reason.TOO_DEEP,
                    place,
                    "nested deeper than " + DdlLimits.MAX_DEPTH + " levels");
        }
        if (event instanceof AliasEvent) {
            throw notAllowed(Reason.ALIAS, place, "aliases (*name)");
        }
        if (strict) {
            checkStrictly(event, place);
        }
        return switch (event) {
            case ScalarEvent scalar -> scalar(scalar, place);
            case MappingStartEvent _ -> mapping(place, depth);
            case SequenceStartEvent _ -> items(place, depth);
            default -> throw new YamlException(Reason.SYNTAX, place, "a value is missing here");
        };
    }

    private void checkStrictly(Event event, Place place) throws YamlException {
        if (++parts > DdlLimits.MAX_PARTS) {
            throw new YamlException(
                    Reason.TOO_MANY_VALUES,
                    place,
                    "more than " + DdlLimits.MAX_PARTS + " values in one document");
        }
        if (event instanceof NodeEvent node && node.getAnchor().isPresent()) {
            throw notAllowed(Reason.ANCHOR, place, "anchors (&name)");
        }
        if (tag(event).isPresent()) {
            throw notAllowed(Reason.TAG, place, "tags (!name)");
        }
        int length = event instanceof ScalarEvent scalar ? scalar.getValue().length() : 0;
        if (length > DdlLimits.MAX_SCALAR) {
            throw new YamlException(
                    Reason.TEXT_TOO_LONG,
                    place,
                    "a text of "
                            + length
                            + " characters, "
                            + DdlLimits.MAX_SCALAR
                            + " are allowed");
        }
    }

    /** A tag quotes a text: {@code !!str null} is a word. */
    private static YamlNode.Scalar scalar(ScalarEvent scalar, Place place) {
        boolean plain = scalar.isPlain() && scalar.getTag().isEmpty();
        return new YamlNode.Scalar(scalar.getValue(), plain, place);
    }

    /** Reads a node that is not a key. The tag {@code !!null} empties a text or a document. */
    private YamlNode value(Event event, int depth) throws YamlException {
        YamlNode node = node(event, depth);
        boolean emptied =
                tag(event).filter(Tag.NULL.getValue()::equals).isPresent()
                        && (depth == 0 || node instanceof YamlNode.Scalar);
        return emptied ? new YamlNode.Scalar("", true, node.place()) : node;
    }

    private static Optional<String> tag(Event event) {
        return switch (event) {
            case ScalarEvent scalar -> scalar.getTag();
            case CollectionStartEvent start -> start.getTag();
            default -> Optional.empty();
        };
    }

    private YamlNode.Mapping mapping(Place place, int depth) throws YamlException {
        List<YamlNode.Entry> entries = new ArrayList<>();
        for (Event event = next(); event.getEventId() != Event.ID.MappingEnd; event = next()) {
            YamlNode key = node(event, depth + 1);
            if (!(key instanceof YamlNode.Scalar name)) {
                throw notAllowed(Reason.COMPLEX_KEY, key.place(), "lists and mappings as keys");
            }
            entries.add(new YamlNode.Entry(name, value(next(), depth + 1)));
        }
        return new YamlNode.Mapping(List.copyOf(entries), place);
    }

    private YamlNode.Items items(Place place, int depth) throws YamlException {
        List<YamlNode> values = new ArrayList<>();
        for (Event event = next(); event.getEventId() != Event.ID.SequenceEnd; event = next()) {
            values.add(value(event, depth + 1));
        }
        return new YamlNode.Items(List.copyOf(values), place);
    }

    private static YamlException notAllowed(Reason reason, Place place, String what) {
        return new YamlException(reason, place, what + " are not allowed in documents");
    }
}
