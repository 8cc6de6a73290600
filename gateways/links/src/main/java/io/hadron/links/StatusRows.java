package io.hadron.links;

import io.hadron.core.mirror.CopyInput.Barred;
import io.hadron.core.mirror.CopyState;
import io.hadron.core.mirror.CopyStatus;
import io.hadron.core.model.ControlGroup;
import io.hadron.proto.wire.MirrorStatus;
import java.util.Objects;

/** Makes the rows of a status. */
final class StatusRows {
    private StatusRows() {}

    /** Link thread only. */
    static MirrorStatus.Builder of(PartitionCopy copy) {
        CopyStatus status = copy.status();
        MirrorStatus.Builder row =
                stored(copy.mirror(), copy.partition, copy.group)
                        .setState(status.state().word())
                        .setLagMs(status.lagMs())
                        .setProblem(status.problem());
        row.setUnprovenAt(Math.max(row.getUnprovenAt(), copy.machine.unprovenAt()));
        // Each node has its own credentials.
        if (status.state() == CopyState.REFUSED) {
            row.setProblem("node " + copy.node() + ": " + status.problem());
        }
        if (status.end() >= 0) {
            row.setEnd(status.end()).setLostOffsets(status.lostOffsets());
        }
        troubled(row, copy.mirror().obstacle());
        return status.sourceEnd() < 0 ? row : row.setSourceEnd(status.sourceEnd());
    }

    /** Shows a partition whose leader gives no answer, as the metadata know it. */
    static MirrorStatus unanswered(Mirror mirror, ControlGroup group, String why) {
        Barred state =
                Objects.requireNonNullElse(
                        mirror.stop(group.partition()),
                        new Barred(
                                CopyState.UNREACHABLE,
                                "the mirror's leader, node " + group.leader() + ", " + why));
        return barred(stored(mirror, group.partition(), group.id().value()), state).build();
    }

    static MirrorStatus.Builder barred(MirrorStatus.Builder row, Barred why) {
        return row.clearSourceEnd().setState(why.state().word()).setProblem(why.problem());
    }

    /** Adds a problem, unless the row has one. */
    static MirrorStatus.Builder troubled(MirrorStatus.Builder row, String problem) {
        return row.getProblem().isEmpty() && !problem.isEmpty()
                ? row.setProblem(SourceErrors.cut(problem))
                : row;
    }

    private static MirrorStatus.Builder stored(Mirror mirror, int partition, long group) {
        return MirrorStatus.newBuilder()
                .setGroup(group)
                .setStream(mirror.name())
                .setPartition(partition)
                .setLink(mirror.link())
                .setSource(mirror.source())
                .setLagMs(mirror.storedLagMs(partition))
                .setLostOffsets(mirror.lostOffsets(partition))
                .setUnprovenAt(mirror.unprovenAt(partition));
    }
}
