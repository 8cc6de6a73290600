package io.hadron.operations.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.luben.zstd.Zstd;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;

class TextStreamTest {
    private static final String TEXT = "Zürich 😀\n".repeat(5_000) + "end";

    private static byte[] read(byte[] file) throws IOException {
        try (InputStream in = new TextStream(new Drop(file))) {
            return in.readAllBytes();
        }
    }

    /** Returns one byte at a time, like a slow pipe. */
    private static final class Drop extends ByteArrayInputStream {
        Drop(byte[] bytes) {
            super(bytes);
        }

        @Override
        public synchronized int read(byte[] into, int offset, int length) {
            return super.read(into, offset, Math.min(1, length));
        }

        @Override
        public synchronized int available() {
            return 0;
        }
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static byte[] gzip(byte[] bytes) throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(packed)) {
            out.write(bytes);
        }
        return packed.toByteArray();
    }

    @Test
    void theSameBytesHoweverTheFileWasSaved() throws IOException {
        byte[] plain = utf8(TEXT);
        String marked = "\ufeff" + TEXT;
        assertThat(read(plain)).isEqualTo(plain);
        assertThat(read(utf8(marked))).isEqualTo(plain);
        assertThat(read(marked.getBytes(StandardCharsets.UTF_16LE))).isEqualTo(plain);
        assertThat(read(marked.getBytes(StandardCharsets.UTF_16BE))).isEqualTo(plain);
        assertThat(read(marked.getBytes(StandardCharsets.UTF_32LE))).isEqualTo(plain);
        assertThat(read(marked.getBytes(StandardCharsets.UTF_32BE))).isEqualTo(plain);
        assertThat(read(gzip(plain))).isEqualTo(plain);
        assertThat(read(Zstd.compress(plain))).isEqualTo(plain);
        assertThat(read(gzip(marked.getBytes(StandardCharsets.UTF_16LE)))).isEqualTo(plain);
        assertThat(read(new byte[0])).isEmpty();
    }

    /**
     * As after {@code cat a.gz b.gz}. If no data is available between the two parts, that is not
     * the end.
     */
    @Test
    void packedFilesMayFollowEachOther() throws IOException {
        ByteArrayOutputStream both = new ByteArrayOutputStream();
        both.write(gzip(utf8("one\n")));
        both.write(gzip(utf8("two\n")));
        assertThat(read(both.toByteArray())).isEqualTo(utf8("one\ntwo\n"));
    }

    @Test
    void binaryLinesPassAsTheyAre() throws IOException {
        for (int first : new int[] {0xff, 0xfe, 0x1f, 0x28, 0xef}) {
            byte[] bytes = {(byte) first, (byte) (first == 0xff ? 0xfe : 0xff), '\n'};
            assertThat(read(bytes)).isEqualTo(bytes);
        }
    }

    @Test
    void aBrokenFileIsNotTakenForAShortOne() throws IOException {
        byte[] packed = gzip(utf8(TEXT));
        byte[] half = java.util.Arrays.copyOf(packed, packed.length / 2);
        assertThatThrownBy(() -> read(half)).isInstanceOf(IOException.class);
        byte[] odd = "\ufeffab".getBytes(StandardCharsets.UTF_16LE);
        odd[4] = 0;
        odd[5] = (byte) 0xdc;
        assertThatThrownBy(() -> read(odd)).hasMessageContaining("not UTF-16LE text");
    }

    /** A person who types expects an answer after each line. */
    @Test
    void aLineIsThereBeforeTheNextIsTyped() throws IOException {
        for (String typed : new String[] {"a\n", "(a\n", "\uff21b\n"}) {
            try (PipedOutputStream person = new PipedOutputStream();
                    InputStream in = new TextStream(new PipedInputStream(person))) {
                person.write(utf8(typed));
                person.flush();
                assertThat(in.readNBytes(utf8(typed).length)).isEqualTo(utf8(typed));
            }
        }
    }
}
