package io.hadron.server.network;

import java.nio.charset.StandardCharsets;
import java.util.Set;

/** Recognizes other protocols by the first four bytes of a connection. */
public enum FirstBytes {
    /** Possibly a frame of the broker protocol. */
    FRAME,
    HTTP;

    static final int COUNT = 4;

    private static final Set<String> HTTP_STARTS =
            Set.of("GET ", "POST", "PUT ", "HEAD", "DELE", "OPTI", "PATC", "CONN", "TRAC", "PRI ");

    public static FirstBytes of(byte[] bytes) {
        return HTTP_STARTS.contains(new String(bytes, 0, COUNT, StandardCharsets.US_ASCII))
                ? HTTP
                : FRAME;
    }
}
