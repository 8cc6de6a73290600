package io.hadron.server.auth;

import static io.hadron.server.auth.Line.assertFailure;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.hadron.fixtures.wire.WireClient;
import io.hadron.proto.AccessTokens;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.frame.FrameKind;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.CallerInfo;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.Revoked;
import io.hadron.proto.wire.UserCreateRequest;
import io.hadron.proto.wire.UserDeleteRequest;
import io.hadron.proto.wire.UserEntry;
import io.hadron.proto.wire.UserListResponse;
import io.hadron.proto.wire.UserPasswordRequest;
import io.hadron.server.oidc.FakeIssuer;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class SessionsTest extends RequiredNode {
    private static UserCreateRequest user(String name, String password, String role) {
        return UserCreateRequest.newBuilder()
                .setName(name)
                .setPassword(password)
                .addRoles(role)
                .build();
    }

    private Line password(String user, String password) throws Exception {
        return line(Line.hello(password).setUser(user));
    }

    private Line newUser(String name, String role) throws Exception {
        admin().call(Method.USER_CREATE, user(name, PASSWORD, role), UserEntry.parser());
        return password(name, PASSWORD);
    }

    @Test
    @Tag("slow")
    void aPasswordOnlyStartsASessionWhichCannotProlongItself() throws Exception {
        Line password = newUser("ann", "admin");
        assertFailure(password.ask(Method.TOKEN_LIST, null), ErrorCode.FORBIDDEN, "");
        long before = System.currentTimeMillis();
        String token = password.login();
        Line session = line(token);
        CallerInfo info = session.whoAmI();
        assertThat(info.getCaller()).isEqualTo("user:ann");
        assertThat(info.getExpiresAtMs() - Duration.ofHours(12).toMillis())
                .isBetween(before, System.currentTimeMillis());
        assertThat(session.call(Method.USER_LIST, null, UserListResponse.parser()).toString())
                .contains("ann")
                .doesNotContain("argon");
        assertFailure(
                session.ask(Method.LOGIN, Line.loginRequest(AccessTokens.draw())),
                ErrorCode.FORBIDDEN,
                "another session");

        session.call(Method.LOGOUT, null, Revoked.parser());
        session.assertClosed("session has ended");
        assertRefused(token, "no longer valid");
    }

    @Test
    @Tag("slow")
    void aChangedIssuerEndsItsConnectionsAndSessions() throws Exception {
        try (FakeIssuer issuer = new FakeIssuer()) {
            String document =
                    "{kind: Issuer, metadata: {name: corp}, spec: {issuer: '"
                            + issuer.url
                            + "', audience: hadron, login: LOGIN, roles: [{role: viewer}]}}";
            Instant end = Instant.now().plusSeconds(3_600);
            String token = issuer.sign(issuer.claims(end));
            assertRefused(token, "");
            node.apply(document.replace("LOGIN", "true"));
            Line signed = line(token);
            assertThat(signed.welcome().getCaller()).isEqualTo("issuer:corp/ann");
            assertRefused(issuer.sign(issuer.claims(end.minusSeconds(7_200))), "expired");
            assertFailure(
                    signed.renew(issuer.sign(issuer.claims(end).subject("bob"))),
                    ErrorCode.UNAUTHORIZED,
                    "another caller");
            signed.renew(issuer.sign(issuer.claims(end.plusSeconds(7_200))));
            assertThat(signed.whoAmI().getExpiresInMs()).isGreaterThan(7_200_000);
            Line session = line(signed.login());
            assertThat(session.whoAmI().getRolesList()).containsExactly("viewer");

            node.apply(document.replace("LOGIN", "false"));
            session.assertClosed("session has ended");
            assertFailure(signed.wire.read(), ErrorCode.CONNECTION_LOST, "checked again");
            assertFailure(
                    line(token).ask(Method.LOGIN, Line.loginRequest(AccessTokens.draw())),
                    ErrorCode.FORBIDDEN,
                    "may not start sessions");
        }
    }

    @Test
    @Tag("slow")
    void aSessionNeverOutlivesItsToken() throws Exception {
        Line token = line(expiring("hour", Duration.ofHours(1)));
        assertThat(line(token.login()).whoAmI().getExpiresAtMs())
                .isEqualTo(token.whoAmI().getExpiresAtMs());
        assertFailure(token.ask(Method.LOGOUT, null), ErrorCode.INVALID_REQUEST, "no session");
    }

    @Test
    @Tag("slow")
    void ownPasswordNeedsTheOldOneAndEndsAllSessions() throws Exception {
        Line old = newUser("bob", "admin");
        Line session = line(old.login());
        var change = UserPasswordRequest.newBuilder().setPassword("cafe\u0301 with a long name");
        assertFailure(
                session.ask(Method.USER_PASSWORD, change.setName("bob").build()),
                ErrorCode.INVALID_REQUEST,
                "old password");
        assertFailure(
                session.insist(
                        Method.USER_PASSWORD, change.clearName().setOldPassword("wrong").build()),
                ErrorCode.UNAUTHORIZED,
                "wrong");

        session.call(
                Method.USER_PASSWORD, change.setOldPassword(PASSWORD).build(), Revoked.parser());
        session.assertClosed("session has ended");
        old.assertClosed("");

        Line next = line(password("bob", "caf\u00e9 with a long name").login());
        admin().call(
                        Method.USER_DELETE,
                        UserDeleteRequest.newBuilder().setName("bob").build(),
                        Revoked.parser());
        next.assertClosed("session has ended");
    }

    @Test
    @Tag("slow")
    void aPasswordHas12To1024Characters() throws Exception {
        Line admin = admin();
        String key = Character.toString(0x1F511); // two chars, one character
        for (int length : new int[] {0, 11, 1_025}) {
            assertFailure(
                    admin.ask(Method.USER_CREATE, user("cy", key.repeat(length), "viewer")),
                    ErrorCode.INVALID_REQUEST,
                    "12 to 1,024");
        }
        admin.call(Method.USER_CREATE, user("cy", key.repeat(1_024), "viewer"), UserEntry.parser());
        assertThat(password("cy", key.repeat(1_024)).welcome().getCaller()).isEqualTo("user:cy");
    }

    @Test
    @Tag("slow")
    void requestsBehindHelloWaitForItsCheck() throws Exception {
        newUser("dee", "viewer");
        while (true) {
            try (WireClient client = new WireClient(node.port())) {
                client.socket().setSoTimeout(90_000);
                client.send(FrameKind.HELLO, null, 0, Line.hello(PASSWORD).setUser("dee").build());
                client.send(
                        FrameKind.REQUEST, Method.LOGIN, 1, Line.loginRequest(AccessTokens.draw()));
                WireClient.Frame greeting = client.read();
                if (Line.isUnchecked(greeting)) {
                    continue;
                }
                assertThat(greeting.kind()).isEqualTo(FrameKind.WELCOME);
                assertThat(client.read().header(CallerInfo.parser()).getCaller())
                        .isEqualTo("user:dee");
                return;
            }
        }
    }

    @Test
    void loginsAreAuditedAndNoSecretReachesTheLogOrTheDisk() throws Exception {
        var log = new ListAppender<ILoggingEvent>();
        log.list = new CopyOnWriteArrayList<>();
        log.start();
        var root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
        root.addAppender(log);
        String session = newUser("eve", "viewer").login();
        String[] secrets = {PASSWORD, session, node.token("kept", "viewer"), node.adminToken()};
        line(session).whoAmI();
        Failure swapped = password(PASSWORD, "eve").greeting.failure();
        assertThat(password("eve", PASSWORD + "!").greeting.failure()).isEqualTo(swapped);

        List<String> audit = new ArrayList<>();
        try (var reader = node.admin().reader("_hadron/audit").open()) {
            while (audit.stream()
                    .noneMatch(it -> it.contains("User/eve") && it.contains("UNAUTHORIZED"))) {
                var record = Objects.requireNonNull(reader.poll(Duration.ofSeconds(90)));
                audit.add(
                        new String(Objects.requireNonNull(record.value()), StandardCharsets.UTF_8));
            }
        } finally {
            root.detachAppender(log);
        }
        assertThat(audit)
                .anyMatch(it -> it.contains("user:eve") && it.contains("HELLO"))
                .anyMatch(it -> it.contains("ADMIN_TOKEN"));
        assertThat(audit + " " + log.list + swapped).doesNotContain(secrets);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(node.data())))
                .isEqualTo("rwx------");
        assertThat(filesWith(secrets)).containsExactly(node.data().resolve("admin-token"));
    }

    private static List<Path> filesWith(String[] secrets) throws IOException {
        List<Path> found = new ArrayList<>();
        try (Stream<Path> files = Files.walk(node.data())) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                try (InputStream in = Files.newInputStream(file)) {
                    // Larger files are preallocated, and empty beyond this.
                    String content =
                            new String(in.readNBytes(4 << 20), StandardCharsets.ISO_8859_1);
                    if (Stream.of(secrets).anyMatch(content::contains)) {
                        found.add(file);
                    }
                } catch (NoSuchFileException e) {
                    // The node has replaced the file meanwhile.
                }
            }
        } catch (UncheckedIOException e) {
            if (e.getCause() instanceof NoSuchFileException) {
                return filesWith(secrets); // a file has vanished during the walk
            }
            throw e;
        }
        return found;
    }
}
