package io.hadron.core.cluster;

import io.hadron.core.model.DataSize;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.LevelNeed;
import io.hadron.core.model.MirrorState;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.Range;
import io.hadron.core.model.ScheduleLineage;
import io.hadron.core.model.ScheduleSpec;
import io.hadron.core.model.SchemaObject.ScheduleInfo;
import io.hadron.core.model.StreamSpec;
import java.util.ArrayList;
import java.util.List;

/**
 * The commands on mirrors. Repeating one changes nothing. Success is a {@link
 * MetadataOutcome.ChangeSetApplied}.
 */
public sealed interface MirrorCommand extends MetadataCommand {
    @Override
    default LevelNeed levelNeed() {
        return LevelNeed.ofCommand("links and mirrors need", FeatureLevel.MIRRORS);
    }

    /**
     * Stores the findings of a node's copiers. Notes on a changed, promoted or deleted mirror are
     * ignored.
     */
    record Report(List<Note> notes, long timeMs) implements MirrorCommand {
        public Report {
            Range.check("notes", notes.size(), 0, MAX_BATCH);
            notes = List.copyOf(notes);
        }
    }

    /** One finding about a mirror. */
    sealed interface Note {
        ObjectId stream();

        /** The {@link MirrorState#epoch} in which the finding was made. */
        long epoch();
    }

    /**
     * Pins the source at first contact, and follows its partitions and record size. Ignored if
     * another source is pinned.
     *
     * @param obstacle the sender's reason against more partitions; empty = none
     * @param dense whether the source has dense offsets
     */
    record Pinned(
            ObjectId stream,
            long epoch,
            MirrorState.Pin pin,
            int partitions,
            DataSize maxRecordSize,
            String obstacle,
            boolean dense)
            implements Note {
        public Pinned {
            Range.check("partitions", partitions, 1, StreamSpec.MAX_PARTITIONS);
            Range.check(
                    "maxRecordSize",
                    maxRecordSize.bytes(),
                    1,
                    StreamSpec.LARGEST_RECORD_SIZE.bytes());
        }

        public Pinned(
                ObjectId stream,
                long epoch,
                MirrorState.Pin pin,
                int partitions,
                DataSize maxRecordSize) {
            this(stream, epoch, pin, partitions, maxRecordSize, "", false);
        }

        public Pinned withDense(boolean isDense) {
            return new Pinned(stream, epoch, pin, partitions, maxRecordSize, obstacle, isDense);
        }

        public Pinned withObstacle(String text) {
            return new Pinned(stream, epoch, pin, partitions, maxRecordSize, text, dense);
        }
    }

    /**
     * Stops a partition's copy, with an audit record. The first reason stays.
     *
     * @param term the sender's term. Any other term ignores the note: a deposed leader has an old
     *     end, which its source may call stale
     */
    record Stopped(ObjectId stream, long epoch, int partition, long term, MirrorState.Stop stop)
            implements Note {}

    /** Stores an offset at which the copy went on without a checked proof. */
    record Unproven(ObjectId stream, long epoch, int partition, long offset) implements Note {}

    /** Raises a partition's total of lost offsets, with an audit record. */
    record Lost(ObjectId stream, long epoch, int partition, long total) implements Note {}

    /** Stores a time at which a partition held all records of its source. */
    record Held(ObjectId stream, long epoch, int partition, long atMs) implements Note {}

    /**
     * Stores {@link MirrorState#leftBehind} and {@link MirrorState#originals}. It is sent only from
     * feature level 20 on.
     */
    record LeftBehind(ObjectId stream, long epoch, String text, List<Long> originals)
            implements Note {
        public LeftBehind {
            originals = List.copyOf(originals);
        }
    }

    /** Gives a schedule on a mirror the state of its original. A restore sends this note too. */
    record ScheduleCopied(
            ObjectId stream,
            long epoch,
            ObjectName schedule,
            int partitions,
            List<ScheduleSpec.Period> periods,
            ScheduleLineage lineage)
            implements Note {
        public ScheduleCopied {
            Range.check("partitions", partitions, 1, StreamSpec.MAX_PARTITIONS);
            Range.check("periods", periods.size(), 1, ScheduleInfo.MAX_PERIODS);
            periods = List.copyOf(periods);
        }

        /**
         * Returns the copy with this state. Its own document gives the times of the last period.
         */
        public ScheduleInfo appliedTo(ScheduleInfo copy) {
            List<ScheduleSpec.Period> own = new ArrayList<>(periods);
            ScheduleSpec.Period last = own.removeLast();
            own.add(
                    new ScheduleSpec.Period(
                            copy.spec().cron(), copy.spec().zone(), last.sinceMs(), last.paused()));
            return new ScheduleInfo(
                    copy.meta(),
                    copy.name(),
                    copy.streamId(),
                    partitions,
                    copy.spec(),
                    own,
                    lineage);
        }
    }

    /**
     * Gives the source that owns a restored stream the creation time of its original. With {@code
     * start: latest} it would otherwise skip all input from before the restore.
     */
    record SourceRestored(ObjectId stream, long epoch, long createdMs) implements Note {}

    /**
     * Makes all named mirrors and their following groups ordinary, or none of them. Their
     * partitions start new terms. An audit record keeps the ends.
     *
     * @param forced whether the operator has accepted a loss
     */
    record Promote(List<Promoted> streams, boolean forced, long timeMs) implements MirrorCommand {
        /** The most partitions that a cluster can have. */
        public static final int MAX_ENDS = 100_000;

        public Promote {
            Range.check("streams", streams.size(), 1, MAX_BATCH);
            streams = List.copyOf(streams);
        }
    }

    /**
     * A mirror as the sender has checked it.
     *
     * @param revision 0 = any
     * @param ends by partition, -1 where unknown; may be empty
     */
    record Promoted(ObjectId stream, long revision, List<Long> ends) {
        public Promoted {
            Range.check("ends", ends.size(), 0, StreamSpec.MAX_PARTITIONS);
            ends = List.copyOf(ends);
        }
    }
}
