package io.hadron.core.model;

import io.hadron.core.tier.StreamTier;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An object that DDL can create, change and delete. */
public sealed interface SchemaObject {
    ObjectMeta meta();

    ObjectRef ref();

    Spec spec();

    default ObjectId id() {
        return meta().id();
    }

    /** An object that lives in the partitions of a stream. */
    sealed interface OnStream {
        ObjectId streamId();
    }

    record NamespaceInfo(ObjectMeta meta, NamespaceName name, NamespaceSpec spec)
            implements SchemaObject {
        public NamespaceInfo(ObjectMeta meta, NamespaceName name) {
            this(meta, name, NamespaceSpec.UNLIMITED);
        }

        public @Nullable Integer maxPartitions() {
            return spec.maxPartitions();
        }

        public @Nullable DataSize maxDisk() {
            return spec.maxDisk();
        }

        @Override
        public ObjectRef ref() {
            return ObjectRef.namespace(name);
        }
    }

    /** A stream. Its partitions are the control groups of kind SPC that refer to its id. */
    record StreamInfo(
            ObjectMeta meta, QualifiedName name, StreamSpec spec, MirrorState copy, StreamTier tier)
            implements SchemaObject {
        public StreamInfo(ObjectMeta meta, QualifiedName name, StreamSpec spec) {
            this(meta, name, spec, MirrorState.NONE, StreamTier.NONE);
        }

        public StreamInfo withCopy(MirrorState next) {
            return new StreamInfo(meta, name, spec, next, tier);
        }

        public StreamInfo withTier(StreamTier next) {
            return new StreamInfo(meta, name, spec, copy, next);
        }

        /**
         * Returns the stream after a change. A mirror with another source loses its pin. A stricter
         * retention is an accepted loss, so it also holds for restored records.
         */
        public StreamInfo changed(ObjectMeta nextMeta, StreamSpec next, int featureLevel) {
            boolean moves =
                    spec.mirror() instanceof MirrorSpec.Linked from
                            && next.mirror() instanceof MirrorSpec.Linked to
                            && !(from.link().equals(to.link())
                                    && from.sourceName().equals(to.sourceName()));
            MirrorState kept =
                    spec.retention().losesDataWhenChangedTo(next.retention())
                            ? copy.withoutSparing()
                            : copy;
            return new StreamInfo(
                    nextMeta, name, next, moves ? copy.withOtherSource(featureLevel) : kept, tier);
        }

        @Override
        public ObjectRef ref() {
            return ObjectRef.stream(name);
        }
    }

    /**
     * A consumer group.
     *
     * @param streamId the stream at the time the group was created; a later stream may reuse the
     *     name in the spec
     */
    record GroupInfo(ObjectMeta meta, QualifiedName name, ObjectId streamId, GroupSpec spec)
            implements SchemaObject, OnStream {
        @Override
        public ObjectRef ref() {
            return ObjectRef.group(name);
        }
    }

    /**
     * A pipeline.
     *
     * @param streamId the input at the time the pipeline was created
     * @param lossId names the last forced recovery that has paused the pipeline; 0 = none. It comes
     *     from the counter of all ids, so a partition with a higher id is younger than the loss
     */
    record PipelineInfo(
            ObjectMeta meta, QualifiedName name, ObjectId streamId, PipelineSpec spec, long lossId)
            implements SchemaObject, OnStream {
        public PipelineInfo(
                ObjectMeta meta, QualifiedName name, ObjectId streamId, PipelineSpec spec) {
            this(meta, name, streamId, spec, 0);
        }

        public PipelineInfo withLossId(long id) {
            return new PipelineInfo(meta, name, streamId, spec, id);
        }

        public boolean mirror() {
            return spec.mirror();
        }

        @Override
        public ObjectRef ref() {
            return ObjectRef.of(Kind.PIPELINE, name);
        }
    }

    /** A connector, job, account or plugin. */
    record WorkInfo(ObjectMeta meta, QualifiedName name, WorkSpec spec) implements SchemaObject {
        @Override
        public ObjectRef ref() {
            return ObjectRef.of(spec.kind(), name);
        }

        public QualifiedName owned(Owned part) {
            return name.sibling(
                    new ObjectName(part.nameFor(spec.kind(), name.name().value(), id().value())));
        }
    }

    record RoleInfo(ObjectMeta meta, String name, RoleSpec spec) implements SchemaObject {
        @Override
        public ObjectRef ref() {
            return ObjectRef.of(Kind.ROLE, name);
        }
    }

    record IssuerInfo(ObjectMeta meta, String name, IssuerSpec spec) implements SchemaObject {
        @Override
        public ObjectRef ref() {
            return ObjectRef.of(Kind.ISSUER, name);
        }
    }

    record LinkInfo(ObjectMeta meta, String name, LinkSpec spec) implements SchemaObject {
        @Override
        public ObjectRef ref() {
            return ObjectRef.of(Kind.LINK, name);
        }
    }

    /**
     * A schedule.
     *
     * @param partitions of the stream when the schedule was created, so that its partition is fixed
     * @param periods the latest timings, oldest first. A time that was due before a change stays
     *     due
     */
    record ScheduleInfo(
            ObjectMeta meta,
            QualifiedName name,
            ObjectId streamId,
            int partitions,
            ScheduleSpec spec,
            List<ScheduleSpec.Period> periods,
            ScheduleLineage lineage)
            implements SchemaObject, OnStream {
        public static final int MAX_PERIODS = 8;

        public ScheduleInfo {
            Range.check("partitions", partitions, 1, Integer.MAX_VALUE);
            Range.check("periods", periods.size(), 1, MAX_PERIODS);
            periods = List.copyOf(periods);
        }

        public static ScheduleInfo created(
                ObjectMeta meta, QualifiedName name, StreamInfo stream, ScheduleSpec spec) {
            return new ScheduleInfo(
                    meta,
                    name,
                    stream.id(),
                    stream.spec().partitions(),
                    spec,
                    List.of(spec.since(meta.createdMs())),
                    ScheduleLineage.NONE);
        }

        public ScheduleInfo changed(ObjectMeta nextMeta, ScheduleSpec next) {
            boolean sameTimes = next.cron().equals(spec.cron()) && next.zone().equals(spec.zone());
            // The resume begins a period with the times of the document that it finds.
            return new ScheduleInfo(
                    nextMeta,
                    name,
                    streamId,
                    partitions,
                    next,
                    sameTimes || periods.getLast().paused()
                            ? periods
                            : periodsWith(next.since(nextMeta.changedMs())),
                    lineage);
        }

        public boolean paused() {
            return isHeld() || periods.getLast().paused();
        }

        /** Tells whether a restore or a forced promotion has paused the schedule. */
        public boolean isHeld() {
            return lineage.heldSinceMs() > 0;
        }

        /** Returns 0 unless the schedule is paused. */
        public long pausedSinceMs() {
            return periods.getLast().paused() ? periods.getLast().sinceMs() : lineage.heldSinceMs();
        }

        /** Pauses the schedule, and keeps its times due. */
        public ScheduleInfo heldSince(long timeMs) {
            return with(periods, timeMs);
        }

        /** A pause is no part of the document, so the revision stays. */
        public ScheduleInfo withPaused(boolean paused, long timeMs) {
            var period = new ScheduleSpec.Period(spec.cron(), spec.zone(), timeMs, paused);
            return with(isHeld() && !paused ? periods : periodsWith(period), 0);
        }

        private ScheduleInfo with(List<ScheduleSpec.Period> times, long heldSinceMs) {
            var next = new ScheduleLineage(lineage.identity(), lineage.settledMs(), heldSinceMs);
            return new ScheduleInfo(meta, name, streamId, partitions, spec, times, next);
        }

        private List<ScheduleSpec.Period> periodsWith(ScheduleSpec.Period next) {
            List<ScheduleSpec.Period> all = new ArrayList<>(periods);
            // The clock may have been set back since the last change.
            all.removeIf(period -> period.sinceMs() >= next.sinceMs());
            all.add(next);
            if (all.size() > MAX_PERIODS) {
                all.removeFirst();
            }
            return all;
        }

        @Override
        public ObjectRef ref() {
            return ObjectRef.of(Kind.SCHEDULE, name);
        }
    }
}
