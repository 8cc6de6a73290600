package io.hadron.bench;

import io.hadron.bench.load.Marker;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;

/** The load process of a comparison. It outlives its loads, so that the client is warm, too. */
@Command(
        name = "loads",
        hidden = true,
        description = "Runs a command for each input line, whose arguments are separated by tabs.")
final class LoadProcessCommand implements Callable<Integer> {

    @Override
    public Integer call() throws IOException {
        for (String line = readLine(System.in); line != null; line = readLine(System.in)) {
            int status = BenchMain.run(line.split("\t", -1));
            System.out.println(Marker.DONE.line() + " " + status);
            System.out.flush();
        }
        return 0;
    }

    /** Reads nothing beyond the line, since a load waits for input lines of its own. */
    static @Nullable String readLine(InputStream in) throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                return null;
            }
            line.write(next);
        }
        return line.toString(StandardCharsets.UTF_8);
    }
}
