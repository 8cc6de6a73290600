package io.hadron.objectstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectoryStoreTest extends StoreContract {
    @TempDir Path folder;

    @Override
    ObjectStore open() {
        return new DirectoryStore(folder.resolve("backups"));
    }

    @Test
    void aNewDirectoryIsPrivateAndKeepsNoLeftovers() throws IOException {
        store.put("chain/a", new byte[1]);
        Files.createFile(folder.resolve("backups/" + AtomicFileWrite.PREFIX + "killed"));
        store.lock();
        store.delete("chain/a");

        assertThat(folder.resolve("backups").toFile().list()).containsExactly(StoredNameRules.LOCK);
        assertThat(
                        PosixFilePermissions.toString(
                                Files.getPosixFilePermissions(folder.resolve("backups"))))
                .isEqualTo("rwx------");
    }

    @Test
    void aWriterStopsWhenItsDirectoryIsGone() throws IOException {
        store.lock();
        Files.move(folder.resolve("backups"), folder.resolve("away"));

        assertThatThrownBy(() -> store.create("a")).hasMessageContaining("removed or unmounted");
    }

    @Test
    void aFileIsNoDirectory() throws IOException {
        Files.createFile(folder.resolve("backups"));

        assertThatThrownBy(store::list).hasMessageEndingWith("backups is not a directory");
        assertThatThrownBy(store::lock).hasMessageEndingWith("backups is not a directory");
    }

    @Test
    void filesInAnOpenDirectoryAreClosedToOtherUsers() throws IOException {
        Path root = Files.createDirectory(folder.resolve("backups"));
        store.put("chain/a", new byte[1]);
        assertThat(
                        PosixFilePermissions.toString(
                                Files.getPosixFilePermissions(root.resolve("chain/a"))))
                .endsWith("---");
    }

    @Test
    void aWriterStopsWhenAnotherHasReplacedItsLock() throws IOException {
        store.lock();
        Path lock = folder.resolve("backups/" + StoredNameRules.LOCK);
        Files.delete(lock);
        Files.createFile(lock);
        assertThatThrownBy(() -> store.create("a")).hasMessageContaining("is gone");
        assertThatThrownBy(() -> store.delete("a")).hasMessageContaining("is gone");
    }
}
