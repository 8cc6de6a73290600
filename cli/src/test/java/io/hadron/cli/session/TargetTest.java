package io.hadron.cli.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.cli.CliRun;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TargetTest {
    @TempDir private Path config;

    private CliRun run(String... arguments) {
        return new CliRun.Setup().variable("XDG_CONFIG_HOME", config.toString()).run(arguments);
    }

    private CliRun runAt(String url, String... arguments) {
        return new CliRun.Setup()
                .variable("XDG_CONFIG_HOME", config.toString())
                .variable("HADRON_URL", url)
                .run(arguments);
    }

    @Test
    void whatIsNearerWins() {
        assertThat(run("context", "set", "a", "--url", "hadron://127.0.0.1:1").code()).isZero();
        assertThat(run("context", "set", "b", "--url", "hadron://127.0.0.1:2").code()).isZero();
        assertThat(run("get", "--timeout", "100ms").err()).contains("127.0.0.1:1 (from context a)");
        assertThat(run("context", "use", "b").code()).isZero();
        assertThat(run("get", "--timeout", "100ms").err()).contains("127.0.0.1:2 (from context b)");
        assertThat(runAt("hadron://127.0.0.1:3", "get", "--timeout", "100ms").err())
                .contains("127.0.0.1:3 (from HADRON_URL)");
        assertThat(
                        runAt("hadron://127.0.0.1:3", "--context", "a", "get", "--timeout", "100ms")
                                .err())
                .contains("127.0.0.1:1 (from context a)");
        assertThat(run("--url", "hadron://127.0.0.1:4", "get", "--timeout", "100ms").err())
                .contains("127.0.0.1:4 (from --url)");
    }

    @Test
    void theTokenOfAContextGoesOnlyToItsAddresses() {
        run("context", "set", "prod", "--url", "hadron://a:7400,b:7401", "--token", "secret");
        assertThat(resolve(null, null, Map.of()).credentials().token()).isEqualTo("secret");
        assertThat(resolve("B:7401,a", null, Map.of()).credentials().token()).isEqualTo("secret");
        for (String other : List.of("hadron://c:7400", "a:7401", "a:7400,c:7400", "http://a")) {
            assertThat(resolve(other, null, Map.of()).credentials().token()).isNull();
            assertThat(resolve(null, null, Map.of("HADRON_URL", other)).credentials().token())
                    .isNull();
            assertThat(resolve(other, "prod", Map.of()).credentials().token()).isNull();
        }
        assertThat(resolve("c", "prod", Map.of()).notice()).contains("prod is not sent");
        assertThat(resolve("c", "prod", Map.of("HADRON_TOKEN", "mine")).credentials().token())
                .isEqualTo("mine");
        assertThat(run("context", "set", "prod", "--url", "c").err()).contains("token is kept");
    }

    @Test
    void theCredentialsOfATlsContextNeverTravelPlain() {
        run(
                "context",
                "set",
                "prod",
                "--url",
                "hadron+tls://a",
                "--token-file",
                "/t",
                "--ca",
                "/ca");
        assertThat(resolve("hadron+tls://a:7400", null, Map.of()).credentials())
                .isEqualTo(new Credentials(null, Path.of("/t"), Path.of("/ca"), null, null));
        for (String other : List.of("hadron://a", "a", "hadron+tls://b")) {
            assertThat(resolve(other, "prod", Map.of()).credentials()).isEqualTo(Credentials.NONE);
            assertThat(resolve(null, null, Map.of("HADRON_URL", other)).credentials())
                    .isEqualTo(Credentials.NONE);
        }
        assertThat(resolve(null, null, Map.of("HADRON_TOKEN", "mine")).credentials())
                .isEqualTo(new Credentials("mine", null, Path.of("/ca"), null, null));
    }

    @Test
    void contradictingCredentialsAreWrongUsage() {
        for (CliRun run :
                List.of(
                        runAt("hadron://127.0.0.1:1", "get", "--ca", "ca.pem"),
                        runAt(
                                "hadron://127.0.0.1:1",
                                "get",
                                "--token",
                                "s3cret",
                                "--token-file",
                                "t"),
                        runAt("hadron://127.0.0.1:1", "get", "--tokn=s3cret"),
                        runAt("hadron+tls://127.0.0.1:1", "get", "--client-cert", "c.pem"))) {
            assertThat(run.code()).as(run.err()).isEqualTo(2);
            assertThat(run.err()).doesNotContain("s3cret");
        }
    }

    private Target resolve(String url, String context, Map<String, String> more) {
        Map<String, String> variables = new TreeMap<>(more);
        variables.put("XDG_CONFIG_HOME", config.toString());
        return Target.resolve(
                new GlobalOptions(null, url, Credentials.NONE, context, null, null),
                new Env(
                        InputStream.nullInputStream(),
                        OutputStream.nullOutputStream(),
                        System.err,
                        variables,
                        Env.Terminals.NONE));
    }

    @Test
    void contextsAreListedWithoutTheirTokens() throws IOException {
        run("context", "set", "a", "--url", "hadron://h:1", "--token", "secret", "-n", "shop");
        CliRun list = run("context", "list");
        assertThat(list.out()).doesNotContain("secret");
        assertThat(CliRun.fields(list.json().path(0)))
                .containsExactly("name", "current", "url", "namespace", "hasToken");
        assertThat(list.json().path(0).path("current").asBoolean()).isTrue();
        Path file = config.resolve("hadron/contexts.json");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
    }

    @Test
    void unknownContextsGetANearOne() {
        run("context", "set", "prod", "--url", "hadron://h:1");
        CliRun run = run("--context", "prdo", "get");
        assertThat(run.code()).isEqualTo(3);
        assertThat(run.err()).contains("Did you mean prod?");
        assertThat(run("context", "delete", "prod").code()).isZero();
        assertThat(run("context", "list", "-o", "json").json()).isEmpty();
    }

    @Test
    void aDamagedFileIsNamed() throws IOException {
        Files.createDirectories(config.resolve("hadron"));
        Files.writeString(config.resolve("hadron/contexts.json"), "{\"token\": s3cret");
        CliRun run = run("get");
        assertThat(run.code()).isEqualTo(1);
        assertThat(run.err()).contains("contexts.json").doesNotContain("s3cret");
    }

    /** Notepad and PowerShell start files with a byte-order mark, or write UTF-16. */
    @Test
    void theFileMayBeSavedInAnyWay() throws IOException {
        Files.createDirectories(config.resolve("hadron"));
        String text = "\ufeff{\r\n\"contexts\":{\"prod\":{\"url\":\"hadron://h:1\"}}}\r\n";
        for (var charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE)) {
            Files.write(config.resolve("hadron/contexts.json"), text.getBytes(charset));
            assertThat(run("context", "list", "-o", "json").json()).hasSize(1);
        }
    }
}
