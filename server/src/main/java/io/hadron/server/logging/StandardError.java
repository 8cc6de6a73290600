package io.hadron.server.logging;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Standard error of a node's process. A collector that stops reading it must not stop the node. */
public final class StandardError {
    private static final int MAX_QUEUED_BYTES = 1 << 20;
    private static final Duration PATIENCE = Duration.ofMillis(100);
    private static final Duration LAST_WORDS = Duration.ofSeconds(1);

    private static volatile @Nullable QueuedOutput output;

    private StandardError() {}

    /** Puts a queue between {@code System.err}, which the log uses too, and its reader. */
    public static void decouple() {
        QueuedOutput queued =
                QueuedOutput.start(
                        new FileOutputStream(FileDescriptor.err), MAX_QUEUED_BYTES, PATIENCE);
        output = queued;
        System.setErr(new PrintStream(queued, false, System.err.charset()));
    }

    /** The lines that were lost because nobody read them in time. */
    public static long droppedLines() {
        QueuedOutput queued = output;
        return queued == null ? 0 : queued.droppedLines();
    }

    /** Gives the reader up to a second to take the queued lines. */
    public static void drain() {
        QueuedOutput queued = output;
        if (queued != null) {
            var _ = queued.awaitWritten(LAST_WORDS);
        }
    }

    /** Ends the process without clean-up, after {@link #drain}. */
    public static void halt(int exitCode) {
        try {
            drain();
        } finally {
            Runtime.getRuntime().halt(exitCode);
        }
    }
}
