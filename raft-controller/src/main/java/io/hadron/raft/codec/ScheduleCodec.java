package io.hadron.raft.codec;

import io.hadron.core.cluster.MetadataCommand.PauseSchedule;
import io.hadron.core.model.Cron;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.ObjectMeta;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.ScheduleLineage;
import io.hadron.core.model.ScheduleSpec;
import io.hadron.core.model.SchemaObject.ScheduleInfo;
import io.hadron.proto.wire.CrcCron;
import io.hadron.proto.wire.CrcObject;
import io.hadron.proto.wire.CrcPauseSchedule;
import io.hadron.proto.wire.CrcPeriod;
import io.hadron.proto.wire.CrcSchedule;
import io.hadron.proto.wire.CrcScheduleSpec;
import java.util.List;

/** Encodes schedules. */
final class ScheduleCodec {
    private ScheduleCodec() {}

    static CrcSchedule encode(ScheduleInfo schedule) {
        CrcSchedule.Builder out =
                CrcSchedule.newBuilder()
                        .setSpec(encode(schedule.spec()))
                        .setPartitions(schedule.partitions())
                        .setHeldSinceMs(schedule.lineage().heldSinceMs());
        return encode(out, schedule.periods(), schedule.lineage());
    }

    static CrcSchedule encode(
            CrcSchedule.Builder out, List<ScheduleSpec.Period> periods, ScheduleLineage lineage) {
        for (ScheduleSpec.Period period : periods) {
            out.addPeriods(
                    CrcPeriod.newBuilder()
                            .setCron(encode(period.cron()))
                            .setZone(period.zone())
                            .setSinceMs(period.sinceMs())
                            .setPaused(period.paused()));
        }
        return out.setIdentity(lineage.identity()).setSettledMs(lineage.settledMs()).build();
    }

    static CrcScheduleSpec encode(ScheduleSpec spec) {
        return CrcScheduleSpec.newBuilder()
                .setCron(encode(spec.cron()))
                .setZone(spec.zone())
                .setStream(spec.stream().value())
                .setType(spec.type())
                .setMirror(spec.mirror())
                .build();
    }

    static CrcPauseSchedule encode(PauseSchedule command) {
        return CrcPauseSchedule.newBuilder()
                .setName(command.name().toString())
                .setPaused(command.paused())
                .setTimeMs(command.timeMs())
                .build();
    }

    private static CrcCron encode(Cron cron) {
        return CrcCron.newBuilder()
                .setText(cron.text())
                .setMinutes(cron.minutes())
                .setHours(cron.hours())
                .setDays(cron.days())
                .setMonths(cron.months())
                .setWeekdays(cron.weekdays())
                .build();
    }

    static ScheduleInfo decode(ObjectMeta meta, QualifiedName name, CrcObject object) {
        CrcSchedule in = object.getSchedule();
        return new ScheduleInfo(
                meta,
                name,
                new ObjectId(object.getStreamId()),
                in.getPartitions(),
                decode(in.getSpec()),
                in.getPeriodsList().stream().map(ScheduleCodec::decode).toList(),
                new ScheduleLineage(in.getIdentity(), in.getSettledMs(), in.getHeldSinceMs()));
    }

    static PauseSchedule decode(CrcPauseSchedule in) {
        return new PauseSchedule(QualifiedName.parse(in.getName()), in.getPaused(), in.getTimeMs());
    }

    static ScheduleSpec decode(CrcScheduleSpec in) {
        return new ScheduleSpec(
                decode(in.getCron()),
                in.getZone(),
                new ObjectName(in.getStream()),
                in.getType(),
                in.getMirror());
    }

    static ScheduleSpec.Period decode(CrcPeriod in) {
        return new ScheduleSpec.Period(
                decode(in.getCron()), in.getZone(), in.getSinceMs(), in.getPaused());
    }

    private static Cron decode(CrcCron in) {
        return new Cron(
                in.getText(),
                in.getMinutes(),
                in.getHours(),
                in.getDays(),
                in.getMonths(),
                in.getWeekdays());
    }
}
