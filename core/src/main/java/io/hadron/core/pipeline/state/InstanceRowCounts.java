package io.hadron.core.pipeline.state;

import io.hadron.core.machine.ByteReader;
import io.hadron.core.machine.ByteWriter;
import io.hadron.core.pipeline.model.CopyItem;
import io.hadron.core.pipeline.model.InputEvent;
import io.hadron.core.pipeline.model.InstancePhase;
import io.hadron.core.pipeline.model.ListCodec;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The figures about a pipeline's rows that must be known without a read. Part of the stored format.
 */
public final class InstanceRowCounts {
    public final KeyLoadSketch keys = new KeyLoadSketch();

    /** The number of instances by their revision and the stages that may still run. */
    final Map<RevisionGraph.StagesLeft, Long> left = new LinkedHashMap<>();

    long bytes;

    private final long[] phases = new long[SnapshotEnums.PHASES.size()];

    public Map<RevisionGraph.StagesLeft, Long> left() {
        return Collections.unmodifiableMap(left);
    }

    public long bytes() {
        return bytes;
    }

    public int in(InstancePhase phase) {
        return (int) phases[SnapshotEnums.PHASES.indexOf(phase)];
    }

    void count(PipelineInstance instance, int rowBytes, int sign) {
        bytes += (long) sign * rowBytes;
        phases[SnapshotEnums.PHASES.indexOf(instance.phase)] += sign;
        left.merge(
                new RevisionGraph.StagesLeft(instance.graph, PackedInstance.stagesLeft(instance)),
                (long) sign,
                (a, b) -> a + b == 0 ? null : a + b);
        if (instance.keyHash != InputEvent.NO_KEY) {
            keys.count(instance, rowBytes, sign);
        }
    }

    void write(ByteWriter out) {
        out.writeNumber(bytes);
        ListCodec.write(out, Arrays.stream(phases).boxed().toList(), out::writeNumber);
        keys.write(out);
        ListCodec.write(
                out,
                left.entrySet(),
                each -> {
                    out.writeSigned(each.getKey().graph().key);
                    CopyItem.writeBytes(out, ByteBuffer.wrap(each.getKey().stages().toByteArray()));
                    out.writeNumber(each.getValue());
                });
    }

    /** Also counts the rows as users of their revisions. */
    void read(ByteReader in, Map<Long, RevisionGraph> graphs) {
        bytes = in.readNumber();
        int known = in.readCount(1);
        for (int i = 0; i < known; i++) {
            phases[i] = in.readNumber();
        }
        keys.read(in);
        ListCodec.each(
                in,
                () -> {
                    RevisionGraph graph = PipelineSnapshotReader.known(graphs, in.readSigned());
                    BitSet stages = BitSet.valueOf(CopyItem.readBytes(in));
                    int count = in.readInt();
                    graph.users += count;
                    left.put(new RevisionGraph.StagesLeft(graph, stages), (long) count);
                });
    }
}
