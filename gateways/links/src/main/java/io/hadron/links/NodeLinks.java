package io.hadron.links;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.SchemaObject.LinkInfo;
import io.hadron.proto.wire.LinkProbe;
import io.hadron.proto.wire.MirrorStatus;
import io.hadron.server.link.LinkHost;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;

/**
 * Keeps a copy for each mirrored partition that this node leads. Link thread only, unless noted.
 */
final class NodeLinks implements AutoCloseable {
    private static final long TICK_MS = 100;
    private static final long STOP_MS = 1_000;

    /** The batches in flight of all links. */
    private static final long BUDGET_BYTES =
            Math.min(Runtime.getRuntime().maxMemory() / 8, 64 << 20);

    final LinkThread thread = new LinkThread();
    private final LinkHost host;
    private final MirrorNotes notes;
    private final Map<String, RunningLink> links = new HashMap<>();
    private final AtomicBoolean started = new AtomicBoolean();
    private Map<Long, PartitionCopy> copies = new LinkedHashMap<>();
    private long version = -1;
    private volatile boolean closed;

    NodeLinks(LinkHost host) {
        this.host = host;
        this.notes = new MirrorNotes(host);
    }

    /** Any thread. */
    void metadataChanged() {
        if (!host.metadata().links().isEmpty() && !started.getAndSet(true)) {
            thread.execute(this::tick);
        }
    }

    private void tick() {
        if (!closed) {
            thread.later(TICK_MS, this::tick);
            reconcile();
            links.values().forEach(RunningLink::tick);
            notes.tick(copies.values());
        }
    }

    private void reconcile() {
        MetadataView view = host.metadata();
        if (closed || view.layoutVersion() == version) {
            return;
        }
        version = view.layoutVersion();
        reconcileCopies(view);
        Map<String, List<PartitionCopy>> byLink =
                copies.values().stream()
                        .collect(Collectors.groupingBy(copy -> copy.mirror().link()));
        for (RunningLink running : List.copyOf(links.values())) {
            String name = running.link.name();
            LinkInfo now = view.link(name);
            if (now == null
                    || !byLink.containsKey(name)
                    || !now.spec().equals(running.link.spec())) {
                links.remove(name);
                running.close();
            }
        }
        byLink.forEach((name, led) -> {
            LinkInfo link =
                    Objects.requireNonNull(view.link(name), "a used link cannot be deleted");
            links.computeIfAbsent(
                            name,
                            _ ->
                                    new RunningLink(
                                            host, thread, link, notes, new SourceEnds(this::probe)))
                    .lead(led, BUDGET_BYTES / byLink.size());
        });
    }

    /** Any other thread. */
    private List<MirrorStatus> probe(List<Mirror> mirrors) {
        return new StatusRound(
                        host, new LinkAnswers(host, this), host.metadata(), LinkProbe.SOURCE_NOW)
                .ask(mirrors)
                .getPartitionsList();
    }

    private void reconcileCopies(MetadataView view) {
        Map<Long, PartitionCopy> next = new LinkedHashMap<>();
        for (Mirror mirror : Mirror.all(view)) {
            for (ControlGroup group : mirror.groups(view)) {
                if (group.leader().equals(host.self()) && group.isEstablished()) {
                    PartitionCopy copy = copies.get(group.id().value());
                    if (copy == null) {
                        long heldAtMs = LinkThread.nowMs() - mirror.storedLagMs(group.partition());
                        copy = new PartitionCopy(host, thread, mirror, group, heldAtMs);
                    } else if (copy.mirror().epoch() != mirror.epoch()
                            || copy.term != group.term()) {
                        copy = copy.successor(mirror, group);
                    } else {
                        copies.remove(copy.group);
                    }
                    copy.update(mirror);
                    next.put(copy.group, copy);
                }
            }
        }
        notes.handOver(copies.values());
        copies.values().forEach(copy -> copy.interrupt("the mirror or its leader has changed"));
        copies = next;
    }

    /** Returns the copies of those partitions that this node leads, by link. */
    Map<RunningLink, List<PartitionCopy>> find(Collection<Long> groups) {
        reconcile();
        Map<RunningLink, List<PartitionCopy>> found = new LinkedHashMap<>();
        for (long group : groups) {
            PartitionCopy copy = copies.get(group);
            if (copy != null) {
                found.computeIfAbsent(links.get(copy.mirror().link()), _ -> new ArrayList<>())
                        .add(copy);
            }
        }
        return found;
    }

    /** Returns the rows for the metrics. Any other thread. */
    List<MirrorStatus> sample() {
        return isRunning()
                ? thread.ask(() -> links.values().stream().flatMap(RunningLink::lastSeen).toList())
                : List.of();
    }

    /** Any thread. */
    boolean isRunning() {
        return started.get() && !closed;
    }

    /** Any other thread. The controller may be gone, so the wait for the last notes is short. */
    @Override
    public void close() {
        boolean running = isRunning();
        closed = true;
        try (thread) {
            if (running) {
                thread.ask(this::stop)
                        .completeOnTimeout(null, STOP_MS, TimeUnit.MILLISECONDS)
                        .join();
            }
        }
    }

    private CompletableFuture<Void> stop() {
        List<CompletableFuture<?>> steps = new ArrayList<>();
        steps.add(notes.handOver(copies.values()));
        links.values().forEach(link -> steps.add(link.close()));
        return CompletableFuture.allOf(steps.toArray(CompletableFuture<?>[]::new));
    }
}
