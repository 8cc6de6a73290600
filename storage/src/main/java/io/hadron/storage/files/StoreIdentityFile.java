package io.hadron.storage.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hadron.storage.DurableFile;
import io.hadron.storage.StoreIdentity;
import io.hadron.storage.SyncMode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.zip.CRC32C;

/**
 * The identity of the store, with the boot of the machine and the sync mode of the last opening. A
 * text file with a {@code name=value} on each line; the last line is a checksum of the lines before
 * it.
 */
public record StoreIdentityFile(int format, StoreIdentity identity, String bootId, SyncMode sync) {
    /** Since format 2, the database may point to payload files. New stores begin with it. */
    public static final int WITHOUT_JOURNAL = 2;

    /** This format has a journal, which older versions would ignore. */
    public static final int WITHOUT_SEALS = 3;

    /** The newest format. In mode {@code always}, its journal ends with a {@code JournalSeal}. */
    public static final int FORMAT = 4;

    private static final String CHECKSUM = "checksum=";

    /** The file is damaged. */
    public static final class Unreadable extends IOException {
        Unreadable(String message) {
            super(message);
        }
    }

    public void write(Path file) throws IOException {
        String lines =
                "format="
                        + format
                        + "\ncluster="
                        + identity.clusterId()
                        + "\nnode="
                        + identity.nodeId()
                        + "\nstore="
                        + identity.storeId()
                        + "\nincarnation="
                        + identity.incarnation()
                        + "\nboot="
                        + bootId
                        + "\nsync="
                        + sync.name().toLowerCase(Locale.ROOT)
                        + "\n";
        DurableFile.replace(file, (lines + CHECKSUM + checksum(lines) + "\n").getBytes(UTF_8));
    }

    boolean hasSeals() {
        return format > WITHOUT_SEALS && sync == SyncMode.ALWAYS;
    }

    public static void raiseFormat(Path file, int format) throws IOException {
        StoreIdentityFile known = read(file);
        new StoreIdentityFile(format, known.identity, known.bootId, known.sync).write(file);
    }

    public static StoreIdentityFile read(Path file) throws IOException {
        if (Files.size(file) > 4096) {
            throw new Unreadable("the identity file is too long");
        }
        String text = new String(Files.readAllBytes(file), UTF_8);
        Map<String, String> values = new LinkedHashMap<>();
        for (String line : text.split("\n", -1)) {
            int equals = line.indexOf('=');
            if (equals > 0) {
                values.put(line.substring(0, equals), line.substring(equals + 1));
            }
        }
        try {
            int format = Integer.parseInt(value(values, "format"));
            // A newer version may have other lines; only the format line is certain.
            if (format > FORMAT) {
                return new StoreIdentityFile(
                        format,
                        new StoreIdentity(new UUID(0, 0), 0, new UUID(0, 0), 1),
                        "",
                        SyncMode.ALWAYS);
            }
            int at = text.indexOf(CHECKSUM);
            if (at < 0 || !checksum(text.substring(0, at)).equals(value(values, "checksum"))) {
                throw new Unreadable("the identity file fails its checksum");
            }
            return new StoreIdentityFile(
                    format,
                    new StoreIdentity(
                            UUID.fromString(value(values, "cluster")),
                            Integer.parseInt(value(values, "node")),
                            UUID.fromString(value(values, "store")),
                            Long.parseLong(value(values, "incarnation"))),
                    value(values, "boot"),
                    SyncMode.valueOf(value(values, "sync").toUpperCase(Locale.ROOT)));
        } catch (IllegalArgumentException e) {
            throw new Unreadable("the identity file cannot be read: " + e.getMessage());
        }
    }

    private static String value(Map<String, String> values, String name) throws Unreadable {
        String value = values.get(name);
        if (value == null) {
            throw new Unreadable("the identity file has no " + name);
        }
        return value;
    }

    private static String checksum(String lines) {
        CRC32C crc = new CRC32C();
        crc.update(lines.getBytes(UTF_8));
        return Long.toHexString(crc.getValue());
    }
}
