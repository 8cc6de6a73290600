package io.hadron.operations.data;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hadron.operations.OperationFailure;
import io.hadron.proto.BulkInputStream;
import io.hadron.proto.batch.PackedFile;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads a text file: unpacks gzip and zstd, converts UTF-16 and UTF-32 with a byte-order mark to
 * UTF-8, and removes the mark. Other bytes stay unchanged. Detects the format on the first read.
 * Not thread-safe.
 */
public final class TextStream extends BulkInputStream {
    private static final int HEAD = 8 << 10;
    private static final String NAMED = "config.charset says";
    private static final byte[] GZIP = {0x1f, (byte) 0x8b, 8};
    private static final byte[] ZSTD = {0x28, (byte) 0xb5, 0x2f, (byte) 0xfd};
    private static final byte[] UTF_8 = {(byte) 0xef, (byte) 0xbb, (byte) 0xbf};
    private static final byte[] UTF_16LE = {(byte) 0xff, (byte) 0xfe};
    private static final byte[] UTF_16BE = {(byte) 0xfe, (byte) 0xff};

    private static final byte[] UTF_32LE = {(byte) 0xff, (byte) 0xfe, 0, 0};
    private static final byte[] UTF_32BE = {0, 0, (byte) 0xfe, (byte) 0xff};
    private static final List<byte[]> MARKS =
            List.of(GZIP, ZSTD, UTF_8, UTF_16LE, UTF_16BE, UTF_32LE, UTF_32BE);

    private final InputStream source;
    private @Nullable InputStream text;
    private boolean packed;
    private int removed;
    private boolean onlyText;
    private boolean onlyLines;
    private @Nullable Charset charset;

    public TextStream(InputStream source) {
        this.source = source;
    }

    /**
     * A stream that refuses archives, pictures and other binary files.
     *
     * @param charset the character set of a file without a byte-order mark; null = unchanged bytes
     */
    public static TextStream onlyText(InputStream source, @Nullable Charset charset) {
        TextStream stream = new TextStream(source);
        stream.onlyText = true;
        stream.charset = charset;
        return stream;
    }

    /**
     * A stream that takes lines of any bytes, but refuses workbooks, archives and other known
     * formats.
     */
    public static TextStream onlyLines(InputStream source) {
        TextStream stream = new TextStream(source);
        stream.onlyLines = true;
        return stream;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        InputStream open = text;
        if (open == null) {
            open = plain(unpacked(source));
            text = open;
        }
        return open.read(into, offset, length);
    }

    /** Before the first read, the format is unknown, so this returns the source's answer. */
    @Override
    public int available() throws IOException {
        return text == null ? source.available() : text.available();
    }

    @Override
    public void close() throws IOException {
        if (text != null) {
            text.close();
        }
        source.close();
    }

    /**
     * The number of leading bytes that were removed; -1 if the bytes are converted, or nothing was
     * read yet.
     */
    public int removed() {
        return packed || text == null || text instanceof Transcoded ? -1 : removed;
    }

    private InputStream unpacked(InputStream in) throws IOException {
        byte[] head = head(in);
        packed = startsWith(head, GZIP) || startsWith(head, ZSTD);
        if (startsWith(head, GZIP)) {
            return WholeGzip.of(new Parts(joined(head, in)));
        }
        return startsWith(head, ZSTD)
                ? PackedFile.zstd(new Parts(joined(head, in)))
                : joined(head, in);
    }

    private InputStream plain(InputStream in) throws IOException {
        byte[] head = head(in);
        if (startsWith(head, UTF_8)) {
            removed = UTF_8.length;
            return without(UTF_8, head, in);
        }
        if (startsWith(head, UTF_32LE)) {
            return new Transcoded(without(UTF_32LE, head, in), StandardCharsets.UTF_32LE);
        }
        if (startsWith(head, UTF_32BE)) {
            return new Transcoded(without(UTF_32BE, head, in), StandardCharsets.UTF_32BE);
        }
        // Binary lines may begin with the same bytes, but UTF-16 text nearly always has a zero
        // byte.
        boolean wide = head.length % 2 == 0 && holdsZero(head);
        if (wide && startsWith(head, UTF_16LE)) {
            return new Transcoded(without(UTF_16LE, head, in), StandardCharsets.UTF_16LE);
        }
        return wide && startsWith(head, UTF_16BE)
                ? new Transcoded(without(UTF_16BE, head, in), StandardCharsets.UTF_16BE)
                : unmarked(head, in);
    }

    private InputStream unmarked(byte[] head, InputStream in) throws IOException {
        if (charset != null && charset.name().matches("UTF-(16|32).*")) {
            return new Transcoded(joined(head, in), charset, NAMED);
        }
        if (onlyText) {
            requireText(head);
        }
        String kind = onlyLines ? BinaryFiles.signatureOf(head) : null;
        if (kind != null) {
            throw OperationFailure.failed(
                    "the input is " + kind + ", not lines of text. Nothing was published",
                    "Unpack it, or save it as CSV and use --csv. To store a file as one record, send it over HTTP.");
        }
        if (charset == null || charset.equals(StandardCharsets.UTF_8)) {
            return joined(head, in);
        }
        // A set of single bytes decodes everything, and would garble UTF-8 without an error.
        if (charset.canEncode() && charset.newEncoder().maxBytesPerChar() == 1 && isUtf8(head)) {
            throw new IOException(
                    "the text is UTF-8, not " + charset + "; convert it, or change config.charset");
        }
        return new Transcoded(joined(head, in), charset, NAMED);
    }

    private static void requireText(byte[] head) throws IOException {
        if (startsWith(head, UTF_16LE) || startsWith(head, UTF_16BE)) {
            throw new EOFException(
                    "it begins like UTF-16, but is cut off or has no line end; save it as UTF-8");
        }
        // The zeros cannot be passed over, since an upload may have yet to fill them.
        if (startsWith(head, new byte[8])) {
            throw new IOException(
                    "the file begins with zero bytes, and is not text. If copytruncate has left them, let the writer append (>> in place of >), and put a copy without them into the folder: tr -d '\\000'. For binary data, use format: whole or charset: bytes");
        }
        if (LineReader.isWide(head)) {
            throw new IOException(
                    "it looks like UTF-16 without a byte-order mark; set config.charset to UTF-16"
                            + (head[0] == 0 ? "BE" : "LE"));
        }
        String kind = BinaryFiles.kindOf(head);
        if (kind != null) {
            throw new IOException(
                    "the file is "
                            + kind
                            + ", not text; unpack it, use format: whole, or give it up with hadron connector discard. For lines of binary data, set charset: bytes");
        }
    }

    /** True for valid UTF-8 beyond ASCII. The head may end within a character. */
    private static boolean isUtf8(byte[] head) {
        ByteBuffer bytes = ByteBuffer.wrap(head);
        CharBuffer text = CharBuffer.allocate(head.length);
        return !StandardCharsets.UTF_8.newDecoder().decode(bytes, text, false).isError()
                && text.position() < bytes.position();
    }

    /**
     * Reads the first available bytes without waiting for more, since a person who types expects an
     * answer after each line. Waits only if a byte-order mark or magic number is incomplete, or if
     * UTF-16 cannot be told from binary data yet.
     */
    private static byte[] head(InputStream in) throws IOException {
        byte[] head = new byte[HEAD];
        int length = Math.max(0, in.read(head));
        while (length > 0 && length < head.length && isOpen(head, length)) {
            int more = in.read(head, length, head.length - length);
            if (more <= 0) {
                break;
            }
            length += more;
        }
        return Arrays.copyOf(head, length);
    }

    private static boolean isOpen(byte[] head, int length) {
        for (byte[] mark : MARKS) {
            if (length < mark.length && Arrays.equals(head, 0, length, mark, 0, length)) {
                return true;
            }
        }
        byte[] begun = Arrays.copyOf(head, length);
        boolean wide = startsWith(begun, UTF_16LE) || startsWith(begun, UTF_16BE);
        return wide && (length % 2 == 1 || !holdsZero(begun));
    }

    private static boolean startsWith(byte[] head, byte[] mark) {
        return head.length >= mark.length
                && Arrays.equals(head, 0, mark.length, mark, 0, mark.length);
    }

    private static boolean holdsZero(byte[] head) {
        for (byte one : head) {
            if (one == 0) {
                return true;
            }
        }
        return false;
    }

    private static InputStream without(byte[] mark, byte[] head, InputStream rest) {
        return joined(Arrays.copyOfRange(head, mark.length, head.length), rest);
    }

    private static InputStream joined(byte[] head, InputStream rest) {
        return new SequenceInputStream(new ByteArrayInputStream(head), rest);
    }

    /**
     * Lets GZIPInputStream read several packed files in a row: it takes {@code available() == 0}
     * for the end.
     */
    private static final class Parts extends FilterInputStream {
        Parts(InputStream in) {
            super(in);
        }

        @Override
        public int available() {
            return 1;
        }
    }

    /** Converts text to UTF-8. Fails if the text is malformed. */
    private static final class Transcoded extends BulkInputStream {
        private final Reader reader;
        private final String problem;
        private final char[] characters = new char[HEAD];
        private int kept;
        private byte[] bytes = new byte[0];
        private int position;

        Transcoded(InputStream in, Charset charset) {
            this(in, charset, "its first bytes say");
        }

        Transcoded(InputStream in, Charset charset, String evidence) {
            this.problem = "not " + charset + " text, although " + evidence + " so";
            this.reader =
                    new InputStreamReader(
                            in,
                            charset.newDecoder()
                                    .onMalformedInput(CodingErrorAction.REPORT)
                                    .onUnmappableCharacter(CodingErrorAction.REPORT));
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            if (!fill()) {
                return -1;
            }
            int count = Math.min(length, bytes.length - position);
            System.arraycopy(bytes, position, into, offset, count);
            position += count;
            return count;
        }

        @Override
        public int available() {
            return bytes.length - position;
        }

        private boolean fill() throws IOException {
            while (position == bytes.length) {
                int count = next();
                if (count < 0) {
                    return false;
                }
                int end = kept + count;
                // The second half of a surrogate pair may come with the next read.
                boolean split = end > 0 && Character.isHighSurrogate(characters[end - 1]);
                int whole = split ? end - 1 : end;
                bytes = new String(characters, 0, whole).getBytes(StandardCharsets.UTF_8);
                position = 0;
                characters[0] = characters[Math.max(0, end - 1)];
                kept = split ? 1 : 0;
            }
            return true;
        }

        private int next() throws IOException {
            try {
                return reader.read(characters, kept, characters.length - kept);
            } catch (CharacterCodingException e) {
                throw new IOException(problem, e);
            }
        }

        @Override
        public void close() throws IOException {
            reader.close();
        }
    }
}
