package io.hadron.operations.backup.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.HadronClient;
import io.hadron.client.internal.ClientTools;
import io.hadron.operations.backup.format.Manifest;
import io.hadron.server.fixture.InProcessNode;
import io.hadron.storage.OpenRequest;
import io.hadron.storage.StorageConfig;
import io.hadron.storage.StorageMemory;
import io.hadron.storage.Store;
import io.hadron.storage.StoreObserver;
import io.hadron.storage.StoreOp;
import io.hadron.storage.StoreOpening;
import io.hadron.storage.StoreWrite;
import io.hadron.storage.rocksdb.RocksStore;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Properties;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class DamagedProgressBackupTest {
    @Test
    void aDamagedConsumerLogIsNamedAndOtherStreamsAreSaved(@TempDir Path data) throws Exception {
        try (InProcessNode node = new InProcessNode(data)) {
            BackupRig rig = new BackupRig(node.client(), "orders", "");
            rig.plan = new BackupPlan(List.of(), Duration.ofDays(7), null);
            rig.publish("order");
            node.apply("Stream", "hurt", "partitions: 1");
            node.apply("Group", "readers", "stream: hurt");
            var survey =
                    ClientTools.of(rig.admin()).backups().survey(List.of("default/hurt"), false);
            node.stop();
            cutSnapshot(data, Collections.max(survey.controllers()));
            node.restart();

            try (HadronClient hasty =
                    node.builder().requestTimeout(Duration.ofSeconds(15)).connect()) {
                rig.client = hasty;
                Manifest point = rig.point();
                assertThat(point.coverage().shortfalls())
                        .singleElement()
                        .asString()
                        .contains("default/hurt");
                assertThat(rig.keys(point)).containsExactly("order");
            }
        }
    }

    private static void cutSnapshot(Path data, long consumerLog) throws Exception {
        Properties node = new Properties();
        try (Reader file = Files.newBufferedReader(data.resolve("node.properties"))) {
            node.load(file);
        }
        StoreOpening opening =
                RocksStore.open(
                        StorageConfig.at(data.resolve("store"))
                                .withMemory(new StorageMemory(8 << 20, 16 << 20, 4 << 20)),
                        OpenRequest.existing(
                                UUID.fromString(node.getProperty("cluster")),
                                Integer.parseInt(node.getProperty("node"))),
                        _ -> {},
                        StoreObserver.NONE);
        try (Store store = ((StoreOpening.Opened) opening).store()) {
            StoreOp head = new StoreOp.PutState(consumerLog, new byte[] {'c', 'a'}, new byte[1]);
            CountDownLatch written = new CountDownLatch(1);
            store.submit(new StoreWrite(List.of(head), written::countDown));
            written.await();
        }
    }
}
