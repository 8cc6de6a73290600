package io.hadron.cli.worker;

import io.hadron.server.logging.StandardError;
import io.hadron.worker.report.ScrubbedOutput;
import io.hadron.worker.report.Scrubber;
import java.io.PrintStream;

/**
 * Sends all that libraries and plugins print to standard error, without secrets. A collector that
 * stops reading loses lines, and does not stop the worker.
 */
final class WorkerLog implements AutoCloseable {
    private final PrintStream log;

    WorkerLog(Scrubber scrubber) {
        StandardError.decouple();
        log = ScrubbedOutput.around(System.err, scrubber);
        System.setErr(log);
        System.setOut(log);
        Thread.UncaughtExceptionHandler fatal = Thread.getDefaultUncaughtExceptionHandler();
        Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> {
            if (failure instanceof OutOfMemoryError && fatal != null) {
                fatal.uncaughtException(thread, failure);
            } else {
                say("ERROR the thread " + thread.getName() + " has ended:");
                failure.printStackTrace(log);
            }
        });
    }

    void say(String line) {
        log.println(line);
    }

    @Override
    public void close() {
        StandardError.drain();
    }
}
