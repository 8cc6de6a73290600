package io.hadron.system.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.cli.CliRun;
import io.hadron.operations.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The commands, against {@code server dev --secure}. */
@Tag("e2e")
@Tag("slow")
class AccessCommandsTest {
    private static final String PASSWORD = " Zürich horse battery ";
    private static Path data;
    private static SecureDev dev;
    @TempDir private Path home;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        data = folder.resolve("Ann's $data");
        dev = SecureDev.start(data, 1);
        expect(
                0,
                dev.admin()
                        .input(
                                """
                                {kind: Stream, metadata: {name: orders}}
                                ---
                                kind: Pipeline
                                metadata: {name: fulfil}
                                spec: {input: orders, triggers: [order], stages: [{name: ship}]}
                                ---
                                {kind: Role, metadata: {name: shipper}, spec: {allow: [{namespace: default, stages: [fulfil/ship]}]}}
                                ---
                                kind: Role
                                metadata: {name: service}
                                spec: {allow: [{namespace: default, publish: [notes], consume: [notes], groups: [mine]}]}
                                ---
                                {kind: Stream, metadata: {name: notes}}
                                """),
                "apply -f - --timeout 2m");
    }

    @AfterAll
    static void stop() throws InterruptedException {
        if (dev != null) {
            dev.close();
        }
    }

    /** Without a timeout, a command waits only ten seconds for its connection. */
    private static CliRun expect(int code, CliRun.Setup shell, String command) {
        return SecureDev.expect(
                code, shell, command.contains("--timeout") ? command : command + " --timeout 1m");
    }

    private static String token(String name, String role) {
        return expect(0, dev.admin(), "token create " + name + " --role " + role + " -o table")
                .out()
                .strip();
    }

    private CliRun.Setup person() {
        return dev.stranger().variable("XDG_CONFIG_HOME", home.toString());
    }

    @Test
    void aTokenIsShownOnceAndWorksUntilItIsRevoked() {
        JsonNode made =
                expect(0, dev.admin(), "token create ci --role viewer --expires 90d").json();
        assertThat(CliRun.fields(made))
                .containsExactly(
                        "name", "roles", "created", "createdBy", "expires", "lastUsed", "secret");
        String secret = made.path("secret").asText();
        for (String format : List.of("table", "json", "yaml", "ndjson")) {
            assertThat(expect(0, dev.admin(), "token list -o " + format).out())
                    .contains("ci", made.path("expires").asText())
                    .doesNotContain(secret);
            assertThat(expect(0, dev.admin(), "whoami --token " + secret + " -o " + format).out())
                    .contains("token:ci", "viewer");
        }
        assertThat(expect(1, dev.admin(), "token list --token " + secret).err())
                .contains("FORBIDDEN");
        expect(4, dev.admin(), "token create ci --role viewer");
        expect(1, dev.admin(), "token create other --role nothing");
        expect(2, dev.admin(), "token revoke ci");
        assertThat(expect(2, dev.admin(), "token revoke " + secret).err()).doesNotContain(secret);
        assertThat(CliRun.fields(expect(0, dev.admin(), "token revoke ci --yes").json()))
                .containsExactly("name", "silentNodes");
        expect(3, dev.admin(), "token revoke ci --yes");
        assertThat(expect(1, dev.admin(), "get --token " + secret).err())
                .contains("UNAUTHORIZED")
                .doesNotContain(secret);
    }

    @Test
    void aSavedTokenIsPrivate() throws IOException {
        expect(
                1,
                dev.admin(),
                "token create saved --role viewer --save " + home.resolve("no/file"));
        Path file = home.resolve("token");
        CliRun run = expect(0, dev.admin(), "token create saved --role viewer --save " + file);
        assertThat(run.out() + run.err()).doesNotContain(Files.readString(file).strip());
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        expect(0, dev.stranger().variable("HADRON_TOKEN_FILE", file.toString()), "cluster status");

        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));
        expect(0, dev.admin(), "token create shared --role viewer --save " + file);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-r-----");
    }

    @Test
    void misplacedCredentialsAreRefusedAndNotRepeated() {
        expect(2, dev.admin(), "whoami --token-file=");
        assertThat(expect(1, person().input("x".repeat(20_000)), "login --user ann").err())
                .contains("password has more");
        assertThat(expect(2, dev.admin(), "login " + dev.token()).err())
                .doesNotContain(dev.token());
        assertThat(
                        expect(
                                        2,
                                        dev.admin(),
                                        "whoami --url " + dev.url().replace("//", "//ann:sesame@"))
                                .err())
                .doesNotContain("sesame");
    }

    @Test
    void doctorNamesATokenInUseThatEndsSoon() {
        String secret =
                expect(0, dev.admin(), "token create ending --role viewer --expires 2d -o table")
                        .out();
        expect(0, dev.stranger().variable("HADRON_TOKEN", "\ufeff" + secret), "whoami");
        await().atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofSeconds(2))
                .until(() -> dev.admin().run("doctor").out().contains("such as ending"));
    }

    @Test
    void aUserLogsInAndOut() throws IOException {
        expect(1, dev.admin().input("short"), "user create ann --role viewer");
        expect(2, dev.admin().input(""), "user create ann --role viewer");
        expect(
                0,
                dev.admin()
                        .input(
                                ("\ufeff" + PASSWORD + "\r\n\r\n")
                                        .getBytes(StandardCharsets.UTF_16LE)),
                "user create ann --role viewer");
        assertThat(expect(0, dev.admin(), "user list -o table").out()).contains("ann");
        expect(1, person().input(PASSWORD.strip()), "login --user ann");
        assertThat(expect(0, person().input(PASSWORD), "login --user ann").json().path("documents"))
                .hasSize(1);
        CliRun.Setup bare = new CliRun.Setup().variable("XDG_CONFIG_HOME", home.toString());
        assertThat(expect(0, bare, "context list").out()).contains(dev.url());
        assertThat(expect(0, bare, "whoami").out()).contains("user:ann");
        // The same node under another name would accept the session, if it were sent.
        expect(
                1,
                person().variable("HADRON_URL", dev.url().replace("127.0.0.1", "localhost")),
                "whoami");

        Path contexts = home.resolve("hadron/contexts.json");
        String session = Json.parse(Files.readString(contexts)).findValue("login").asText();
        JsonNode logout = expect(0, bare, "logout").json();
        assertThat(CliRun.fields(logout)).containsExactly("silentNodes", "context", "ended");
        assertThat(logout.path("ended").asBoolean()).isTrue();
        assertThat(Files.readString(contexts)).doesNotContain(session);
        expect(1, bare, "whoami --token " + session);
    }

    @Test
    void aNewPasswordEndsTheSessions() {
        expect(0, dev.admin().input(PASSWORD), "user create bob --role shipper");
        expect(0, person().input(PASSWORD), "login --user bob");
        expect(0, person().input(PASSWORD + "\nthe second password\n"), "user passwd");
        expect(1, person(), "whoami");
        assertThat(expect(0, person(), "logout").json().path("ended").asBoolean()).isFalse();
        expect(0, dev.admin().input("the third password"), "user passwd bob");
        expect(0, person().input("the third password"), "login --user bob");
        expect(0, dev.admin(), "user delete bob");
        expect(1, person(), "whoami");
        expect(3, dev.admin(), "user delete bob");
    }

    @Test
    void dailyCommandsAndDoctorNeedFewRights() {
        CliRun.Setup service = dev.stranger().variable("HADRON_TOKEN", token("service", "service"));
        for (String command :
                List.of(
                        "pub notes a --create",
                        "pub notes b --atomic",
                        "peek notes",
                        "sub notes --group mine --create --from first --count 1",
                        "group next mine --ack",
                        "group describe mine",
                        "group list",
                        "stream list",
                        "describe Stream/notes",
                        "wait Stream/notes",
                        "dlq list")) {
            expect(0, service, command);
        }
        assertThat(expect(0, service, "doctor").out())
                .contains("token:service", "nodes are not checked");
        expect(1, dev.stranger(), "doctor");
        for (String command :
                List.of(
                        "pub orders a",
                        "sub orders",
                        "topic pub news a",
                        "topic sub news",
                        "wait cluster",
                        "pipeline work fulfil ship --exec true")) {
            assertThat(expect(1, service, command).err()).contains("FORBIDDEN");
        }
    }

    @Test
    @Timeout(240)
    void aWorkerKeepsItsTokenFileFromItsProgramAndEndsWithItsToken() throws Exception {
        String secret = token("worker", "shipper");
        Path file = Files.writeString(home.resolve("token"), secret);
        Path seen = home.resolve("seen");
        try (CliProcess worker =
                new CliProcess(
                        dev.url(),
                        "pipeline",
                        "work",
                        "fulfil",
                        "ship",
                        "--timeout",
                        "1m",
                        "--ca",
                        dev.ca(),
                        "--token-file",
                        file.toString(),
                        "--exec",
                        "env > " + seen + "; echo shipped >&2")) {
            expect(0, dev.admin(), "pub orders 17 --type order");
            worker.awaitMessage("shipped");
            assertThat(Files.readString(seen))
                    .contains("HADRON_URL=" + dev.url())
                    .doesNotContain(secret, file.toString());
            expect(0, dev.admin(), "token revoke worker --yes");
            assertThat(worker.exitCode()).isOne();
            assertThat(worker.messages()).contains("UNAUTHORIZED");
        }
    }

    @Test
    void theNextStartKeepsAuthorityAndTokenUnlessThatIsRevoked() throws Exception {
        String authority = Files.readString(Path.of(dev.ca()));
        String first = dev.token();
        dev.close();
        dev = SecureDev.start(data, 1);
        assertThat(dev.token()).isEqualTo(first);
        assertThat(Path.of(dev.ca())).hasContent(authority);
        expect(0, dev.admin(), "token revoke admin --yes --timeout 1m");
        dev.close();
        dev = SecureDev.start(data, 1);
        assertThat(dev.token()).isNotEqualTo(first);
        expect(0, dev.admin(), "get Stream/orders --timeout 1m");
    }
}
