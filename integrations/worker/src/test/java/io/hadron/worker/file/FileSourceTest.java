package io.hadron.worker.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.plugin.Fatal;
import io.hadron.plugin.FileStore;
import io.hadron.plugin.Next;
import io.hadron.plugin.Source;
import io.hadron.plugin.Split;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileSourceTest {
    private static final byte[] START = new byte[0];

    @TempDir Path top;
    private Path in;
    private Reading reading;

    @BeforeEach
    void folders() throws IOException {
        in = Files.createDirectories(top.resolve("files/in"));
        reading = new Reading(in.getParent());
    }

    private Split file(byte[] content) throws Exception {
        Files.write(in.resolve("a"), content);
        return reading.list().getFirst();
    }

    private Split file(String text) throws Exception {
        return file(text.getBytes(UTF_8));
    }

    private static byte[] gzip(byte[] content) throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(packed)) {
            out.write(content);
        }
        return packed.toByteArray();
    }

    /** Three workers take turns at random, and every fourth turn is lost. */
    private void assertEveryFormGives(String text, List<String> expected) throws Exception {
        Random random = new Random(1);
        String windows = "\uFEFF" + text.replace("\n", "\r\n");
        for (byte[] form :
                List.of(
                        text.getBytes(UTF_8),
                        text.strip().getBytes(UTF_8),
                        windows.getBytes(UTF_8),
                        windows.getBytes(UTF_16LE),
                        gzip(windows.getBytes(UTF_8)),
                        gzip(text.getBytes(UTF_16)))) {
            reading.stored.clear();
            Split split = file(form);
            List<Source> workers = List.of(reading.open(), reading.open(), reading.open());
            Next next = Next.again(START);
            while (!next.isDone()) {
                Source worker = workers.get(random.nextInt(3));
                if (random.nextInt(4) == 0) {
                    reading.lostTurn(worker, split, next.checkpoint());
                } else {
                    next = reading.turn(worker, split, next.checkpoint());
                }
            }
            workers.forEach(Source::close);
            assertThat(reading.stored).isEqualTo(expected);
        }
    }

    @Test
    void linesArriveOnceAndInOrderHoweverTheFileWasSaved() throws Exception {
        List<String> lines =
                IntStream.range(0, 41).mapToObj(i -> i == 7 ? "" : "Zoë 🙂 " + i).toList();
        assertEveryFormGives(
                String.join("\n", lines) + "\n", lines.stream().map(line -> "a=" + line).toList());
    }

    @Test
    void rowsKeepTheirHeaderAndTheirLineBreaksAcrossTurns() throws Exception {
        reading.config.putAll(Map.of("format", "csv", "skipLines", "1"));
        assertEveryFormGives(
                "Report\nid;note\n"
                        + IntStream.range(0, 41)
                                .mapToObj(i -> i + ";\"x\ny\"\n\n")
                                .collect(Collectors.joining()),
                IntStream.range(0, 41)
                        .mapToObj(i -> "a={\"id\":\"" + i + "\",\"note\":\"x\\ny\"}")
                        .toList());
    }

    @Test
    void idsAndCheckpointsKeepTheirStoredForm() throws Exception {
        FileStore.File file = new FileStore.File("x/a@1-b", 9, Instant.ofEpochMilli(5), "e-2");
        assertThat(FileSplits.of(file)).isEqualTo(Split.of("x/a@1-b@9-e-2", "7 5", 9));
        assertThat(FileSplits.file(FileSplits.of(file))).isEqualTo(file);
        try (Source source = reading.open()) {
            assertThat(reading.turn(source, file("\uFEFF1\r\n2\r\n3"), START).checkpoint())
                    .asString(UTF_8)
                    .isEqualTo("line 2, byte 9");
        }
    }

    @Test
    void aLongWayToTheCheckpointTakesSeveralTurns() throws Exception {
        reading.timeout = Duration.ZERO;
        Split split = file(gzip("1\n2\n3\n".getBytes(UTF_8)));
        byte[] checkpoint = "line 2".getBytes(UTF_8);
        try (Source source = reading.open()) {
            assertThat(reading.turn(source, split, checkpoint).checkpoint()).isEqualTo(checkpoint);
            reading.turn(source, split, checkpoint);
            reading.turn(source, split, checkpoint);
        }
        assertThat(reading.stored).containsExactly("a=3");
    }

    @Test
    @Tag("slow")
    void aLineOf160MegabytesIsFatalWithFileAndLine() throws Exception {
        file("1\n2\n3\n");
        try (RandomAccessFile sparse = new RandomAccessFile(in.resolve("a").toFile(), "rw")) {
            sparse.setLength(160_000_000);
        }
        assertThatThrownBy(() -> reading.read(reading.list().getFirst()))
                .isInstanceOf(Fatal.class)
                .hasMessageContainingAll(
                        "a: line 4 is longer than 1 MiB",
                        "maxRecordSize",
                        "Lines 1 to 3 are stored");
        reading.config.put("format", "whole");
        assertThatThrownBy(() -> reading.read(reading.list().getFirst()))
                .isInstanceOf(Fatal.class)
                .hasMessageContaining("a has 160000000 bytes");
    }

    private void assertFatal(byte[] content, String cause) {
        assertThatThrownBy(() -> reading.read(file(content)))
                .isInstanceOf(Fatal.class)
                .hasMessageContainingAll("a: line ", cause, "No record of this file is stored");
    }

    @Test
    void badContentIsFatalWithItsCause() throws Exception {
        assertFatal("one\n".getBytes(UTF_16LE), "UTF-16 without a byte-order mark");
        assertFatal("one\rtwo\r".getBytes(UTF_8), "carriage return");
        assertFatal("PK\3\4".getBytes(UTF_8), "format: whole");
        assertFatal(Arrays.copyOf("one\n".getBytes(UTF_16), 7), "begins like UTF-16");
        assertFatal(Arrays.copyOf(gzip("one\n".getBytes(UTF_8)), 20), "gzip file ends early");
        reading.config.put("format", "csv");
        assertFatal("name\nZoë\n".getBytes(ISO_8859_1), "line 2: not UTF-8");
        assertFatal("Report\na,b\n".getBytes(UTF_8), "config.skipLines");
    }

    @Test
    void aBrokenConnectionIsOpenedAgainAndAnOutageIsNotFatal() throws Exception {
        byte[] packed = gzip("one\n".getBytes(UTF_8));
        Split split = file(packed);
        AtomicInteger opensLeft = new AtomicInteger(3);
        FileStore breaking =
                new FileStore() {
                    @Override
                    public void list(Consumer<File> found) {}

                    @Override
                    public InputStream open(File file, long offset) throws IOException {
                        if (opensLeft.decrementAndGet() < 0) {
                            throw new IOException("Connection refused");
                        }
                        return new ByteArrayInputStream(packed, (int) offset, 5);
                    }

                    @Override
                    public void delete(File file) {}
                };
        try (Source source = new FileSource(reading.context(), breaking)) {
            assertThatThrownBy(() -> reading.turn(source, split, START))
                    .isInstanceOf(IOException.class)
                    .hasMessage("Connection refused");
            opensLeft.set(100);
            reading.turn(source, split, START);
        }
        assertThat(reading.stored).containsExactly("a=one");
    }

    @Test
    void aFileThatChangesEndsItsTaskAndIsReadAgainWhole() throws Exception {
        Split old = file("1\n2\n3\n");
        try (Source first = reading.open();
                Source second = reading.open()) {
            Next next = reading.turn(first, old, START);
            Split changed = file("5\n6\n7\n8\n");
            assertThat(reading.turn(second, old, next.checkpoint()).isDone()).isTrue();
            assertThat(reading.read(changed))
                    .containsExactly("a=1", "a=2", "a=5", "a=6", "a=7", "a=8");
        }
        assertThat(reading.counters).containsEntry("changedFiles", 1L);
    }

    @Test
    void aFileIsDeletedOnlyAfterItsCommitAndOnlyAsItWasRead() throws Exception {
        reading.config.put("after", "delete");
        Split old = file("1\n");
        Next read = reading.turn(reading.open(), old, START);
        assertThat(in.resolve("a")).exists();
        Split changed = file("22\n");
        assertThat(reading.turn(reading.open(), old, read.checkpoint()).isDone()).isTrue();
        assertThat(reading.read(changed)).containsExactly("a=1", "a=22");
        assertThat(in).isEmptyDirectory();
        assertThat(reading.turn(reading.open(), changed, read.checkpoint()).isDone()).isTrue();
    }

    @Test
    void aJobGetsTextRowsOrBytes() throws Exception {
        byte[] packed = gzip("a;b\n1;2\n".getBytes(UTF_16));
        Split split = file(packed);
        assertThat(reading.open().open(split).readAllBytes())
                .asString(UTF_8)
                .isEqualTo("a;b\n1;2\n");
        reading.config.put("format", "csv");
        assertThat(reading.open().open(split).readAllBytes())
                .asString(UTF_8)
                .isEqualTo("{\"a\":\"1\",\"b\":\"2\"}\n");
        reading.config.put("format", "whole");
        assertThat(reading.open().open(split).readAllBytes()).isEqualTo(packed);
    }

    @Test
    void aBegunFileKeepsItsFormat() throws Exception {
        reading.config.putAll(Map.of("format", "csv", "skipLines", "1"));
        Split split = file("Report\nn\n1\n2\n3\n");
        byte[] checkpoint = reading.turn(reading.open(), split, START).checkpoint();
        assertThat(checkpoint).asString(UTF_8).isEqualTo("line 4, CSV from line 2");

        reading.config.putAll(Map.of("format", "whole", "skipLines", "0"));
        reading.turn(reading.open(), split, checkpoint);
        assertThat(reading.stored).hasSize(3).endsWith("a={\"n\":\"3\"}");
    }

    @Test
    void aRetryEndsTheTaskOfAFileThatWasMended() throws Exception {
        reading.config.put("format", "whole");
        Files.createSymbolicLink(in.resolve("b"), in.resolve("nothing"));
        Split large = file(new byte[1 << 20]);
        Split link = reading.list().getLast();
        assertThatThrownBy(() -> reading.read(large))
                .hasMessageContaining("1048575 beside the name");
        assertThatThrownBy(() -> reading.read(link)).hasMessageContaining("link to a missing file");

        file("small");
        Files.delete(in.resolve("b"));
        assertThat(reading.read(large)).isEmpty();
        assertThat(reading.read(link)).isEmpty();
    }

    @Test
    void aCursorFarWithinAPackedFileOutlastsALongWait() throws Exception {
        FileStore.File file =
                FileSplits.file(
                        file(
                                gzip(
                                        (("x".repeat(600_000) + "\n").repeat(2) + "end")
                                                .getBytes(UTF_8))));
        FileCursor cursor =
                new FileCursor(
                        new RowForm(reading.context()),
                        FileReads.Input.of(new Directory(reading.context()), file),
                        Stored.NOTHING,
                        1 << 20);
        cursor.skip();
        cursor.skip();
        try (RestingCursors resting = new RestingCursors(1)) {
            resting.put("a", cursor);
            resting.closeOld(System.nanoTime() + Duration.ofMinutes(10).toNanos());
            assertThat(resting.take("a")).isSameAs(cursor);
            assertThat(cursor.next()).extracting(Row::value).isEqualTo("end".getBytes(UTF_8));

            resting.put("a", cursor);
            resting.closeOld(System.nanoTime() + Duration.ofHours(2).toNanos());
            assertThat(resting.take("a")).isNull();
        }
    }

    @Test
    void aFileThatWouldFillTheHeapIsNotRead() throws Exception {
        reading.config.put("format", "whole");
        reading.maxRecordSize = Integer.MAX_VALUE;
        try (RandomAccessFile sparse = new RandomAccessFile(in.resolve("a").toFile(), "rw")) {
            sparse.setLength(Runtime.getRuntime().maxMemory() / 3);
        }
        assertThatThrownBy(() -> reading.read(reading.list().getFirst()))
                .isInstanceOf(Fatal.class)
                .hasMessageContaining("HADRON_HEAP");
    }
}
