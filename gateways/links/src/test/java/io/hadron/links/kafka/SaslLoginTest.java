package io.hadron.links.kafka;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SaslLoginTest {
    @ParameterizedTest
    @CsvSource({"'|', is empty", "hush|hush, several lines", "hushä, UTF-8", "h_u_s_h_, UTF-8"})
    void anUnusablePasswordFileIsNamedAndNotQuoted(String text, String cause, @TempDir Path folder)
            throws IOException {
        Files.writeString(folder.resolve("username"), "app");
        Files.writeString(
                folder.resolve("password"), text.replace('|', '\n').replace('_', '\0'), ISO_8859_1);
        assertThatThrownBy(() -> SaslLogin.read("PLAIN", folder))
                .hasMessageContainingAll("password", cause)
                .hasMessageNotContaining("hush");
    }
}
