package io.hadron.worker.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hadron.plugin.Fatal;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The checkpoint within a file.
 *
 * @param line the number of lines that are read
 * @param offset the next byte of the file; -1 if the file must be read from its start to get there
 */
record Position(long line, long offset) {
    private static final Pattern FORM = Pattern.compile("line (\\d{1,18})(?:, byte (\\d{1,18}))?");

    static Position of(byte[] checkpoint) {
        if (checkpoint.length == 0) {
            return new Position(0, -1);
        }
        Matcher form = FORM.matcher(new String(checkpoint, UTF_8));
        if (!form.matches()) {
            throw new Fatal("This worker cannot read the checkpoint. Upgrade the worker.");
        }
        String offset = form.group(2);
        return new Position(
                Long.parseLong(form.group(1)), offset == null ? -1 : Long.parseLong(offset));
    }

    byte[] checkpoint() {
        return ("line " + line + (offset < 0 ? "" : ", byte " + offset)).getBytes(UTF_8);
    }

    boolean canSeek() {
        return offset > 0;
    }
}
