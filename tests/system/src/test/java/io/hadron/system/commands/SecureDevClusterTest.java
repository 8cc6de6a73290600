package io.hadron.system.commands;

import static io.hadron.system.commands.SecureDev.expect;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("e2e")
@Tag("slow")
@Tag("campaign")
class SecureDevClusterTest {
    @Test
    void thePrintedVariablesReachAllNodes(@TempDir Path folder) throws Exception {
        Path data = folder.resolve("data");
        try (SecureDev dev = SecureDev.start(data, 2)) {
            expect(0, dev.admin(), "stream create orders --partitions 2 --replicas 2 --timeout 1m");
            for (String node : dev.url().replace("hadron+tls://", "").split(",")) {
                expect(0, dev.admin(), "pub orders hello --timeout 1m --url hadron+tls://" + node);
                expect(1, dev.stranger(), "get --timeout 1m --url hadron+tls://" + node);
            }
            assertThat(expect(0, dev.admin(), "peek orders -o ndjson --timeout 1m").lines())
                    .hasSize(2);
        }
        Path secrets = folder.resolve("data-secrets");
        String token = Files.readString(secrets.resolve("admin-token")).strip();
        String secret = Files.readString(secrets.resolve("cluster.secret")).strip();
        try (Stream<Path> files = Files.walk(data)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String text = Files.readString(file, StandardCharsets.ISO_8859_1);
                assertThat(List.of(token, secret, "-----BEGIN PRIVATE KEY-----\nM"))
                        .as("%s", file)
                        .noneMatch(text::contains);
            }
        }
    }
}
