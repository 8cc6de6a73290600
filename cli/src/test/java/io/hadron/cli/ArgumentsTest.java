package io.hadron.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.operations.OperationFailure;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class ArgumentsTest {
    private static byte[] commandLine(byte[]... words) {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (byte[] word : words) {
            line.writeBytes(word);
            line.write(0);
        }
        return line.toByteArray();
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** In an ASCII locale, Java replaces each unknown byte of an argument by a question mark. */
    @Test
    void whatJavaCouldNotReadIsReadFromTheBytes() {
        byte[] line =
                commandLine(utf8("java"), utf8("pub"), utf8("Zürich"), utf8(""), utf8("why?"));
        assertThat(Arguments.decode(line, new String[] {"pub", "Z??rich", "", "why?"}))
                .containsExactly("pub", "Zürich", "", "why?");
    }

    @Test
    void theSubstituteItselfIsText() {
        byte[] line = commandLine(utf8("java"), utf8("a\ufffdb"));
        assertThat(Arguments.decode(line, new String[] {"a\ufffdb"})).containsExactly("a\ufffdb");
    }

    @Test
    void bytesThatAreNoTextAreRefused() {
        byte[] latin1 = "Zürich".getBytes(StandardCharsets.ISO_8859_1);
        byte[] line = commandLine(utf8("java"), utf8("pub"), latin1);
        assertThatThrownBy(() -> Arguments.decode(line, new String[] {"pub", "Z\ufffdrich"}))
                .isInstanceOf(OperationFailure.class)
                .hasMessageContaining("argument 2 is not UTF-8 text");
    }
}
