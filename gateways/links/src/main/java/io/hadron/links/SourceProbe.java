package io.hadron.links;

import io.hadron.core.mirror.CopyInput;
import io.hadron.core.mirror.CopyInput.Barred;
import io.hadron.core.mirror.CopyState;
import io.hadron.core.mirror.CopyStatus;
import io.hadron.core.model.ObjectId;
import io.hadron.proto.wire.MirrorStatus;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One status that asks the source. Its fresh metadata name the leaders, so that a replaced leader
 * cannot report an old end. Runs on a virtual thread.
 */
final class SourceProbe {
    private static final long SOURCE_MS = 5_000;
    private static final long PROGRESS_MS = 10_000;

    /** Batches that are on their way need not fail a promotion. */
    private static final long CATCH_UP_MS = 1_000;

    private static final long FOLLOWERS_MS = 3_000;
    private static final long POLL_MS = 10;

    /** The finding for one partition. The end is -1 unless the verdict admits the partition. */
    private record Seen(CopyInput.Verdict verdict, long end, int partitions) {}

    private record Answer(@Nullable SourceLook look, List<Seen> partitions) {}

    private final LinkThread thread;
    private final RunningLink link;
    private final List<PartitionCopy> copies;

    SourceProbe(LinkThread thread, RunningLink link, List<PartitionCopy> copies) {
        this.thread = thread;
        this.link = link;
        this.copies = copies;
    }

    List<MirrorStatus> run(boolean withProgress) {
        List<Mirror> mirrors =
                thread.ask(() -> copies.stream().map(PartitionCopy::mirror).toList());
        Answer answer =
                LinkThread.aside(() -> ask(mirrors))
                        .orTimeout(SOURCE_MS, TimeUnit.MILLISECONDS)
                        .exceptionally(failure ->
                                new Answer(
                                        null,
                                        Collections.nCopies(
                                                copies.size(),
                                                new Seen(SourceErrors.of(failure), -1, 0))))
                        .join();
        List<Seen> seen = answer.partitions();
        SourceLook look = answer.look();
        if (look != null) {
            thread.execute(() ->
                    copies.stream()
                            .filter(look::outdates)
                            .forEach(copy -> copy.interrupt("the source has a new leader")));
        }
        long deadline = LinkThread.nowMs() + CATCH_UP_MS;
        while (thread.ask(() -> indexes().anyMatch(i -> isBehind(copies.get(i), seen.get(i))))
                && LinkThread.nowMs() < deadline) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(POLL_MS));
        }
        // Progress is cut at the mirror's end, so the rows must not be newer than the progress.
        List<Long> attempts =
                thread.ask(() -> copies.stream().map(copy -> copy.machine.attempt()).toList());
        List<MirrorStatus.Builder> rows =
                thread.ask(() -> indexes().mapToObj(i -> row(copies.get(i), seen.get(i))).toList());

        long askedNanos = System.nanoTime();
        List<List<PipelineCopy>> pipelines =
                withProgress
                        ? thread.ask(() -> copies.stream().map(link.pipelines::of).toList())
                        : List.of();
        if (withProgress && look != null) {
            pipelines.forEach(each -> each.forEach(PipelineCopy::hurry));
            CompletableFuture<Boolean> adding =
                    thread.ask(() -> link.addFollowers(look))
                            .completeOnTimeout(false, FOLLOWERS_MS, TimeUnit.MILLISECONDS);
            Map<Long, String> problems =
                    thread.ask(() -> link.progress.next(look, copies))
                            .completeOnTimeout(null, PROGRESS_MS, TimeUnit.MILLISECONDS)
                            .join();
            List<String> texts =
                    thread.ask(() ->
                            indexes()
                                    .mapToObj(i ->
                                            progressProblem(
                                                    copies.get(i), attempts.get(i), problems))
                                    .toList());
            indexes().forEach(i -> StatusRows.troubled(rows.get(i), texts.get(i)));
            if (adding.join()) {
                rows.forEach(row ->
                        StatusRows.troubled(row, "the link applies new documents of the source"));
            }
            Set<ObjectId> warned = new HashSet<>();
            for (int i = 0; i < rows.size(); i++) {
                if (warned.add(mirrors.get(i).id())) {
                    rows.get(i).addAllWarnings(link.progress.warnings(mirrors.get(i)));
                }
            }
        }
        for (int i = 0; i < pipelines.size(); i++) {
            for (PipelineCopy pipeline : pipelines.get(i)) {
                addPipeline(rows.get(i), pipeline, askedNanos);
            }
        }
        return rows.stream().map(MirrorStatus.Builder::build).toList();
    }

    /** A round that takes longer goes on, and shows as not fresh. */
    private static void addPipeline(
            MirrorStatus.Builder row, PipelineCopy pipeline, long askedNanos) {
        while (row.hasSourceEnd()
                && !pipeline.hasAnswered(askedNanos)
                && System.nanoTime() - askedNanos < TimeUnit.MILLISECONDS.toNanos(PROGRESS_MS)) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(POLL_MS));
        }
        pipeline.recall();
        StatusRows.troubled(row, pipeline.failure(askedNanos))
                .addPipelines(pipeline.status(askedNanos));
    }

    private Answer ask(List<Mirror> mirrors) {
        SourceLook view = link.source.lookAfresh(mirrors);
        List<CopyInput.Verdict> verdicts =
                indexes()
                        .mapToObj(i -> view.judge(mirrors.get(i), copies.get(i).partition))
                        .toList();
        List<SourceLook.Place> admitted =
                indexes()
                        .filter(i -> verdicts.get(i) instanceof CopyInput.Admitted)
                        .mapToObj(
                                i -> new SourceLook.Place(mirrors.get(i), copies.get(i).partition))
                        .toList();
        Iterator<Long> ends = view.endsOf(admitted).iterator();
        List<Seen> seen = new ArrayList<>();
        for (int i = 0; i < copies.size(); i++) {
            boolean asked = verdicts.get(i) instanceof CopyInput.Admitted;
            long end = asked ? ends.next() : -1;
            CopyInput.Verdict verdict =
                    asked && end < 0
                            ? new Barred(
                                    CopyState.UNREACHABLE,
                                    "the source's partition has no leader that answers")
                            : verdicts.get(i);
            seen.add(new Seen(verdict, end, view.sight(mirrors.get(i)).partitions()));
        }
        return new Answer(view, seen);
    }

    private static boolean isBehind(PartitionCopy copy, Seen seen) {
        CopyStatus status = copy.status();
        return seen.end() >= 0
                && !status.state().isStop()
                && (status.state() != CopyState.COPYING
                        || status.end() < seen.end()
                        || copy.start.isBehind());
    }

    private static MirrorStatus.Builder row(PartitionCopy copy, Seen seen) {
        MirrorStatus.Builder row = StatusRows.of(copy);
        if (!row.hasSourceEnd()) {
            return row;
        }
        if (seen.verdict() instanceof Barred barred) {
            return StatusRows.barred(row, barred);
        }
        return row.setSourceEnd(Math.max(seen.end(), row.getSourceEnd()))
                .setSourcePartitions(seen.partitions());
    }

    private static String progressProblem(
            PartitionCopy copy, long attempt, @Nullable Map<Long, String> problems) {
        if (problems == null) {
            return "the progress of groups was not copied in time";
        }
        return copy.machine.isRunning(attempt)
                ? problems.getOrDefault(copy.mirror().id().value(), "")
                : "the connection ended while the progress of groups was copied";
    }

    private IntStream indexes() {
        return IntStream.range(0, copies.size());
    }
}
