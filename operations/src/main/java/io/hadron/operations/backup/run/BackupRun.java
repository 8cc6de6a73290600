package io.hadron.operations.backup.run;

import io.hadron.client.HadronException;
import io.hadron.client.internal.ClientTools;
import io.hadron.client.internal.admin.TierCalls;
import io.hadron.core.text.Plural;
import io.hadron.objectstore.ObjectStore;
import io.hadron.operations.Call;
import io.hadron.operations.Deadline;
import io.hadron.operations.DocumentViews;
import io.hadron.operations.FailureKind;
import io.hadron.operations.Figures;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.backup.format.BadFile;
import io.hadron.operations.backup.format.Catalog;
import io.hadron.operations.backup.format.Contents;
import io.hadron.operations.backup.format.Manifest;
import io.hadron.operations.backup.format.PointWriter;
import io.hadron.operations.backup.format.SavedPartition;
import io.hadron.operations.backup.format.SavedPoint;
import io.hadron.operations.backup.format.SavedStream;
import io.hadron.operations.backup.format.StoreCalls;
import io.hadron.operations.backup.inspect.NameList;
import io.hadron.operations.backup.inspect.StatusLines;
import io.hadron.proto.ErrorCode;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Makes points in one destination, and holds its lock until it is closed. One thread uses it. */
public final class BackupRun implements AutoCloseable {
    /**
     * A long chain has thousands of manifests. Their check takes at most this share of the time.
     */
    private static final int CHECK_SHARE = 100;

    private static final Duration LONGEST_RETRY = Duration.ofMinutes(1);

    /** The label of objects during their restore. */
    private static final String RESTORING = "hadron/restoring";

    private final Call call;
    private final Supplier<ObjectStore> destination;
    private final BackupPlan plan;
    private final InstantSource clock;
    private @Nullable ObjectStore store;
    private Deadline nextCheck = Deadline.after(Duration.ZERO);
    private boolean hasWorked;

    public BackupRun(
            Call call, Supplier<ObjectStore> destination, BackupPlan plan, InstantSource clock) {
        this.call = call;
        this.destination = destination;
        this.plan = plan;
        this.clock = clock;
    }

    /**
     * Makes a point in each interval, until the thread is interrupted. An absent cluster is
     * awaited. Other failures end the run only before its first point, or if they are conflicts.
     *
     * @param failed gets the failures that the run outlasts
     */
    public void every(Duration interval, Consumer<Manifest> made, Consumer<RuntimeException> failed)
            throws InterruptedException {
        while (true) {
            Deadline next = Deadline.after(interval);
            try {
                once(made);
                TimeUnit.NANOSECONDS.sleep(Math.max(1, next.nanos() - System.nanoTime()));
            } catch (HadronException e) {
                outlast(e, FailureKind.of(e), interval, failed);
            } catch (OperationFailure e) {
                outlast(e, e.kind(), interval, failed);
            }
        }
    }

    private void outlast(
            RuntimeException failure,
            FailureKind kind,
            Duration interval,
            Consumer<RuntimeException> failed)
            throws InterruptedException {
        if (kind == FailureKind.CONFLICT || (kind != FailureKind.UNAVAILABLE && !hasWorked)) {
            throw failure;
        }
        failed.accept(failure);
        long pauseMs = Math.min(interval.toMillis(), LONGEST_RETRY.toMillis());
        call.say("The next attempt follows in " + Figures.age(pauseMs) + ".");
        Thread.sleep(pauseMs);
        close(); // the lock may be lost
    }

    /** Makes one point, and then deletes the expired chains. */
    public void once(Consumer<Manifest> made) throws InterruptedException {
        try (StatusLines status = new StatusLines(call::say, "Reading the destination")) {
            ObjectStore locked = locked();
            status.step("Waiting for the cluster, and for the leaders of all partitions");
            SourceCluster source =
                    SourceCluster.of(
                            call,
                            plan.streams(),
                            () -> EarlierPoints.lastSelection(Catalog.read(locked)));
            if (plan.withAccess()) {
                PointAccess.check(source);
            }
            status.step("Reading the destination");
            Catalog catalog = Catalog.read(locked);
            EarlierPoints earlier = new EarlierPoints(catalog, source.id(), call::say);
            if (catalog.hasLeftovers()) {
                call.say("Removing the files of an unfinished run.");
                catalog.removeLeftovers();
            }
            if (plan.keep() != null) {
                earlier.expireOverdue(plan.keep());
            }
            EarlierPoints.checkRoom(catalog.fileCount(), call::say);
            SavedPoint point = write(locked, source, earlier, catalog.nextPoint(), status);
            hasWorked = true;
            made.accept(point.manifest());
            if (plan.keep() != null) {
                status.step("Deleting old chains");
                earlier.expire(point, plan.keep());
            }
        } catch (SourceCluster.Upgraded _) {
            call.say("The feature level has changed, so the point begins again.");
            once(made);
        } catch (RuntimeException e) {
            stopIfInterrupted();
            throw e instanceof BadFile bad ? bad.failure() : e;
        }
    }

    private static void stopIfInterrupted() throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
    }

    private ObjectStore locked() {
        ObjectStore open = store;
        if (open == null) {
            open = destination.get();
            store = open;
            // A mistyped destination must not even get a lock file.
            Catalog found = Catalog.read(open);
            EarlierPoints.refuseForeign(found);
            if (hasWorked && found.chains().isEmpty()) {
                throw OperationFailure.failed(
                        "the points of this run are gone from " + open.location(),
                        "mount its disk again. To begin anew there, restart the command");
            }
        }
        StoreCalls.run(open::lock);
        return open;
    }

    private SavedPoint write(
            ObjectStore locked,
            SourceCluster source,
            EarlierPoints earlier,
            long number,
            StatusLines status)
            throws InterruptedException {
        SavedPoint newest = earlier.newest();
        boolean full =
                newest == null
                        || !hasFormat(newest, source.format())
                        || !earlier.isOpenAt(clock.instant(), plan.fullEvery())
                        || earlier.isKnownDamaged()
                        || !isIntact(earlier);
        if (full || !hasWorked) {
            warnOfTier();
        }
        SavedPoint parent = full ? null : newest;
        try (PointWriter writer = new PointWriter(locked, source.id(), number, parent)) {
            try (PointStates states = new PointStates(call, writer, status)) {
                CutSearch.Found found =
                        new CutSearch(
                                        source,
                                        new PointCopy(call, writer, newest, full, status),
                                        states,
                                        clock,
                                        status)
                                .run();
                if (parent != null && !found.time().isAfter(parent.manifest().time())) {
                    throw new OperationFailure(
                            FailureKind.UNAVAILABLE,
                            "the clock was set back during the backup",
                            "repeat the command");
                }
                status.step("Writing the last files");
                Contents contents =
                        plan.withAccess()
                                ? found.contents().with(PointAccess.save(call, writer))
                                : found.contents();
                Manifest manifest =
                        writer.commit(found.time(), contents, found.attempt().coverage(contents));
                warn(found.contents(), newest);
                return new SavedPoint(manifest, contents);
            } catch (RuntimeException e) {
                stopIfInterrupted(); // an interrupted thread could not remove its files
                throw e;
            }
        }
    }

    private void warnOfTier() {
        List<TierCalls.Partition> tiered;
        try {
            tiered =
                    ClientTools.of(call.admin()).tier().status("", "").stream()
                            .filter(row ->
                                    plan.streams().isEmpty()
                                            || plan.streams().contains(row.stream()))
                            .toList();
        } catch (HadronException e) {
            if (e.code() != ErrorCode.UNKNOWN_METHOD) {
                call.say("warning: the size of the tier is unknown: " + e.fault().message());
            }
            return;
        }
        if (!tiered.isEmpty()) {
            call.say(
                    "warning: each full point downloads everything that the tier has of "
                            + NameList.of(
                                    tiered.stream()
                                            .map(TierCalls.Partition::stream)
                                            .distinct()
                                            .toList())
                            + ", now "
                            + Figures.size(
                                    tiered.stream().mapToLong(TierCalls.Partition::tierBytes).sum())
                            + ". Raise --full-every to download it less often.");
        }
    }

    /** A chain of format 1 lacks the ids of deleted records, and no increment could add them. */
    private boolean hasFormat(SavedPoint newest, int format) {
        boolean same = newest.manifest().coverage().format() == format;
        if (!same) {
            call.say("A new chain begins, in format " + format + ".");
        }
        return same;
    }

    private boolean isIntact(EarlierPoints earlier) {
        if (!nextCheck.isOver()) {
            return true;
        }
        long start = System.nanoTime();
        boolean intact = earlier.isIntact();
        nextCheck =
                Deadline.after(
                        Duration.ofNanos(intact ? (System.nanoTime() - start) * CHECK_SHARE : 0));
        return intact;
    }

    private void warn(Contents saved, @Nullable SavedPoint before) {
        if (before != null
                && !saved.selection().isEmpty()
                && !saved.selection().equals(before.contents().selection())) {
            call.say(
                    "warning: this point has only "
                            + String.join(", ", saved.selection())
                            + ", unlike the point before. A restore takes the newest point unless --at names another.");
        }
        var views = DocumentViews.sharingTexts();
        saved.documents().stream()
                // Parsing every document would slow down each point.
                .filter(document -> document.yaml().contains(RESTORING))
                .filter(document ->
                        views.apply(document.ref(), document.yaml())
                                .labels()
                                .containsKey(RESTORING))
                .findFirst()
                .ifPresent(document ->
                        call.say(
                                "warning: the restore of "
                                        + document.ref()
                                        + " is not finished. This point has only the records that are restored so far."));
        for (SavedStream stream : saved.streams()) {
            long lost = stream.partitions().stream().mapToLong(SavedPartition::lostOffsets).sum();
            // Workers trim their finished tasks all the time.
            if (lost > 0 && !stream.isOwned()) {
                call.say(
                        "warning: "
                                + Plural.of(lost, "offset")
                                + " of "
                                + stream.name()
                                + " "
                                + (lost == 1 ? "was" : "were")
                                + " lost to retention, a trim or a lost pack before a point could save "
                                + (lost == 1 ? "it" : "them")
                                + ". Back up more often, or keep the records longer.");
            }
        }
    }

    @Override
    public void close() {
        if (store != null) {
            store.close();
            store = null;
        }
    }
}
