package io.hadron.links;

import io.hadron.control.session.Caller;
import io.hadron.control.session.Identity;
import io.hadron.core.model.ObjectId;
import io.hadron.server.api.ApiConnection;
import io.hadron.server.link.LinkHost;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** Copies the progress of one link's following groups, one round at a time. Link thread only. */
final class ProgressRounds {
    private static final long INTERVAL_MS = 5_000;

    private final LinkHost host;
    private final LinkThread thread;
    private final ProgressSync sync;
    private CompletableFuture<Map<Long, String>> last = CompletableFuture.completedFuture(Map.of());
    private Map<Long, String> problems = Map.of();
    private long begunMs = LinkThread.nowMs();

    ProgressRounds(LinkHost host, LinkThread thread, SourceEnds ends) {
        this.sync = new FollowingGroups(ends);
        this.host = host;
        this.thread = thread;
    }

    void tick(SourceLook source, List<PartitionCopy> copies) {
        if (last.isDone() && LinkThread.nowMs() - begunMs >= INTERVAL_MS) {
            begunMs = LinkThread.nowMs();
            next(source, copies).thenAcceptAsync(found -> problems = found, thread);
        }
    }

    /** Returns the problem of the last regular round; empty = none. */
    String problem(Mirror mirror) {
        return problems.getOrDefault(mirror.id().value(), "");
    }

    /** See {@link ProgressSync#warnings}. Any thread. */
    List<String> warnings(Mirror mirror) {
        return sync.warnings(mirror.id());
    }

    /**
     * Begins a round after the running one. The result has the problems by the id of the mirror.
     */
    CompletableFuture<Map<Long, String>> next(SourceLook source, List<PartitionCopy> copies) {
        CompletableFuture<Map<Long, String>> result = new CompletableFuture<>();
        // A round whose caller has given up is left out, so that rounds do not pile up.
        last =
                last.thenApplyAsync(
                                _ -> result.isDone() ? List.<LedMirror>of() : proven(copies),
                                thread)
                        .thenCompose(led -> LinkThread.aside(() -> round(source, led)));
        last.thenAccept(result::complete);
        return result;
    }

    private static List<LedMirror> proven(List<PartitionCopy> copies) {
        Map<ObjectId, TreeMap<Integer, PartitionCopy>> led = new LinkedHashMap<>();
        copies.stream()
                .filter(copy -> copy.machine.isReading())
                .forEach(copy ->
                        led.computeIfAbsent(copy.mirror().id(), _ -> new TreeMap<>())
                                .put(copy.partition, copy));
        return led.values().stream().map(ProgressRounds::led).toList();
    }

    private static LedMirror led(NavigableMap<Integer, PartitionCopy> copies) {
        Mirror mirror = copies.firstEntry().getValue().mirror();
        return new LedMirror(
                mirror.stream(),
                mirror.source(),
                Objects.requireNonNull(mirror.pin()).streamId(),
                List.copyOf(copies.keySet()),
                index -> copies.containsKey(index) ? copies.get(index).provenTerm() : -1);
    }

    private Map<Long, String> round(SourceLook source, List<LedMirror> led) {
        try (ApiConnection door =
                host.api().connect(new Caller(0, "link", "this node", Identity.NODE))) {
            return led.isEmpty() ? Map.of() : sync.sync(host, door, source, led);
        } catch (InterruptedException | RuntimeException e) {
            String problem =
                    "the progress of groups was not copied: " + SourceErrors.of(e).problem();
            return led.stream()
                    .collect(
                            Collectors.toMap(mirror -> mirror.stream().id().value(), _ -> problem));
        }
    }
}
