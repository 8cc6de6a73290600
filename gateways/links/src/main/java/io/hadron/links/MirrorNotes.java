package io.hadron.links;

import io.hadron.control.node.CommandSender;
import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MirrorCommand;
import io.hadron.core.cluster.machine.HeapNeed;
import io.hadron.core.mirror.CopyState;
import io.hadron.core.mirror.CopyStatus;
import io.hadron.core.mirror.SourceSight;
import io.hadron.core.model.DataSize;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.MirrorState;
import io.hadron.core.model.ObjectId;
import io.hadron.server.api.link.LinkAccess;
import io.hadron.server.link.LinkHost;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Gatherers;

/**
 * Stores the differences between a node's copies and the metadata, in one command for all links. A
 * lost command leaves the differences, so the next one repeats it. Link thread only.
 */
final class MirrorNotes {
    private static final long PAUSE_MS = 500;

    /** New mirrors wait for their pins. */
    private static final long PIN_PAUSE_MS = 200;

    /** After a crash, the next leader overstates the lag by at most this time. */
    private static final long ROUTINE_MS = 30_000;

    /** Two readings of the same moment differ by less. */
    private static final long SAME_TIME_MS = 250;

    private final LinkHost host;
    private final Map<ObjectId, MirrorCommand.Note> pins = new LinkedHashMap<>();

    /** Pins whose partitions did not fit. They wait for the routine. */
    private final Map<ObjectId, MirrorCommand.Note> hindered = new LinkedHashMap<>();

    private CompletableFuture<?> sending = CompletableFuture.completedFuture(null);
    private long comparedMs = LinkThread.nowMs() - PAUSE_MS;
    private long routineMs = LinkThread.nowMs();

    MirrorNotes(LinkHost host) {
        this.host = host;
    }

    void follow(PartitionCopy copy, SourceLook view) {
        Mirror mirror = copy.mirror();
        SourceLook.Shape source = view.shape(mirror);
        SourceSight sight = view.sight(mirror);
        if (source == null || !sight.fits(mirror.pin())) {
            return;
        }
        // Partitions cannot be taken back, so a changed source must first continue the copy.
        int present = mirror.stream().spec().partitions();
        int partitions =
                mirror.epoch() == 0 || copy.status().state() == CopyState.COPYING
                        ? sight.partitions()
                        : present;
        boolean dense = source.dense() && host.metadata().featureLevel() >= FeatureLevel.FROM_KAFKA;
        // In a chain, the source may take its own kind after this mirror's first contact.
        boolean otherKind = dense && mirror.epoch() == 0 && !mirror.stream().spec().isDense();
        if (mirror.pin() == null
                || otherKind
                || partitions > present
                || !mirror.hasLimit(source.recordBytes())) {

            var pin = new MirrorState.Pin(UUID.fromString(sight.clusterId()), sight.streamId());
            (mirror.obstacle().isEmpty() ? pins : hindered)
                    .put(
                            mirror.id(),
                            new MirrorCommand.Pinned(
                                            mirror.id(),
                                            mirror.epoch(),
                                            pin,
                                            partitions,
                                            new DataSize(source.recordBytes()))
                                    .withDense(dense));
        }
    }

    void tick(Collection<PartitionCopy> copies) {
        long now = LinkThread.nowMs();
        if (!sending.isDone() || now - comparedMs < (pins.isEmpty() ? PAUSE_MS : PIN_PAUSE_MS)) {
            return;
        }
        comparedMs = now;
        boolean routine = now - routineMs >= ROUTINE_MS;
        if (routine) {
            routineMs = now;
            pins.putAll(hindered);
            hindered.clear();
        }
        List<MirrorCommand.Note> notes = new ArrayList<>(pins.values());
        pins.clear();
        copies.forEach(copy -> add(notes, copy, routine));
        if (!notes.isEmpty()) {

            sending = send(notes);
        }
    }

    /** Stores the last facts of copies that this node gives up. */
    CompletableFuture<?> handOver(Collection<PartitionCopy> copies) {
        List<MirrorCommand.Note> notes = new ArrayList<>();
        copies.forEach(copy -> add(notes, copy, true));
        return send(notes);
    }

    private static void add(List<MirrorCommand.Note> notes, PartitionCopy copy, boolean routine) {
        Mirror mirror = copy.mirror();
        CopyStatus status = copy.status();
        if (status.state().isStop() && mirror.stop(copy.partition) == null) {
            var stop =
                    new MirrorState.Stop(
                            MirrorState.Reason.valueOf(status.state().name()), status.problem());
            notes.add(
                    new MirrorCommand.Stopped(
                            mirror.id(), mirror.epoch(), copy.partition, copy.term, stop));
        }
        long unprovenAt = copy.machine.unprovenAt();
        if (unprovenAt > mirror.unprovenAt(copy.partition)) {
            notes.add(
                    new MirrorCommand.Unproven(
                            mirror.id(), mirror.epoch(), copy.partition, unprovenAt));
        }
        long lost = mirror.lostOffsets(copy.partition);
        // A mirror that is slower than retention loses offsets all the time.
        if (status.lostOffsets() > lost && (routine || lost == 0 || status.lagMs() == 0)) {
            notes.add(
                    new MirrorCommand.Lost(
                            mirror.id(), mirror.epoch(), copy.partition, status.lostOffsets()));
        }
        if (mirror.pin() == null) {
            return;
        }
        long lagMs = LinkThread.nowMs() - copy.machine.heldAtMs();
        long gainMs = mirror.storedLagMs(copy.partition) - lagMs;
        // A negative gain means a clock that was set back, or a later note of the last leader.
        if (status.state() == CopyState.COPYING
                ? routine && Math.abs(gainMs) > SAME_TIME_MS
                : gainMs > SAME_TIME_MS) {
            notes.add(
                    new MirrorCommand.Held(
                            mirror.id(),
                            mirror.epoch(),
                            copy.partition,
                            System.currentTimeMillis() - lagMs));
        }
    }

    private CompletableFuture<?> send(List<MirrorCommand.Note> notes) {
        CommandSender sender = LinkAccess.of(host.api()).node().sender();
        return CompletableFuture.allOf(
                notes.stream()
                        .gather(Gatherers.windowFixed(MetadataCommand.MAX_BATCH))
                        .map(batch -> new MirrorCommand.Report(batch, System.currentTimeMillis()))
                        .map(report ->
                                sender.submit(HeapNeed.fitted(host.metadata(), report))
                                        .toCompletableFuture())
                        .toArray(CompletableFuture<?>[]::new));
    }
}
