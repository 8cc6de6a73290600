package io.hadron.worker.context;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.plugin.Fatal;
import io.hadron.worker.report.Scrubber;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecretsTest {
    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void eachUseReadsTheFileAsItWasSaved(String charset, @TempDir Path folder) throws IOException {
        Secrets secrets = new Secrets(folder, new Scrubber(), List.of(), List.of());
        for (String secret : List.of("pässword", "line 1\nline 2")) {
            Files.writeString(
                    folder.resolve("key"),
                    ("\ufeff" + secret + "\n\n").replace("\n", "\r\n"),
                    Charset.forName(charset));
            assertThat(secrets.read("key")).isEqualTo(secret);
        }
    }

    @Test
    void linksWorkOnlyWithinTheFolder(@TempDir Path root) throws IOException {
        Path folder = Files.createDirectory(root.resolve("secrets"));
        Path outside = Files.writeString(root.resolve("other"), "no");
        Files.createSymbolicLink(
                folder.resolve("in"), Files.writeString(folder.resolve("..data"), "yes"));
        Files.createSymbolicLink(folder.resolve("out"), outside);
        Secrets secrets = new Secrets(folder, new Scrubber(), List.of(), List.of());
        assertThat(secrets.read("in")).isEqualTo("yes");
        for (String name : List.of("out", "../other", "../missing", outside.toString())) {
            assertThatThrownBy(() -> secrets.read(name))
                    .isInstanceOf(Fatal.class)
                    .hasMessageContaining(name + " lies outside");
        }
    }

    @Test
    void unusableFilesNameTheCause(@TempDir Path folder) throws IOException {
        Files.write(folder.resolve("binary"), new byte[] {-1, -1});
        Files.writeString(folder.resolve("empty"), "\n");
        Secrets secrets = new Secrets(folder, new Scrubber(), List.of(), List.of());
        assertThatThrownBy(() -> secrets.read("binary")).hasMessageContaining("is not text");
        assertThatThrownBy(() -> secrets.read("empty"))
                .isNotInstanceOf(Fatal.class)
                .hasMessageContaining("is empty");
        assertThatThrownBy(
                        () -> new Secrets(null, new Scrubber(), List.of(), List.of()).read("key"))
                .hasMessageContaining("--secrets DIR");
    }
}
