package io.hadron.core.pipeline.copy;

import io.hadron.core.machine.ByteReader;
import io.hadron.core.machine.InvariantViolation;
import io.hadron.core.machine.MalformedConsumerDataException;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.StageSpec;
import io.hadron.core.pipeline.model.CopyEntry;
import io.hadron.core.pipeline.model.CopyItem;
import io.hadron.core.pipeline.model.PipelineRules;
import io.hadron.core.pipeline.state.CopyHeaderCodec;
import io.hadron.core.pipeline.state.OpenLogRecord;
import io.hadron.core.pipeline.state.PartitionPipeline;
import io.hadron.core.pipeline.state.PayloadRef;
import io.hadron.core.pipeline.state.PendingOutput;
import io.hadron.core.pipeline.state.PipelineInstance;
import io.hadron.core.pipeline.state.PipelineMirrorState;
import io.hadron.core.pipeline.state.PortableRow;
import io.hadron.core.pipeline.state.RevisionGraph;
import io.hadron.core.pipeline.state.input.TriggerIdSegment;
import io.hadron.core.pipeline.state.input.TriggerIds;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides the entries for the pages of one {@link StateExport}. It decodes each item before it logs
 * it, so that bad bytes are refused instead of stopping every replica.
 */
public final class StateImport {
    private static final int MOST_ITEM_BYTES = 32 << 20;
    private static final int MOST_GRAPHS = 10_000;

    /** The items and removals of one call. Each may read a row. */
    private static final int STEP_ITEMS = 8_192;

    private final PartitionPipeline pipeline;
    private final OpenLogRecord record;
    private final Map<Long, RevisionGraph> graphs = new TreeMap<>();
    private final ByteBuffer frame = ByteBuffer.allocate(CopyItem.FRAME_BYTES);

    /** The payloads that the last instance or output has announced. */
    private final Deque<PayloadRef> expected = new ArrayDeque<>();

    private @Nullable ByteBuffer item;
    private boolean begun;

    /** The page that is not taken whole yet, and its checked item that waits for removals. */
    private @Nullable Unfinished unfinished;

    private @Nullable CopyItem checked;
    private int stepLeft;

    private record Unfinished(CopyPage page, ByteBuffer body, Predicate<QualifiedName> writable) {}

    /** The last instance is equal to the one that an earlier session has brought. */
    private boolean skipping;

    /** The first round has all instances. From this offset on it has not confirmed any. */
    private long unconfirmedFrom;

    public StateImport(PartitionPipeline pipeline, OpenLogRecord record) {
        this.pipeline = pipeline;
        this.record = record;
    }

    /** Tells whether the import holds a part of a large payload. */
    public boolean holdsLarge() {
        return item != null && !expected.isEmpty() && expected.element().isLarge();
    }

    /**
     * Takes the next page, or begins to: see {@link #isBusy}. The pipeline must not be merging a
     * round.
     *
     * @param writable tells whether the state may send outputs to a stream
     * @return why the page is refused, which ends the import; or null
     */
    public @Nullable String take(CopyPage page, Predicate<QualifiedName> writable) {
        unfinished = new Unfinished(page, page.body().duplicate(), writable);
        return goOn();
    }

    /**
     * Tells whether the last page needs {@link #goOn}. One item may stand for the removal of
     * millions of instances.
     */
    public boolean isBusy() {
        return unfinished != null;
    }

    /** Takes a further piece of the last page. Returns as {@link #take} does. */
    public @Nullable String goOn() {
        Unfinished remainder = Objects.requireNonNull(unfinished);
        for (stepLeft = STEP_ITEMS; stepLeft > 0; stepLeft--) {
            CopyItem next;
            try {
                next = checked != null ? checked : readChecked(remainder);
            } catch (InvariantViolation | IllegalArgumentException | IndexOutOfBoundsException e) {
                unfinished = null;
                return String.valueOf(e.getMessage());
            }
            if (next == null) {
                unfinished = null;
                break;
            }
            checked = dropUnconfirmed(next) ? null : next;
            if (checked == null) {
                decide(next);
            }
        }
        return null;
    }

    private @Nullable CopyItem readChecked(Unfinished remainder) {
        requireLevel(remainder.page.needsHandlerRules());
        CopyItem next = remainder.body.hasRemaining() ? read(remainder.body, remainder.page) : null;
        if (next != null) {
            require(
                    (next.kind() == CopyItem.Kind.END)
                            == (remainder.page.endsRound() && !remainder.body.hasRemaining()),
                    "a round does not end with its page");
            for (QualifiedName stream : check(next, remainder.page)) {
                require(
                        remainder.writable.test(stream),
                        "it writes to " + stream + ", which the sender may not do");
            }
        }
        return next;
    }

    /** Returns null if the item goes on in the next page. */
    private @Nullable CopyItem read(ByteBuffer body, CopyPage page) {
        if (!fill(frame, body)) {
            return null;
        }
        CopyItem.Kind kind = CopyItem.KINDS.get(frame.get(0));
        if (item == null) {
            int length = frame.getInt(1 + Long.BYTES);
            PayloadRef payload = expected.peek();
            require(
                    payload == null
                            ? kind != CopyItem.Kind.PAYLOAD && length <= MOST_ITEM_BYTES
                            : kind == CopyItem.Kind.PAYLOAD
                                    && length == payload.size()
                                    && (!payload.isLarge() || length == page.largeBytes()),
                    "an item has the wrong kind or size");
            item = ByteBuffer.allocate(length);
        }
        if (!fill(item, body)) {
            return null;
        }
        CopyItem whole = new CopyItem(kind, frame.getLong(1), item.flip());
        item = null;
        frame.clear();
        return whole;
    }

    private static boolean fill(ByteBuffer target, ByteBuffer source) {
        int length = Math.min(target.remaining(), source.remaining());
        target.put(source.slice(source.position(), length));
        source.position(source.position() + length);
        return !target.hasRemaining();
    }

    /** Decodes an item, and returns the streams that it writes to. */
    private List<QualifiedName> check(CopyItem next, CopyPage page) {
        require(
                begun != (next.kind() == CopyItem.Kind.BEGIN)
                        && next.key() >= 0
                        && next.key() < Long.MAX_VALUE,
                "the pages are out of order");
        begun = true;
        ByteReader in = new ByteReader(next.bytes());
        switch (next.kind()) {
            case GRAPH -> {
                RevisionGraph graph = RevisionGraph.readCopy(in);
                require(graphs.size() < MOST_GRAPHS, "there are too many revisions");
                requireLevel(
                        graph.spec().needsLoops()
                                || graph.spec().stages().stream()
                                        .anyMatch(StageSpec::hasOwnWithin));
                graphs.put(graph.key, graph);
                return graph.streams();
            }
            case INSTANCE, UPDATE -> {
                PortableRow row = new PortableRow(next.bytes());
                requireLevel(row.instance(next.key(), graphs).needsHandlerRules());
                expected.addAll(row.blobs());
                if (next.kind() == CopyItem.Kind.UPDATE) {
                    PayloadRef root = following().root(next.key());
                    require(
                            root != null && root.size() == expected.remove().size(),
                            "a changed instance is unknown");
                }
            }
            case OUTPUT -> {
                PortableRow row = new PortableRow(next.bytes());
                if (row.isNotice()) {
                    requireLevel(true);
                    expected.addAll(row.notice().blobs());
                    return List.of();
                }
                PortableRow.Addressed output = row.output(pipeline);
                requireLevel(output.output().run() == PendingOutput.NOTICE);
                expected.add(output.output().blob());
                return List.of(output.stream());
            }
            case IDS ->
                    require(
                            TriggerIdSegment.read(in).isWellFormed(),
                            "ids are too many or out of order");
            case END -> checkHead(next, page);
            case GONE, BEGIN -> require(in.atEnd(), "an item has the wrong size");
            case PAYLOAD -> expected.remove();
        }
        return List.of();
    }

    private void checkHead(CopyItem end, CopyPage page) {
        ByteReader in = new ByteReader(end.bytes());
        if (!in.atEnd()) {
            requireLevel(
                    CopyHeaderCodec.graphs(new ByteReader(end.bytes())).stream()
                            .anyMatch(graph -> graph.spec().needsChoices()),
                    FeatureLevel.SAFE_DEFAULTS);
            long head = CopyHeaderCodec.inputHead(in, pipeline);
            TriggerIds.Kept _ = TriggerIds.Kept.read(in);
            require(in.atEnd() && head <= page.inputEnd(), "the head does not fit its round");
        }
    }

    private void decide(CopyItem next) {
        switch (next.kind()) {
            case GRAPH -> {}
            case PAYLOAD -> {
                if (!skipping) {
                    record.decide(
                            new CopyEntry.Staged(
                                    pipeline.id,
                                    new CopyItem(
                                            next.kind(),
                                            next.bytes().remaining(),
                                            CopyItem.NO_BYTES)),
                            List.of(next.bytes()));
                }
            }
            case INSTANCE, UPDATE -> {
                PipelineInstance own = pipeline.instances.get(next.key());
                skipping =
                        own != null
                                && !following().isStaged(next.key())
                                && PortableRow.of(own).bytes().equals(next.bytes());
                if (!skipping) {
                    stage(next);
                }
            }
            case END -> {
                if (next.bytes().hasRemaining()) {

                    stage(next);
                }
            }
            case BEGIN, GONE, OUTPUT, IDS -> {
                skipping = false;
                stage(next);
            }
        }
    }

    /**
     * Removes the instances that the first round has passed over. Returns false if more are left.
     */
    private boolean dropUnconfirmed(CopyItem next) {
        long below =
                switch (next.kind()) {
                    case INSTANCE, UPDATE -> next.key();
                    case END -> next.bytes().hasRemaining() ? Long.MAX_VALUE - 1 : -1;
                    case BEGIN, GRAPH, GONE, OUTPUT, PAYLOAD, IDS -> -1;
                };
        for (; unconfirmedFrom <= below && stepLeft > 0; stepLeft--) {
            long offset = pipeline.instances.ceiling(unconfirmedFrom);
            if (offset < 0 || offset >= below) {
                unconfirmedFrom = below + 1;
                break;
            }
            stage(new CopyItem(CopyItem.Kind.GONE, offset, CopyItem.NO_BYTES));
            unconfirmedFrom = offset + 1;
        }
        return unconfirmedFrom > below;
    }

    private void stage(CopyItem next) {
        record.decide(new CopyEntry.Staged(pipeline.id, next));
    }

    private PipelineMirrorState following() {
        return Objects.requireNonNull(pipeline.following());
    }

    private void requireLevel(boolean needsHandlerRules) {
        requireLevel(needsHandlerRules, FeatureLevel.HANDLERS);
    }

    /** A replica of an older version could not read the item. */
    private void requireLevel(boolean needed, int level) {
        require(
                !needed || pipeline.rules().isAtLeast(PipelineRules.at(level)),
                "it needs feature level "
                        + level
                        + "; raise the level with: hadron cluster upgrade");
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new MalformedConsumerDataException(problem);
        }
    }
}
