package io.hadron.harness.access;

import io.hadron.proto.AccessTokens;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.zip.GZIPInputStream;

/** Finds any 16 consecutive bytes of known secrets: as text, UTF-16, hexadecimal or Base64. */
public final class SecretSearch {
    private static final int PIECE_BYTES = 2 * Long.BYTES;
    private static final int FILTER_BITS = 20;

    private record Piece(long high, long low) {}

    private final Map<Piece, String> names = new HashMap<>();

    /** Spares most positions of a heap dump the lookup. */
    private final BitSet filter = new BitSet(1 << FILTER_BITS);

    /** Adds a random secret, and returns it. Of a signed token only the signature counts. */
    public String add(String name, String secret) {
        String random =
                secret.substring(secret.lastIndexOf('.') + 1).replace(AccessTokens.PREFIX, "");
        if (random.length() < PIECE_BYTES) {
            throw new IllegalArgumentException(name + " is too short to be found");
        }
        byte[] text = random.getBytes(StandardCharsets.UTF_8);
        addWithBase64(name, text);
        // Shifted by one byte, these are also the pieces of the other byte order.
        addPieces(name, random.getBytes(StandardCharsets.UTF_16LE));
        addPieces(name, HexFormat.of().formatHex(text).getBytes(StandardCharsets.UTF_8));
        if (random.matches("(\\p{XDigit}{2})+")) {
            addWithBase64(name, HexFormat.of().parseHex(random));
        }
        return secret;
    }

    private void addWithBase64(String name, byte[] bytes) {
        addPieces(name, bytes);
        for (int shift = 0; shift < 3; shift++) {
            addPieces(
                    name,
                    Base64.getEncoder().encode(Arrays.copyOfRange(bytes, shift, bytes.length)));
        }
    }

    private void addPieces(String name, byte[] form) {
        ByteBuffer bytes = ByteBuffer.wrap(form);
        for (int at = 0; at + PIECE_BYTES <= form.length; at++) {
            var piece = new Piece(bytes.getLong(at), bytes.getLong(at + Long.BYTES));
            names.put(piece, name);
            filter.set(slot(piece.low));
        }
    }

    private static int slot(long bytes) {
        return (int) ((bytes * 0x9E3779B97F4A7C15L) >>> (Long.SIZE - FILTER_BITS));
    }

    /** Returns the names of the secrets in a text. */
    public Set<String> in(String text) throws IOException {
        Set<String> found = new TreeSet<>();
        scan(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)), found);
        return found;
    }

    /** Returns the names of the secrets in a file. A gzip file is unpacked. */
    public Set<String> in(Path file) throws IOException {
        Set<String> found = new TreeSet<>();
        try (InputStream stored = Files.newInputStream(file);
                InputStream bytes =
                        file.toString().endsWith(".gz") ? new GZIPInputStream(stored) : stored) {
            scan(bytes, found);
        } catch (EOFException e) {
            // a gzip file that is still being written has no end
        }
        return found;
    }

    private void scan(InputStream bytes, Set<String> found) throws IOException {
        byte[] chunk = new byte[1 << 16];
        long high = 0;
        long low = 0;
        for (int count = bytes.read(chunk); count >= 0; count = bytes.read(chunk)) {
            for (int i = 0; i < count; i++) {
                high = (high << Byte.SIZE) | (low >>> (Long.SIZE - Byte.SIZE));
                low = (low << Byte.SIZE) | Byte.toUnsignedLong(chunk[i]);
                String name = filter.get(slot(low)) ? names.get(new Piece(high, low)) : null;
                if (name != null) {
                    found.add(name);
                }
            }
        }
    }
}
