package io.hadron.system.survive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.hadron.client.Consumer;
import io.hadron.client.Delivery;
import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.Message;
import io.hadron.client.Reader;
import io.hadron.client.StartAt;
import io.hadron.fixtures.disk.JournalFrame;
import io.hadron.fixtures.node.RealNode;
import io.hadron.launch.FileTrees;
import io.hadron.proto.ErrorCode;
import io.hadron.server.fixture.InProcessNode;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;

/**
 * Data directories that are damaged, incomplete or somebody else's: refused with advice, left as
 * they are.
 */
@TestInstance(Lifecycle.PER_CLASS)
@Tag("slow")
class DamagedStoreTest {
    private static final int RECORDS = 120;
    private static final int CANNOT_START = 1;

    private Path dir;
    private Path killed;
    private Path stopped;
    private int copies;

    /**
     * One node whose last writes are in the journal only, and one whose writes are all in tables.
     */
    @BeforeAll
    void makeData(@TempDir Path shared) throws Exception {
        dir = shared;
        killed = dir.resolve("killed");
        stopped = dir.resolve("stopped");
        try (RealNode node = new RealNode(killed).start()) {
            fill(node);
            node.kill();
            copy(killed, stopped);
        }
        new InProcessNode(stopped).close();
    }

    private static void fill(RealNode node) {
        try (HadronClient client = HadronClient.connect(node.url())) {
            Streams.apply(
                    client,
                    """
                    kind: Stream
                    metadata: {name: kept}
                    ---
                    kind: Group
                    metadata: {name: readers}
                    spec: {stream: kept}
                    """);
            Random random = new Random(3);
            for (int i = 0; i < RECORDS; i++) {
                byte[] noise = new byte[8_000];
                random.nextBytes(noise);
                Streams.publish(client, "kept", 1, n -> Event.record(null, noise));
            }
        }
    }

    private interface Spoil {
        void spoil(Path data) throws Exception;
    }

    /** Starts on a spoiled copy; what it says. */
    private String refused(Path original, Spoil spoil) throws Exception {
        Path data = dir.resolve("copy-" + copies++);
        copy(original, data);
        spoil.spoil(data);
        Map<String, Integer> before = content(data);
        String log = refusal(data);
        assertThat(content(data)).as("nothing was changed").isEqualTo(before);
        return log;
    }

    private static String refusal(Path data) throws Exception {
        try (RealNode node = new RealNode(data)) {
            int code = node.startExpectingExit();
            assertThat(code).as(node.log()).isEqualTo(CANNOT_START);
            assertThat(node.log()).doesNotContain("NullPointerException");
            return node.log();
        }
    }

    private static void assertWhole(Path data) {
        try (InProcessNode node = new InProcessNode(data);
                HadronClient client = HadronClient.connect(node.url())) {
            assertThat(Streams.everything(client, "kept")).hasSize(RECORDS);
            assertThat(client.admin().group("readers").stream()).isEqualTo("kept");
        }
    }

    @Test
    void aFlippedBitInTheJournal() throws Exception {
        Spoil flip =
                data -> {
                    List<JournalFrame> frames = JournalFrame.newest(data.resolve("store"));
                    JournalFrame middle = frames.get(frames.size() / 2);
                    flip(middle.file(), middle.changesAt() + middle.changeBytes() / 2);
                };
        assertThat(refused(killed, flip))
                .containsPattern("error: .*journal")
                .contains("Keep the directory for inspection");
    }

    @Test
    void theStoreIsGone() throws Exception {
        assertThat(refused(stopped, data -> FileTrees.delete(data.resolve("store"))))
                .contains("error: no store in")
                .contains("Check that the volume is mounted");
    }

    @Test
    void theIdentityIsGone() throws Exception {
        assertThat(refused(stopped, data -> Files.delete(data.resolve("node.properties"))))
                .contains("is not empty and holds no Hadron data")
                .contains("Name another directory");
    }

    @Test
    void theMetadataIsGoneAndMadeAgainFromTheControllersLog() throws Exception {
        Path data = dir.resolve("no-metadata");
        copy(stopped, data);
        FileTrees.delete(data.resolve("metadata"));
        assertWhole(data);
    }

    @Test
    void theStoreKnowsMoreThanTheControllerAndTheMetadata() throws Exception {
        Path data = dir.resolve("short-controller");
        copy(killed, data);
        FileTrees.delete(data.resolve("metadata"));
        try (Stream<Path> files = Files.walk(data.resolve("controller"))) {
            Path log =
                    files.filter(file -> file.endsWith("log_inprogress_0")).findAny().orElseThrow();
            byte[] bytes = Files.readAllBytes(log);
            int stream = new String(bytes, StandardCharsets.ISO_8859_1).indexOf("kept");
            Files.write(log, Arrays.copyOf(bytes, stream));
        }
        assertThat(refusal(data)).containsPattern("logs? that the metadata never had");
        for (String folder : List.of("controller", "metadata")) {
            FileTrees.delete(data.resolve(folder));
            copy(killed.resolve(folder), data.resolve(folder));
        }
        assertWhole(data);
    }

    @Test
    void theControllersLogIsGone() throws Exception {
        Path data = dir.resolve("no-controller");
        copy(stopped, data);
        FileTrees.delete(data.resolve("controller"));
        assertThat(refusal(data)).contains("error: ").contains("must be whole");
        copy(stopped.resolve("controller"), data.resolve("controller"));
        assertWhole(data);
    }

    @Test
    void theMetadataIsDamaged() throws Exception {
        Path data = dir.resolve("bad-metadata");
        copy(stopped, data);
        Path current = data.resolve("metadata/CURRENT");
        String right = Files.readString(current);
        Files.writeString(current, "MANIFEST-999999\n");
        assertThat(refusal(data)).contains("error: metadata store: ").contains("must be whole");
        Files.writeString(current, right);
        assertWhole(data);
    }

    @Test
    void theStoreOfAnotherNode() throws Exception {
        Path other = dir.resolve("other");
        new InProcessNode(other).close();
        assertThat(
                        refused(
                                stopped,
                                data -> {
                                    FileTrees.delete(data.resolve("store"));
                                    copy(other.resolve("store"), data.resolve("store"));
                                }))
                .contains("belongs to node")
                .contains("Point the data directory at this node's own store");
    }

    @Test
    void inUseByARunningNode() throws Exception {
        Path data = dir.resolve("running");
        copy(stopped, data);
        try (InProcessNode running = new InProcessNode(data);
                RealNode second = new RealNode(data)) {
            assertThat(second.startExpectingExit()).isEqualTo(CANNOT_START);
            assertThat(second.log())
                    .contains("is in use by process " + ProcessHandle.current().pid())
                    .contains("Stop that process first");
            try (HadronClient client = HadronClient.connect(running.url())) {
                assertThat(Streams.everything(client, "kept")).hasSize(RECORDS);
            }
        }
    }

    @Test
    void aFlippedBitInStoredBatchesIsTold() throws Exception {
        Path data = dir.resolve("flipped");
        copy(stopped, data);
        Path batches = largest(data.resolve("store"), "blob");
        flip(batches, Files.size(batches) / 2);
        try (InProcessNode node = new InProcessNode(data);
                HadronClient client = HadronClient.connect(node.url())) {
            assertThat(readUntilDamage(client)).isLessThan(RECORDS);
            assertThat(consumeUntilDamage(client)).isLessThan(RECORDS);
            // Who comes later is told as well, and does not wait for ever.
            consumeUntilDamage(client);
            List<Message> after = readFrom(client, RECORDS - 5);
            assertThat(after).as("what is not damaged can be read").hasSize(5);
            client.admin().seek("readers", StartAt.offset(RECORDS - 5));
            try (Consumer consumer = client.subscription("kept").group("readers").open()) {
                Delivery delivery = consumer.poll(Duration.ofSeconds(20));
                assertThat(delivery).isNotNull();
                assertThat(delivery.offset()).isEqualTo(RECORDS - 5);
            }
            assertThat(Streams.publish(client, "kept", 1, n -> Event.record("k", "more")))
                    .first()
                    .satisfies(receipt ->
                            assertThat(receipt.offset()).isGreaterThanOrEqualTo(RECORDS));
        }
    }

    private static int readUntilDamage(HadronClient client) {
        try (Reader reader = client.reader("kept").from(StartAt.first()).open()) {
            int[] count = new int[1];
            HadronException told =
                    catchThrowableOfType(
                            HadronException.class,
                            () -> {
                                while (reader.poll(Duration.ofSeconds(20)) != null) {
                                    count[0]++;
                                }
                            });
            assertDamage(told);
            return count[0];
        }
    }

    private static int consumeUntilDamage(HadronClient client) {
        int[] count = new int[1];
        HadronException told =
                catchThrowableOfType(
                        HadronException.class,
                        () -> {
                            try (Consumer consumer =
                                    client.subscription("kept").group("readers").open()) {
                                for (Delivery d = consumer.poll(Duration.ofSeconds(20));
                                        d != null;
                                        d = consumer.poll(Duration.ofSeconds(20))) {
                                    d.ack();
                                    count[0]++;
                                }
                            }
                        });
        assertDamage(told);
        return count[0];
    }

    private static void assertDamage(HadronException told) {
        assertThat(told).as("the damage is told").isNotNull();
        assertThat(told.code()).isEqualTo(ErrorCode.STORAGE_DAMAGED);
        assertThat(told).hasMessageContaining("kept");
        assertThat(told.advice()).isNotBlank();
    }

    private static List<Message> readFrom(HadronClient client, long offset) {
        List<Message> found = new java.util.ArrayList<>();
        try (Reader reader = client.reader("kept").from(StartAt.offset(offset)).open()) {
            while (reader.position(0) < RECORDS) {
                Message message = reader.poll(Duration.ofSeconds(20));
                assertThat(message).isNotNull();
                found.add(message);
            }
        }
        return found;
    }

    // ------------------------------------------------------------------ files

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Path target = to.resolve(from.relativize(file).toString());
                if (Files.isDirectory(file)) {
                    Files.createDirectories(target);
                } else {
                    Files.copy(file, target);
                }
            }
        }
    }

    private static Path largest(Path in, String suffix) throws IOException {
        try (Stream<Path> files = Files.walk(in)) {
            return files.filter(file -> file.toString().matches(".*\\." + suffix))
                    .max(Comparator.comparingLong(file -> file.toFile().length()))
                    .orElseThrow();
        }
    }

    private static void flip(Path file, long position) throws IOException {
        try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {

            open.seek(position);
            int value = open.read();
            open.seek(position);
            open.write(value ^ 0x10);
        }
    }

    /**
     * Every file that holds data, with a hash of its bytes: not the engine's own logs and locks.
     */
    private static Map<String, Integer> content(Path data) throws IOException {
        Map<String, Integer> found = new TreeMap<>();
        try (Stream<Path> files = Files.walk(data)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String name = file.getFileName().toString();
                if (name.matches(
                        ".*\\.(log|sst|blob|payload)|identity|witness|node\\.properties|log_.*|snapshot.*")) {
                    found.put(
                            data.relativize(file).toString(),
                            Arrays.hashCode(Files.readAllBytes(file)));
                }
            }
        }
        return found;
    }
}
