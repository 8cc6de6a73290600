package io.hadron.bench;

import io.hadron.bench.load.Marker;
import io.hadron.bench.load.Stopwatch;
import io.hadron.bench.output.Form;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import picocli.CommandLine.Option;

/** The options for the output of a result. */
final class OutputOptions {

    @Option(
            names = {"-o", "--output"},
            defaultValue = "table",
            description = "table or json (${DEFAULT-VALUE}).")
    Form form = Form.TABLE;

    @Option(
            names = "--marks",
            hidden = true,
            description =
                    "Print a line and wait for an input line, before and after the measured part.")
    boolean marks;

    Stopwatch stopwatch(PrintStream out) {
        return new Stopwatch(marks ? new Lines(out) : Stopwatch.Marks.none());
    }

    /**
     * Prints a line at each mark and waits for an input line, so that the parent process can take
     * measurements in between.
     */
    record Lines(PrintStream out) implements Stopwatch.Marks {
        @Override
        public void begin() {
            say(Marker.BEGIN);
        }

        @Override
        public void end() {
            say(Marker.END);
        }

        private void say(Marker marker) {
            out.println(marker.line());
            out.flush();
            try {
                var _ = LoadProcessCommand.readLine(System.in);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
