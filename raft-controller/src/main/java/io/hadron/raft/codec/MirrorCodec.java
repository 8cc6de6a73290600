package io.hadron.raft.codec;

import io.hadron.core.cluster.MirrorCommand;
import io.hadron.core.model.DataSize;
import io.hadron.core.model.LinkSpec;
import io.hadron.core.model.MirrorSpec;
import io.hadron.core.model.MirrorState;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.ScheduleLineage;
import io.hadron.proto.wire.CrcLinkSpec;
import io.hadron.proto.wire.CrcMirrorNote;
import io.hadron.proto.wire.CrcMirrorPart;
import io.hadron.proto.wire.CrcMirrorPin;
import io.hadron.proto.wire.CrcMirrorReport;
import io.hadron.proto.wire.CrcMirrorSource;
import io.hadron.proto.wire.CrcMirrorSpec;
import io.hadron.proto.wire.CrcMirrorState;
import io.hadron.proto.wire.CrcMirrorStop;
import io.hadron.proto.wire.CrcPromote;
import io.hadron.proto.wire.CrcPromoted;
import io.hadron.proto.wire.CrcSchedule;
import io.hadron.proto.wire.CrcStopReason;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/** Encodes links, mirrors, and the commands on mirrors. */
final class MirrorCodec {
    private MirrorCodec() {}

    static CrcLinkSpec encode(LinkSpec spec) {
        CrcLinkSpec.Builder out = CrcLinkSpec.newBuilder().setUrl(spec.url());
        String folder = spec.credentials();
        if (folder != null) {
            out.setCredentials(folder);
        }
        DataSize rate = spec.rate();
        if (rate != null) {
            out.setRateBytes(rate.bytes());
        }
        LinkSpec.Mechanism mechanism = spec.mechanism();
        if (mechanism != null) {
            out.setKafkaMechanism(mechanism.text());
        }
        return out.build();
    }

    static LinkSpec decode(CrcLinkSpec spec) {
        return new LinkSpec(
                spec.getUrl(),
                spec.hasCredentials() ? spec.getCredentials() : null,
                spec.hasRateBytes() ? new DataSize(spec.getRateBytes()) : null,
                spec.hasKafkaMechanism() ? LinkSpec.Mechanism.of(spec.getKafkaMechanism()) : null);
    }

    static CrcMirrorSpec encode(MirrorSpec spec) {
        CrcMirrorSpec.Builder out = CrcMirrorSpec.newBuilder();
        switch (spec) {
            case MirrorSpec.Linked source ->
                    out.setLink(source.link())
                            .setStream(source.stream().toString())
                            .setKafkaGroups(source.kafkaGroups())
                            .setRecordsOnly(source.recordsOnly());
            case MirrorSpec.Restored(String tag) -> out.setRestore(tag);
        }
        if (spec instanceof MirrorSpec.Linked source && source.fromKafka()) {
            out.setTopic(source.sourceName());
        }
        return out.build();
    }

    static MirrorSpec decode(CrcMirrorSpec spec) {
        return switch (spec.getOriginCase()) {
            case LINK ->
                    new MirrorSpec.Linked(
                            spec.getLink(),
                            QualifiedName.parse(spec.getStream()),
                            spec.getKafkaGroups(),
                            spec.hasTopic() ? spec.getTopic() : null,
                            spec.getRecordsOnly());
            case RESTORE -> new MirrorSpec.Restored(spec.getRestore());
            case ORIGIN_NOT_SET -> throw ValueCodec.unknown("origin", spec);
        };
    }

    static CrcMirrorState encode(MirrorState state) {
        CrcMirrorState.Builder out =
                CrcMirrorState.newBuilder().setEpoch(state.epoch()).setObstacle(state.obstacle());
        MirrorState.Pin pin = state.pin();
        if (pin != null) {
            out.setPin(encode(pin));
        }
        MirrorSpec origin = state.promotedFrom();
        if (origin != null) {
            out.setPromotedFrom(encode(origin));
        }
        state.promotedGroups().forEach(group -> out.addPromotedGroups(group.value()));
        out.setLeftBehind(state.leftBehind()).addAllOriginals(state.originals());
        out.addAllPromotedEnds(state.promotedEnds()).setLossAtMs(state.lossAtMs());
        state.parts()
                .forEach((partition, part) -> out.addParts(encode(part).setPartition(partition)));
        return out.build();
    }

    private static CrcMirrorPart.Builder encode(MirrorState.Part part) {
        CrcMirrorPart.Builder out =
                CrcMirrorPart.newBuilder()
                        .setLostOffsets(part.lostOffsets())
                        .setHeldAtMs(part.heldAtMs())
                        .setUnprovenAt(part.unprovenAt());
        MirrorState.Stop stop = part.stop();
        return stop != null ? out.setStop(encode(stop)) : out;
    }

    static MirrorState decode(CrcMirrorState state) {
        SortedMap<Integer, MirrorState.Part> parts = new TreeMap<>();
        for (CrcMirrorPart part : state.getPartsList()) {
            parts.put(
                    part.getPartition(),
                    new MirrorState.Part(
                            part.hasStop() ? decode(part.getStop()) : null,
                            part.getLostOffsets(),
                            part.getHeldAtMs(),
                            part.getUnprovenAt()));
        }
        return new MirrorState(
                state.getEpoch(),
                state.hasPin() ? decode(state.getPin()) : null,
                state.getObstacle(),
                parts,
                state.hasPromotedFrom() ? decode(state.getPromotedFrom()) : null,
                state.getPromotedGroupsList().stream().map(ObjectId::new).toList(),
                state.getPromotedEndsList(),
                state.getLossAtMs(),
                state.getLeftBehind(),
                state.getOriginalsList());
    }

    private static CrcMirrorPin encode(MirrorState.Pin pin) {
        return CrcMirrorPin.newBuilder()
                .setClusterHigh(pin.cluster().getMostSignificantBits())
                .setClusterLow(pin.cluster().getLeastSignificantBits())
                .setStream(pin.stream())
                .build();
    }

    private static MirrorState.Pin decode(CrcMirrorPin pin) {
        return new MirrorState.Pin(
                new UUID(pin.getClusterHigh(), pin.getClusterLow()), pin.getStream());
    }

    private static CrcMirrorStop encode(MirrorState.Stop stop) {
        CrcStopReason reason =
                switch (stop.reason()) {
                    case SOURCE_GONE -> CrcStopReason.CRC_SOURCE_GONE;
                    case DIVERGED -> CrcStopReason.CRC_DIVERGED;
                    case STALE -> CrcStopReason.CRC_STALE;
                };
        return CrcMirrorStop.newBuilder().setReason(reason).setProblem(stop.problem()).build();
    }

    private static MirrorState.Stop decode(CrcMirrorStop stop) {
        MirrorState.Reason reason =
                switch (stop.getReason()) {
                    case CRC_SOURCE_GONE -> MirrorState.Reason.SOURCE_GONE;
                    case CRC_DIVERGED -> MirrorState.Reason.DIVERGED;
                    case CRC_STALE -> MirrorState.Reason.STALE;
                    case CRC_STOP_MISSING, UNRECOGNIZED -> throw ValueCodec.unknown("reason", stop);
                };
        return new MirrorState.Stop(reason, stop.getProblem());
    }

    static CrcMirrorReport encode(MirrorCommand.Report report) {
        CrcMirrorReport.Builder out = CrcMirrorReport.newBuilder().setTimeMs(report.timeMs());
        report.notes().forEach(note -> out.addNotes(encode(note)));
        return out.build();
    }

    static MirrorCommand decode(CrcMirrorReport report) {
        return new MirrorCommand.Report(
                report.getNotesList().stream().map(MirrorCodec::decode).toList(),
                report.getTimeMs());
    }

    private static CrcMirrorNote.Builder encode(MirrorCommand.Note note) {
        CrcMirrorNote.Builder out =
                CrcMirrorNote.newBuilder().setStream(note.stream().value()).setEpoch(note.epoch());
        return switch (note) {
            case MirrorCommand.Pinned source ->
                    out.setPinned(
                            CrcMirrorSource.newBuilder()
                                    .setPin(encode(source.pin()))
                                    .setPartitions(source.partitions())
                                    .setMaxRecordBytes(source.maxRecordSize().bytes())
                                    .setDense(source.dense())
                                    .setObstacle(source.obstacle()));
            case MirrorCommand.Stopped end ->
                    out.setPartition(end.partition())
                            .setTerm(end.term())
                            .setStopped(encode(end.stop()));
            case MirrorCommand.Unproven at ->
                    out.setPartition(at.partition()).setUnprovenAt(at.offset());
            case MirrorCommand.Lost lost ->
                    out.setPartition(lost.partition()).setLostTotal(lost.total());
            case MirrorCommand.ScheduleCopied copied ->
                    out.setScheduleName(copied.schedule().value())
                            .setSchedule(
                                    ScheduleCodec.encode(
                                            CrcSchedule.newBuilder()
                                                    .setPartitions(copied.partitions()),
                                            copied.periods(),
                                            copied.lineage()));
            case MirrorCommand.SourceRestored source -> out.setSourceCreatedMs(source.createdMs());
            case MirrorCommand.LeftBehind left ->
                    out.setLeftBehind(left.text()).addAllOriginals(left.originals());
            case MirrorCommand.Held held ->
                    out.setPartition(held.partition()).setHeldAtMs(held.atMs());
        };
    }

    private static MirrorCommand.Note decode(CrcMirrorNote note) {
        ObjectId stream = new ObjectId(note.getStream());
        long epoch = note.getEpoch();
        int partition = note.getPartition();
        CrcMirrorSource source = note.getPinned();
        CrcSchedule schedule = note.getSchedule();
        return switch (note.getNoteCase()) {
            case PINNED ->
                    new MirrorCommand.Pinned(
                            stream,
                            epoch,
                            decode(source.getPin()),
                            source.getPartitions(),
                            new DataSize(source.getMaxRecordBytes()),
                            source.getObstacle(),
                            source.getDense());
            case STOPPED ->
                    new MirrorCommand.Stopped(
                            stream, epoch, partition, note.getTerm(), decode(note.getStopped()));
            case UNPROVEN_AT ->
                    new MirrorCommand.Unproven(stream, epoch, partition, note.getUnprovenAt());
            case LOST_TOTAL ->
                    new MirrorCommand.Lost(stream, epoch, partition, note.getLostTotal());
            case HELD_AT_MS -> new MirrorCommand.Held(stream, epoch, partition, note.getHeldAtMs());
            case SCHEDULE ->
                    new MirrorCommand.ScheduleCopied(
                            stream,
                            epoch,
                            new ObjectName(note.getScheduleName()),
                            schedule.getPartitions(),
                            schedule.getPeriodsList().stream().map(ScheduleCodec::decode).toList(),
                            new ScheduleLineage(schedule.getIdentity(), schedule.getSettledMs()));
            case SOURCE_CREATED_MS ->
                    new MirrorCommand.SourceRestored(stream, epoch, note.getSourceCreatedMs());
            case LEFT_BEHIND ->
                    new MirrorCommand.LeftBehind(
                            stream, epoch, note.getLeftBehind(), note.getOriginalsList());
            case NOTE_NOT_SET -> throw ValueCodec.unknown("note", note);
        };
    }

    static CrcPromote encode(MirrorCommand.Promote promote) {
        CrcPromote.Builder out =
                CrcPromote.newBuilder().setForced(promote.forced()).setTimeMs(promote.timeMs());
        for (MirrorCommand.Promoted mirror : promote.streams()) {
            out.addStreams(
                    CrcPromoted.newBuilder()
                            .setStream(mirror.stream().value())
                            .setRevision(mirror.revision())
                            .addAllEnds(mirror.ends()));
        }
        return out.build();
    }

    static MirrorCommand decode(CrcPromote promote) {
        List<MirrorCommand.Promoted> mirrors = new ArrayList<>();
        for (CrcPromoted mirror : promote.getStreamsList()) {
            mirrors.add(
                    new MirrorCommand.Promoted(
                            new ObjectId(mirror.getStream()),
                            mirror.getRevision(),
                            mirror.getEndsList()));
        }
        return new MirrorCommand.Promote(mirrors, promote.getForced(), promote.getTimeMs());
    }
}
