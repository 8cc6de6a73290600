package io.hadron.raft.codec;

import com.google.protobuf.ByteString;
import io.hadron.core.cluster.ResizeStreams;
import io.hadron.core.machine.MalformedConsumerDataException;
import io.hadron.core.model.Backoff;
import io.hadron.core.model.DataSize;
import io.hadron.core.model.Dedupe;
import io.hadron.core.model.GroupChoices;
import io.hadron.core.model.GroupSpec;
import io.hadron.core.model.GroupSpec.DeliveryPolicy;
import io.hadron.core.model.LocalRetention;
import io.hadron.core.model.MirrorSpec;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.OffsetKind;
import io.hadron.core.model.OmittedCounts;
import io.hadron.core.model.OnFailure;
import io.hadron.core.model.OpenTransactions;
import io.hadron.core.model.Ordering;
import io.hadron.core.model.PipelineSpec;
import io.hadron.core.model.Postponement;
import io.hadron.core.model.Retention;
import io.hadron.core.model.StartLimit;
import io.hadron.core.model.StartPosition;
import io.hadron.core.model.StreamSpec;
import io.hadron.core.model.StreamType;
import io.hadron.core.model.Timestamps;
import io.hadron.core.pipeline.model.PipelineSpecCodec;
import io.hadron.proto.wire.CrcCompaction;
import io.hadron.proto.wire.CrcDedupe;
import io.hadron.proto.wire.CrcGroupSpec;
import io.hadron.proto.wire.CrcOnFailure;
import io.hadron.proto.wire.CrcOpenTransactions;
import io.hadron.proto.wire.CrcOrdering;
import io.hadron.proto.wire.CrcPosition;
import io.hadron.proto.wire.CrcResizeStreams;
import io.hadron.proto.wire.CrcStreamSpec;
import io.hadron.proto.wire.CrcStreamType;
import java.time.Duration;

/** Encodes the specifications of streams, consumer groups and pipelines. */
final class SpecCodec {
    private SpecCodec() {}

    static CrcStreamSpec encode(StreamSpec spec, OmittedCounts omitted) {
        CrcStreamSpec.Builder out =
                CrcStreamSpec.newBuilder()
                        .setType(
                                switch (spec.type()) {
                                    case STANDARD -> CrcStreamType.CRC_STANDARD;
                                    case OUT_TABLE -> CrcStreamType.CRC_OUT_TABLE;
                                })
                        .setMaxRecordBytes(spec.maxRecordSize().bytes());
        if (!omitted.partitions()) {
            out.setPartitions(spec.partitions());
        }
        if (!omitted.replicas()) {
            out.setReplicas(spec.replicas());
        }
        Duration time = spec.retention().time();
        if (time != null) {
            out.setRetentionMs(time.toMillis());
        }
        DataSize size = spec.retention().size();
        if (size != null) {
            out.setRetentionBytes(size.bytes());
        }
        if (spec.retention().compact()) {
            out.setCompaction(
                    CrcCompaction.newBuilder()
                            .setAfterMs(spec.retention().compactAfter().toMillis())
                            .setTombstoneMs(spec.retention().tombstoneTime().toMillis()));
        }
        Duration within = spec.retention().compactWithin();
        if (within != null) {
            out.setCompaction(out.getCompaction().toBuilder().setWithinMs(within.toMillis()));
        }
        LocalRetention local = spec.retention().local();
        if (local != null) {
            TierCodec.encode(local, out);
        }
        MirrorSpec origin = spec.mirror();
        if (origin != null) {
            out.setMirror(MirrorCodec.encode(origin));
        }
        Dedupe dedupe = spec.dedupe();
        if (dedupe != null) {
            out.setDedupe(
                    CrcDedupe.newBuilder()
                            .setIntegers(dedupe.ids() == Dedupe.IdKind.INTEGER)
                            .setHorizonMs(dedupe.horizon().toMillis())
                            .setMaxIds(dedupe.maxIds()));
        }
        if (spec.offsets() != null) {
            out.setDense(spec.isDense());
        }
        encode(spec.timestamps(), out);
        return out.setWasCompacted(spec.wasCompacted())
                .setGrows(spec.grows())
                .setDeletesUnfinished(spec.retention().deletesUnfinished())
                .build();
    }

    private static void encode(Timestamps rules, CrcStreamSpec.Builder out) {
        out.setBrokerTimestamps(rules.broker());
        if (rules.past() != null) {
            out.setMaxPastMs(rules.past().toMillis());
        }
        if (rules.future() != null) {
            out.setMaxFutureMs(rules.future().toMillis());
        }
    }

    static StreamSpec decode(CrcStreamSpec spec) {
        StreamType type =
                switch (spec.getType()) {
                    case CRC_STANDARD -> StreamType.STANDARD;
                    case CRC_OUT_TABLE -> StreamType.OUT_TABLE;
                    case CRC_TYPE_MISSING, UNRECOGNIZED ->
                            throw ValueCodec.unknown("stream type", spec);
                };
        Retention retention =
                new Retention(
                        spec.hasRetentionMs() ? Duration.ofMillis(spec.getRetentionMs()) : null,
                        spec.hasRetentionBytes() ? new DataSize(spec.getRetentionBytes()) : null);
        if (spec.hasCompaction()) {
            retention =
                    retention.compacted(
                            Duration.ofMillis(spec.getCompaction().getAfterMs()),
                            Duration.ofMillis(spec.getCompaction().getTombstoneMs()));
        }
        if (spec.getCompaction().hasWithinMs()) {
            retention =
                    retention.withCompactWithin(
                            Duration.ofMillis(spec.getCompaction().getWithinMs()));
        }
        return new StreamSpec(
                type,
                spec.hasPartitions() ? spec.getPartitions() : 1,
                spec.hasReplicas() ? spec.getReplicas() : 1,
                retention
                        .withLocal(TierCodec.local(spec))
                        .withDeletesUnfinished(spec.getDeletesUnfinished()),
                new DataSize(spec.getMaxRecordBytes()),
                spec.hasDedupe() ? dedupe(spec.getDedupe()) : null,
                spec.hasMirror() ? MirrorCodec.decode(spec.getMirror()) : null,
                !spec.hasDense() ? null : spec.getDense() ? OffsetKind.DENSE : OffsetKind.SPACED,
                new Timestamps(
                        spec.getBrokerTimestamps(),
                        spec.hasMaxPastMs() ? Duration.ofMillis(spec.getMaxPastMs()) : null,
                        spec.hasMaxFutureMs() ? Duration.ofMillis(spec.getMaxFutureMs()) : null),
                spec.getWasCompacted(),
                spec.getGrows());
    }

    static CrcResizeStreams encode(ResizeStreams command) {
        return CrcResizeStreams.newBuilder()
                .setLeast(command.least())
                .setMost(command.most())
                .setGoal(command.goal())
                .setTimeMs(command.timeMs())
                .build();
    }

    static ResizeStreams decode(CrcResizeStreams in) {
        return new ResizeStreams(in.getLeast(), in.getMost(), in.getGoal(), in.getTimeMs());
    }

    static OmittedCounts omitted(CrcStreamSpec spec) {
        return new OmittedCounts(!spec.hasPartitions(), !spec.hasReplicas());
    }

    private static Dedupe dedupe(CrcDedupe stored) {
        return new Dedupe(
                stored.getIntegers() ? Dedupe.IdKind.INTEGER : Dedupe.IdKind.TEXT,
                Duration.ofMillis(stored.getHorizonMs()),
                stored.getMaxIds());
    }

    static CrcGroupSpec encode(GroupSpec spec) {
        DeliveryPolicy delivery = spec.delivery();
        CrcGroupSpec.Builder out =
                CrcGroupSpec.newBuilder()
                        .setStream(spec.stream().value())
                        .setMirror(spec.mirror())
                        .setOrdering(
                                switch (spec.ordering()) {
                                    case NONE -> CrcOrdering.CRC_ORDERING_NONE;
                                    case KEY -> CrcOrdering.CRC_ORDERING_KEY;
                                })
                        .setOnFailure(
                                switch (spec.onFailure()) {
                                    case HOLD -> CrcOnFailure.CRC_FAILURE_HOLD;
                                    case SKIP -> CrcOnFailure.CRC_FAILURE_SKIP;
                                    case DEAD_LETTER -> CrcOnFailure.CRC_FAILURE_DEAD_LETTER;
                                })
                        .setMaxInFlight(delivery.maxInFlight())
                        .setMaxDeliveries(delivery.maxDeliveries())
                        .setBackoffFromMs(delivery.backoff().from().toMillis())
                        .setBackoffToMs(delivery.backoff().to().toMillis())
                        .setMaxOutstanding(delivery.maxOutstanding())
                        .setOpenTransactions(
                                switch (spec.openTransactions()) {
                                    case SKIP -> CrcOpenTransactions.CRC_OPEN_SKIP;
                                    case WAIT -> CrcOpenTransactions.CRC_OPEN_WAIT;
                                });
        out.addAllTypes(spec.types())
                .setUnordered(spec.choices().unordered())
                .setUsualMaxDeliveries(spec.choices().usualMaxDeliveries())
                .setNoLetters(spec.choices().noLetters());
        StartLimit limit = spec.limit();
        if (limit != null) {
            out.setLimitRate(limit.rate())
                    .setLimitPerMs(limit.per().toMillis())
                    .setLimitInFlight(limit.inFlight());
        }
        if (spec.hasOwnCommitWithin()) {
            out.setCommitWithinMs(spec.commitWithin().toMillis());
        }
        if (spec.hasOwnLaterWithin()) {
            out.setLaterWithinMs(spec.laterWithin().toMillis());
        }
        Duration ackTimeout = delivery.ackTimeout();
        if (ackTimeout != null) {
            out.setAckTimeoutMs(ackTimeout.toMillis());
        }
        ObjectName deadLetter = spec.deadLetter();
        if (deadLetter != null) {
            out.setDeadLetter(deadLetter.value());
        }
        return switch (spec.start()) {
            case StartPosition.First first -> out.setStart(CrcPosition.CRC_FIRST).build();
            case StartPosition.Latest latest -> out.setStart(CrcPosition.CRC_LATEST).build();
            case StartPosition.AtOffset(long offset) ->
                    out.setStart(CrcPosition.CRC_OFFSET).setStartAt(offset).build();
            case StartPosition.AtTime(long timeMs) ->
                    out.setStart(CrcPosition.CRC_TIME).setStartAt(timeMs).build();
        };
    }

    static GroupSpec decode(CrcGroupSpec spec) {
        Ordering ordering =
                switch (spec.getOrdering()) {
                    case CRC_ORDERING_NONE -> Ordering.NONE;
                    case CRC_ORDERING_KEY -> Ordering.KEY;
                    case CRC_ORDERING_MISSING, UNRECOGNIZED ->
                            throw ValueCodec.unknown("ordering", spec);
                };
        OpenTransactions open =
                switch (spec.getOpenTransactions()) {
                    case CRC_OPEN_SKIP -> OpenTransactions.SKIP;
                    case CRC_OPEN_WAIT -> OpenTransactions.WAIT;
                    case CRC_OPEN_MISSING, UNRECOGNIZED ->
                            throw ValueCodec.unknown("openTransactions", spec);
                };
        StartPosition start =
                switch (spec.getStart()) {
                    case CRC_FIRST -> new StartPosition.First();
                    case CRC_LATEST -> new StartPosition.Latest();
                    case CRC_OFFSET -> new StartPosition.AtOffset(spec.getStartAt());
                    case CRC_TIME -> new StartPosition.AtTime(spec.getStartAt());
                    case CRC_POSITION_MISSING, UNRECOGNIZED ->
                            throw ValueCodec.unknown("start", spec);
                };
        ObjectName deadLetter = spec.hasDeadLetter() ? new ObjectName(spec.getDeadLetter()) : null;
        return new GroupSpec(
                new ObjectName(spec.getStream()),
                ordering,
                delivery(spec),
                deadLetter,
                start,
                open,
                onFailure(spec),
                spec.getMirror(),
                spec.getTypesList(),
                spec.hasLaterWithinMs()
                        ? Duration.ofMillis(spec.getLaterWithinMs())
                        : Postponement.DEFAULT_WITHIN,
                spec.getLimitPerMs() == 0
                        ? null
                        : new StartLimit(
                                spec.getLimitRate(),
                                Duration.ofMillis(spec.getLimitPerMs()),
                                spec.getLimitInFlight()),
                spec.hasCommitWithinMs()
                        ? Duration.ofMillis(spec.getCommitWithinMs())
                        : GroupSpec.DEFAULT_COMMIT_WITHIN,
                new GroupChoices(
                        spec.getUnordered(), spec.getUsualMaxDeliveries(), spec.getNoLetters()));
    }

    private static OnFailure onFailure(CrcGroupSpec spec) {
        return switch (spec.getOnFailure()) {
            case CRC_FAILURE_HOLD -> OnFailure.HOLD;
            case CRC_FAILURE_SKIP -> OnFailure.SKIP;
            case CRC_FAILURE_DEAD_LETTER -> OnFailure.DEAD_LETTER;
            case UNRECOGNIZED -> throw ValueCodec.unknown("onFailure", spec);
        };
    }

    private static DeliveryPolicy delivery(CrcGroupSpec spec) {
        return new DeliveryPolicy(
                spec.getMaxInFlight(),
                spec.getMaxDeliveries(),
                new Backoff(
                        Duration.ofMillis(spec.getBackoffFromMs()),
                        Duration.ofMillis(spec.getBackoffToMs())),
                spec.hasAckTimeoutMs() ? Duration.ofMillis(spec.getAckTimeoutMs()) : null,
                spec.getMaxOutstanding());
    }

    static ByteString encode(PipelineSpec spec) {
        return ByteString.copyFrom(PipelineSpecCodec.encode(spec));
    }

    static PipelineSpec decodePipeline(ByteString spec, boolean follows) {
        try {
            return PipelineSpecCodec.decode(spec.asReadOnlyByteBuffer()).withMirror(follows);
        } catch (MalformedConsumerDataException e) {
            throw new UnreadableEntryException(String.valueOf(e.getMessage()));
        }
    }
}
