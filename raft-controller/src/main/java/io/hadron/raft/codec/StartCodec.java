package io.hadron.raft.codec;

import io.hadron.core.cluster.RaiseStarts;
import io.hadron.core.model.ControlGroupId;
import io.hadron.proto.wire.CrcRaiseStarts;
import io.hadron.proto.wire.CrcStart;

/** Encodes the command that raises the starts of partitions. */
final class StartCodec {
    private StartCodec() {}

    static CrcRaiseStarts encode(RaiseStarts command) {
        CrcRaiseStarts.Builder out = CrcRaiseStarts.newBuilder();
        for (RaiseStarts.Start start : command.starts()) {
            out.addStartsBuilder()
                    .setGroup(start.group().value())
                    .setTerm(start.term())
                    .setOffset(start.offset());
        }
        return out.build();
    }

    static RaiseStarts decode(CrcRaiseStarts command) {
        return new RaiseStarts(command.getStartsList().stream().map(StartCodec::decode).toList());
    }

    private static RaiseStarts.Start decode(CrcStart start) {
        return new RaiseStarts.Start(
                new ControlGroupId(start.getGroup()), start.getTerm(), start.getOffset());
    }
}
