package io.hadron.worker.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;

/**
 * Removes secrets from a log, also from the lines that plugins and libraries print. Thread-safe.
 */
public final class ScrubbedOutput extends OutputStream {
    private static final int MAX_LINE_BYTES = 1 << 20;

    private final PrintStream target;
    private final Scrubber scrubber;
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();

    private ScrubbedOutput(PrintStream target, Scrubber scrubber) {
        this.target = target;
        this.scrubber = scrubber;
    }

    /** The result passes only whole lines on, since a secret may arrive in several writes. */
    public static PrintStream around(PrintStream target, Scrubber scrubber) {
        return new PrintStream(new ScrubbedOutput(target, scrubber), false, UTF_8);
    }

    @Override
    public synchronized void write(int next) {
        if (next == '\n') {
            // A cut could leave the first half of a secret.
            target.print(
                    (line.size() < MAX_LINE_BYTES
                                    ? scrubber.scrub(line.toString(UTF_8))
                                    : "(a line of more than 1 MiB was left out)")
                            + "\n");
            target.flush();
            line.reset();
        } else if (line.size() < MAX_LINE_BYTES) {
            line.write(next);
        }
    }

    @Override
    public synchronized void write(byte[] bytes, int from, int length) {
        for (int i = from; i < from + length; i++) {
            write(bytes[i]);
        }
    }
}
