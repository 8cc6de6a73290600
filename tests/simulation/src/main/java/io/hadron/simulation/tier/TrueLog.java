package io.hadron.simulation.tier;

import io.hadron.control.log.ReplicaLog;
import io.hadron.history.Rule;
import io.hadron.history.Violation;
import io.hadron.proto.batch.BatchView;
import io.hadron.simulation.broker.PublishedLog;
import io.hadron.simulation.broker.SimRecords;
import io.hadron.simulation.broker.SimRecords.Fetched;
import io.hadron.simulation.cluster.RunScene;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;

/**
 * The records of the tiered partition as they were committed, to judge readers, groups and packs.
 */
final class TrueLog {
    record Written(Fetched record, long origin, long timeMs) {}

    private final RunScene scene;
    private final long partition;
    private final SimRecords codec = new SimRecords();
    private final List<ByteBuffer> batches = new ArrayList<>();
    private final NavigableMap<Long, Written> written = new TreeMap<>();

    /** Readers may learn an outcome before its marker commits, so these are judged at the end. */
    private final NavigableMap<Long, String> shownTo = new TreeMap<>();

    private final NavigableMap<Long, Violation> omitted = new TreeMap<>();
    private PublishedLog published = new PublishedLog();

    /** The end of the tier at a forced recovery. The records below it keep their outcomes. */
    private long savedEnd;

    /** The survivor may still know the outcome of these records, although their marker is lost. */
    private Set<Long> committedBeforeLoss = Set.of();

    TrueLog(RunScene scene, long partition) {
        this.partition = partition;
        this.scene = scene;
    }

    void committed(ReplicaLog log, ByteBuffer batch) {
        batches.add(batch);
        published.committed(batch);
        long timeMs = BatchView.of(batch, 0).maxTimestamp();
        for (Fetched record : codec.decode(batch)) {
            if (record.offset() < savedEnd) {
                scene.broken(Rule.P2_AGREEMENT, record + " reuses an offset of the tier");
            }
            written.put(
                    record.offset(),
                    new Written(record, log.origins().at(record.offset()), timeMs));
        }
    }

    /** Accepts a forced recovery, which loses the records that neither the log nor the tier has. */
    void lost(long logEnd, long tierEnd) {
        savedEnd = tierEnd;
        committedBeforeLoss = published.visible().headMap(logEnd).keySet();
        written.tailMap(Math.max(logEnd, tierEnd)).clear();
        shownTo.tailMap(tierEnd).clear();
        omitted.tailMap(tierEnd).clear();
        batches.removeIf(batch -> BatchView.of(batch, 0).baseOffset() >= logEnd);
        published = new PublishedLog();
        batches.forEach(published::committed);
    }

    /** Returns the records in a range of offsets, with those that are rolled back or undecided. */
    Collection<Written> between(long from, long to) {
        return written.subMap(from, Math.max(from, to)).values();
    }

    /** Returns the offset after the last record that readers must get. */
    long end() {
        return written.descendingKeySet().stream().filter(this::isVisible).findFirst().orElse(-1L)
                + 1;
    }

    /** Returns the first offset of a record with this time or a later one, if there is one. */
    OptionalLong firstSince(long from, long timeMs) {
        return written.tailMap(from).values().stream()
                .filter(each -> each.timeMs >= timeMs)
                .mapToLong(each -> each.record.offset())
                .filter(offset -> !omitted.containsKey(offset))
                .findFirst();
    }

    long origins() {
        return written.values().stream().map(Written::origin).distinct().count();
    }

    private boolean isVisible(long offset) {
        return offset < savedEnd
                ? shownTo.containsKey(offset)
                : published.visible().containsKey(offset);
    }

    void shown(String who, Fetched record, long origin) {
        Written truth = written.get(record.offset());
        if (truth == null && scene.controller().isDeleted(partition)) {
            return; // the audit follows no commits after the deletion
        }
        if (truth == null || !truth.record.equals(record) || truth.origin != origin) {
            scene.broken(
                    Rule.P2_AGREEMENT,
                    "%s has %s of origin %d, but the log had %s"
                            .formatted(who, record, origin, truth));
        }
        shownTo.putIfAbsent(record.offset(), who);
    }

    /** Notes that a record was left out, which breaks the rule unless it is rolled back. */
    void omitted(String who, long offset, Rule rule) {
        if (isVisible(offset)) {
            scene.broken(rule, who + " skips offset " + offset + " at " + scene.scheduler.now());
        }
        omitted.computeIfAbsent(
                offset, _ -> new Violation(rule, who + " has skipped offset " + offset));
    }

    void finish() {
        omitted.forEach((offset, violation) -> {
            if (isVisible(offset)) {
                scene.broken(violation.rule(), violation.text());
            }
        });
        shownTo.forEach((offset, who) -> {
            if (!isVisible(offset) && !committedBeforeLoss.contains(offset)) {
                scene.broken(Rule.TB_ISOLATION, who + " has the rolled-back offset " + offset);
            }
        });
    }
}
