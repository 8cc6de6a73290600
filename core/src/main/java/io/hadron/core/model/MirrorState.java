package io.hadron.core.model;

import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The facts about a mirror that outlive its leaders.
 *
 * @param epoch rises when the mirror gets another source, or its link another URL. Its bit 32 is
 *     {@link #hadOtherSource}
 * @param pin null before the first contact
 * @param obstacle why the mirror has fewer partitions than its source; empty = none
 * @param parts by partition; a partition without facts has no entry
 * @param promotedFrom the former origin of a promoted stream
 * @param promotedGroups the groups and pipelines that followed until the promotion
 * @param promotedEnds the ends at which a topic of Kafka was promoted or a stream was restored, by
 *     partition; -1 = unknown
 * @param lossAtMs the time of the restore or the forced promotion; 0 = there was none at feature
 *     level 20 or later
 * @param leftBehind says which followers were missing, outdated or without an original at the last
 *     look; empty = none
 * @param originals digests of the names of the consumers that this source has shown. A follower
 *     that is not among them may never have had an original
 */
public record MirrorState(
        long epoch,
        @Nullable Pin pin,
        String obstacle,
        SortedMap<Integer, Part> parts,
        @Nullable MirrorSpec promotedFrom,
        List<ObjectId> promotedGroups,
        List<Long> promotedEnds,
        long lossAtMs,
        String leftBehind,
        List<Long> originals) {
    private static final long HAD_OTHER_SOURCE = 1L << 32;

    /** The state of a new mirror, and of a stream that never was a mirror. */
    public static final MirrorState NONE = new MirrorState(0, null, "", new TreeMap<>());

    public MirrorState {
        parts = Collections.unmodifiableSortedMap(new TreeMap<>(parts));
        promotedGroups = List.copyOf(promotedGroups);
        promotedEnds = List.copyOf(promotedEnds);
        originals = List.copyOf(originals);
    }

    /** The state before a promotion. */
    public MirrorState(
            long epoch, @Nullable Pin pin, String obstacle, SortedMap<Integer, Part> parts) {
        this(epoch, pin, obstacle, parts, null, List.of(), List.of(), 0, "", List.of());
    }

    public MirrorState withFollowers(String text, List<Long> shown) {
        return new MirrorState(
                epoch,
                pin,
                obstacle,
                parts,
                promotedFrom,
                promotedGroups,
                promotedEnds,
                lossAtMs,
                text,
                shown);
    }

    /** The identity of the source's stream. */
    public record Pin(UUID cluster, long stream) {}

    public enum Reason {
        SOURCE_GONE,
        DIVERGED,
        STALE;

        public String text() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** The end of a partition's copy. A long problem is cut. */
    public record Stop(Reason reason, String problem) {
        private static final int MAX_PROBLEM = 500;

        public Stop {
            problem = problem.substring(0, Math.min(problem.length(), MAX_PROBLEM));
        }
    }

    /**
     * The facts about one partition.
     *
     * @param lostOffsets the offsets that the source deleted before they were copied
     * @param heldAtMs a time at which the partition held all records of its source; 0 = none is
     *     known
     * @param unprovenAt the last offset at which the copy went on without a checked proof; 0 = none
     */
    public record Part(@Nullable Stop stop, long lostOffsets, long heldAtMs, long unprovenAt) {
        public static final Part NONE = new Part(null, 0, 0, 0);

        public Part withStop(@Nullable Stop next) {
            return new Part(next, lostOffsets, heldAtMs, unprovenAt);
        }

        public Part withLostOffsets(long total) {
            return new Part(stop, total, heldAtMs, unprovenAt);
        }

        public Part withHeldAt(long timeMs) {
            return new Part(stop, lostOffsets, timeMs, unprovenAt);
        }

        /** An earlier offset changes nothing. */
        public Part withUnprovenAt(long offset) {
            return new Part(stop, lostOffsets, heldAtMs, Math.max(unprovenAt, offset));
        }
    }

    /** Keeps only the ends that are needed: older nodes promote other mirrors without them. */
    public static MirrorState promoted(
            MirrorSpec from, List<ObjectId> groups, List<Long> ends, long lossAtMs) {
        boolean kept = from instanceof MirrorSpec.Linked source ? source.fromKafka() : lossAtMs > 0;
        return new MirrorState(
                0,
                null,
                "",
                new TreeMap<>(),
                from,
                groups,
                kept ? ends : List.of(),
                lossAtMs,
                "",
                List.of());
    }

    /** Tells whether retention spares restored records. */
    public boolean sparesRestored() {
        return promotedFrom instanceof MirrorSpec.Restored && !promotedEnds.isEmpty();
    }

    /** Returns the end of the restored records that retention spares, or 0. */
    public long restoredEnd(int partition) {
        return sparesRestored() && partition < promotedEnds.size()
                ? promotedEnds.get(partition)
                : 0;
    }

    /** Leaves the restored records to retention, like all others. */
    public MirrorState withoutSparing() {
        return sparesRestored()
                ? new MirrorState(
                        epoch,
                        pin,
                        obstacle,
                        parts,
                        promotedFrom,
                        promotedGroups,
                        List.of(),
                        lossAtMs,
                        "",
                        List.of())
                : this;
    }

    /**
     * Returns where a group begins on a partition that does not know it yet. A following group has
     * finished nothing until its source says so, also if the promotion comes first.
     */
    public StartPosition startOf(SchemaObject.GroupInfo group) {
        return group.spec().mirror() || promotedGroups.contains(group.id())
                ? new StartPosition.First()
                : group.spec().start();
    }

    /** As for a group: a pipeline without a copied state repeats events, and skips none. */
    public StartPosition startOf(SchemaObject.PipelineInfo pipeline) {
        return pipeline.mirror() || promotedGroups.contains(pipeline.id())
                ? new StartPosition.First()
                : pipeline.spec().start();
    }

    public Part part(int partition) {
        return parts.getOrDefault(partition, Part.NONE);
    }

    /** Another source must prove its continuity like the first one. */
    public MirrorState withOtherSource(int featureLevel) {
        MirrorState next = nextEpoch(null, _ -> true);
        return pin == null || featureLevel < FeatureLevel.EVIDENCE
                ? next
                : new MirrorState(next.epoch | HAD_OTHER_SOURCE, null, "", next.parts);
    }

    /** True if the mirror may hold records from a former source. Known from feature level 19 on. */
    public boolean hadOtherSource() {
        return (epoch & HAD_OTHER_SOURCE) != 0;
    }

    /** A corrected URL may lead to the pinned stream again. */
    public MirrorState withOtherUrl() {
        return nextEpoch(pin, reason -> reason == Reason.SOURCE_GONE);
    }

    private MirrorState nextEpoch(@Nullable Pin kept, Predicate<Reason> lifted) {
        SortedMap<Integer, Part> next = new TreeMap<>(parts);
        next.replaceAll((_, part) ->
                part.stop() != null && lifted.test(part.stop().reason())
                        ? part.withStop(null)
                        : part);
        return new MirrorState(epoch + 1, kept, "", next);
    }
}
