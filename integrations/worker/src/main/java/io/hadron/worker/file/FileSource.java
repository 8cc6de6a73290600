package io.hadron.worker.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hadron.client.Event;
import io.hadron.operations.data.TextStream;
import io.hadron.plugin.Context;
import io.hadron.plugin.Emitter;
import io.hadron.plugin.Fatal;
import io.hadron.plugin.FileStore;
import io.hadron.plugin.Next;
import io.hadron.plugin.Source;
import io.hadron.plugin.Split;
import io.hadron.plugin.Splits;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads each version of each file in a store once. A record's key is the path of its file. */
public final class FileSource implements Source {
    /**
     * All records are stored. The deletion is a turn of its own, so that it is repeated after a
     * kill.
     */
    private static final byte[] TO_DELETE = "read, to be deleted".getBytes(UTF_8);

    private static final int LONGEST_JOB_ROW = 8 << 20;
    private static final Duration LONGEST_TURN = Duration.ofSeconds(5);

    private final Context context;
    private final FileStore store;
    private final FileChoice choice;
    private final Format format;
    private final Position start;
    private final Next atEnd;
    private final long turnNanos;
    private final RestingCursors resting;

    public FileSource(Context context, FileStore store) {
        this.context = context;
        this.store = store;
        choice = FileChoice.of(context);
        format = Format.of(context.config());
        start = Position.start(context.config());
        String after = context.config().text("after", "keep");
        atEnd =
                switch (after) {
                    case "keep" -> Next.done();
                    case "delete" -> Next.again(TO_DELETE);
                    default ->
                            throw new Fatal("config.after is '" + after + "'. Use keep or delete.");
                };
        turnNanos = Math.min(LONGEST_TURN.toNanos(), context.timeout().toNanos() / 3);
        resting = new RestingCursors(Math.min(2 * context.parallel(), 256));
    }

    @Override
    public void list(Splits found) throws IOException, InterruptedException {
        Map<String, Long> leftOut = new TreeMap<>();
        store.list(file -> {
            if (file.size() == 0 && file.path().endsWith("/")) {
                return; // a folder in a bucket
            }
            String objection = choice.objection(file, Instant.now());
            if (objection == null) {
                found.add(FileSplits.of(file));
            } else {
                found.skip();
                leftOut.merge(objection, 1L, Long::sum);
            }
        });
        context.report(
                leftOut.isEmpty()
                        ? ""
                        : leftOut.entrySet().stream()
                                .map(count -> count.getValue() + " " + count.getKey())
                                .collect(Collectors.joining(", ", "files left out: ", "")));
    }

    @Override
    public Next read(Split split, byte[] checkpoint, Emitter out)
            throws IOException, InterruptedException {
        FileStore.File file = FileSplits.file(split);
        if (Arrays.equals(checkpoint, TO_DELETE)) {
            if (!atEnd.isDone()) {
                store.delete(file);
            }
            return Next.done();
        }
        Position from = checkpoint.length == 0 ? start : Position.of(checkpoint);
        try {
            return format == Format.WHOLE && from.line() == 0
                    ? readWhole(file, out)
                    : readLines(split, file, from, out);
        } catch (FileStore.Changed e) {
            // The new version has another id, so the next listing finds it.
            context.count("changedFiles", 1);
            return Next.done();
        } catch (Fatal e) {
            String cause = String.valueOf(e.getMessage());
            throw new Fatal(
                    cause
                            + (cause.endsWith(".") ? " " : ". ")
                            + (from.line() == 0
                                    ? "No record of this file is stored."
                                    : "Lines 1 to "
                                            + from.line()
                                            + " are stored; a changed file is read from its first line."),
                    e);
        }
    }

    private static int largest(Emitter out) {
        return Math.min(out.maxRecordSize(), FileCursor.LARGEST_IN_HEAP);
    }

    private Next readWhole(FileStore.File file, Emitter out) throws IOException {
        byte[] key = file.path().getBytes(UTF_8);
        int room = largest(out) - key.length;
        // One byte of a file that is too large shows whether it was replaced meanwhile.
        byte[] content = new byte[file.size() > room ? 1 : (int) file.size()];
        try (StoredBytes bytes = new StoredBytes(store, file, 0)) {
            bytes.readNBytes(content, 0, content.length);
        }
        if (file.size() > room) {
            throw new Fatal(
                    file.path()
                            + " has "
                            + file.size()
                            + " bytes, and a record takes "
                            + room
                            + " beside the name; split the file, or raise "
                            + FileCursor.nameOfLimit(largest(out)));
        }
        Event record = Event.record(key, content);
        out.emit(out.needsIds() ? record.id(FileSplits.of(file).id()) : record);
        return atEnd;
    }

    private Next readLines(Split split, FileStore.File file, Position from, Emitter out)
            throws IOException {
        FileCursor cursor = resting.take(split.id());
        if (cursor == null || !cursor.serves(from, largest(out))) {
            if (cursor != null) {
                cursor.close();
            }
            cursor = new FileCursor(context, store, file, from, largest(out));
        }
        Position reached = null;
        try {
            reached = advance(file, cursor, from, out);
            return reached == null ? atEnd : Next.again(reached.checkpoint());
        } finally {
            if (reached == null) {
                cursor.close();
            } else {
                resting.put(split.id(), cursor);
            }
        }
    }

    /**
     * Returns null at the end of the file. A long way to the checkpoint takes several turns, so
     * that none exceeds its time limit.
     */
    private @Nullable Position advance(
            FileStore.File file, FileCursor cursor, Position from, Emitter out) throws IOException {
        long began = System.nanoTime();
        while (cursor.line() < from.line()) {
            cursor.skip();
            if (System.nanoTime() - began > turnNanos) {
                return from;
            }
        }
        String idPrefix = out.needsIds() ? FileSplits.of(file).id() + ":" : null;
        do {
            Event record = cursor.next();
            if (record == null) {
                return null;
            }
            try {
                out.emit(idPrefix == null ? record : record.id(idPrefix + cursor.line()));
            } catch (Fatal e) {
                throw new Fatal(file.path() + ": line " + cursor.line() + ": " + e.getMessage(), e);
            }
        } while (!out.full() && System.nanoTime() - began <= turnNanos);
        return cursor.position();
    }

    @Override
    public InputStream open(Split split) {
        FileStore.File file = FileSplits.file(split);
        return switch (format) {
            case LINES -> new TextStream(new StoredBytes(store, file, 0));
            case CSV -> new RowStream(new FileCursor(context, store, file, start, LONGEST_JOB_ROW));
            case WHOLE -> new StoredBytes(store, file, 0);
        };
    }

    @Override
    public void close() {
        resting.close();
        store.close();
    }
}
