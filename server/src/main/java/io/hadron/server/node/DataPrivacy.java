package io.hadron.server.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes a directory to other users. The group loses its rights only at the first start: later,
 * backups may rely on them.
 */
final class DataPrivacy {
    private static final Logger LOG = LoggerFactory.getLogger(DataPrivacy.class);
    private static final String MODE = "unix:mode";
    private static final int OTHERS = 0b111;
    private static final int GROUP = OTHERS << 3;

    private DataPrivacy() {}

    static void close(Path directory, boolean firstStart) {
        int taken = firstStart ? GROUP | OTHERS : OTHERS;
        try {
            int mode = (Integer) Files.getAttribute(directory, MODE);
            if ((mode & taken) != 0) {
                Files.setAttribute(directory, MODE, mode & ~taken);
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
