package io.hadron.cli.data;

import io.hadron.cli.session.Patience;
import io.hadron.cli.session.Session;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.data.TextStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The source of lines to publish: a file, a pipe or standard input.
 *
 * @param total size in bytes; -1 = unknown
 */
record Input(InputStream text, long total) implements AutoCloseable {
    /**
     * Opens the source.
     *
     * @param file file name; null or {@code -} = standard input
     */
    static Input open(Session session, @Nullable String file) throws IOException {
        if (file == null || file.equals("-") || file.equals("/dev/stdin")) {
            boolean typed = session.env().terminals().in();
            if (typed) {
                session.say(
                        "Reading records from the terminal, one per line; press Ctrl-D to end.");
            }
            InputStream in = session.env().in();
            return new Input(
                    TextStream.onlyLines(typed ? in : new Awaited(in, session, "standard input")),
                    -1);
        }
        Path path = session.env().path(file);
        if (Files.isDirectory(path)) {
            throw OperationFailure.failed(file + " is a directory", "name a file in it");
        }
        if (!Files.exists(path)) {
            throw OperationFailure.failed("there is no file " + file, "check the path");
        }
        if (Files.isRegularFile(path)) {
            return new Input(TextStream.onlyLines(Files.newInputStream(path)), Files.size(path));
        }
        // Opening a named pipe blocks until another process opens it for writing.
        try (Patience patience =
                new Patience(session.env(), "Waiting for a process to write to " + file)) {
            return new Input(
                    TextStream.onlyLines(new Awaited(Files.newInputStream(path), session, file)),
                    -1);
        }
    }

    @Override
    public void close() throws IOException {
        text.close();
    }

    /** Tells the user about the wait if no data comes. */
    private static final class Awaited extends FilterInputStream {
        private final Session session;
        private final String name;
        private boolean begun;

        Awaited(InputStream in, Session session, String name) {
            super(in);
            this.session = session;
            this.name = name;
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            if (begun) {
                return in.read(into, offset, length);
            }
            try (Patience patience =
                    new Patience(session.env(), "Waiting for records on " + name)) {
                begun = true;
                return in.read(into, offset, length);
            }
        }
    }
}
