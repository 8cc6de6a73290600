package io.hadron.links;

import static org.awaitility.Awaitility.await;

import io.hadron.client.ClientBuilder;
import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.Message;
import io.hadron.client.Publisher;
import io.hadron.client.Reader;
import io.hadron.client.StartAt;
import io.hadron.client.admin.ChangeSet;
import io.hadron.client.admin.ObjectRef;
import io.hadron.client.internal.admin.LinkCalls;
import io.hadron.client.internal.admin.LinkCalls.Probe;
import io.hadron.client.internal.admin.MirrorRow;
import io.hadron.launch.LocalPorts;
import io.hadron.operations.Call;
import io.hadron.operations.ObjectNames;
import io.hadron.operations.schema.Waiting;
import io.hadron.operations.schema.WantedState;
import io.hadron.server.cluster.StatusProbe;
import io.hadron.server.config.ConfigLoader;
import io.hadron.server.config.HostPort;
import io.hadron.server.node.HadronNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.jspecify.annotations.Nullable;

/** A cluster in this process, at either end of a link. Nodes count from 1. */
final class Site implements Call, AutoCloseable {
    static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final String SECRET = "the-secret-of-a-cluster-in-a-test";
    private static final Map<String, Site> SHARED = new HashMap<>();

    final Path folder = unchecked(() -> Files.createTempDirectory("hadron-links"));
    private final List<Map<String, String>> settings = new ArrayList<>();
    private final Map<Integer, HadronNode> running = new ConcurrentSkipListMap<>();
    private @Nullable HadronClient client;

    /** Starts the nodes, with settings such as {@code storage.fullBelow=1GiB}. */
    Site(int nodes, String... more) {
        for (int node = 1; node <= nodes; node++) {
            settings.add(new HashMap<>());
            for (String port : List.of("listen", "admin", "controller", "peer")) {
                set(node, port + ".port=" + LocalPorts.free());
            }
            set(
                    node,
                    "node.id=node-" + node,
                    "node.data=" + data(node),
                    "links.directory=" + folder.resolve("links"),
                    "network.handshakeTimeout=90s",
                    "network.frameTimeout=90s");
            if (nodes > 1) {
                set(node, "cluster.secret=" + SECRET, "peer.timeout=30s");
            }
            if (node > 1) {
                set(node, "cluster.join=127.0.0.1:" + port(1));
            }
            restart(node, more);
        }
        if (nodes >= 3) {
            until(() ->
                    new StatusProbe(SECRET)
                                    .ask(new HostPort("127.0.0.1", port(1)))
                                    .getCrcVotersCount()
                            >= 3);
        }
    }

    /** A node that all tests share. A test that stops it must start it again. */
    static Site east() {
        return shared("east");
    }

    /** The second shared node. */
    static Site west() {
        return shared("west");
    }

    private static synchronized Site shared(String name) {
        return SHARED.computeIfAbsent(
                name,
                _ -> {
                    Site site = new Site(1);
                    Runtime.getRuntime().addShutdownHook(new Thread(site::close));
                    return site;
                });
    }

    private void set(int node, String... changes) {
        for (String setting : changes) {
            String[] pair = setting.split("=", 2);
            String name =
                    "HADRON_"
                            + pair[0].replaceAll("([A-Z])", "_$1")
                                    .replace('.', '_')
                                    .toUpperCase(Locale.ROOT);
            settings.get(node - 1).compute(name, (_, _) -> pair[1].isEmpty() ? null : pair[1]);
        }
    }

    void stop(int node) {
        HadronNode stopping = running.remove(node);
        if (stopping != null) {
            stopping.close();
        }
    }

    /** Starts a node on its old ports. Changed settings stay; an empty value removes one. */
    void restart(int node, String... changes) {
        stop(node);
        set(node, changes);
        running.put(
                node,
                unchecked(() ->
                        HadronNode.start(
                                ConfigLoader.fromEnvironment(settings.get(node - 1)), "test")));
    }

    /** Runs a step for all nodes at once, as a start without a majority needs. */
    void onEachNode(IntConsumer step) {
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            IntStream.rangeClosed(1, settings.size())
                    .mapToObj(node -> CompletableFuture.runAsync(() -> step.accept(node), threads))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
    }

    Path data(int node) {
        return folder.resolve("node-" + node);
    }

    int port(int node) {
        return Integer.parseInt(settings.get(node - 1).get("HADRON_LISTEN_PORT"));
    }

    String url() {
        return "hadron://"
                + IntStream.rangeClosed(1, settings.size())
                        .mapToObj(node -> "127.0.0.1:" + port(node))
                        .collect(Collectors.joining(","));
    }

    @Override
    public synchronized HadronClient client() {
        return client == null ? connect(HadronClient.builder(url())) : client;
    }

    /** Sets the client of a secured site. */
    synchronized HadronClient connect(ClientBuilder builder) {
        client = builder.connectTimeout(PATIENCE).requestTimeout(PATIENCE).connect();
        return client;
    }

    @Override
    public Duration timeout() {
        return PATIENCE;
    }

    @Override
    public ZoneId zone() {
        return ZoneOffset.UTC;
    }

    @Override
    public void say(String text) {}

    /** Applies one document. The spec is YAML in flow style, without its braces. */
    void apply(String kind, String name, String spec) {
        admin().apply(
                        ChangeSet.of(
                                "test.yaml",
                                "{kind: "
                                        + kind
                                        + ", metadata: {name: "
                                        + name
                                        + "}, spec: {"
                                        + spec
                                        + "}}"));
    }

    void link(String name, String url) {
        apply("Link", name, "url: '" + url + "'");
    }

    /** Makes a link and a mirror, both with the name of the source's stream. */
    void mirror(Site source, String stream) {
        link(stream, source.url());
        apply("Stream", stream, "mirror: {link: " + stream + "}");
    }

    void delete(String stream) {
        admin().delete(List.of(new ObjectRef("Stream", "default", stream)), true, false);
    }

    /** Publishes each text in a batch of its own, as key and value. */
    void publish(String stream, String... texts) {
        try (Publisher publisher = client().publisher(stream)) {
            for (String text : texts) {
                publisher.publish(Event.record(text, text));
            }
        }
    }

    /** Reads so many records, as sorted lines of partition, offset and value. */
    List<String> read(String stream, int count) {
        List<String> lines = new ArrayList<>();
        try (Reader reader = client().reader(stream).from(StartAt.first()).open()) {
            until(() -> {
                for (Message one; (one = reader.poll(Duration.ofMillis(20))) != null; ) {
                    lines.add(one.partition() + "@" + one.offset() + "=" + one.valueText());
                }
                return lines.size() >= count;
            });
        }
        return lines.stream().sorted().toList();
    }

    List<MirrorRow> status(String stream, Probe probe) {
        return LinkCalls.of(admin()).status("", List.of(stream), probe);
    }

    /** Waits until all partitions of a mirror match, and returns the first. */
    MirrorRow awaitRows(String stream, Predicate<MirrorRow> wanted) {
        return patiently()
                .until(
                        () -> status(stream, Probe.LAST_SEEN),
                        rows -> rows.stream().allMatch(wanted))
                .getFirst();
    }

    MirrorRow awaitState(String stream, String state, String problem) {
        return awaitRows(
                stream,
                row ->
                        row.end() >= 0
                                && row.state().equals(state)
                                && row.problem().contains(problem));
    }

    void awaitCaughtUp(String stream) {
        unchecked(() ->
                new Waiting(this, WantedState.CAUGHT_UP)
                        .await(
                                new ObjectNames(() -> "default", null),
                                "Stream/default/" + stream,
                                this::say));
    }

    String metrics(int node) {
        URI page =
                URI.create(
                        "http://127.0.0.1:"
                                + settings.get(node - 1).get("HADRON_ADMIN_PORT")
                                + "/metrics");
        return unchecked(() -> {
            try (InputStream text = page.toURL().openStream()) {
                return new String(text.readAllBytes(), StandardCharsets.UTF_8);
            }
        });
    }

    static void until(Callable<Boolean> condition) {
        patiently().until(condition);
    }

    private static ConditionFactory patiently() {
        return await().atMost(PATIENCE)
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(50));
    }

    static <T> T unchecked(Callable<T> step) {
        try {
            return step.call();
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public synchronized void close() {
        if (client != null) {
            client.close();
        }
        onEachNode(this::stop);
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.toList().reversed()) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
