package io.hadron.simulation.mirror;

import io.hadron.control.stream.BatchRecords;
import io.hadron.core.consumer.ConsumerMachine;
import io.hadron.core.consumer.model.OffsetFate;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.QualifiedName;
import io.hadron.proto.batch.BatchReader;
import io.hadron.proto.batch.BatchView;
import java.nio.ByteBuffer;
import java.util.Objects;

/** The committed state of a consumer group. A leader's own state may be ahead of it. */
final class CommittedGroup {
    private final ConsumerMachine machine = ConsumerMachine.create();
    private final ObjectId group;

    /** Must be created before the first commit of the stream's consumer controller. */
    CommittedGroup(Scene scene, QualifiedName stream, QualifiedName group) {
        this.group = scene.group(group);
        scene.cluster.audit().watch(scene.controlGroup(ControlGroupKind.SCC, stream), this::replay);
    }

    private void replay(ByteBuffer bytes) {
        BatchView batch = BatchView.of(bytes, bytes.position());
        if (!batch.isControl()) {
            BatchReader records = BatchRecords.open(batch);
            while (records.next()) {
                machine.replay(Objects.requireNonNull(records.record().value()));
            }
            machine.checkInvariants();
        }
    }

    /** Whether the group will never deliver the offset again. */
    boolean hasFinished(long offset) {
        OffsetFate fate = machine.explain(group, offset);
        return fate instanceof OffsetFate.Finished || fate instanceof OffsetFate.BelowFirstOffset;
    }
}
