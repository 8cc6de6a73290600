package io.hadron.core.pipeline.state;

import io.hadron.core.machine.ByteReader;
import io.hadron.core.machine.ByteWriter;
import io.hadron.core.machine.MalformedConsumerDataException;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.pipeline.model.EventIdentity;
import io.hadron.core.pipeline.model.PipelineEntry;
import io.hadron.core.pipeline.model.PipelineLogCodec;
import io.hadron.core.pipeline.state.NoticeQueue.InstanceNotice;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * An instance, a notice or an unplaced output in a form that any cluster can read: it holds no id
 * of an object, and names its payloads only by their sizes. Part of the stored format.
 */
public final class PortableRow {
    private static final int ROW_BYTES = 150;
    private static final int BLOB_BYTES = 28;

    /** Empty for an instance that is gone. */
    private final byte[] bytes;

    final List<PayloadRef> blobs = new ArrayList<>(1);

    private boolean needsHandlerRules;

    /** An output, with the place to which it goes. */
    public record Addressed(QualifiedName stream, int partition, PendingOutput output) {}

    public PortableRow(ByteBuffer bytes) {
        this.bytes = new byte[bytes.remaining()];
        bytes.duplicate().get(this.bytes);
    }

    private PortableRow(
            boolean needsHandlerRules, BiConsumer<ByteWriter, Consumer<PayloadRef>> writer) {
        this.needsHandlerRules = needsHandlerRules;
        ByteWriter out = new ByteWriter();
        writer.accept(
                out,
                blob -> {
                    out.writeNumber(blob.size());
                    blobs.add(blob);
                });
        this.bytes = out.toBytes();
    }

    public List<PayloadRef> blobs() {
        return Collections.unmodifiableList(blobs);
    }

    public ByteBuffer bytes() {
        return ByteBuffer.wrap(bytes);
    }

    /** Tells whether the row needs feature level 19. False for a row that was made from bytes. */
    public boolean needsHandlerRules() {
        return needsHandlerRules;
    }

    boolean isGone() {
        return bytes.length == 0;
    }

    long heapBytes() {
        return (long) ROW_BYTES + bytes.length + (long) BLOB_BYTES * blobs.size();
    }

    public static PortableRow of(PipelineInstance instance) {
        PipelineInstance unpacked = PackedInstance.readable(instance);
        return new PortableRow(
                unpacked.needsHandlerRules(),
                (out, blobs) -> {
                    out.writeSigned(instance.graph.copyKey());
                    out.writeSigned(instance.keyHash);
                    blobs.accept(instance.root);
                    InstanceRowCodec.writeHeader(out, instance);

                    WorkflowCodec.Writer writer =
                            new WorkflowCodec.Writer(out, out::writeText, blobs, true);
                    if (unpacked.flow != null) {
                        writer.flow(unpacked.flow);
                    }
                    writer.progress(unpacked);
                });
    }

    public PipelineInstance instance(long offset, Map<Long, RevisionGraph> graphs) {
        ByteReader in = new ByteReader(bytes());
        Supplier<PayloadRef> payloads = payloads(in);
        RevisionGraph graph = graphs.get(in.readSigned());
        if (graph == null) {
            throw new MalformedConsumerDataException(
                    "instance " + offset + " has an unknown revision");
        }
        PipelineInstance instance =
                new PipelineInstance(offset, graph, in.readSigned(), payloads.get());
        InstanceRowCodec.readHeader(in, instance);
        WorkflowCodec.Reader reader =
                new WorkflowCodec.Reader(in, () -> in.readText().intern(), payloads, true);
        instance.flow = in.readFlag() ? reader.flow() : null;
        reader.progress(instance);
        return instance;
    }

    static PortableRow of(OutputLane lane, PendingOutput output) {
        return new PortableRow(
                output.run() == PendingOutput.NOTICE,
                (out, blobs) -> {
                    out.writeText(lane.stream.toString());
                    out.writeNumber(lane.target.partition());
                    blobs.accept(output.blob());
                    PipelineEntry.Ref ref = output.ref();
                    PipelineLogCodec.numbers(
                            out,
                            ref.offset(),
                            ref.stage(),
                            ref.item() + 1L,
                            output.run(),
                            output.index() + 1L,
                            output.hops());
                    PendingOutput.Letter letter = output.letter();
                    out.writeFlag(letter != null);
                    if (letter != null) {
                        out.writeText(letter.stage());
                        out.writeNumber(letter.attempts());
                        out.writeText(letter.reason());
                    }
                    EventIdentity.writeWork(out, output.work());
                });
    }

    /** A notice has an empty text where an output has its stream. */
    private static PortableRow of(InstanceNotice notice) {
        return new PortableRow(
                true,
                (out, blobs) -> {
                    out.writeText("");
                    notice.write(out, blobs);
                });
    }

    public boolean isNotice() {
        return bytes.length > 0 && bytes[0] == 0;
    }

    public InstanceNotice notice() {
        ByteReader in = new ByteReader(bytes().position(1));
        return InstanceNotice.read(in, payloads(in));
    }

    public Addressed output(PartitionPipeline pipeline) {
        ByteReader in = new ByteReader(bytes());
        return new Addressed(
                QualifiedName.parse(in.readText()),
                in.readInt(),
                new PendingOutput(
                        payloads(in).get(),
                        pipeline.name,
                        new PipelineEntry.Ref(
                                pipeline.id, in.readNumber(), in.readInt(), in.readInt() - 1),
                        in.readInt(),
                        in.readInt() - 1,
                        in.readInt(),
                        in.readFlag()
                                ? new PendingOutput.Letter(
                                        in.readText(), in.readInt(), in.readText())
                                : null,
                        EventIdentity.readWork(in)));
    }

    /** A row whose payloads have not arrived gets blobs that only have their sizes. */
    private Supplier<PayloadRef> payloads(ByteReader in) {
        Iterator<PayloadRef> known = List.copyOf(blobs).iterator();
        return () -> {
            int size = in.readInt();
            if (known.hasNext()) {
                return known.next();
            }
            blobs.add(new PayloadRef(PayloadRef.TIMEOUT.span, 0, size));
            return blobs.getLast();
        };
    }

    /**
     * Returns the outputs of a pipeline that are not in their streams yet, followed by its notices.
     */
    public static List<PortableRow> unplaced(PartitionPipeline pipeline, OutputLanes lanes) {
        if (pipeline.following != null) {
            return List.copyOf(pipeline.following.unplaced);
        }
        List<PortableRow> rows = new ArrayList<>();
        for (OutputLane lane : lanes.busy.values()) {
            lane.batches.stream()
                    .flatMap(batch -> batch.outputs.stream())
                    .filter(output -> output.ref().pipeline().equals(pipeline.id))
                    .forEach(output -> rows.add(of(lane, output)));
        }
        pipeline.notices.all().forEach(notice -> rows.add(of(notice)));
        return rows;
    }
}
