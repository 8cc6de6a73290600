package io.hadron.control.pipeline;

import io.hadron.control.journal.ConsumerJournal;
import io.hadron.control.journal.LogMachine;
import io.hadron.control.journal.StoredMachine;
import io.hadron.control.stream.PartitionListener.Position;
import io.hadron.control.stream.ReadablePartition;
import io.hadron.control.stream.StreamClock;
import io.hadron.core.machine.InvariantViolation;
import io.hadron.core.model.NamingText;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.SchemaObject.PipelineInfo;
import io.hadron.core.pipeline.view.PipelineView;
import io.hadron.core.pipeline.view.PipelinesView;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.ObjectBacklog;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The pipelines of one replica. A leader makes its {@link PipelineTerm} only once the partition has
 * had a pipeline. Shard thread only.
 */
public final class PipelineDriver implements LogMachine {
    private final StoredPipelines stored;
    private final ConsumerJournal journal;
    private final ReadablePartition partition;
    private final PipelineServices services;
    private final Consumer<RuntimeException> onDefect;
    private @Nullable PipelineTerm term;

    /**
     * @param onDefect receives an exception of the machine; the owner must then {@link #end} the
     *     term
     */
    public PipelineDriver(
            ConsumerJournal journal,
            ReadablePartition partition,
            PipelineServices services,
            Consumer<RuntimeException> onDefect) {
        this.journal = journal;
        this.stored = new StoredPipelines(services.traffic()::instancesDecoded);
        this.partition = partition;
        this.services = services;
        this.onDefect = onDefect;
    }

    /** Returns null unless this replica leads and the partition has had a pipeline. */
    public @Nullable PipelineTerm term() {
        return term;
    }

    /** Deletes the values that no instance needs from the log and the snapshot. */
    public void dropUnusedValues() {
        stored.machine().purgeReleased();
        if (term != null) {
            term.compactLog();
        }
        if (stored.weightSinceSnapshot() > 0 || stored.wantsCheckpoint()) {
            journal.demandSnapshot();
        }
    }

    StreamClock clock() {
        return services.clock();
    }

    @Override
    public StoredMachine stored() {
        return stored;
    }

    @Override
    public List<ObjectId> readersBeyond(long end) {
        return view().ids().stream()
                .filter(id -> Objects.requireNonNull(view().pipeline(id)).head() > end)
                .toList();
    }

    @Override
    public long knownEnd() {
        return view().ids().stream()
                .mapToLong(id -> Objects.requireNonNull(view().pipeline(id)).strays().knownEnd())
                .max()
                .orElse(0);
    }

    /** Returns the first offset whose record a pipeline may still have to read. */
    public long unreadFrom(ObjectId id) {
        PipelineView pipeline = view().pipeline(id);
        if (pipeline == null) {
            return 0;
        }
        long first = pipeline.strays().nextOffer(0);
        if (pipeline.waits().rereadFrom() >= 0) {
            first = Math.min(first, pipeline.waits().rereadFrom());
        }
        return pipeline.undecided().isEmpty()
                ? first
                : Math.min(first, pipeline.undecided().firstKey());
    }

    /** Open instances keep their events themselves, so they need no record of the input. */
    public Position positionOf(ObjectId id) {
        PipelineView pipeline = view().pipeline(id);
        if (pipeline == null) {
            return Position.UNKNOWN;
        }
        // A pipeline counts deleted offsets only when it reaches them.
        long unnoticed = Math.max(0, partition.firstOffset() - pipeline.head());
        return new Position(unreadFrom(id), pipeline.counts().lost() + unnoticed);
    }

    @Override
    public @Nullable String describe(ObjectId reader) {
        PipelineInfo pipeline = partition.metadata().pipeline(reader);
        return pipeline == null ? null : "the pipeline " + pipeline.name();
    }

    @Override
    public boolean lead(long firstOffset, long committedEnd) {
        return true; // the schema decides whether a term is needed
    }

    @Override
    public void configure() {
        if (term == null && (view().isUsed() || !PipelineTerm.defined(partition).isEmpty())) {
            try {
                term = new PipelineTerm(journal, stored, partition, services, onDefect);
            } catch (InvariantViolation e) {
                onDefect.accept(e);
            }
        }
        if (term != null) {
            term.configure();
        }
    }

    @Override
    public void resume() {}

    @Override
    public void advanced(long committedEnd, long firstOffset) {
        queueFlush();
    }

    @Override
    public void queueFlush() {
        if (term != null) {
            term.queueFlush();
        }
    }

    @Override
    public void appendAll() {
        if (term != null) {
            term.appendAll();
        }
    }

    @Override
    public void committed(long end) {
        if (term != null) {
            term.committed(end);
        }
    }

    @Override
    public void end(Failure why) {
        PipelineTerm ended = term;
        term = null;
        if (ended != null) {
            ended.end(why);
        }
    }

    @Override
    public List<ObjectBacklog> backlog() {
        return new PipelineBacklog(view(), partition).count();
    }

    @Override
    public List<NamingText> trimWarnings(long firstOffset) {
        return term == null
                ? List.of()
                : new PipelineBacklog(view(), partition).trimWarnings(firstOffset);
    }

    PipelinesView view() {
        return stored.machine().view();
    }
}
