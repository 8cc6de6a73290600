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
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The files in the folder {@code --secrets}. Each use reads its file, so a secret can be replaced.
 */
public final class Secrets {
    private static final Logger LOG = LoggerFactory.getLogger(Secrets.class);
    private static final String OWN =
            "belongs to the worker itself. Give the Account a secret of its own.";
    private static final int MAX_BYTES = 1 << 20;

    private final @Nullable Path folder;
    private final Scrubber scrubber;
    private final List<Path> ownFiles;
    private final List<String> ownSecrets;

    /**
     * No Account gets the worker's own files and secrets, which are often mounted in the same
     * folder.
     */
    public Secrets(
            @Nullable Path folder,
            Scrubber scrubber,
            List<Path> ownFiles,
            List<String> ownSecrets) {
        this.ownFiles = List.copyOf(ownFiles);
        this.ownSecrets = List.copyOf(ownSecrets);
        ownSecrets.forEach(scrubber::remember);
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
            throw refused(
                    file, "is missing. Create a file of that name in the worker's --secrets.");
        } catch (AccessDeniedException e) {
            throw refused(file, "cannot be read. Let the worker's user read the file.");
        } catch (IllegalArgumentException e) {
            throw refused(file, "is not text. Save it as UTF-8.");
        } catch (IOException e) {
            // The cause has the path, which is for the worker's operator alone.
            LOG.warn("The secret {} cannot be read: {}", file, e.toString());
            throw new UncheckedIOException(
                    new IOException(
                            "The secret "
                                    + file
                                    + " cannot be read. The worker's log has the cause."));
        }
        if (text.isEmpty()) {
            // No Fatal: a shell empties a file for a moment when it writes a new secret.
            throw new IllegalStateException(
                    "The secret " + file + " is empty. Write it into the file.");
        }
        if (text.indexOf(0) >= 0) {
            throw refused(file, "is not text. Save it as UTF-8.");
        }
        if (ownSecrets.contains(text)) {
            throw refused(file, OWN);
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
        for (Path own : ownFiles) {
            if (Files.exists(own) && Files.isSameFile(own, real)) {
                throw refused(file, OWN);
            }
        }
        return real;
    }

    private static Fatal refused(String file, String problem) {
        return new Unusable("The secret " + file + " " + problem);
    }
}
