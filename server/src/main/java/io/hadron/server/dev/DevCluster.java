package io.hadron.server.dev;

import io.hadron.launch.Jvm;
import io.hadron.launch.NodeCommand;
import io.hadron.launch.NodeProcess;
import io.hadron.launch.ReadyLine;
import io.hadron.proto.wire.StatusResponse;
import io.hadron.server.cluster.StatusProbe;
import io.hadron.server.config.HostPort;
import io.hadron.server.logging.StandardError;
import io.hadron.server.session.OutOfMemory;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A cluster of processes on this machine. A node that dies is reported, but not restarted, so that
 * developers can watch the other nodes.
 */
public final class DevCluster {
    private static final long START_SECONDS = 120;
    private static final long STOP_SECONDS = 20;
    private static final long REPORT_AFTER_MS = 300;

    /** File for the launcher's start cache, if the first node should record one. */
    private static final @Nullable String RECORD = System.getProperty("hadron.dev.record");

    private final DevLayout layout;
    private final Map<String, String> settings;
    private final @Nullable DevSecurity security;
    private final @Nullable DevWorker worker;
    private final List<NodeProcess> nodes = new ArrayList<>();
    private volatile boolean stopping;

    /** Stays 0 if a signal stops the cluster. */
    private volatile int exitCode;

    public DevCluster(
            DevLayout layout,
            Map<String, String> settings,
            @Nullable DevSecurity security,
            @Nullable DevWorker worker) {
        this.worker = worker;
        this.security = security;
        this.layout = layout;
        this.settings = settings;
    }

    /**
     * Starts all nodes, reports when they are ready, and waits for their end.
     *
     * @return exit code: 0 after a stop, 1 when the nodes ended by themselves
     */
    public int run() throws InterruptedException {
        long begun = System.nanoTime();
        Runtime.getRuntime()
                .addShutdownHook(
                        Thread.ofPlatform()
                                .name("stop")
                                .unstarted(() -> {
                                    stop();
                                    StandardError.halt(exitCode);
                                }));
        String url =
                (security == null ? "hadron://" : "hadron+tls://") + addresses(layout.places());
        try {
            start();
            if (security != null) {
                System.out.print(security.exports(url));
            }
            if (worker != null) {
                worker.start(url);
            }
        } catch (IOException | ExecutionException | TimeoutException e) {
            if (stopping) {
                return exitCode; // the nodes end because this process has stopped them
            }
            Throwable cause = e.getCause() == null ? e : e.getCause();
            System.err.println("error: the cluster did not start: " + cause.getMessage());
            System.err.println(
                    "See the lines above; stop what uses the ports, or choose others with --port, --http-port and --kafka-port.");
            exitCode = 1;
            stop();
            return 1;
        }
        // One write: the nodes may log to the same file.
        System.out.print(
                String.format(
                        "ready %s%s nodes=%d data=%s in %d ms%n",
                        url,
                        kafkaWord(),
                        nodes.size(),
                        layout.data(),
                        TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begun)));
        awaitEnd();
        if (!stopping) {
            exitCode = 1;
            System.err.println("error: all nodes have ended; see the lines above");
        }
        return exitCode;
    }

    private void start()
            throws IOException, InterruptedException, ExecutionException, TimeoutException {
        List<DevLayout.DevPlace> places = layout.places();
        DevLayout.DevPlace before = null;
        for (DevLayout.DevPlace place : places) {
            launch(place, before);
            before = place;
        }
        awaitReady();
        awaitVoters(places.getFirst(), new StatusProbe(layout.secret()));
    }

    /**
     * Waits until all nodes are ready, or the first one ends: then the others may never become
     * ready.
     */
    private void awaitReady() throws InterruptedException, ExecutionException, TimeoutException {
        CompletableFuture<@Nullable Void> ended = new CompletableFuture<>();
        List<CompletableFuture<ReadyLine>> ready = nodes.stream().map(NodeProcess::ready).toList();
        for (CompletableFuture<ReadyLine> node : ready) {
            var _ =
                    node.whenComplete((line, failure) -> {
                        if (failure != null) {
                            ended.completeExceptionally(failure);
                        }
                    });
        }
        try {
            var _ =
                    CompletableFuture.anyOf(
                                    ended,
                                    CompletableFuture.allOf(
                                            ready.toArray(CompletableFuture<?>[]::new)))
                            .get(START_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            throw new TimeoutException("not all nodes were ready within " + START_SECONDS + " s");
        }
    }

    /** Waits until the cluster controller has enough voters to survive the loss of a node. */
    private void awaitVoters(DevLayout.DevPlace place, StatusProbe probe)
            throws InterruptedException, TimeoutException {
        int wanted = nodes.size() >= 5 ? 5 : nodes.size() >= 3 ? 3 : 1;
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(START_SECONDS);
        String last = "";
        while (System.nanoTime() < deadline) {
            try {
                StatusResponse status = probe.ask(new HostPort("127.0.0.1", place.port()));
                if (status.getCrcVotersCount() >= wanted && status.getReady()) {
                    return;
                }
                last = "the cluster controller has the voters " + status.getCrcVotersList();
            } catch (IOException e) {
                last = String.valueOf(e.getMessage());
            }
            TimeUnit.MILLISECONDS.sleep(50);
        }
        throw new TimeoutException(last);
    }

    /**
     * Starts the process of a node. All processes start at once, but each new node waits for the
     * number of the previous one before it joins. So the numbers of the nodes match their names.
     */
    private synchronized void launch(DevLayout.DevPlace place, DevLayout.@Nullable DevPlace before)
            throws IOException {
        NodeCommand command = command(place, before == null);
        if (before != null) {
            command.arguments("--after", before.identity().toString());
            List<DevLayout.DevPlace> others = new ArrayList<>(layout.places());
            others.remove(place);
            command.set("HADRON_CLUSTER_JOIN", addresses(others));
        }
        if (!layout.kafkaPorts().isEmpty()) {
            command.arguments("--kafka-port", layout.kafkaPorts().get(nodes.size()).toString());
        }
        NodeProcess node = command.start(place.name());
        nodes.add(node);
        var _ =
                node.exit()
                        .thenAcceptAsync(
                                code -> report(place.name(), node.pid(), code),
                                CompletableFuture.delayedExecutor(
                                        REPORT_AFTER_MS, TimeUnit.MILLISECONDS));
    }

    /** Returns the command of a node, with the JVM flags of this process. */
    private NodeCommand command(DevLayout.DevPlace place, boolean first) {
        List<String> flags =
                new ArrayList<>(ManagementFactory.getRuntimeMXBean().getInputArguments());
        if (first && RECORD != null) {
            flags.addFirst("-XX:AOTCacheOutput=" + RECORD);
        }
        return NodeCommand.java(flags, Jvm.ownClasses())
                .dev(place.data(), place.port(), place.httpPort())
                .arguments("--end-with-input")
                .set(security == null ? Map.of() : security.settings())
                .set(settings)
                .set("HADRON_NODE_ID", place.name())
                .set("HADRON_CLUSTER_SECRET", layout.secret())
                .set("HADRON_CONTROLLER_PORT", Integer.toString(place.controllerPort()))
                .set("HADRON_PEER_PORT", Integer.toString(place.peerPort()))
                .errors(ProcessBuilder.Redirect.PIPE)
                .onLine(line -> print(place.name(), line));
    }

    private String kafkaWord() {
        StringJoiner word = new StringJoiner(",", " kafka=", "").setEmptyValue("");
        layout.kafkaPorts().forEach(port -> word.add("127.0.0.1:" + port));
        return word.toString();
    }

    private static void print(String node, String line) {
        (ReadyLine.matches(line) ? System.out : System.err).println(node + " " + line);
    }

    private static String addresses(List<DevLayout.DevPlace> places) {
        return places.stream().map(DevLayout.DevPlace::address).collect(Collectors.joining(","));
    }

    /**
     * Reports the end of a node after a moment: a signal that stops all processes may reach the
     * nodes first.
     */
    private void report(String name, long pid, int code) {
        if (!stopping) {
            System.err.println(
                    name
                            + " (pid "
                            + pid
                            + ") ended with exit code "
                            + code
                            + (code == OutOfMemory.EXIT_CODE
                                    ? " (out of memory: HADRON_HEAP=-Xmx1g gives more)"
                                    : "")
                            + "; the other nodes go on. To bring it back, restart the cluster.");
        }
    }

    private void awaitEnd() {
        CompletableFuture.allOf(
                        nodes.stream().map(NodeProcess::exit).toArray(CompletableFuture<?>[]::new))
                .join();
    }

    /** Stops all nodes at once, since no node needs to hand over its leaders. */
    private void stop() {
        stopping = true;
        if (worker != null) {
            worker.stop();
        }
        List<NodeProcess> all;
        synchronized (this) {
            all = List.copyOf(nodes);
        }
        all.forEach(NodeProcess::stopSilently);
        try {
            CompletableFuture.allOf(
                            all.stream()
                                    .map(NodeProcess::exit)
                                    .toArray(CompletableFuture<?>[]::new))
                    .get(STOP_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            all.forEach(NodeProcess::kill);
        } catch (ExecutionException | TimeoutException e) {
            System.err.println(
                    "some nodes did not stop within " + STOP_SECONDS + " s; killing them");
            all.forEach(NodeProcess::kill);
        }
    }
}
