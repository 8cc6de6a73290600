package io.hadron.worker.program;

import io.hadron.core.model.FileText;
import io.hadron.plugin.Fatal;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;

/** Finds the command line that runs a pushed file. */
final class Executable {
    private static final int HEAD_BYTES = 512;
    private static final int MAX_SCRIPT_BYTES = 8 << 20;
    private static final Pattern FROM_WINDOWS =
            Pattern.compile("\\xEF\\xBB\\xBF|\\xFF\\xFE|\\xFE\\xFF|[^\\n\\x00]*\\r\\n");

    private Executable() {}

    /** A script goes to its interpreter as an argument, which also works on a noexec mount. */
    static List<String> prepare(Path file) throws IOException {
        if (FROM_WINDOWS.matcher(head(file)).lookingAt() && Files.size(file) <= MAX_SCRIPT_BYTES) {
            try {
                Files.writeString(
                        file, FileText.decode(Files.readAllBytes(file)).replace("\r\n", "\n"));
            } catch (IllegalArgumentException e) {
                throw new Fatal(
                        "In the script, "
                                + e.getMessage()
                                + ". Save it as UTF-8, and push it again.",
                        e);
            }
        }
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("r-x------"));
        String head = head(file);
        List<String> command = new ArrayList<>();
        if (head.startsWith("#!")) {
            // Like Linux, pass everything after the interpreter as one argument.
            Collections.addAll(
                    command, head.split("\n", 2)[0].substring(2).strip().split("[ \t]+", 2));
            if (!Files.isExecutable(Path.of(command.getFirst()))) {
                throw new Fatal(
                        "This worker lacks the interpreter "
                                + command.getFirst()
                                + ". Install it, or change the script's first line.");
            }
        } else if (head.indexOf(0) < 0) {
            command.add("/bin/sh");
        } else if (!Files.isExecutable(file)) {
            throw new Fatal(
                    "The worker's temporary folder is mounted noexec. Start the worker with TMPDIR set to a folder that allows programs.");
        }
        command.add(file.toString());
        return List.copyOf(command);
    }

    private static String head(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return new String(in.readNBytes(HEAD_BYTES), StandardCharsets.ISO_8859_1);
        }
    }
}
