package io.hadron.server.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Closes a directory to other users. Its group keeps its rights, as backups may rely on them. */
final class DataPrivacy {
    private static final Logger LOG = LoggerFactory.getLogger(DataPrivacy.class);
    private static final String MODE = "unix:mode";
    private static final int OTHERS = 0b111;

    private DataPrivacy() {}

    static void close(Path directory) {
        try {
            int mode = (Integer) Files.getAttribute(directory, MODE);
            if ((mode & OTHERS) != 0) {
                Files.setAttribute(directory, MODE, mode & ~OTHERS);
            }
        } catch (IOException | UnsupportedOperationException e) {
            LOG.warn(
                    "other users may be able to read {} ({}). As its owner, run: chmod o-rwx {}",
                    directory,
                    e.toString(),
                    directory);
        }
    }
}
