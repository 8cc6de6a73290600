package io.hadron.worker.context;

import io.hadron.core.model.FileText;
import io.hadron.plugin.Fatal;
import io.hadron.plugin.Unusable;
import io.hadron.worker.report.Scrubber;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The files in the folder {@code --secrets}. Each use reads its file, so a secret can be replaced.
 */
public final class Secrets {
    private static final int MAX_BYTES = 1 << 20;

    private final @Nullable Path folder;
    private final Scrubber scrubber;

    public Secrets(@Nullable Path folder, Scrubber scrubber) {
        this.folder = folder;
        this.scrubber = scrubber;
    }

    /** Returns the text without a byte-order mark, carriage returns, and blanks at its ends. */
    public String read(String file) {
        String text;
        try (InputStream in = Files.newInputStream(find(file))) {
            byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw refused(file, "is larger than 1 MiB. Keep only the secret in the file.");
            }
            text = FileText.decode(bytes).replace("\r\n", "\n").strip();
        } catch (NoSuchFileException | InvalidPathException e) {
            throw refused(file, "is missing. Create a file of that name in " + folder + ".");
        } catch (AccessDeniedException e) {
            throw refused(file, "cannot be read. Let the worker's user read the file.");
        } catch (IllegalArgumentException e) {
            throw refused(file, "is not text. Save it as UTF-8.");
        } catch (IOException e) {
            throw new UncheckedIOException("The secret " + file + " cannot be read.", e);
        }
        if (text.isEmpty()) {
            // No Fatal: a shell empties a file for a moment when it writes a new secret.
            throw new IllegalStateException(
                    "The secret " + file + " is empty. Write it into the file.");
        }
        if (text.indexOf(0) >= 0) {
            throw refused(file, "is not text. Save it as UTF-8.");
        }
        scrubber.remember(text);
        return text;
    }

    /** Links within the folder are allowed, since Kubernetes mounts secrets that way. */
    private Path find(String file) throws IOException {
        if (folder == null) {
            throw refused(file, "is missing. Start the worker with --secrets DIR.");
        }
        Path root = folder.toRealPath();
        Path named = root.resolve(file).normalize();
        Path real = named.startsWith(root) ? named.toRealPath() : named;
        if (!real.startsWith(root)) {
            throw refused(file, "lies outside of --secrets. Copy the file into that folder.");
        }
        if (!Files.isRegularFile(real)) {
            throw refused(
                    file, "is no regular file. Replace it with a file that holds the secret.");
        }
        return real;
    }

    private static Fatal refused(String file, String problem) {
        return new Unusable("The secret " + file + " " + problem);
    }
}
