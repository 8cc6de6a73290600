package io.hadron.raft.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.core.cluster.MetadataCommand.AllocateProducerIds;
import io.hadron.core.model.QualifiedName;
import io.hadron.raft.ControllerConfig;
import io.hadron.raft.ControllerConfig.Mode;
import io.hadron.raft.ControllerStartException;
import io.hadron.raft.ControllerStartException.Reason;
import io.hadron.raft.controller.ControllerCluster;
import io.hadron.raft.controller.Wishes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What a power cut leaves of the log's last entry. */
@Timeout(120)
class TornEntryTest {
    private static final int PAGE = 4096;

    @TempDir Path dir;

    @Test
    void aNodeAloneStartsWithoutTheEntryThatWasNeverConfirmed() throws Exception {
        try (ControllerCluster cluster = stopped()) {
            append(log(cluster, 1), torn(PAGE, 2 * PAGE));
            cluster.start(1, Mode.RESTART);
            cluster.run(1, new AllocateProducerIds(1));
            assertThat(cluster.controller(1).current().stream(QualifiedName.parse("s")))
                    .isNotNull();
            cluster.restart(1);
            cluster.run(1, new AllocateProducerIds(1));
        }
    }

    /** The disk wrote the second page before the first one. */
    @Test
    void theBeginningOfTheEntryMayBeMissing() throws Exception {
        try (ControllerCluster cluster = stopped()) {
            append(log(cluster, 1), torn(0, PAGE));
            cluster.start(1, Mode.RESTART);
            cluster.run(1, new AllocateProducerIds(1));
        }
    }

    @Test
    @Tag("slow")
    void aVoterOfThreeIsFilledByTheOthers() throws Exception {
        try (ControllerCluster cluster = ControllerCluster.of(dir, ControllerCluster.QUICK, 3, 0)) {
            int torn = cluster.follower();
            cluster.stop(torn);
            append(log(cluster, torn), torn(PAGE, 2 * PAGE));
            cluster.run(cluster.leader(), Wishes.apply("r", Wishes.stream("s", 1)));
            cluster.start(torn, Mode.RESTART);
            cluster.run(torn, new AllocateProducerIds(1));
            cluster.assertEqualStates();
            cluster.assertNothingFatal();
        }
    }

    /** All of it was written: the disk has changed it since. */
    @Test
    void damageWithoutAMissingSectorIsRefused() throws Exception {
        try (ControllerCluster cluster = stopped()) {
            byte[] entry = entry();
            entry[PAGE + 100] ^= 1;
            append(log(cluster, 1), entry);
            assertRefused(cluster);
        }
    }

    @Test
    void wholeEntriesOfTheSameSyncAreSetAside() throws Exception {
        try (ControllerCluster cluster = stopped()) {
            Path log = log(cluster, 1);
            append(log, ByteBuffer.allocate(8 * PAGE).put(torn(0, PAGE)).put(entry(30)).array());
            byte[] before = Files.readAllBytes(log);
            cluster.start(1, Mode.RESTART);
            cluster.run(1, new AllocateProducerIds(1));
            try (Stream<Path> files = Files.list(log.getParent())) {
                assertThat(files.filter(file -> file.toString().contains("set-aside-")).toList())
                        .singleElement()
                        .satisfies(copy -> assertThat(copy).hasBinaryContent(before));
            }
        }
    }

    @Test
    void aMissingSectorBeforeEntriesOfALaterSyncIsRefused() throws Exception {
        try (ControllerCluster cluster = stopped()) {
            byte[] torn = torn(PAGE, 2 * PAGE);
            byte[] whole = entry();
            byte[] both = Arrays.copyOf(torn, torn.length + whole.length);
            System.arraycopy(whole, 0, both, torn.length, whole.length);
            append(log(cluster, 1), both);
            assertRefused(cluster);
        }
    }

    /** The metadata contain it, so it was confirmed. */
    @Test
    void anEntryThatWasAppliedIsNeverCutOff() throws Exception {
        try (ControllerCluster cluster = stopped()) {
            Path log = log(cluster, 1);
            byte[] all = Files.readAllBytes(log);
            int end = TornEntry.endOf(log);
            int sector = (end - 1) / 512 * 512;
            Arrays.fill(all, sector, end, (byte) 0);
            Files.write(log, all);
            assertRefused(cluster);
        }
    }

    private static void assertRefused(ControllerCluster cluster) {
        assertThatThrownBy(() -> cluster.start(1, Mode.RESTART))
                .isInstanceOfSatisfying(
                        ControllerStartException.class,
                        e -> assertThat(e.reason()).isEqualTo(Reason.DAMAGED));
    }

    /** One node with a stream, which is down. */
    private ControllerCluster stopped() throws Exception {
        ControllerCluster cluster = new ControllerCluster(dir, ControllerConfig.Timing.SINGLE_NODE);
        cluster.start(1, Mode.BOOTSTRAP);
        cluster.run(1, Wishes.nodeStarted(1));
        cluster.run(1, Wishes.apply("r", Wishes.stream("s", 1)));
        for (int i = 0; i < 20; i++) {
            cluster.run(1, new AllocateProducerIds(1));
        }
        cluster.stop(1);
        return cluster;
    }

    private static Path log(ControllerCluster cluster, int node) throws IOException {
        try (Stream<Path> files = Files.walk(cluster.dir(node))) {
            return files.filter(file -> file.getFileName().toString().startsWith("log_inprogress"))
                    .findFirst()
                    .orElseThrow();
        }
    }

    /** An entry of more than three pages as Ratis writes it. */
    private static byte[] entry() {
        return entry(1_000);
    }

    private static byte[] entry(long index) {
        byte[] command = new byte[3 * PAGE];
        new Random(1).nextBytes(command);
        byte[] content =
                LogEntryProto.newBuilder()
                        .setTerm(1)
                        .setIndex(index)
                        .setStateMachineLogEntry(
                                StateMachineLogEntryProto.newBuilder()
                                        .setLogData(ByteString.copyFrom(command)))
                        .build()
                        .toByteArray();
        ByteBuffer entry = ByteBuffer.allocate(content.length + 6);
        entry.put((byte) ((content.length & 0x7f) | 0x80)).put((byte) (content.length >>> 7));
        entry.put(content);
        CRC32C sum = new CRC32C();
        sum.update(entry.array(), 0, entry.position());
        entry.putInt((int) sum.getValue());
        return entry.array();
    }

    private static byte[] torn(int from, int to) {
        byte[] entry = entry();
        Arrays.fill(entry, from, to, (byte) 0);
        return entry;
    }

    /** Behind the last entry, into a file that is filled with zeros in advance. */
    private static void append(Path log, byte[] bytes) throws IOException {
        int end = TornEntry.endOf(log);
        byte[] file = Arrays.copyOf(Files.readAllBytes(log), 1 << 20);
        System.arraycopy(bytes, 0, file, end, bytes.length);
        Files.write(log, file);
    }
}
