package io.hadron.simulation.tier;

import io.hadron.control.log.ReplicaLog;
import io.hadron.control.stream.ReadablePartition;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.NodeId;
import io.hadron.core.tier.PackRef;
import io.hadron.core.tier.TierRow;
import io.hadron.history.Rule;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.wire.Failure;
import io.hadron.simulation.broker.Audit;
import io.hadron.simulation.broker.SimRecords;
import io.hadron.simulation.cluster.RunScene;
import io.hadron.simulation.controller.TierPlan;
import io.hadron.simulation.controller.TierPlan.Feature;
import io.hadron.simulation.world.Life;
import io.hadron.simulation.world.SimBucket;
import io.hadron.simulation.world.TierSituation;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Checks rules TS1 to TS3 at each trim, each commit of the row and each deletion of a file. It
 * reads the packs without their catalogs, so that it shares no code with the tier.
 */
final class TierChecker implements Audit.LogWatcher, SimBucket.Watcher {
    private static final Pattern PACK = Pattern.compile("/(\\d+)-[^/]*\\.pack$");

    final long partition;
    final TrueLog log;
    private final RunScene scene;
    private final TierPlan plan;
    private final SimBucket bucket;
    private final long skewMs;
    private final SimRecords codec = new SimRecords();
    private final Set<String> committed = new HashSet<>();

    /**
     * Uploads that arrived after their sweep, with the tier's end then. The next sweep takes them.
     */
    private final Map<String, Long> latecomers = new HashMap<>();

    private long first;
    private long tierEnd;
    private long requested;
    private long expired;

    TierChecker(RunScene scene, TierPlan plan, long skewMs) {
        this.scene = scene;
        this.plan = plan;
        this.skewMs = skewMs;
        this.partition = scene.partition(TierPlan.STREAM);
        this.log = new TrueLog(scene, partition);
        this.bucket = scene.cluster.bucket();
        bucket.watch(this);
        scene.cluster.audit().watchLogs(this);
        scene.controller().watch(this::metadataChanged);
    }

    /** Returns null once the stream is deleted. */
    @Nullable ControlGroup group() {
        return scene.controller().state().controlGroup(new ControlGroupId(partition));
    }

    long first() {
        return first;
    }

    long tierEnd() {
        return tierEnd;
    }

    /** Notes that a client asks to delete the records below an offset. */
    void trimRequested(long before) {
        requested = Math.max(requested, before);
    }

    /** Returns the offset below which trims and the total retention allow deletions by now. */
    long allowed() {
        if (plan.totalMs() > 0) {
            long keptFrom = Life.EPOCH_MS + scene.scheduler.now() + skewMs - plan.totalMs();
            // After a forced recovery, the tier can have records beyond the end of the log.
            expired =
                    log.firstSince(Math.max(expired, requested), keptFrom)
                            .orElse(
                                    group() == null
                                            ? Long.MAX_VALUE
                                            : Math.max(
                                                    expired,
                                                    Math.max(tierEnd, scene.end(partition))));
        }
        return Math.max(requested, expired);
    }

    /**
     * Returns the offset below which records may be gone. A leader that knows of no tier deletes
     * them without a commit.
     */
    long deletedBelow() {
        return plan.has(Feature.LATE_TIER) || plan.has(Feature.SWITCHES)
                ? Math.max(first, allowed())
                : first;
    }

    /** As {@link #deletedBelow}, for a consumer whose unfinished records outlast their age. */
    long deletedBelow(long allowedAtStart) {
        return Math.min(deletedBelow(), Math.max(requested, allowedAtStart));
    }

    private void broken(Rule rule, String text) {
        scene.broken(
                rule,
                "%s (at %d; the tier has %d to %d)"
                        .formatted(text, scene.scheduler.now(), first, tierEnd));
    }

    private void metadataChanged() {
        ControlGroup group = group();
        if (group == null) {
            return;
        }
        TierRow row = group.tier();
        long nextFirst = Math.max(group.start(), row == null ? 0 : row.first());
        if (nextFirst > first) {
            first = nextFirst;
            if (first > allowed()) {
                broken(Rule.TS3_NO_SKIP, "only the offsets below " + allowed() + " may be deleted");
            }
        }
        if (row != null && row.tierEnd() > tierEnd) {
            checkPacks(row, Math.max(first, tierEnd));
            tierEnd = row.tierEnd();
        }
        if (group.isDormant() && first < tierEnd) {
            scene.reached(TierSituation.DORMANT_WITH_PACKS);
        }
    }

    /** Goes back from the newest pack, since one commit may add several. */
    private void checkPacks(TierRow row, long from) {
        PackRef newest = row.newest();
        for (long end = row.tierEnd(); end > from; ) {
            String name =
                    newest == null
                            ? null
                            : find(end, end == row.tierEnd() ? newest.name().in("/") : "");
            if (name == null) {
                broken(
                        Rule.TS1_STORED_BEFORE_TRIM,
                        "the bucket lacks the committed pack that ends at " + end);
                return;
            }
            committed.add(name);
            end = checkRecords(name, end);
            if (scene.isFaulty()) {
                scene.reached(TierSituation.PACK_COMMITTED_UNDER_FAULTS);
            }
        }
    }

    private @Nullable String find(long end, String suffix) {
        return bucket.files().descendingKeySet().stream()
                .filter(name -> name.endsWith(suffix) && endOf(name) == end)
                .findFirst()
                .orElse(null);
    }

    /** Compares the batches at the start of a pack with the log, and returns their first offset. */
    private long checkRecords(String name, long end) {
        ByteBuffer file = ByteBuffer.wrap(Objects.requireNonNull(bucket.files().get(name)));
        long base = BatchView.of(file, 0).baseOffset();
        Map<Long, SimRecords.Fetched> found = new HashMap<>();
        for (long next = base; next < end; ) {
            BatchView batch = BatchView.of(file, file.position());
            codec.decode(file).forEach(record -> found.put(record.offset(), record));
            next = batch.nextOffset();
            file.position(file.position() + batch.sizeBytes());
        }
        for (TrueLog.Written each : log.between(Math.max(base, first), end)) {
            SimRecords.Fetched record = found.get(each.record().offset());
            if (record == null) {
                log.omitted(name, each.record().offset(), Rule.TS1_STORED_BEFORE_TRIM);
                scene.reached(TierSituation.ROLLED_BACK_BATCH_IN_PACK);
            } else {
                log.shown(name, record, each.origin());
            }
        }
        return base;
    }

    /** Returns the end of a pack, or -1 for any other file. */
    private static long endOf(String name) {
        Matcher pack = PACK.matcher(name);
        return pack.find() ? Long.parseLong(pack.group(1)) : -1;
    }

    @Override
    public void committed(ReplicaLog leader, ByteBuffer batch) {
        if (leader.group() == partition) {
            log.committed(leader, batch);
        }
    }

    @Override
    public void trims(NodeId node, long group, long lowMark, boolean behind) {
        if (group != partition || lowMark <= deletedBelow()) {
            return;
        }
        if (lowMark > tierEnd) {
            broken(Rule.TS1_STORED_BEFORE_TRIM, "node " + node + " trims to " + lowMark);
        }
        // Catching up must not wait for the tier (TS4).
        if (plan.blinds(node) && !bucket.isHealed() && !behind) {
            broken(
                    Rule.TS1_STORED_BEFORE_TRIM,
                    "node " + node + " trims to " + lowMark + ", but has never seen the tier");
        }
        scene.reached(TierSituation.UPLOADED_RECORDS_TRIMMED);
    }

    @Override
    public void stored(String name) {
        scene.trace("bucket", () -> "stores " + name);
        if (endOf(name) <= first) {
            latecomers.put(name, tierEnd);
        }
    }

    @Override
    public void deleted(String name) {
        scene.trace("bucket", () -> "deletes " + name);
        long end = endOf(name);
        if (name.contains("/owner/")) {
            return; // tokens hold no records
        }
        if (end >= 0 && group() == null) {
            scene.reached(TierSituation.PACK_OF_DELETED_STREAM);
        } else if (end < 0 || end > first) {
            broken(Rule.TS2_PACKS_STAY, name + " is deleted");
        } else if (!committed.contains(name)) {
            scene.reached(TierSituation.ORPHAN_DELETED);
        } else {
            scene.reached(
                    end <= requested ? TierSituation.PACK_TRIMMED : TierSituation.PACK_EXPIRED);
        }
    }

    @Override
    public void met(TierSituation situation) {
        scene.reached(situation);
    }

    /** A client was told that the records below this offset are deleted. */
    void toldFirst(long offset) {
        if (offset > deletedBelow()) {
            broken(Rule.TS3_NO_SKIP, "a client is told that the stream begins at " + offset);
        }
    }

    /** Checks that a report of damage names a file that has been damaged. */
    void failed(ReadablePartition sender, Failure failure) {
        scene.trace("client", failure::getMessage);
        if (failure.getCode() != ErrorCode.STORAGE_DAMAGED.number()) {
            return;
        }
        if (bucket.everDamaged().stream().anyMatch(failure.getMessage()::contains)) {
            scene.reached(TierSituation.DAMAGED_FILE_NAMED);
        } else if (leads(sender)) {
            broken(Rule.TS3_NO_SKIP, "a false report of damage: " + failure.getMessage());
        }
    }

    /** A deposed leader cannot tell a missing pack from one that its successor has deleted. */
    private boolean leads(ReadablePartition replica) {
        ControlGroup group = group();
        return group != null && group.term() == replica.log().term();
    }

    /** Whether a forced recovery has left an uncommitted pack beyond the log's end (rule TS6). */
    boolean hasPackBeyondLog() {
        return plan.has(Feature.FORCED_RECOVERY)
                && bucket.files().keySet().stream()
                        .anyMatch(name ->
                                !committed.contains(name) && endOf(name) > scene.end(partition));
    }

    /**
     * Returns the packs that should have been deleted. An orphan waits for the row, which stays
     * behind a start inside a batch, and stands still once tiering has ended.
     */
    List<String> garbage() {
        ControlGroup group = group();
        TierRow row = group == null ? null : group.tier();
        long rowFirst = row == null ? 0 : row.first();
        return bucket.files().keySet().stream()
                .filter(name -> endOf(name) >= 0)
                .filter(name ->
                        group == null
                                || (endOf(name) <= (committed.contains(name) ? first : rowFirst)
                                        && first > latecomers.getOrDefault(name, -1L)))
                .toList();
    }
}
