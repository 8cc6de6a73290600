package io.hadron.client.internal.text;

import io.hadron.proto.AccessTokens;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Reads an access token from a file. No message quotes the file's contents. Thread-safe. */
public final class TokenFile implements Supplier<String> {
    /** Leaves room for the largest token in UTF-16. */
    private static final int MAX_BYTES = 64 << 10;

    private final Path file;

    /** A pipe can be read only once. */
    private volatile @Nullable String piped;

    public TokenFile(Path file) {
        this.file = file;
    }

    /**
     * Reads the file again.
     *
     * @throws UncheckedIOException if it is unreadable, or holds anything but one token
     */
    @Override
    public String get() {
        String known = piped;
        if (known != null) {
            return known;
        }
        try {
            boolean pipe = Files.readAttributes(file, BasicFileAttributes.class).isOther();
            String token = token(read());
            piped = pipe ? token : null;
            return token;
        } catch (NoSuchFileException e) {
            throw unusable("it does not exist");
        } catch (AccessDeniedException e) {
            throw unusable("this user may not read it");
        } catch (IOException e) {
            throw unusable(String.valueOf(e.getMessage()));
        }
    }

    private String read() throws IOException {
        byte[] bytes;
        try (InputStream in = Files.newInputStream(file)) {
            bytes = in.readNBytes(MAX_BYTES + 1);
        }
        if (bytes.length > MAX_BYTES) {
            throw new IOException("it is larger than 64 KiB");
        }
        boolean utf16 = bytes.length > 1 && (bytes[0] & 0xff) >= 0xfe;
        return new String(bytes, utf16 ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8);
    }

    private static String token(String text) throws IOException {
        String token = text.replace("\ufeff", "").strip();
        if (token.isEmpty()) {
            throw new IOException("it is empty");
        }
        if (token.indexOf(0) >= 0) {
            throw new IOException("it has zero bytes, like UTF-16 without a byte-order mark");
        }
        if (token.startsWith("{")) {
            throw new IOException("it holds JSON, and not the token alone");
        }
        if (token.chars().anyMatch(c -> c <= ' ' || c > '~' || c == '"' || c == '\'')) {
            throw new IOException(
                    "it has several lines, spaces, quotes or characters outside of ASCII");
        }
        return token;
    }

    /**
     * People give the token in place of its file, so neither the message nor a cause repeats one.
     */
    private UncheckedIOException unusable(String why) {
        String text = AccessTokens.hide("cannot use the token file " + file + ": " + why);
        return new UncheckedIOException(text, new IOException(text));
    }
}
