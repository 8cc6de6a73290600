package io.hadron.simulation.mirror;

import io.hadron.core.mirror.CopyState;
import io.hadron.core.model.MirrorState;
import io.hadron.history.Rule;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.batch.Continuity;
import io.hadron.proto.batch.ControlBatch;
import io.hadron.proto.wire.ImportResponse;
import io.hadron.simulation.broker.SimRecords;
import io.hadron.simulation.broker.SimRecords.Fetched;
import io.hadron.simulation.controller.CompactedSetup;
import io.hadron.simulation.controller.MirrorObjects;
import io.hadron.simulation.controller.MirrorPlan.Feature;
import io.hadron.simulation.world.Situation;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;

/** Checks rules M1 and M2, and that the mirror stops only for a cause. */
final class MirrorChecker {
    private final Scene scene;
    private final Route route;
    private final long source;
    private final long mirror;
    private final SimRecords records = new SimRecords();

    /** The time of each commit in the source, by the batch's last offset. */
    private final NavigableMap<Long, Long> commitTimes = new TreeMap<>();

    /** The highest end that the mirror has reported, by term. */
    private final NavigableMap<Long, Long> reportedEnds = new TreeMap<>();

    /** Follows from the committed batches of the mirror, up to its promotion. */
    private Continuity copied = Continuity.NONE;

    /** The source had deleted the offsets below this one before the copy began. */
    private long beginning;

    /** The first term after the promotion. */
    private long ownTerm = Long.MAX_VALUE;

    private boolean ordinary;
    private boolean stopped;

    MirrorChecker(Scene scene, Route route) {
        this.scene = scene;
        this.route = route;
        this.source = scene.partition(MirrorObjects.SOURCE);
        this.mirror = scene.partition(MirrorObjects.MIRROR);
        scene.cluster
                .audit()
                .watch(
                        source,
                        batch ->
                                commitTimes.put(
                                        BatchView.of(batch, 0).lastOffset(),
                                        scene.scheduler.now()));
        scene.cluster.audit().watch(mirror, this::committed);
    }

    private void committed(ByteBuffer bytes) {
        BatchView batch = BatchView.of(bytes, 0);
        ordinary |=
                ControlBatch.typeOf(batch) == ControlBatch.TERM_START
                        || batch.leaderEpoch() >= ownTerm;
        if (!ordinary) {
            copied = copied.after(batch);
            if (batch.baseOffset() == 0) {
                begin();
            }
        } else if (scene.stream(MirrorObjects.MIRROR).spec().isMirror()) {
            scene.broken(
                    Rule.M1_TRUE_COPY,
                    "a term of the mirror has taken offset " + batch.baseOffset());
        }
        if (ordinary || route.cause() != null) {
            for (Fetched record : records.decode(bytes)) {
                if (Comparison.isSame(
                        record, scene.log(route.partition()).visible().get(record.offset()))) {
                    scene.broken(
                            Rule.M2_ONE_HISTORY,
                            record
                                    + " was copied after a "
                                    + (ordinary ? "promotion" : "divergence"));
                }
            }
        }
    }

    private void begin() {
        beginning = copied.lostEnd();
        // A dense mirror begins at its source's first offset, which may lie within a batch.
        if (scene.stream(MirrorObjects.MIRROR).spec().isDense()) {
            scene.noteTrim(mirror, scene.trimmedTo(source));
        }
    }

    void promoted() {
        ownTerm = scene.controller().group(mirror).term();
    }

    /** Takes the answer to an import. */
    void stored(ImportResponse answer) {
        if (answer.getEnd() > scene.end(mirror)) {
            scene.broken(
                    Rule.M2_ONE_HISTORY,
                    "the mirror reports the uncommitted end " + answer.getEnd());
        }
        reportedEnds
                .headMap(answer.getTerm())
                .forEach((term, end) -> {
                    if (answer.getEnd() < end) {
                        scene.broken(
                                Rule.M2_ONE_HISTORY,
                                "the mirror's end has fallen from "
                                        + end
                                        + " in term "
                                        + term
                                        + " to "
                                        + answer.getEnd());
                    } else if (end > 0 && answer.getEnd() > end) {
                        scene.reached(Situation.COPY_IN_LATER_TERM);
                    }
                });
        reportedEnds.merge(answer.getTerm(), answer.getEnd(), Math::max);
    }

    /** Key compaction keeps the starts of terms, so only retention can remove all evidence. */
    void unproven(String reason) {
        if (scene.trimmedTo(source) == 0) {
            scene.broken(Rule.M2_ONE_HISTORY, "the copy goes on without a proof: " + reason);
        }
    }

    /** Judges a stop that has just reached the metadata. */
    void checkStop() {
        MirrorState.Stop stop = scene.stream(MirrorObjects.MIRROR).copy().part(0).stop();
        if (stop == null || stopped) {
            return;
        }
        stopped = true;
        CopyState state = CopyState.valueOf(stop.reason().name());
        if (state == route.cause() || (state == CopyState.STALE && mayLackTombstones())) {
            scene.reached(Situation.valueOf(state.name()));
        } else {
            scene.cluster
                    .audit()
                    .problem(
                            "V1: the mirror has stopped at offset "
                                    + copied.end()
                                    + " without a cause: "
                                    + stop);
        }
    }

    private boolean mayLackTombstones() {
        Map.Entry<Long, Long> lacked = commitTimes.ceilingEntry(copied.end());
        return scene.plan.has(Feature.COMPACTION)
                && lacked != null
                && scene.scheduler.now() - lacked.getValue() >= CompactedSetup.TOMBSTONE_MS;
    }

    boolean isStopped() {
        return stopped;
    }

    Continuity copied() {
        return copied;
    }

    /** Returns the records that the link has brought. */
    SortedMap<Long, Fetched> records() {
        return scene.log(mirror).visible().headMap(copied.end());
    }

    void finish() {
        List<Long> lost =
                new Comparison(
                                scene,
                                Rule.M1_TRUE_COPY,
                                "the mirror",
                                source,
                                records(),
                                offset -> offset < copied.end())
                        .check(_ -> true).stream().filter(offset -> offset >= beginning).toList();
        if (lost.size() > copied.lostOffsets()) {
            scene.broken(
                    Rule.M1_TRUE_COPY,
                    "the mirror lacks " + lost + ", but counts " + copied.lostOffsets());
        } else if (!lost.isEmpty()) {
            scene.reached(Situation.MIRROR_OVERTAKEN);
        }
    }
}
