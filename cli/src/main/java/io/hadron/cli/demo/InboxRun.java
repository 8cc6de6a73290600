package io.hadron.cli.demo;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.hadron.client.Message;
import io.hadron.client.Reader;
import io.hadron.client.admin.ChangeSet;
import io.hadron.operations.Figures;
import io.hadron.operations.work.CatchUp;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/** Drops files into a folder, from which two connectors bring their lines to a webhook. */
final class InboxRun {
    /** The webhook takes its time, so that each kill hits open calls. */
    private static final Duration CALL_TIME = Duration.ofMillis(25);

    private static final int WAVES = 3;
    private static final String DOCUMENTS =
            """
            {kind: Stream, metadata: {name: lines}, spec: {partitions: 1}}
            ---
            kind: Connector
            metadata: {name: inbox}
            spec: {source: directory, config: {path: in, poll: 1s, settle: 0s}, output: lines}
            ---
            {kind: Account, metadata: {name: crm}, spec: {endpoint: "http://127.0.0.1:PORT"}}
            ---
            kind: Connector
            metadata: {name: hook}
            spec: {sink: webhook, input: lines, account: crm, config: {path: events}}
            """;

    private final DemoCrew crew;
    private final List<List<String>> files;
    private final int total;
    private final Map<String, List<String>> dropped = new HashMap<>();
    private final Map<String, String> received = new ConcurrentHashMap<>();
    private final AtomicLong calls = new AtomicLong();

    record Tally(int lines, int received, long repeatedCalls, boolean right) {}

    InboxRun(DemoCrew crew, List<List<String>> files) {
        this.crew = crew;
        this.files = files;
        total = files.stream().mapToInt(List::size).sum();
    }

    Tally run() throws IOException, InterruptedException {
        HttpServer webhook =
                HttpServer.create(
                        new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0),
                        0,
                        "/events",
                        this::receive);
        webhook.setExecutor(Thread::startVirtualThread);
        webhook.start();
        try {
            Path inbox = crew.folder("in");
            String documents =
                    DOCUMENTS.replace("PORT", Integer.toString(webhook.getAddress().getPort()));
            crew.say(
                    "\n1. Files in a folder reach a webhook\n\n  $ hadron apply -f inbox.yaml\n"
                            + documents.indent(6));
            crew.admin().apply(ChangeSet.of("inbox.yaml", documents));
            for (int wave = 1; wave < WAVES; wave++) {
                drop(inbox, files.size() * wave / WAVES);
                long posted =
                        crew.await(
                                "posting",
                                total * (2L * wave - 1) / (2 * WAVES),
                                total,
                                received::size);
                crew.killOldest("after " + Figures.count(posted) + " lines at the webhook");
            }
            drop(inbox, files.size());
            crew.start(1);
            crew.await("posting", total, total, received::size);
            return check();
        } finally {
            webhook.stop(0);
        }
    }

    private void drop(Path inbox, int upTo) throws IOException {
        crew.say("  Dropping files " + (dropped.size() + 1) + " to " + upTo + " into in/");
        for (int i = dropped.size(); i < upTo; i++) {
            String name = "flights-" + (i + 1) + ".ndjson";
            Files.move(Files.write(inbox.resolveSibling(name), files.get(i)), inbox.resolve(name));
            dropped.put(name, files.get(i));
        }
    }

    private void receive(HttpExchange call) throws IOException {
        try (call) {
            String body = new String(call.getRequestBody().readAllBytes(), UTF_8);
            calls.incrementAndGet();
            LockSupport.parkNanos(CALL_TIME.toNanos());
            received.put(
                    String.valueOf(call.getRequestHeaders().getFirst("Idempotency-Key")), body);
            call.sendResponseHeaders(204, -1);
        }
    }

    private Tally check() {
        Map<String, List<String>> stored = new HashMap<>();
        try (Reader reader = CatchUp.open(crew.client(), "lines", 0)) {
            for (Message line = CatchUp.next(reader, crew.timeout());
                    line != null;
                    line = CatchUp.next(reader, crew.timeout())) {
                stored.computeIfAbsent(String.valueOf(line.keyText()), _ -> new ArrayList<>())
                        .add(String.valueOf(line.valueText()));
            }
        }
        boolean right =
                stored.equals(dropped)
                        && received.values().stream()
                                .sorted()
                                .toList()
                                .equals(files.stream().flatMap(List::stream).sorted().toList());
        long repeats = calls.get() - received.size();
        crew.say(
                right
                        ? "\n  The stream has each of the "
                                + Figures.count(total)
                                + " lines once, in the order of its file.\n  The webhook got them all. The kills repeated "
                                + Figures.count(repeats)
                                + " calls, each with its first Idempotency-Key."
                        : "\n  The lines in the stream or at the webhook differ from the files.");
        return new Tally(total, received.size(), repeats, right);
    }
}
