package io.hadron.client.internal.text;

import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;

/** Turns any text into a URI reference (RFC 3986). */
public final class UriText {
    private static final HexFormat HEX = HexFormat.of().withUpperCase();

    /** The punctuation that stays, for one attempt after the other. The last one always works. */
    private static final List<String> KEPT =
            List.of("-._~/!$&'()*+,;=@:?#%[]", "-._~/!$&'()*+,;=@:?#", "-._~/", "-._~");

    private UriText() {}

    /** Returns a URI reference unchanged. In other text, percent-encodes as little as possible. */
    public static String reference(String text) {
        if (isPlainPath(text)) {
            return text;
        }
        String encoded = text;
        for (String kept : KEPT) {
            encoded = encoded(text, kept);
            if (parses(encoded)) {
                break;
            }
        }
        return encoded;
    }

    /** Spares the usual names the parser. */
    private static boolean isPlainPath(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (!stays(text.charAt(i), "-._~/")) {
                return false;
            }
        }
        return !text.startsWith("//");
    }

    private static boolean stays(int c, String kept) {
        return (c >= 'a' && c <= 'z')
                || (c >= 'A' && c <= 'Z')
                || (c >= '0' && c <= '9')
                || kept.indexOf(c) >= 0;
    }

    private static String encoded(String text, String kept) {
        StringBuilder out = new StringBuilder(text.length());
        for (byte one : text.getBytes(StandardCharsets.UTF_8)) {
            if (stays(one & 0xff, kept)) {
                out.append((char) one);
            } else {
                out.append('%').append(HEX.toHexDigits(one));
            }
        }
        return out.toString();
    }

    private static boolean parses(String text) {
        try {
            new URI(text);
            return true;
        } catch (URISyntaxException e) {
            return false;
        }
    }
}
