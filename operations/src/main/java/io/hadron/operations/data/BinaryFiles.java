package io.hadron.operations.data;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Tells other files from text by their first bytes. */
final class BinaryFiles {
    private static final List<Map.Entry<String, Pattern>> KINDS =
            List.of(
                    kind(
                            "a zip archive or an Office document",
                            "PK(\\x03\\x04|\\x05\\x06|\\x07\\x08)|\\xd0\\xcf\\x11\\xe0"),
                    kind("a tar archive", ".{257}ustar *\\x00"),
                    kind(
                            "an archive",
                            "BZh\\d1AY&SY|\\xfd7zXZ|7z\\xbc\\xaf|\\x04\"M\\x18|Rar!\\x1a|!<arch>\\n|\\x1f[\\x8b\\x9d]|\\(\\xb5/\\xfd|\\x82SNAPPY"),
                    kind(
                            "a picture",
                            "\\x89PNG|\\xff\\xd8\\xff|GIF8[79]a.{0,6}[^ -~\\s]|II\\*\\x00|MM\\x00\\*|RIFF....WEBP"),
                    kind("a PDF document", "%PDF-\\d"),
                    kind("a binary table", "PAR1\\x15|Obj\\x01|ARROW1\\x00|SQLite format 3\\x00"));

    /** Random bytes have four times as many control characters. */
    private static final int BYTES_PER_CONTROL = 64;

    private BinaryFiles() {}

    private static Map.Entry<String, Pattern> kind(String name, String start) {
        return Map.entry(name, Pattern.compile(start, Pattern.DOTALL));
    }

    /** Returns the kind of a file with a known signature, or null. */
    static @Nullable String signatureOf(byte[] head) {
        String start = new String(head, ISO_8859_1);
        for (Map.Entry<String, Pattern> kind : KINDS) {
            if (kind.getValue().matcher(start).lookingAt()) {
                return kind.getKey();
            }
        }
        return null;
    }

    /** Returns the kind of the file, or null for text. */
    static @Nullable String kindOf(byte[] head) {
        String known = signatureOf(head);
        if (known != null) {
            return known;
        }
        String start = new String(head, ISO_8859_1);
        // A crash or a truncation leaves a run of zeros in a log. Such a run counts once.
        String dense = start.replaceAll("\\x00{64,}", "\0");
        long controls = dense.chars().filter(BinaryFiles::isControl).count();
        return controls > 1 && controls * BYTES_PER_CONTROL > dense.length() ? "binary data" : null;
    }

    /** Text has white space, terminal codes, and the separators of ASCII, Hive and FIX. */
    private static boolean isControl(int c) {
        return c == 0 || (c >= 4 && c <= 6) || (c >= 0x10 && c <= 0x1a) || c == 0x7f;
    }
}
