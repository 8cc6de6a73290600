package io.hadron.simulation.sabotage;

import com.google.protobuf.ByteString;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.batch.Continuity;
import io.hadron.proto.batch.ControlBatch;
import io.hadron.proto.batch.CopiedBatches;
import io.hadron.proto.wire.CopyOpenRequest;
import io.hadron.proto.wire.ProgressEntry;
import java.nio.ByteBuffer;
import java.util.List;

/** Planted bugs of links. */
public final class MirrorSabotage {
    private MirrorSabotage() {}

    public static CopyOpenRequest.Builder request(PlantedBug bug, CopyOpenRequest.Builder request) {
        if (bug == PlantedBug.MIRROR_SKIPS_PROOF) {
            long end = Continuity.decode(request.getProof().toByteArray()).end();
            request.setProof(
                    ByteString.copyFrom(new Continuity(end, end, end, 0, null, null).encode()));
        }
        return request.setPassesUndecided(bug == PlantedBug.MIRROR_PASSES_INTENTS);
    }

    public static List<ByteBuffer> imported(PlantedBug bug, ByteBuffer batches) {
        if (!batches.hasRemaining()) {
            return List.of();
        }
        BatchView first = BatchView.of(batches, 0);
        if (bug != PlantedBug.MIRROR_LOSES_SILENTLY
                || first.baseOffset() == 0
                || ControlBatch.typeOf(first) != ControlBatch.LOST) {
            return List.of(batches);
        }
        return List.of(
                CopiedBatches.gap(first.baseOffset(), first.nextOffset(), 0),
                batches.duplicate().position(first.sizeBytes()));
    }

    public static ProgressEntry installed(PlantedBug bug, ProgressEntry entry) {
        return bug == PlantedBug.MIRROR_FOLLOWS_HEAD
                ? entry.toBuilder().clearUnfinished().build()
                : entry;
    }
}
