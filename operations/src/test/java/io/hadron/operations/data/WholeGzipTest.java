package io.hadron.operations.data;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;

class WholeGzipTest {
    private static byte[] members(String... texts) throws IOException {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (String text : texts) {
            try (OutputStream member = new GZIPOutputStream(all)) {
                member.write(text.getBytes(UTF_8));
            }
        }
        return all.toByteArray();
    }

    private static String read(byte[] file, int step, boolean breaksAtEnd) throws IOException {
        InputStream slow =
                new FilterInputStream(new ByteArrayInputStream(file)) {
                    @Override
                    public int read(byte[] into, int offset, int length) throws IOException {
                        int count = in.read(into, offset, Math.min(step, length));
                        if (count < 0 && breaksAtEnd) {
                            throw new IOException("Connection reset");
                        }
                        return count;
                    }

                    @Override
                    public int available() {
                        return 0;
                    }
                };
        try (TextStream text = new TextStream(slow)) {
            return new String(text.readAllBytes(), UTF_8);
        }
    }

    @Test
    void allMembersAreReadFromASlowConnection() throws IOException {
        byte[] file = members("one\n", "", "two\n");
        for (int step = 1; step <= file.length; step++) {
            assertThat(read(file, step, false)).isEqualTo("one\ntwo\n");
            assertThat(read(Arrays.copyOf(file, 2_048), step, false)).isEqualTo("one\ntwo\n");
        }
    }

    @Test
    void aFileThatIsCutInItsSecondMemberFails() throws IOException {
        byte[] file = members("one\n", "two\n");
        for (int end = members("one\n").length + 1; end < file.length; end++) {
            byte[] cut = Arrays.copyOf(file, end);
            assertThatThrownBy(() -> read(cut, 1, false)).isInstanceOf(IOException.class);
            assertThatThrownBy(() -> read(cut, 100, false)).isInstanceOf(IOException.class);
        }
    }

    @Test
    void aConnectionThatBreaksBetweenMembersIsNoEnd() {
        assertThatThrownBy(() -> read(members("one\n"), 100, true)).hasMessage("Connection reset");
    }
}
