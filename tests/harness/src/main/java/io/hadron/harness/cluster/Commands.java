package io.hadron.harness.cluster;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Runs programs of the operating system. */
public final class Commands {
    private Commands() {}

    /**
     * Runs a program, waits for its end and returns its output.
     *
     * @throws IOException if the program does not exist or fails; contains its output
     */
    public static String run(String... words) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(words).redirectErrorStream(true).start();
        String output =
                new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        int code = process.waitFor();
        if (code != 0) {
            throw new IOException(String.join(" ", words) + " ended with " + code + ": " + output);
        }
        return output;
    }

    /** Returns whether a program is installed. */
    public static boolean exists(String name) {
        return List.of("/usr/bin/", "/bin/", "/usr/sbin/", "/sbin/", "/usr/local/bin/").stream()
                .anyMatch(folder -> Files.isExecutable(Path.of(folder, name)));
    }
}
