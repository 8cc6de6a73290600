package io.hadron.control.pipeline;

import com.google.protobuf.ByteString;
import io.hadron.control.session.Reply;
import io.hadron.control.stream.PartitionPlace;
import io.hadron.core.model.StageSpec;
import io.hadron.core.pipeline.state.PayloadRef;
import io.hadron.core.pipeline.view.InstanceView;
import io.hadron.core.pipeline.view.PipelineView;
import io.hadron.core.pipeline.view.StageKeyBuilder;
import io.hadron.proto.batch.BatchBuilder;
import io.hadron.proto.batch.RecordHeader;
import io.hadron.proto.batch.RecordView;
import io.hadron.proto.batch.ShownValues;
import io.hadron.proto.wire.InstanceRow;
import io.hadron.proto.wire.InstanceStage;
import io.hadron.proto.wire.InstanceValue;
import io.hadron.proto.wire.InstancesRequest;
import io.hadron.proto.wire.InstancesResponse;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * One answer about instances. It copies their state at once, and adds the contents of their records
 * when that state is committed. Shard thread only.
 */
final class InstanceAnswer {
    private static final int MOST_VALUES = 5_000;
    private static final long ON_ITS_WAY = -1;

    /** A caller that waits has not reserved memory yet, so it gets only small outputs. */
    private static final int UNASKED_BYTES = 32 << 10;

    private static final int VALUE_OVERHEAD = 128;

    private final PipelineWriter writer;
    private final InstancesResponse.Builder response;
    private final List<PayloadRef> roots = new ArrayList<>();
    private final List<Kept> kept = new ArrayList<>();
    private long keptBytes;

    private record Kept(InstanceValue.Builder value, PayloadRef blob) {}

    InstanceAnswer(PipelineWriter writer, InstancesResponse.Builder response) {
        this.writer = writer;
        this.response = response.setNowMs(writer.nowMs());
    }

    void addRow(InstanceView instance) {
        response.addInstances(PipelineWire.row(instance, false));
        roots.add(instance.root());
    }

    /** Adds the one instance of an exact request, if there is one. */
    void addWhole(PipelineView view, InstancesRequest request) {
        long offset = request.getFrom();
        InstanceView instance = view.instance(offset);
        if (instance == null) {
            response.setUnread(isUnread(view, offset));
            return;
        }
        InstanceRow.Builder row = PipelineWire.row(instance, true);
        addTasks(row, instance, view);
        new InstanceLinks(view, instance).addTo(row);
        response.addInstances(row);
        roots.add(instance.root());

        int shaped = instance.graph().spec().stageIndex(request.getShapeOf());
        if (shaped >= 0) {
            response.setShape(TaskPushes.shape(instance.graph(), shaped, writer.metadata()));
        }
        if (request.getValues()) {
            addRoot(instance);
            addOutputs(instance);
        } else if (request.getOutputs() && instance.phase().isEnded() && isSmall(instance)) {
            response.setOutputs(true);
            addOutputs(instance);
        }
    }

    static boolean isUnread(PipelineView view, long offset) {
        return offset >= view.head()
                || view.undecided().headMap(offset + 1).values().stream()
                        .anyMatch(end -> offset < end);
    }

    /** Tells whether all outputs of an instance are in their streams. */
    static boolean isPlaced(InstanceView instance) {
        return instance.stages().stream()
                .flatMap(stage -> stage.outputs().stream())
                .noneMatch(place -> place.offset() == ON_ITS_WAY);
    }

    private static boolean isSmall(InstanceView instance) {
        long bytes = 0;
        for (int stage = 0; stage < instance.graph().spec().stages().size(); stage++) {
            for (int output = 0;
                    output < instance.graph().stage(stage).outputs().size();
                    output++) {
                for (InstanceView.Value value : instance.values(stage, output)) {
                    PayloadRef blob = value.kept();
                    bytes += VALUE_OVERHEAD + (blob == null ? 0 : blob.size());
                }
            }
        }
        return bytes <= UNASKED_BYTES;
    }

    private void addTasks(InstanceRow.Builder row, InstanceView instance, PipelineView view) {
        for (int i = 0; i < row.getStagesCount(); i++) {
            StageSpec spec = instance.graph().stage(i);
            if (!spec.hasWorker()) {
                continue;
            }
            InstanceView.Work work = instance.work(i);
            InstanceStage.Builder stage =
                    row.getStagesBuilder(i).setUncertain(work.uncertain()).addInputs("root");
            Stream.concat(spec.needs().stream(), spec.uses().stream())
                    .map(String::valueOf)
                    .distinct()
                    .forEach(stage::addInputs);
            StageKeyBuilder key = Objects.requireNonNull(view.key(instance.offset(), spec.name()));
            if (work.item() >= 0) {
                stage.setIndex(work.item());
            }
            if (work.item() >= 0 || spec.each() == null) {
                stage.setLastingKey(key.lasting())
                        .setIdempotencyKey(
                                key.text(
                                        writer.partition.place().index(), work.run(), work.item()));
            }
        }
    }

    private void addRoot(InstanceView instance) {
        PartitionPlace input = writer.partition.place();
        InstanceValue.Builder root =
                response.addValuesBuilder().setName("root").setStream(String.valueOf(input.name()));
        locate(
                root,
                new InstanceView.Value(
                        input.index(),
                        instance.offset(),
                        instance.isTruncated() ? null : instance.root()));
        if (instance.isTruncated()) {
            root.setMissing(
                    "its value was not kept; read it at " + input + "/" + instance.offset());
        }
    }

    private void addOutputs(InstanceView instance) {
        for (int stage = 0; stage < instance.graph().spec().stages().size(); stage++) {
            StageSpec spec = instance.graph().stage(stage);
            for (int output = 0; output < spec.outputs().size(); output++) {
                addOutput(spec, output, instance.values(stage, output));
            }
        }
    }

    private void addOutput(StageSpec stage, int position, List<InstanceView.Value> records) {
        StageSpec.Output output = stage.outputs().get(position);
        for (int i = 0; i < records.size(); i++) {
            InstanceValue.Builder value =
                    response.addValuesBuilder()
                            .setName(stage.name() + "." + output.name())
                            .setStream(Objects.toString(output.stream(), ""));
            if (stage.givesList(position)) {
                value.setIndex(i);
            }
            if (response.getValuesCount() > MOST_VALUES) {
                value.setMissing("only the first 5,000 records of an instance are shown");
                return;
            }
            locate(value, records.get(i));
        }
    }

    /** A value with a place, but without a record and a reason, is left to the client. */
    private void locate(InstanceValue.Builder value, InstanceView.Value record) {
        value.setPartition(record.partition()).setOffset(record.offset());
        PayloadRef blob = record.kept();
        if (blob != null && keptBytes < ShownValues.ALL_BYTES) {
            keptBytes += Math.min(blob.size(), ShownValues.VALUE_BYTES);
            kept.add(new Kept(value, blob));
        } else if (blob != null) {
            value.setMissing(ShownValues.NO_ROOM);
        } else if (value.getStream().isEmpty()) {
            value.setMissing("it was not kept, because it has no stream and no stage needs it");
        } else if (record.offset() == ON_ITS_WAY) {
            value.setMissing("it is on its way to " + value.getStream());
        } else if (record.offset() < 0) {
            value.setMissing(
                    "it is in "
                            + value.getStream()
                            + "/"
                            + record.partition()
                            + ", but a change of leader has lost its offset");
        }
    }

    void send(Reply<InstancesResponse> reply) {
        Outlines.load(
                writer.payloads,
                roots,
                0,
                events -> {
                    describe(events);
                    // The extra byte shows whether the cut would split a character.
                    Outlines.load(
                            writer.payloads,
                            kept.stream().map(Kept::blob).toList(),
                            ShownValues.VALUE_BYTES + 1,
                            values -> {
                                fill(values);
                                reply.answer(response.build());
                            });
                });
    }

    /** Events that cannot be read leave their rows without key and type. */
    private void describe(List<Outlines.Outline> events) {
        for (int i = 0; i < events.size(); i++) {
            RecordView event = Events.record(events.get(i).record());
            PipelineWire.describe(response.getInstancesBuilder(i), event);
            if (response.hasShape()) {
                List<RecordHeader> trace =
                        event.headers().stream()
                                .filter(header -> header.key().matches("(ce_)?trace(parent|state)"))
                                .toList();
                response.setTrace(ByteString.copyFrom(BatchBuilder.single(0, null, null, trace)));
            }
        }
    }

    private void fill(List<Outlines.Outline> values) {
        if (values.isEmpty()) {
            kept.forEach(each -> each.value.setMissing("the node cannot read it now; try again"));
        }
        ShownValues room = new ShownValues(0);
        for (int i = 0; i < values.size(); i++) {
            RecordView record = Events.record(values.get(i).record());
            ByteBuffer shown =
                    room.take(
                            record.timestamp(), record.copyKey(), record.value(), record.headers());
            InstanceValue.Builder value =
                    kept.get(i).value.setBytes(Math.max(0, values.get(i).valueBytes()));
            if (shown == null) {
                value.setMissing(ShownValues.NO_ROOM);
            } else {
                value.setRecord(ByteString.copyFrom(shown));
            }
        }
    }
}
