package io.hadron.harness.scenario;

import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.Message;
import io.hadron.client.Publisher;
import io.hadron.client.Reader;
import io.hadron.client.StartAt;
import io.hadron.client.admin.Admin;
import io.hadron.client.admin.ObjectRef;
import io.hadron.fixtures.os.Commands;
import io.hadron.harness.access.Greeting;
import io.hadron.harness.access.Leaks;
import io.hadron.harness.access.SecretSearch;
import io.hadron.harness.cluster.Node;
import io.hadron.launch.Jvm;
import io.hadron.proto.frame.FrameException;
import io.hadron.proto.tls.TlsFiles;
import io.hadron.proto.tls.TlsMaterial;
import io.hadron.proto.wire.Hello;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.interfaces.ECPrivateKey;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Knows the secrets of a run, and searches the output, files and heaps of its nodes for them. */
final class SecretTraces {
    private static final String ADMIN = "the admin's token";
    private static final String CLUSTER_SECRET = "the cluster secret";
    private static final String TLS_KEY = "the TLS key";
    private static final Duration WITHIN = Duration.ofSeconds(60);

    private final Trial trial;
    private final GuardedStage secured;
    private final HadronClient client;
    private final SecretSearch search = new SecretSearch();
    private final Leaks leaks = new Leaks();
    private final Set<String> errors = ConcurrentHashMap.newKeySet();
    private final String planted;

    SecretTraces(Trial trial, GuardedStage secured) throws IOException {
        this.trial = trial;
        this.secured = secured;
        client = secured.stage().client();
        planted = "planted-" + password(Leaks.PLANTED);
        Node node = secured.stage().cluster().node(0);
        secret(ADMIN, secured.adminToken());
        secret(CLUSTER_SECRET, node.setting("HADRON_CLUSTER_SECRET"));
        TlsMaterial own =
                TlsFiles.read(
                                Path.of(node.setting("HADRON_LISTEN_TLS_CERTIFICATE")),
                                Path.of(node.setting("HADRON_LISTEN_TLS_KEY")),
                                null)
                        .parse();
        secret(
                TLS_KEY,
                "%064x".formatted(((ECPrivateKey) Objects.requireNonNull(own.key())).getS()));
    }

    String secret(String name, String secret) {
        return search.add(name, secret);
    }

    String password(String name) {
        return secret(name, UUID.randomUUID().toString().replace("-", ""));
    }

    /** Keeps a text that a node has answered. Any thread. */
    void error(String text) {
        errors.add(text);
    }

    /** Runs a call that must fail, and keeps its error with all causes. */
    void refused(String mistake, Runnable call) {
        try {
            call.run();
            trial.problem(mistake + " is accepted");
        } catch (HadronException | IllegalArgumentException e) {
            var text = new StringWriter();
            e.printStackTrace(new PrintWriter(text));
            error(text.toString());
        }
    }

    /**
     * Uses one secret as the name of a stream and of a client. The nodes then spread it to every
     * place.
     */
    void plant() throws IOException, FrameException {
        refused(
                "a missing stream",
                () -> client.admin().describe(new ObjectRef("Stream", "default", planted)));
        client.admin().createStream(planted);
        try (Publisher publisher = client.publisher(planted)) {
            publisher.publishAsync(Event.record("k", "v")).join();
        }
        for (Node node : secured.stage().cluster().nodes()) {
            // A node logs the name of a client with an unknown version.
            Greeting.of(
                    secured.ports().tls(node.port()),
                    Hello.newBuilder().setClientName(planted).build());
        }
    }

    void search() throws Exception {
        for (String error : errors) {
            leaks.add("the errors", error.lines().findFirst().orElse(""), search.in(error));
        }
        searchListings();
        for (String stream : List.of("_hadron/events", "_hadron/metrics", "_hadron/audit")) {
            searchStream(stream);
        }
        List<Node> nodes = secured.stage().cluster().nodes();
        for (Node node : nodes) {
            for (String path : List.of("/metrics", "/health", "/ready")) {
                leaks.add(
                        "the admin pages",
                        node.name() + path,
                        search.in(
                                secured.ports()
                                        .page("https", node, path, secured.adminToken())
                                        .text()));
            }
        }
        for (Node node : nodes) {
            searchHeap(node);
            searchData(node);
        }
        for (Node node : nodes) {
            node.stop(); // writes the merged audit records, to the stream or the log
            searchData(node);
            leaks.add(
                    "the log of " + node.name(),
                    "level trace",
                    search.in(trial.work().resolve(node.name() + ".out")));
        }
        leaks.problems().stream().distinct().forEach(trial::problem);
        trial.note("searched: " + String.join(", ", leaks.places()));
    }

    private void searchListings() throws IOException {
        Admin admin = client.admin();
        List<Object> answers =
                List.of(
                        admin.get("", "", ""),
                        admin.get("Role", "", ""),
                        admin.get("Issuer", "", ""),
                        admin.access().tokens(),
                        admin.access().users(),
                        admin.access().whoAmI(),
                        admin.status(),
                        admin.security());
        leaks.add("the listings", "get, tokens, users, status", search.in(answers.toString()));
    }

    private void searchStream(String stream) throws IOException {
        Set<String> found = new TreeSet<>();
        long deadline = System.nanoTime() + WITHIN.toNanos();
        try (Reader reader = client.reader(stream).from(StartAt.first()).open()) {
            while (!reader.caughtUp()
                    || (!found.contains(Leaks.PLANTED) && System.nanoTime() < deadline)) {
                Message message = reader.poll(Duration.ofMillis(200));
                if (message != null) {
                    List<@Nullable String> headers =
                            message.headers().stream()
                                    .<@Nullable String>map(header -> message.header(header.key()))
                                    .toList();
                    found.addAll(search.in(message.keyText() + headers + message.valueText()));
                }
            }
        }
        leaks.add(stream, "its records", found);
    }

    /** A node needs its own two secrets in memory. A dump with a leak stays for inspection. */
    private void searchHeap(Node node) throws IOException, InterruptedException {
        Path dump = trial.work().resolve(node.name() + ".hprof").toAbsolutePath();
        Commands.run(
                Jvm.program("jcmd"), Long.toString(node.pid()), "GC.heap_dump", "\"" + dump + "\"");
        if (!leaks.add(
                "the heap of " + node.name(),
                dump.toString(),
                search.in(dump),
                CLUSTER_SECRET,
                TLS_KEY)) {
            Files.delete(dump);
        }
    }

    private void searchData(Node node) throws IOException {
        searchData("the data of " + node.name(), node.data());
    }

    private void searchData(String place, Path path) throws IOException {
        try {
            if (Files.isDirectory(path)) {
                try (var children = Files.newDirectoryStream(path)) {
                    for (Path child : children) {
                        searchData(place, child);
                    }
                }
            } else if (path.endsWith("admin-token")) {
                leaks.add(place, path.toString(), search.in(path), ADMIN);
            } else {
                leaks.add(place, path.toString(), search.in(path));
            }
        } catch (NoSuchFileException e) {
            trial.say(path + " was deleted by its node during the search");
        }
    }
}
