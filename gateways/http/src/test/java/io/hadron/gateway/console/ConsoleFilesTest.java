package io.hadron.gateway.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.gateway.Http;
import io.hadron.gateway.Reply;
import io.hadron.gateway.TestNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ConsoleFilesTest {
    private final Http stranger = TestNode.secured().http("").root();

    @Test
    void thePageNeedsNoCallerAndHasAStrictPolicy() {
        Reply page = stranger.with("Sec-Fetch-Site", "cross-site").get("/console/?from=mail");

        assertThat(page.status()).isEqualTo(200);
        assertThat(page.header("Content-Security-Policy").replaceAll("'sha256-[^']{44}'", "HASH"))
                .isEqualTo(
                        "default-src 'none'; script-src 'self' HASH; style-src 'self'; img-src 'self';"
                                + " font-src 'self'; connect-src 'self'; base-uri 'none'; form-action 'self';"
                                + " frame-ancestors 'none'; require-trusted-types-for 'script'");
    }

    @Test
    void browsersAreRedirectedByARelativeAddress() {
        assertThat(stranger.with("Accept", "text/html").get("/").header("Location"))
                .isEqualTo("console/");
        assertThat(stranger.get("/console").header("Location")).isEqualTo("console/");
    }

    @Test
    void anUnchangedFileIsNotSentAgain() {
        Http returning =
                stranger.with("If-None-Match", stranger.get("/console/main.js").header("ETag"));

        assertThat(returning.get("/console/main.js").status()).isEqualTo(304);
        assertThat(returning.get("/console/console.css").status()).isEqualTo(200);
    }

    @Test
    void onlyClientsThatAcceptGzipGetIt() {
        assertThat(List.of("br, gzip", "gzip;q=0.5", "gzip;q=0, br", "identity"))
                .map(accepted -> stranger.with("Accept-Encoding", accepted).get("/console/main.js"))
                .map(reply -> reply.header("Content-Encoding"))
                .containsExactly("gzip", "gzip", "", "");
    }

    @Test
    void nothingElseCanBeReadAndNothingCanBeWritten() {
        assertThat(
                        List.of(
                                "/console/../META-INF/MANIFEST.MF",
                                "/console/%2e%2e/logback.xml",
                                "/console/kit/",
                                "/console/../console-assets/sprite.svg"))
                .map(path -> stranger.get(path).status())
                .containsOnly(404);
        assertThat(stranger.put("/console/main.js").status()).isEqualTo(405);
    }

    @Test
    void everyNamedIconIsInThePage() throws IOException {
        List<String> named = new ArrayList<>();
        for (String script : scripts()) {
            named.addAll(
                    find(
                            "(?:icon=\"|icon: '|Icon} name=\")([a-z0-9-]+)",
                            Resources.text("console/" + script)));
        }

        assertThat(named)
                .contains("search")
                .isSubsetOf(find("id=\"icon-(.*?)\"", stranger.get("/console/").text()));
    }

    @Test
    void scriptsKeepTheirLineNumbersAndOnlyYamlKeepsItsIndentation() throws IOException {
        assertThat(stranger.get("/console/kit/table.js").text())
                .hasLineCount((int) Resources.text("console/kit/table.js").lines().count())
                .doesNotContain("\n ");
        assertThat(stranger.get("/console/pages/documents/templates.js").text())
                .contains("\n  partitions: 3");
    }

    @Test
    void theWholeConsoleHasAtMost300KbCompressed() throws IOException {
        List<String> files = new ArrayList<>(scripts());
        files.add("index.html");
        files.addAll(find("(?:href=\"|\"\\./)(.*?)\"", stranger.get("/console/").text()));
        files.addAll(find("url\\(([^#].*?)\\)", stranger.get("/console/console.css").text()));

        long bytes = files.stream().distinct().mapToLong(this::compressedSize).sum();

        System.out.println("The console has " + bytes + " bytes, compressed.");
        assertThat(files).contains("lib/uplot.js", "fonts/inter-latin-600.woff2");
        assertThat(bytes).isLessThanOrEqualTo(300_000);
    }

    private long compressedSize(String file) {
        Reply reply = stranger.with("Accept-Encoding", "gzip").get("/console/" + file);
        assertThat(reply.status()).as(file).isEqualTo(200);
        return Long.parseLong(reply.header("Content-Length"));
    }

    private static List<String> scripts() throws IOException {
        return Resources.list("console/", "main.js").stream()
                .filter(name -> name.endsWith(".js"))
                .toList();
    }

    private static List<String> find(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}
