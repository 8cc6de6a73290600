package io.hadron.storage.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;

/** The id of the machine's present boot. A changed id means that the page cache was lost. */
public final class BootId {
    private static final Path KERNEL = Path.of("/proc/sys/kernel/random/boot_id");

    private BootId() {}

    /**
     * Reads the id. Returns a random id if the kernel does not provide one: then every crash safely
     * counts as a crash of the machine.
     */
    public static String read() {
        try {
            return new String(Files.readAllBytes(KERNEL), UTF_8).strip();
        } catch (IOException e) {
            return UUID.randomUUID().toString();
        }
    }
}
