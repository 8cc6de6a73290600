package io.hadron.links;

import io.hadron.core.mirror.CopyInput.Barred;
import io.hadron.core.mirror.CopyState;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.SchemaObject.LinkInfo;
import io.hadron.proto.wire.MirrorStatus;
import io.hadron.server.link.LinkHost;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Looks at the source of one link, and admits the partitions that wait. Link thread only. */
final class RunningLink {
    private static final Logger LOG = LoggerFactory.getLogger(RunningLink.class);

    /** New partitions of the source are found after at most this time. */
    private static final long LOOK_MS = 3_000;

    private static final long FIRST_PAUSE_MS = 50;
    private static final long LONGEST_PAUSE_MS = 2_000;

    final LinkInfo link;
    final Source source;
    final ProgressRounds progress;
    final FollowingPipelines pipelines;
    private final FollowerRounds followers;
    private final LinkHost host;
    private final LinkThread thread;
    private final MirrorNotes notes;
    private final ImportQueue queue;
    private List<PartitionCopy> copies = List.of();
    private long budgetBytes;
    private boolean looking;
    private long lookedMs = LinkThread.nowMs();
    private long pauseMs;
    private CopyState logged = CopyState.COPYING;
    private @Nullable SourceLook lastLook;

    RunningLink(
            LinkHost host, LinkThread thread, LinkInfo link, MirrorNotes notes, SourceEnds ends) {
        this.host = host;
        this.thread = thread;
        this.link = link;
        this.notes = notes;
        this.source = Source.of(host, link);
        this.queue = new ImportQueue(thread, link.spec().rate());
        this.progress = new ProgressRounds(host, thread, ends);
        this.followers = new FollowerRounds(host);
        this.pipelines = new FollowingPipelines(new StateLine(host, thread, queue, ends));
    }

    void lead(List<PartitionCopy> led, long budget) {
        if (!led.equals(copies)) {
            pauseMs = 0;
        }
        copies = led;
        pipelines.lead(led);
        budgetBytes = budget;
    }

    void tick() {
        long now = LinkThread.nowMs();
        copies.forEach(PartitionCopy::findEnd);
        copies.forEach(PartitionCopy::checkUploads);
        if (!looking && now - lookedMs >= (anyIsDue() ? pauseMs : LOOK_MS)) {
            look();
        }
        if (lastLook != null) {
            progress.tick(lastLook, copies);
            followers.tick(lastLook, copies);
        }
    }

    /** See {@link FollowerRounds#next}. */
    CompletableFuture<Boolean> addFollowers(SourceLook look) {
        return followers.next(look, copies);
    }

    private boolean anyIsDue() {
        long now = LinkThread.nowMs();
        return copies.stream().anyMatch(copy -> copy.machine.isDue(now));
    }

    private void look() {
        Map<ObjectId, Mirror> asked = new LinkedHashMap<>();
        copies.stream()
                .filter(copy -> !copy.status().state().isStop())
                .forEach(copy -> asked.put(copy.mirror().id(), copy.mirror()));
        lookedMs = LinkThread.nowMs();
        if (!asked.isEmpty()) {
            looking = true;
            LinkThread.aside(() -> source.look(List.copyOf(asked.values())))
                    .whenComplete(
                            (view, failure) -> thread.execute(() -> looked(asked, view, failure)));
        }
    }

    private void looked(Map<ObjectId, Mirror> asked, @Nullable SourceLook view, Throwable failure) {
        looking = false;
        lookedMs = LinkThread.nowMs();
        if (copies.isEmpty()) {
            return;
        }
        if (view == null) {
            Barred barred = SourceErrors.of(failure);
            copies.forEach(copy -> copy.step(barred));
            if (logged != barred.state()) {
                LOG.warn("link {} is {}: {}", link.name(), barred.state().word(), barred.problem());
            }
            logged = barred.state();
        } else {
            if (logged != CopyState.COPYING) {
                LOG.info("link {} reaches its source again", link.name());
            }
            logged = CopyState.COPYING;
            admit(asked, view);
        }
        pauseMs = anyIsDue() ? Math.clamp(2 * pauseMs, FIRST_PAUSE_MS, LONGEST_PAUSE_MS) : 0;
    }

    private void admit(Map<ObjectId, Mirror> asked, SourceLook view) {
        lastLook = view;
        pipelines.line.view = view instanceof SourceView hadron ? hadron : null;
        var way =
                new PartitionCopy.Way(
                        view, queue.pace.windowBytes(budgetBytes, view.leaders()), queue);
        for (PartitionCopy copy : copies) {
            Mirror mirror = asked.get(copy.mirror().id());
            // A pin that is newer than the view would make a good source look wrong.
            if (mirror == null || !mirror.isPinnedLike(copy.mirror())) {
                continue;
            }
            if (view.isCycle(mirror, host.metadata())) {
                copy.step(
                        new Barred(
                                CopyState.REFUSED,
                                "the link leads to this cluster, where the sources of "
                                        + mirror.name()
                                        + " form a cycle"));
            } else {
                notes.follow(copy, view);
                copy.judged(view.judge(mirror, copy.partition), way);
            }
        }
    }

    /** Returns the status of a copy from memory. */
    MirrorStatus lastSeen(PartitionCopy copy) {
        MirrorStatus.Builder row =
                StatusRows.troubled(StatusRows.of(copy), progress.problem(copy.mirror()));
        for (PipelineCopy pipeline : pipelines.of(copy)) {
            StatusRows.troubled(row, pipeline.problem())
                    .addPipelines(pipeline.status(System.nanoTime()));
        }
        return row.build();
    }

    Stream<MirrorStatus> lastSeen() {
        return copies.stream().map(this::lastSeen);
    }

    /** Ends all attempts. The result completes when the client has closed. */
    CompletableFuture<?> close() {
        copies.forEach(copy -> copy.interrupt("the link has changed"));
        copies = List.of();
        pipelines.lead(copies);
        return LinkThread.aside(() -> {
            source.close();
            return source;
        });
    }
}
