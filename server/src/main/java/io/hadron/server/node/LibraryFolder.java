package io.hadron.server.node;

import io.hadron.storage.rocksdb.RocksStore;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has native libraries unpacked in the data directory if the directory for temporary files is
 * missing, read-only, full or mounted noexec. Must run before the first library is loaded.
 */
final class LibraryFolder {
    static final String NAME = "native-libraries";

    private static final Logger LOG = LoggerFactory.getLogger(LibraryFolder.class);

    private static final long LIBRARY_BYTES = 32 << 20;

    /** LZ4 has no such setting, and falls back to its Java code. */
    private static final List<String> SETTINGS =
            List.of(
                    RocksStore.LIBRARY_FOLDER,
                    "ZstdTempFolder",
                    "org.xerial.snappy.tempdir",
                    "io.netty.native.workdir",
                    "io.hadron.shaded.io.netty.native.workdir",
                    "org.apache.ratis.thirdparty.io.netty.native.workdir");

    private LibraryFolder() {}

    static void choose(Path data, boolean mayCreate) {
        Path usual = Path.of(System.getProperty("java.io.tmpdir"));
        Path folder = data.resolve(NAME).toAbsolutePath();
        try {
            if (isUsable(usual) || !(mayCreate || Files.isDirectory(data))) {
                return;
            }
            Files.createDirectories(folder);
            if (!allowsPrograms(folder)) {
                return; // opening the store fails, with advice
            }
            // A killed process leaves its libraries behind.
            try (DirectoryStream<Path> left = Files.newDirectoryStream(folder, "*.so")) {
                for (Path library : left) {
                    Files.deleteIfExists(library);
                }
            }
        } catch (IOException | UnsupportedOperationException e) {
            LOG.debug("native libraries are unpacked in {}", usual, e);
            return;
        }
        SETTINGS.forEach(name -> System.getProperties().putIfAbsent(name, folder.toString()));
        LOG.info(
                "{} is missing, read-only, full or noexec: native libraries are unpacked in {}",
                usual,
                folder);
    }

    private static boolean isUsable(Path directory) {
        try {
            return allowsPrograms(directory)
                    && directory.toFile().getUsableSpace() >= LIBRARY_BYTES;
        } catch (IOException e) {
            return false;
        }
    }

    private static boolean allowsPrograms(Path directory) throws IOException {
        Path probe = Files.createTempFile(directory, "hadron-probe", null);
        try {
            Files.setPosixFilePermissions(probe, PosixFilePermissions.fromString("rwx------"));
            return Files.isExecutable(probe);
        } finally {
            Files.delete(probe);
        }
    }
}
