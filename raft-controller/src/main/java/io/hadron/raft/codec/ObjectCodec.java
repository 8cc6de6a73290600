package io.hadron.raft.codec;

import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.document.Origin;
import io.hadron.core.model.DataSize;
import io.hadron.core.model.GroupSpec;
import io.hadron.core.model.IssuerSpec;
import io.hadron.core.model.Kind;
import io.hadron.core.model.LinkSpec;
import io.hadron.core.model.Managed;
import io.hadron.core.model.MirrorState;
import io.hadron.core.model.NamespaceSpec;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.ObjectMeta;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.OmittedCounts;
import io.hadron.core.model.PipelineSpec;
import io.hadron.core.model.Place;
import io.hadron.core.model.RoleSpec;
import io.hadron.core.model.ScheduleSpec;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.model.SchemaObject.GroupInfo;
import io.hadron.core.model.SchemaObject.IssuerInfo;
import io.hadron.core.model.SchemaObject.LinkInfo;
import io.hadron.core.model.SchemaObject.NamespaceInfo;
import io.hadron.core.model.SchemaObject.PipelineInfo;
import io.hadron.core.model.SchemaObject.RoleInfo;
import io.hadron.core.model.SchemaObject.ScheduleInfo;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.core.model.SchemaObject.WorkInfo;
import io.hadron.core.model.Spec;
import io.hadron.core.model.StreamSpec;
import io.hadron.core.model.WorkSpec;
import io.hadron.proto.wire.CrcDesired;
import io.hadron.proto.wire.CrcObject;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Encodes the stored objects and the documents of all kinds. */
final class ObjectCodec {
    private ObjectCodec() {}

    static CrcObject encode(SchemaObject object) {
        ObjectMeta meta = object.meta();
        CrcObject.Builder out =
                CrcObject.newBuilder()
                        .setRef(ValueCodec.encode(object.ref()))
                        .setId(meta.id().value())
                        .setRevision(meta.revision())
                        .addAllLabels(ValueCodec.encode(meta.labels()))
                        .setCreatedMs(meta.createdMs())
                        .setChangedMs(meta.changedMs());
        Managed managed = meta.managed();
        if (managed != null) {
            out.setManaged(ValueCodec.encode(managed));
        }
        switch (object) {
            case NamespaceInfo namespace -> {
                Integer quota = namespace.maxPartitions();
                if (quota != null) {
                    out.setMaxPartitions(quota);
                }
                if (namespace.maxDisk() != null) {
                    out.setMaxDiskBytes(namespace.maxDisk().bytes());
                }
            }
            case WorkInfo work -> out.setWork(ValueCodec.encode(work.spec()));
            case RoleInfo role -> out.setRole(AccessSpecCodec.encode(role.spec()));
            case IssuerInfo issuer -> out.setIssuer(AccessSpecCodec.encode(issuer.spec()));
            case StreamInfo stream -> {
                out.setStream(SpecCodec.encode(stream.spec(), OmittedCounts.NONE));
                TierCodec.encode(stream.tier(), out);
                if (!stream.copy().equals(MirrorState.NONE)) {
                    out.setCopy(MirrorCodec.encode(stream.copy()));
                }
            }
            case ScheduleInfo schedule ->
                    out.setSchedule(ScheduleCodec.encode(schedule))
                            .setStreamId(schedule.streamId().value());
            case LinkInfo link -> out.setLink(MirrorCodec.encode(link.spec()));
            case GroupInfo group ->
                    out.setGroup(SpecCodec.encode(group.spec()))
                            .setStreamId(group.streamId().value());
            case PipelineInfo pipeline ->
                    out.setPipeline(SpecCodec.encode(pipeline.spec()))
                            .setFollows(pipeline.mirror())
                            .setLossId(pipeline.lossId())
                            .setStreamId(pipeline.streamId().value());
        }
        return out.build();
    }

    static SchemaObject decode(CrcObject object) {
        ObjectRef ref = ValueCodec.decode(object.getRef());
        ObjectMeta meta =
                new ObjectMeta(
                        new ObjectId(object.getId()),
                        object.getRevision(),
                        ValueCodec.decode(object.getLabelsList()),
                        object.hasManaged() ? ValueCodec.decode(object.getManaged()) : null,
                        object.getCreatedMs(),
                        object.getChangedMs());
        return switch (ref.kind()) {
            case NAMESPACE ->
                    new NamespaceInfo(
                            meta,
                            ref.namespaceName(),
                            new NamespaceSpec(
                                    object.hasMaxPartitions() ? object.getMaxPartitions() : null,
                                    object.hasMaxDiskBytes()
                                            ? new DataSize(object.getMaxDiskBytes())
                                            : null));
            case STREAM ->
                    new StreamInfo(
                            meta,
                            ref.qualified(),
                            streamSpec(object),
                            object.hasCopy()
                                    ? MirrorCodec.decode(object.getCopy())
                                    : MirrorState.NONE,
                            TierCodec.tier(object));
            case GROUP ->
                    new GroupInfo(
                            meta,
                            ref.qualified(),
                            new ObjectId(object.getStreamId()),
                            SpecCodec.decode(object.getGroup()));
            case PIPELINE ->
                    new PipelineInfo(
                            meta,
                            ref.qualified(),
                            new ObjectId(object.getStreamId()),
                            SpecCodec.decodePipeline(object.getPipeline(), object.getFollows()),
                            object.getLossId());
            case CONNECTOR, JOB, ACCOUNT, PLUGIN ->
                    new WorkInfo(
                            meta, ref.qualified(), ValueCodec.decode(ref.kind(), object.getWork()));
            case ROLE -> new RoleInfo(meta, ref.name(), AccessSpecCodec.decode(object.getRole()));
            case ISSUER ->
                    new IssuerInfo(meta, ref.name(), AccessSpecCodec.decode(object.getIssuer()));
            case SCHEDULE -> ScheduleCodec.decode(meta, ref.qualified(), object);
            case LINK -> new LinkInfo(meta, ref.name(), MirrorCodec.decode(object.getLink()));
            case USER, TOKEN -> throw ValueCodec.unknown("kind", ref);
        };
    }

    private static StreamSpec streamSpec(CrcObject object) {
        if (!object.getStream().hasPartitions() || !object.getStream().hasReplicas()) {
            throw new UnreadableEntryException("a stored stream without partitions or replicas");
        }
        return SpecCodec.decode(object.getStream());
    }

    static CrcDesired encode(DesiredObject object, Map<String, Integer> files) {
        Place place = object.origin().place();
        CrcDesired.Builder out =
                CrcDesired.newBuilder()
                        .setRef(ValueCodec.encode(object.ref()))
                        .addAllLabels(ValueCodec.encode(object.labels()))
                        .setFile(files.computeIfAbsent(place.file(), name -> files.size()))
                        .setLine(place.line())
                        .setColumn(place.column());
        switch (object.spec()) {
            case NamespaceSpec namespace -> {
                Integer quota = namespace.maxPartitions();
                if (quota != null) {
                    out.setMaxPartitions(quota);
                }
                if (namespace.maxDisk() != null) {
                    out.setMaxDiskBytes(namespace.maxDisk().bytes());
                }
            }
            case WorkSpec work -> out.setWork(ValueCodec.encode(work));
            case RoleSpec role -> out.setRole(AccessSpecCodec.encode(role));
            case IssuerSpec issuer -> out.setIssuer(AccessSpecCodec.encode(issuer));
            case ScheduleSpec schedule -> out.setSchedule(ScheduleCodec.encode(schedule));
            case LinkSpec link -> out.setLink(MirrorCodec.encode(link));
            case StreamSpec stream -> out.setStream(SpecCodec.encode(stream, object.omitted()));
            case PipelineSpec pipeline ->
                    out.setPipeline(SpecCodec.encode(pipeline)).setFollows(pipeline.mirror());
            case GroupSpec group -> out.setGroup(SpecCodec.encode(group));
        }
        return out.build();
    }

    static DesiredObject decode(CrcDesired object, List<String> files) {
        ObjectRef ref = ValueCodec.decode(object.getRef());
        Place place = new Place(files.get(object.getFile()), object.getLine(), object.getColumn());
        return new DesiredObject(
                ref,
                ValueCodec.decode(object.getLabelsList()),
                spec(ref, object),
                ref.kind() == Kind.STREAM
                        ? SpecCodec.omitted(object.getStream())
                        : OmittedCounts.NONE,
                new Origin(place, new TreeMap<>()));
    }

    private static Spec spec(ObjectRef ref, CrcDesired object) {
        return switch (ref.kind()) {
            case NAMESPACE ->
                    new NamespaceSpec(
                            object.hasMaxPartitions() ? object.getMaxPartitions() : null,
                            object.hasMaxDiskBytes()
                                    ? new DataSize(object.getMaxDiskBytes())
                                    : null);
            case STREAM -> SpecCodec.decode(object.getStream());
            case GROUP -> SpecCodec.decode(object.getGroup());
            case PIPELINE -> SpecCodec.decodePipeline(object.getPipeline(), object.getFollows());
            case CONNECTOR, JOB, ACCOUNT, PLUGIN -> ValueCodec.decode(ref.kind(), object.getWork());
            case ROLE -> AccessSpecCodec.decode(object.getRole());
            case ISSUER -> AccessSpecCodec.decode(object.getIssuer());
            case SCHEDULE -> ScheduleCodec.decode(object.getSchedule());
            case LINK -> MirrorCodec.decode(object.getLink());
            case USER, TOKEN -> throw ValueCodec.unknown("kind", ref);
        };
    }
}
