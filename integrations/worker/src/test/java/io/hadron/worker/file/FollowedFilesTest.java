package io.hadron.worker.file;

import static io.hadron.worker.file.Following.append;
import static io.hadron.worker.file.Following.drop;
import static io.hadron.worker.file.Following.gzip;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.launch.Jvm;
import io.hadron.plugin.FileStore;
import io.hadron.plugin.Start;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FollowedFilesTest {
    @TempDir Path top;
    private Path in;
    private Path log;
    private Following connector;
    private Reading reading;

    @BeforeEach
    void open() throws IOException {
        in = Files.createDirectories(top.resolve("in"));
        log = in.resolve("a.log");
        connector = new Following(top);
        reading = connector.reading;
    }

    @AfterEach
    void close() {
        connector.close();
    }

    private void expect(String... records) throws Exception {
        assertThat(connector.poll()).containsExactlyInAnyOrder(records);
        Following.tick(top);
    }

    private void later() {
        connector.clock = () -> Instant.now().plus(Duration.ofDays(2));
    }

    @Test
    void anOpenUploadKeepsItsLastLineAndItsFileHoweverLongItPauses() throws Exception {
        reading.config.put("after", "delete");
        later();
        try (OutputStream upload = Files.newOutputStream(log)) {
            upload.write("100\n25".getBytes(UTF_8));
            expect("a.log=100");
            assertThat(reading.report).isEqualTo("a.log: its end waits, still open for writing");
            upload.write("00\n".getBytes(UTF_8));
            expect("a.log=2500");
            assertThat(reading.report).contains("its deletion waits");
            upload.write('3');
        }
        expect("a.log=3");
        assertThat(in).isEmptyDirectory();
        assertThat(connector.ledger.size()).isZero();
    }

    @Test
    void aClosedFileIsFinishedAfterAQuietTimeAndALaterRestIsNotSilent() throws Exception {
        reading.config.put("finishAfter", "1h");
        append(log, "100\n25");
        expect("a.log=100");
        assertThat(reading.report).contains("1h", "config.finishAfter");
        later();
        expect("a.log=25");
        append(log, "\n3");
        expect("a.log=3");
        append(log, "00\n");
        expect("a.log=300");
        assertThat(reading.counters).containsEntry("tornLines", 1L);
    }

    @Test
    void aLongUploadOfAFixedSizeIsNotFinishedAtItsFirstPause() throws Exception {
        reading.config.putAll(Map.of("after", "delete", "settle", "2s"));
        Instant begun = Instant.now();
        for (Instant written : List.of(begun, begun.plus(Duration.ofHours(1)))) {
            Files.writeString(log, "100\n25   ");
            Files.setLastModifiedTime(log, FileTime.from(written));
            connector.clock = () -> written;
            expect();
        }
        connector.clock = () -> begun.plus(Duration.ofHours(1)).plusSeconds(3);
        expect("a.log=100");
        assertThat(log).exists();
    }

    @Test
    void aRenameFinishesAnUploadButANewModeDoesNot() throws Exception {
        reading.config.putAll(Map.of("after", "delete", "settle", "2s"));
        Path empty = Files.createFile(in.resolve("empty"));
        Path careful = Files.writeString(top.resolve("careful"), "1");
        append(log, "100\n25");
        Following.tick(top);
        for (Path upload : List.of(log, empty)) {
            Files.setPosixFilePermissions(upload, PosixFilePermissions.fromString("rw-rw----"));
        }
        Files.move(careful, Files.createDirectory(in.resolve("b")).resolve("c"));
        Instant written = Files.getLastModifiedTime(log).toInstant();
        Files.setLastModifiedTime(in, FileTime.from(written.minusSeconds(60)));
        Files.setLastModifiedTime(in.resolve("b"), FileTime.from(Instant.now()));
        connector.clock = () -> written.plusSeconds(3);
        expect("a.log=100", "b/c=1");
        assertThat(List.of(log, empty)).allMatch(Files::exists);
    }

    @Test
    void aWholeFileThatIsSkippedForItsSizeIsNotDeleted() throws Exception {
        reading.config.putAll(Map.of("after", "delete", "format", "whole"));
        reading.maxRecordSize = 10;
        reading.skips = true;
        drop(log, "too large for a record");
        expect();
        assertThat(connector.errors).isEmpty();
        assertThat(reading.read(reading.list().getFirst())).isEmpty();
        assertThat(log).exists();
    }

    @Test
    void aLogThatNeverSettlesIsRead() throws Exception {
        reading.config.put("settle", "1h");
        append(log, "1\n");
        expect();
        later();
        append(log, "2\n");
        Files.setLastModifiedTime(log, FileTime.from(connector.clock.get()));
        expect("a.log=1", "a.log=2");
    }

    @Test
    void theRestOfALogIsReadFirstAlsoUnderANameThatDoesNotMatch() throws Exception {
        reading.config.put("match", "*.log");
        append(log, "1\n");
        expect("a.log=1");
        append(log, "2\n3\n4\n");
        gzip(log, in.resolve("a.log-20260131.gz"));
        Files.writeString(log, "5\n");
        assertThat(connector.poll()).containsExactly("a.log=2", "a.log=3", "a.log=4", "a.log=5");
    }

    @Test
    void equalFilesAreTwoAlsoWithAReusedInodeOrName() throws Exception {
        append(log, "1\n");
        expect("a.log=1");
        Files.delete(log);
        append(in.resolve("b.log"), "1\n");
        expect("b.log=1");
        reading.config.put("after", "delete");
        for (int i = 0; i < 2; i++) {
            Files.setLastModifiedTime(Files.writeString(log, "1\n"), FileTime.fromMillis(5));
            expect("a.log=1");
        }
    }

    @Test
    void aTouchedFileIsTheSameAndOneWithOnlyAnEqualStartIsNew() throws Exception {
        append(log, "1\n2\n");
        expect("a.log=1", "a.log=2");
        Files.setLastModifiedTime(log, FileTime.fromMillis(5));
        expect();
        drop(log, "1\n3\n");
        expect("a.log=1", "a.log=3");
        assertThat(reading.counters).containsEntry("changedFiles", 1L);
    }

    @Test
    void aCorrectedFileGoesOnAndItsOldTaskDoesNothing() throws Exception {
        reading.config.put("format", "csv");
        append(log, "n,m\n1,1\n2,2,2\n");
        assertThat(connector.poll()).hasSize(1);
        assertThat(connector.errors.getFirst()).contains("line 3", "Lines 1 to 2 are stored");
        Files.delete(log);
        expect();
        try (OutputStream upload = Files.newOutputStream(log)) {
            upload.write("n,m\r\n1".getBytes(UTF_8));
            expect();
            upload.write(",1\r\n2,2\r\n".getBytes(UTF_8));
        }
        expect("a.log={\"n\":\"2\",\"m\":\"2\"}");
        connector.parked.forEach(connector.ledger::retry);
        expect();
    }

    @Test
    void namesGoInOrderAndWaitForAParkedOne() throws Exception {
        reading.config.put("order", "name");
        append(in.resolve("c"), "5\n");
        append(in.resolve("b"), "PK\3\4");
        append(in.resolve("a"), "1\n2\n3\n");
        append(in.resolve("aa"), "4\n");
        assertThat(connector.poll()).containsExactly("a=1", "a=2", "a=3", "aa=4");
        assertThat(reading.report).contains("later names wait");
        connector.parked.clear();
        expect("c=5");
    }

    @Test
    void workFilesAreLeftOutUnlessThePatternNamesThem() throws Exception {
        Files.createDirectories(in.resolve("_temporary/0"));
        for (String name :
                List.of(
                        "_temporary/0/part-0",
                        "_SUCCESS",
                        "a.filepart",
                        "a.tmp",
                        "a._COPYING_",
                        "~$a.csv")) {
            append(in.resolve(name), "1\n");
        }
        expect();
        assertThat(reading.report).contains("no file found", "6 temporary");
        reading.config.put("match", "*.{csv,tmp}");
        expect("a.tmp=1");
    }

    @Test
    void aFileThatVanishesUnreadIsNamedAndGoesOnWhenItIsBack() throws Exception {
        append(log, "1\n2\n3\n");
        connector.list();
        connector.release();
        connector.turn();
        Files.move(log, top.resolve("away"));
        expect();
        assertThat(reading.report).contains("a.log: gone before its end");
        Files.copy(top.resolve("away"), log);
        expect("a.log=3");
    }

    @Test
    void aLogGoesOnFromItsEndAfterAResetToLatest() throws Exception {
        append(log, "old\n".repeat(10_000));
        reading.start =
                new Start(
                        Start.Kind.LATEST,
                        Files.getLastModifiedTime(log).toInstant().plusMillis(1));
        expect();
        append(log, "new\n");
        gzip(log, in.resolve("a.log.1.gz"));
        Files.delete(log);
        expect("a.log=new");
    }

    @Test
    void missingFilesMakeRoomAtTheLimit() throws Exception {
        reading.config.put("maxFiles", "1");
        append(log, "1\n");
        expect("a.log=1");
        append(in.resolve("b"), "2\n");
        assertThat(connector.list()).isFalse();
        Files.delete(log);
        expect("b=2");
    }

    @Test
    void anObjectThatIsCopiedInPlaceIsNoNewData() throws Exception {
        for (String format : List.of("lines", "whole")) {
            reading.config.put("format", format);
            connector.store = _ -> new Bucket(format, 1, "v1");
            expect(format + "0=x");
            connector.store = _ -> new Bucket(format, 1, "v2");
            expect();
        }
    }

    /** Objects that all hold one letter. */
    private record Bucket(String prefix, int objects, String version) implements FileStore {
        @Override
        public void list(Consumer<File> found) {
            IntStream.range(0, objects)
                    .forEach(i -> found.accept(new File(prefix + i, 1, Instant.EPOCH, version)));
        }

        @Override
        public InputStream open(File file, long offset) {
            return new ByteArrayInputStream(new byte[] {'x'});
        }

        @Override
        public void delete(File file) {}
    }

    /** Lists many objects twice, and exits with 0 if each is known once. */
    public static final class ManyFiles {
        private ManyFiles() {}

        public static void main(String[] arguments) throws Exception {
            System.exit(areKnownOnce(Integer.parseInt(arguments[0])) ? 0 : 1);
        }

        static boolean areKnownOnce(int count) throws Exception {
            try (Following many = new Following(Path.of("."))) {
                many.store = _ -> new Bucket("exports/year=2026/month=01/part-", count, "v");
                many.list();
                return many.list() && many.release() && many.ledger.size() == count;
            }
        }
    }

    /** The ledger moves from the heap to a temporary file, which then grows. */
    @Test
    @Tag("slow")
    void aLedgerMayLieInATemporaryFile() throws Exception {
        assertThat(ManyFiles.areKnownOnce(8_000)).isTrue();
    }

    @Test
    @Tag("slow")
    @Tag("campaign")
    void aLedgerMayBeLargerThanTheHeap() throws Exception {
        Path output = top.resolve("output");
        Process process =
                new ProcessBuilder(
                                Jvm.command(Jvm.frugalFlags("-Xmx24m"), ManyFiles.class, "150000"))
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile())
                        .start();
        try {
            assertThat(process.waitFor()).as("%s", Files.readString(output)).isZero();
        } finally {
            process.destroyForcibly();
        }
    }

    private void dated(String name, String text, int hoursAgo) throws IOException {
        append(in.resolve(name), text);
        Files.setLastModifiedTime(
                in.resolve(name), FileTime.from(Instant.now().minus(Duration.ofHours(hoursAgo))));
    }

    @Test
    void severalRotationsBetweenTwoListingsLoseNothing() throws Exception {
        reading.config.put("match", "*.log");
        later();
        dated("a.log.9", "older than the connector\n", 9);
        dated("a.log", "1\n", 4);
        expect("a.log=1");
        Files.move(log, in.resolve("a.log.3"));
        dated("a.log.2", "2\n", 3);
        dated("a.log.1", "3\n", 2);
        dated("a.log.old", "made by hand\n", 2);
        dated("a.log", "4\n", 1);
        assertThat(connector.poll()).containsExactly("a.log=2", "a.log=3", "a.log=4");
        Following.gzip(in.resolve("a.log.2"), in.resolve("a.log.2.gz"));
        Files.delete(in.resolve("a.log.2"));
        expect();
    }

    @Test
    void anEmptyLogThatIsFilledAndTruncatedBetweenTwoListingsLosesNothing() throws Exception {
        reading.config.put("match", "*.log");
        later();
        dated("a.log", "", 3);
        expect();
        dated("a.log.1", "1\n", 2);
        dated("a.log", "2\n", 1);
        expect("a.log=1", "a.log=2");
    }

    @Test
    void theRestOfALogIsReadAfterItsLinkHasMovedOn() throws Exception {
        reading.config.put("match", "*.log");
        Path monday = in.resolve("monday");
        append(monday, "1\n");
        Files.createSymbolicLink(log, monday);
        expect("a.log=1");
        append(monday, "2\n");
        expect("a.log=2");
        append(monday, "3\n");
        Files.delete(log);
        Files.createSymbolicLink(log, Files.writeString(in.resolve("tuesday"), "4\n"));
        expect("a.log=3", "a.log=4");
    }

    @Test
    void anUploadOfUtf16MayPauseAfterAnyByte() throws Exception {
        try (OutputStream upload = Files.newOutputStream(log)) {
            for (byte next : "1\n22\n".getBytes(StandardCharsets.UTF_16)) {
                upload.write(next);
                connector.poll();
            }
        }
        connector.poll();
        assertThat(connector.errors).isEmpty();
        assertThat(reading.stored).containsExactly("a.log=1", "a.log=22");
    }

    @Test
    void theZerosOfATruncatedLogAreExplained() throws Exception {
        append(log, "\0".repeat(100) + "1\n");
        expect();
        assertThat(connector.errors).singleElement().asString().contains("copytruncate", ">>");
    }

    @Test
    void aFileWithASkippedOverlongLineIsNeverDeleted() throws Exception {
        reading.config.put("after", "delete");
        reading.skips = true;
        reading.maxRecordSize = 100;
        Following.drop(log, "x".repeat(500) + "\n1\n2\n3\n");
        expect("a.log=1", "a.log=2", "a.log=3");
        assertThat(log).exists();
        Following.append(log, "4\n");
        expect("a.log=4");
        assertThat(log).exists();
        assertThat(reading.counters).containsEntry("keptFiles", 1L);
        reading.read(reading.list().getFirst());
        assertThat(log).as("after a task from before the ledger").exists();
    }
}
