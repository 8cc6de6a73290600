package io.hadron.system.durable;

import static io.hadron.server.fixture.InProcessBroker.unchecked;
import static io.hadron.system.durable.Scene.until;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.hadron.client.Reader;
import io.hadron.core.model.Kind;
import io.hadron.core.model.Owned;
import io.hadron.core.survival.Fate;
import io.hadron.core.survival.Hazard;
import io.hadron.operations.Json;
import io.hadron.server.fixture.InProcessBroker;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

/** The state of connectors, jobs and plugins. */
final class WorkerFixtures {

    private WorkerFixtures() {}

    /** A service that notes its calls, and refuses the value "bad" until it is mended. */
    static final class Webhook implements AutoCloseable {
        final List<String> values = new CopyOnWriteArrayList<>();
        final Map<String, Set<String>> keys = new ConcurrentHashMap<>();
        volatile boolean mended;
        private final HttpServer server;

        Webhook() throws IOException {
            server =
                    HttpServer.create(
                            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            server.createContext("/", this::answer);
            server.start();
        }

        private void answer(HttpExchange call) throws IOException {
            try (call) {
                String value =
                        new String(call.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
                boolean takes = mended || !value.equals("bad");
                if (takes && !value.isEmpty()) {
                    keys.computeIfAbsent(value, _ -> ConcurrentHashMap.newKeySet())
                            .add(call.getRequestHeaders().getFirst("Idempotency-Key"));
                    values.add(value);
                }
                call.sendResponseHeaders(takes ? 200 : 400, -1);
            }
        }

        void connect(User user) {
            user.apply(
                    "Account",
                    "$",
                    "endpoint: 'http://127.0.0.1:" + server.getAddress().getPort() + "'");
            user.apply(
                    "Connector",
                    "$",
                    "sink: webhook, input: $, account: $, config: {path: charge}");
        }

        void deliver(User user, String prefix) {
            List<String> sent = IntStream.range(0, 6).mapToObj(i -> prefix + i).toList();
            sent.forEach(user::publish);
            until(() -> values.containsAll(sent));
        }

        @Override
        public void close() {
            server.stop(0);
        }
    }

    static Callable<Fate> sinkKeys(User user) throws IOException {
        Webhook service = user.scene.closing(new Webhook());
        user.stream();
        service.connect(user);
        service.deliver(user, "old");
        user.lateWork = () -> service.deliver(user, "late");
        return () -> {
            service.connect(user);
            user.run("connector reset $ --to first --yes");
            user.run("connector resume $");
            service.deliver(user, "new");
            assertThat(service.keys.values())
                    .allMatch(keys -> keys.size() == 1)
                    .doesNotHaveDuplicates();
            return Fate.KEPT;
        };
    }

    static Callable<Fate> sinks(User user) throws IOException {
        Webhook service = user.scene.closing(new Webhook());
        user.stream();
        service.connect(user);
        user.publish("bad");
        service.deliver(user, "old");
        until(() ->
                user.get("/connectors/default/$/parked").size() == 1
                        && user.admin()
                                        .group(owned(user, Kind.CONNECTOR, user.name, Owned.INPUT))
                                        .lag()
                                == 0);
        return () -> {
            service.values.clear();
            service.mended = true;
            user.run("connector resume $");
            if (user.scene.hazard == Hazard.COMPACTION) {
                // The key of the parked record is deleted, and a retry would bring it back.
                assertThat(Scene.attempt(user.scene.node, user.own("connector retry $"), "").err())
                        .contains("--out-of-order");
                service.deliver(user, "new");
                assertThat(service.values).doesNotContain("bad");
                assertThat(user.get("/connectors/default/$/parked").size()).isOne();
            } else {
                // Retention may have deleted the record, and with it the proof of its order.
                user.run("connector retry $ --out-of-order");
                service.deliver(user, "new");
                until(() -> service.values.contains("bad"));
            }
            assertThat(service.values).noneMatch(value -> value.startsWith("old"));
            return Fate.KEPT;
        };
    }

    static String owned(User user, Kind kind, String name, Owned part) {
        return part.nameFor(
                kind, name, user.admin().get(kind.text(), "default", name).getFirst().id());
    }

    /** Writes a file whose only line is its name. */
    static void write(User user, String name) {
        write(user, name, name);
    }

    /** A compacted stream takes only lines with keys of their own. */
    private static void writeKeyed(User user, String name) {
        write(user, name, name + "=" + name);
    }

    private static void write(User user, String name, String line) {
        unchecked(() -> {
            Path folder = Files.createDirectories(user.scene.files().resolve(user.name));
            Path hidden = Files.writeString(folder.resolve("." + name), line + "\n");
            // The clock of the file system may be a tick behind the start of the source.
            Files.setLastModifiedTime(hidden, FileTime.from(Instant.now()));
            return Files.move(hidden, folder.resolve(name));
        });
    }

    /** The source has read one file, and the first record of its planner is deleted. */
    static Callable<Fate> sources(User user) throws IOException {
        user.stream();
        Files.createDirectories(user.scene.files().resolve(user.name));
        user.apply(
                "Connector",
                "$",
                "source: directory, output: $, config: {path: $, poll: 1s, settle: 0s, keySeparator: '='}");
        user.run("connector reset $ --to latest --yes");
        writeKeyed(user, "old");
        until(() -> user.values("$").contains("old"));
        String seen = owned(user, Kind.CONNECTOR, user.name, Owned.SEEN);
        // The id of the planner's first record must outlast it. The ledger follows that record.
        try (Reader first = user.client().reader(seen).open()) {
            user.admin()
                    .trim(
                            seen,
                            0,
                            Objects.requireNonNull(first.poll(Duration.ofMinutes(1))).offset() + 1);
        }
        List<String> unread = new ArrayList<>(List.of("new"));
        user.lateWork =
                () -> {
                    writeKeyed(user, "late");
                    unread.add("late");
                    until(() -> user.values("$").contains("late"));
                };
        return () -> {
            if (user.scene.hazard == Hazard.LINK && unread.contains("late")) {
                // The promotion was forced.
                assertThat(user.scene.report).contains(user.own("connector reset default/$"));
                assertThat(user.run("connector describe $")).contains("HALTED");
                user.run("connector reset $ --to first --yes");
                until(() -> user.values("$").contains("late"));
                return Fate.KEPT;
            }
            boolean hadOld = user.values("$").contains("old");
            user.run("connector resume $");
            writeKeyed(user, "new");
            until(() -> user.values("$").containsAll(unread));
            writeKeyed(user, "last");
            until(() -> user.values("$").contains("last"));
            assertThat(user.values("$")).hasSize(unread.size() + (hadOld ? 2 : 1));
            return Fate.KEPT;
        };
    }

    static Callable<Fate> jobs(User user) {
        List<String> words = List.of("a", "b", "c", "d");
        words.forEach(word -> write(user, word));
        user.run("job submit $ --run wordcount --path $ --wait");
        String result = user.run("job result $");
        user.run("job submit $-half --run wordcount --path $ --parallel 1 --set sleep=500ms");
        // This wait asks often, since the job soon ends.
        InProcessBroker.until(() -> user.get("/jobs/default/$-half").findPath("done").asInt() > 0);
        user.admin().pause(owned(user, Kind.JOB, user.own("$-half"), Owned.TASKS));
        return () -> {
            if (!user.has("job")) {
                return Fate.LOCAL;
            }
            assertThat(user.run("job result $")).isEqualTo(result).contains(words);
            user.admin().resume(owned(user, Kind.JOB, user.own("$-half"), Owned.TASKS));
            until(() -> user.get("/jobs/default/$-half").findPath("state").asText().equals("DONE"));
            assertThat(Json.parse(user.run("job result $-half"))).isEqualTo(Json.parse(result));
            return Fate.KEPT;
        };
    }

    static Callable<Fate> plugins(User user) {
        User.json(user.send("PUT", "/plugins/default/$", "#!/bin/sh\nwc -l\n"));
        User.json(user.send("PUT", "/plugins/default/$", "#!/bin/sh\nwc -w\n"));
        List<String> versions = user.get("/plugins?namespace=default").findValuesAsText("sha256");
        assertThat(Set.copyOf(versions)).hasSize(2);
        return () -> {
            if (!user.has("plugin")) {
                return Fate.LOCAL;
            }
            assertThat(user.get("/plugins?namespace=default").findValuesAsText("sha256"))
                    .isEqualTo(versions);
            return Fate.KEPT;
        };
    }
}
