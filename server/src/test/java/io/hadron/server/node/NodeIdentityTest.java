package io.hadron.server.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.core.model.FeatureLevel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeIdentityTest {
    @TempDir Path data;

    private NodeIdentity open() throws Exception {
        return NodeIdentity.open(data, "one", true, store -> NodeIdentity.Founded.alone());
    }

    private String file() throws Exception {
        return Files.readString(data.resolve("node.properties"));
    }

    /** Builds without feature levels open a directory with format 1, and no other. */
    @Test
    void theFormatIsTheLevelOfTheClusterAndOnlyGrows() throws Exception {
        NodeIdentity made = open();
        made.established();
        assertThat(file()).startsWith("format=1\n");
        String rest = file().substring("format=1\n".length());

        NodeIdentity.mark(data, 1);
        assertThat(file()).startsWith("format=1\n");
        NodeIdentity.mark(data, 2);
        NodeIdentity.mark(data, 1);
        assertThat(file()).isEqualTo("format=2\n" + rest);
        assertThat(open().cluster()).isEqualTo(made.cluster());
    }

    /** A backup that never deletes files keeps the mark of the first start. */
    @Test
    void anOldMarkOfAFirstStartDeletesNoData() throws Exception {
        open().established();
        new SessionWitness(data).next(0);
        Files.writeString(data.resolve(FirstStart.MARK), UUID.randomUUID().toString());
        String before = file();
        assertThatThrownBy(this::open).hasMessageContaining("holds other data");
        Files.delete(data.resolve(FirstStart.MARK));
        assertThat(open().fresh()).isFalse();
        assertThat(file()).isEqualTo(before);
    }

    @Test
    void aForeignFileWithTheNameOfTheMarkDeletesNothing() throws Exception {
        Path foreign = Files.createDirectory(data.resolve("store")).resolve("prices");
        Files.writeString(foreign, "mine");
        Files.createFile(data.resolve(FirstStart.MARK));
        assertThatThrownBy(this::open).hasMessageContaining("holds other data");
        assertThat(foreign).hasContent("mine");
    }

    @Test
    void anUnfinishedFirstStartBeginsAgainAndKeepsOtherFiles() throws Exception {
        Path made = Files.createDirectory(data.resolve("store"));
        Path foreign = Files.writeString(data.resolve("notes"), "mine");
        Files.writeString(data.resolve(FirstStart.MARK), UUID.randomUUID().toString());
        open().established();
        assertThat(made).doesNotExist();
        assertThat(foreign).hasContent("mine");
    }

    @Test
    void aDirectoryOfANewerLevelIsRefused() throws Exception {
        open().established();
        NodeIdentity.mark(data, FeatureLevel.NEWEST + 1);
        assertThatThrownBy(this::open)
                .isInstanceOf(NodeStartException.class)
                .hasMessageContaining(
                        "has format "
                                + (FeatureLevel.NEWEST + 1)
                                + ", the feature level of the cluster; this build knows levels up to "
                                + FeatureLevel.NEWEST);
        Files.writeString(data.resolve("node.properties"), "format=x\n");
        assertThatThrownBy(this::open).isInstanceOf(NodeStartException.class);
    }
}
