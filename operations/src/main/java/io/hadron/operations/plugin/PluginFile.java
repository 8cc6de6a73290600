package io.hadron.operations.plugin;

import io.hadron.operations.FailureKind;
import io.hadron.operations.OperationFailure;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/**
 * A checked, private copy of a jar or program. A build may overwrite the original at any time.
 *
 * @param types the types of a jar in the form of {@link Use#type}
 */
public record PluginFile(Path path, String sha256, long size, boolean isJar, List<String> types)
        implements AutoCloseable {
    public static final long MAX_BYTES = 256L << 20;

    /** The folder for copies of plugins. Java itself ignores TMPDIR. */
    public static Path temporaryFolder() {
        String chosen = System.getenv("TMPDIR");
        return Path.of(
                        chosen == null || chosen.isEmpty()
                                ? System.getProperty("java.io.tmpdir")
                                : chosen)
                .toAbsolutePath();
    }

    /** Copies and checks a file, or throws {@link OperationFailure}. */
    public static PluginFile copyOf(Path file, Consumer<String> say) {
        if (!Files.exists(file) || Files.isDirectory(file)) {
            throw OperationFailure.failed(
                    file + (Files.exists(file) ? " is a folder" : " does not exist"),
                    "Name a jar or a program.");
        }
        try (InputStream in = Files.newInputStream(file)) {
            checkSize(Files.size(file));
            return copyOf(in, file.toString().toLowerCase(Locale.ROOT).endsWith(".jar"), say);
        } catch (IOException e) {
            throw new OperationFailure(
                    FailureKind.FAILED,
                    file + " cannot be read: " + e,
                    "Check the file's permissions.",
                    e);
        }
    }

    /** Copies and checks the bytes. A zip file always counts as a jar. */
    public static PluginFile copyOf(InputStream in, boolean mustBeJar, Consumer<String> say) {
        try {
            Path copy = Files.createTempFile(temporaryFolder(), "hadron-plugin-", "");
            try {
                return fill(copy, in, mustBeJar, say);
            } catch (IOException | RuntimeException e) {
                Files.deleteIfExists(copy);
                throw e;
            }
        } catch (IOException e) {
            throw new OperationFailure(
                    FailureKind.FAILED,
                    "the plugin cannot be copied to " + temporaryFolder() + ": " + e,
                    "Make room there, or set TMPDIR to another folder.",
                    e);
        }
    }

    private static PluginFile fill(
            Path copy, InputStream in, boolean mustBeJar, Consumer<String> say) throws IOException {
        MessageDigest digest = digest();
        byte[] part = in.readNBytes(4);
        boolean jar =
                mustBeJar
                        || List.of("PK\3\4", "PK\5\6")
                                .contains(new String(part, StandardCharsets.ISO_8859_1));
        long size = 0;
        try (OutputStream out = new DigestOutputStream(Files.newOutputStream(copy), digest)) {
            for (; part.length > 0; part = in.readNBytes(64 << 10)) {
                size += part.length;
                checkSize(size);
                out.write(part);
            }
        }
        if (size == 0) {
            throw OperationFailure.failed("the plugin is empty", "Give a jar or a program.");
        }
        return new PluginFile(
                copy,
                HexFormat.of().formatHex(digest.digest()),
                size,
                jar,
                jar ? JarCheck.types(copy, say) : List.of());
    }

    private static void checkSize(long size) {
        if (size > MAX_BYTES) {
            throw OperationFailure.failed(
                    "the plugin is larger than 256 MiB",
                    "Install its large parts on the workers' machines.");
        }
    }

    InputStream open() throws IOException {
        return Files.newInputStream(path);
    }

    static MessageDigest digest() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    /** Deletes the copy, unless it was moved away. */
    @Override
    public void close() {
        try {
            Files.deleteIfExists(path);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
