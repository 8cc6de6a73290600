package io.hadron.raft.codec;

import io.hadron.core.cluster.DormancyCommand.Idle;
import io.hadron.core.cluster.DormancyCommand.MarkDormant;
import io.hadron.core.cluster.DormancyCommand.Wake;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.DormantMark;
import io.hadron.proto.wire.CrcDormantMark;
import io.hadron.proto.wire.CrcIdlePartition;
import io.hadron.proto.wire.CrcMarkDormant;
import io.hadron.proto.wire.CrcWake;

/** Encodes the marks and commands of dormant partitions. */
final class DormancyCodec {
    private DormancyCodec() {}

    static CrcDormantMark encode(DormantMark mark) {
        CrcDormantMark.Builder out =
                CrcDormantMark.newBuilder().setSession(mark.session()).setEnd(mark.end());
        if (mark.dueMs() != DormantMark.NEVER) {
            out.setDueMs(mark.dueMs());
        }
        return out.build();
    }

    static DormantMark decode(CrcDormantMark mark) {
        return new DormantMark(
                mark.getSession(),
                mark.getEnd(),
                mark.hasDueMs() ? mark.getDueMs() : DormantMark.NEVER);
    }

    static CrcMarkDormant encode(MarkDormant command) {
        CrcMarkDormant.Builder out =
                CrcMarkDormant.newBuilder()
                        .setLeader(command.leader().value())
                        .setSession(command.session())
                        .setSchemaVersion(command.schemaVersion());
        for (Idle idle : command.partitions()) {
            CrcIdlePartition.Builder entry =
                    out.addPartitionsBuilder()
                            .setGroup(idle.group().value())
                            .setTerm(idle.term())
                            .setEnd(idle.end())
                            .setConsumersEnd(idle.consumersEnd());
            if (idle.dueMs() != DormantMark.NEVER) {
                entry.setDueMs(idle.dueMs());
            }
        }
        return out.build();
    }

    static MarkDormant decode(CrcMarkDormant command) {
        return new MarkDormant(
                ValueCodec.node(command.getLeader()),
                command.getSession(),
                command.getSchemaVersion(),
                command.getPartitionsList().stream().map(DormancyCodec::decode).toList());
    }

    private static Idle decode(CrcIdlePartition idle) {
        return new Idle(
                new ControlGroupId(idle.getGroup()),
                idle.getTerm(),
                idle.getEnd(),
                idle.getConsumersEnd(),
                idle.hasDueMs() ? idle.getDueMs() : DormantMark.NEVER);
    }

    static CrcWake encode(Wake command) {
        return CrcWake.newBuilder()
                .addAllGroups(command.groups().stream().map(ControlGroupId::value).toList())
                .build();
    }

    static Wake decode(CrcWake command) {
        return new Wake(command.getGroupsList().stream().map(ControlGroupId::new).toList());
    }
}
