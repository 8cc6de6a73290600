package io.hadron.objectstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.objectstore.ObjectStore.Entry;
import io.hadron.objectstore.ObjectStore.Missing;
import io.hadron.objectstore.ObjectStore.Taken;
import io.hadron.objectstore.ObjectStore.Upload;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The behaviour that all stores share. */
abstract class StoreContract {
    ObjectStore store;

    /** Opens the test's place once more. */
    abstract ObjectStore open();

    @BeforeEach
    void openStore() {
        store = open();
    }

    @AfterEach
    void closeStore() {
        store.close();
    }

    byte[] read(String name, long position, long length) throws IOException {
        try (InputStream in = store.read(name, position, length)) {
            return in.readAllBytes();
        }
    }

    @Test
    void aFileAppearsWithItsCommitAndIsNeverReplaced() throws IOException {
        try (Upload dropped = store.create("chain/a")) {
            dropped.write(ByteBuffer.allocate(9));
            assertThat(store.list()).isEmpty();
        }
        store.put("chain/a", new byte[] {1, 2});

        assertThatThrownBy(() -> store.put("chain/a", new byte[] {3})).isInstanceOf(Taken.class);
        assertThat(store.list()).containsExactly(new Entry("chain/a", 2));
        assertThat(read("chain/a", 0, Long.MAX_VALUE)).containsExactly(1, 2);
    }

    @Test
    void rangesEndWithTheFile() throws IOException {
        byte[] bytes = new byte[S3Transport.MAX_ANSWER + 100];
        new Random(1).nextBytes(bytes);
        store.put("pack", bytes);
        store.put("empty", new byte[0]);

        assertThat(
                        Arrays.mismatch(
                                read("pack", 7, bytes.length),
                                Arrays.copyOfRange(bytes, 7, bytes.length)))
                .isEqualTo(-1);
        assertThat(read("pack", 5, 2)).containsExactly(bytes[5], bytes[6]);
        assertThat(read("pack", bytes.length, 2)).isEmpty();
        assertThat(read("empty", 0, 2)).isEmpty();
    }

    @Test
    void aDeletedFileIsMissing() throws IOException {
        store.put("chain/a", new byte[1]);
        store.delete("chain/a");
        store.delete("chain/a");

        assertThatThrownBy(() -> read("chain/a", 0, 1))
                .isInstanceOf(Missing.class)
                .hasMessage(store.location() + "/chain/a is missing");
    }

    @Test
    void noNameLeavesTheStore() {
        for (String name : List.of("../a", "/a", "a/../../b", "a\\b", "", "a\0")) {
            assertThatThrownBy(() -> read(name, 0, 1)).hasMessageContaining("is not the name");
            assertThatThrownBy(() -> store.delete(name)).hasMessageContaining("is not the name");
            assertThatThrownBy(() -> store.create(name)).hasMessageContaining("is not the name");
        }
    }

    @Test
    void oneWriterHasTheLockUntilItCloses() throws IOException {
        try (ObjectStore first = open()) {
            first.lock();
            first.lock();
            assertThatThrownBy(store::lock).isInstanceOf(Taken.class);
        }
        store.lock();

        assertThat(store.list()).isEmpty();
    }
}
