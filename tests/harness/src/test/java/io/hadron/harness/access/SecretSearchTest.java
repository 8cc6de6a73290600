package io.hadron.harness.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.proto.AccessTokens;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plants secrets for the search of F99. */
class SecretSearchTest {
    private final SecretSearch search = new SecretSearch();
    private final String token = search.add("the token", AccessTokens.draw());

    @Test
    void eachEncodingIsFoundAcrossTwoReads(@TempDir Path folder) throws IOException {
        List<byte[]> forms =
                List.of(
                        utf8(token),
                        utf8(token.substring(30, 46)),
                        token.getBytes(StandardCharsets.UTF_16LE),
                        token.getBytes(StandardCharsets.UTF_16BE),
                        utf8(HexFormat.of().formatHex(utf8(token))),
                        HexFormat.of().parseHex(token.substring(AccessTokens.PREFIX.length())),
                        Base64.getEncoder().encode(utf8(token)),
                        Base64.getEncoder().encode(utf8(":" + token)),
                        Base64.getEncoder().encode(utf8("a:" + token)));
        for (byte[] form : forms) {
            byte[] file = ByteBuffer.allocate(70_000).put((1 << 16) - 8, form).array();
            assertThat(search.in(Files.write(folder.resolve("dump"), file)))
                    .containsExactly("the token");
        }
    }

    @Test
    void anUnfinishedGzipFileIsUnpacked(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("queue.gz");
        try (var out = new GZIPOutputStream(Files.newOutputStream(file), true)) {
            out.write(utf8(token.repeat(9)));
            out.flush();
            assertThat(search.in(file)).containsExactly("the token");
        }
    }

    @Test
    void itsHashAndOtherTokensAreNoFinds() throws IOException {
        assertThat(
                        search.in(
                                HexFormat.of().formatHex(AccessTokens.hash(token))
                                        + AccessTokens.draw()))
                .isEmpty();
    }

    @Test
    void aLeakAndAnUnsearchedPlaceAreProblems() throws IOException {
        String planted = search.add(Leaks.PLANTED, AccessTokens.draw());
        var leaks = new Leaks();
        leaks.add("the logs", "node-1", search.in(planted));
        leaks.add("the logs", "node-2", search.in(token));
        leaks.add("the data", "admin-token", search.in(planted + token), "the token");
        leaks.add("the metrics", "node-1", search.in(""));
        assertThat(leaks.problems())
                .containsExactly(
                        "the token is in the logs (node-2)",
                        "the search misses the planted secret in the metrics");
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
