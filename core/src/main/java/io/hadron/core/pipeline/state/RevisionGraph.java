package io.hadron.core.pipeline.state;

import io.hadron.core.machine.ByteReader;
import io.hadron.core.machine.ByteWriter;
import io.hadron.core.model.PipelineSpec;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.StageSpec;
import io.hadron.core.pipeline.model.InstanceHeapSizes;
import io.hadron.core.pipeline.model.PipelineRules;
import io.hadron.core.pipeline.model.PipelineSpecCodec;
import io.hadron.core.pipeline.model.WorkflowGraph;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One revision of a pipeline, with its stages by position. An instance keeps the graph that it
 * began with.
 */
public final class RevisionGraph {
    /** The stages of a revision that an instance may still run, without further rounds. */
    public record StagesLeft(RevisionGraph graph, BitSet stages) {
        /** Returns these stages, and those that an unfinished loop may repeat. */
        public List<StageSpec> inAnyRound() {
            return IntStream.range(0, graph.size())
                    .filter(stage -> stages.get(stage) || mayRepeat(stage))
                    .mapToObj(graph::stage)
                    .toList();
        }

        private boolean mayRepeat(int stage) {
            int last = graph.flow.loopOf(stage);
            return last >= 0 && stages.get(last);
        }
    }

    // Part of the stored format.
    private static final int SHOWN_BYTES = 1 << 20;
    private static final int SHOWN_ITEM_BYTES = 4 << 10;

    /**
     * The revision; for a graph from another cluster, whose revisions mean nothing here, its {@link
     * #copyKey}.
     */
    public final long key;

    private final long revision;
    private final PipelineSpec spec;
    private final int[][] predecessors;
    private final boolean[][] kept;

    public final WorkflowGraph flow;
    public final InstanceHeapSizes sizes;

    /** Outputs may leave their instance: to a stream, to a child, or as its result. */
    public final boolean publishes;

    private final List<StageSpec> limited;

    /** The open and ended instances of this revision. */
    int users;

    /** The rules of the pipeline, for the instances, which know only their graph. */
    PipelineRules rules = PipelineRules.FIRST;

    private long copyKey;

    RevisionGraph(long revision, PipelineSpec spec) {
        this(revision, revision, spec);
    }

    RevisionGraph(long key, long revision, PipelineSpec spec) {
        this.key = key;
        this.revision = revision;
        this.spec = spec;
        int count = spec.stages().size();
        this.predecessors = new int[count][];
        this.kept = new boolean[count][];
        for (int i = 0; i < count; i++) {
            predecessors[i] =
                    spec.predecessors(stage(i)).stream().mapToInt(spec::stageIndex).toArray();
            kept[i] = new boolean[stage(i).outputs().size()];
        }
        for (StageSpec stage : spec.stages()) {
            stage.needs().forEach(this::keep);
            stage.uses().forEach(this::keep);
            if (stage.repeat() != null) {
                keep(new StageSpec.Dependency(stage.name(), stage.repeat().with()));
            }
        }
        spec.end().returns().forEach(this::keep);
        this.limited = spec.stages().stream().filter(stage -> stage.limit() != null).toList();
        this.flow = new WorkflowGraph(spec, predecessors);
        this.sizes = InstanceHeapSizes.of(spec);
        this.publishes =
                !spec.end().returns().isEmpty()
                        || !spec.callees().isEmpty()
                        || spec.stages().stream().anyMatch(stage -> !stage.streams().isEmpty());
    }

    private void keep(StageSpec.Dependency needed) {
        int from = spec.stageIndex(needed.stage());
        kept[from][stage(from).outputIndex(needed.output())] = true;
    }

    public PipelineRules rules() {
        return rules;
    }

    /** Returns the stages with a limit. */
    public List<StageSpec> limited() {
        return limited;
    }

    public long revision() {
        return revision;
    }

    public PipelineSpec spec() {
        return spec;
    }

    public StageSpec stage(int index) {
        return spec.stages().get(index);
    }

    public int size() {
        return predecessors.length;
    }

    public int[] predecessors(int stage) {
        return predecessors[stage];
    }

    /** Tells whether another stage depends on the output, so that the instance must keep it. */
    boolean keeps(int stage, int output) {
        return kept[stage][output];
    }

    /** Tells whether a record is kept for operators, who find it in no stream. */
    boolean shows(int stage, int output, int size) {
        return rules.keepsUnpublishedOutputs()
                && stage(stage).outputs().get(output).stream() == null
                && size <= (stage(stage).givesList(output) ? SHOWN_ITEM_BYTES : SHOWN_BYTES);
    }

    /** Returns a stage and all stages that wait for it, directly or not. */
    public BitSet from(int stage) {
        BitSet found = new BitSet();
        found.set(stage);
        for (int before = 0; before != found.cardinality(); ) {
            before = found.cardinality();
            for (int i = 0; i < size(); i++) {
                if (Arrays.stream(predecessors[i]).anyMatch(found::get)) {
                    found.set(i);
                }
            }
        }
        return found;
    }

    /** Returns a negative hash of the revision and its specification. Part of the stored format. */
    public long copyKey() {
        if (copyKey == 0) {
            copyKey = key < 0 ? key : hash();
        }
        return copyKey;
    }

    /** FNV-1a. */
    private long hash() {
        ByteWriter out = new ByteWriter();
        out.writeNumber(revision);
        PipelineSpecCodec.write(out, spec);
        long hash = 0xcbf29ce484222325L;
        for (byte next : out.toBytes()) {
            hash = (hash ^ (next & 0xff)) * 0x100000001b3L;
        }
        return hash | Long.MIN_VALUE;
    }

    /** Writes the graph for another cluster. */
    public void write(ByteWriter out) {
        out.writeSigned(copyKey());
        out.writeNumber(revision);
        PipelineSpecCodec.write(out, spec);
    }

    public static RevisionGraph readCopy(ByteReader in) {
        return new RevisionGraph(
                in.readSigned() | Long.MIN_VALUE, in.readNumber(), PipelineSpecCodec.read(in));
    }

    /** Returns the streams of the outputs. */
    public List<QualifiedName> streams() {
        return spec.stages().stream()
                .flatMap(stage -> stage.outputs().stream())
                .flatMap(output -> Stream.ofNullable(output.stream()))
                .toList();
    }
}
