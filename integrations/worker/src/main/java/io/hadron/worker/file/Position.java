package io.hadron.worker.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hadron.plugin.Fatal;
import io.hadron.plugin.Settings;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The checkpoint within a file.
 *
 * @param line the number of lines that are read
 * @param offset the next byte of the file; -1 if the file must be read from its start to get there
 * @param header for CSV, the line from which the header is sought; else 0. A begun file keeps its
 *     format when the settings change
 */
record Position(long line, long offset, long header) {
    private static final Pattern FORM =
            Pattern.compile(
                    "line (\\d{1,18})(?:, byte (\\d{1,18}))?(?:, CSV from line (\\d{1,18}))?");

    static Position start(Settings config) {
        return new Position(
                0, -1, Format.of(config) == Format.CSV ? config.number("skipLines", 0) + 1 : 0);
    }

    static Position of(byte[] checkpoint) {
        Matcher form = FORM.matcher(new String(checkpoint, UTF_8));
        if (!form.matches()) {
            throw new Fatal("This worker cannot read the checkpoint. Upgrade the worker.");
        }
        String offset = form.group(2);
        String header = form.group(3);
        return new Position(
                Long.parseLong(form.group(1)),
                offset == null ? -1 : Long.parseLong(offset),
                header == null ? 0 : Long.parseLong(header));
    }

    byte[] checkpoint() {
        return ("line "
                        + line
                        + (offset < 0 ? "" : ", byte " + offset)
                        + (header == 0 ? "" : ", CSV from line " + header))
                .getBytes(UTF_8);
    }

    boolean canSeek() {
        return offset > 0;
    }
}
