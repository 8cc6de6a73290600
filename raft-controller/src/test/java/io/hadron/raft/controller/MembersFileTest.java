package io.hadron.raft.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A full disk leaves the file of the members empty or cut short. The node must start again. */
@Timeout(120)
class MembersFileTest {
    @TempDir Path dir;

    @BeforeEach
    void createAStream() throws Exception {
        try (RunningController node = RunningController.create(dir)) {
            node.run(Wishes.nodeStarted(1));
            node.run(Wishes.apply("first", Wishes.stream("first", 1)));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 10})
    void aNodeStartsAfterAFailedWriteOfItsMembers(int written) throws Exception {
        cutMembers(written);

        assertNodeWorks();
    }

    @Test
    void aNodeStartsWithAFileThatAnEarlierReleaseHasEmptied() throws Exception {
        cutMembers(0);
        Files.delete(file("raft-meta.conf.copy"));

        assertNodeWorks();
    }

    @Test
    void aDamagedCopyIsNotUsed() throws Exception {
        cutMembers(0);
        Files.write(file("raft-meta.conf.copy"), new byte[10]);

        assertThatThrownBy(() -> RunningController.reopen(dir).close())
                .hasMessageContaining("raft-meta.conf is damaged");
    }

    private Path file(String name) {
        return dir.resolve("controller/raft/" + Wishes.CLUSTER + "/current/" + name);
    }

    private void cutMembers(int length) throws IOException {
        Path members = file("raft-meta.conf");
        Files.write(members, Arrays.copyOf(Files.readAllBytes(members), length));
    }

    private void assertNodeWorks() throws Exception {
        try (RunningController node = RunningController.reopen(dir)) {
            node.run(Wishes.apply("second", Wishes.stream("second", 1)));
            assertThat(node.controller.current().streams()).hasSize(2);
        }
    }
}
