package io.hadron.raft.codec;

import io.hadron.core.cluster.MetadataCommand.GroupTerm;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.KafkaGroupConfig;
import io.hadron.core.model.Kind;
import io.hadron.core.model.Labels;
import io.hadron.core.model.Managed;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.Tombstone.Purge;
import io.hadron.core.model.WorkSpec;
import io.hadron.proto.wire.CrcGroupTerm;
import io.hadron.proto.wire.CrcKafkaGroup;
import io.hadron.proto.wire.CrcKind;
import io.hadron.proto.wire.CrcLabel;
import io.hadron.proto.wire.CrcManaged;
import io.hadron.proto.wire.CrcPurge;
import io.hadron.proto.wire.CrcRef;
import io.hadron.proto.wire.CrcUuid;
import io.hadron.proto.wire.CrcWorkSpec;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;

/** Encodes small values that occur in both commands and entries. */
final class ValueCodec {
    /** Shared, since each control group names several nodes. */
    private static final List<NodeId> NODES =
            IntStream.range(0, 2_048).mapToObj(NodeId::new).toList();

    private ValueCodec() {}

    static CrcUuid encode(UUID id) {
        return CrcUuid.newBuilder()
                .setHigh(id.getMostSignificantBits())
                .setLow(id.getLeastSignificantBits())
                .build();
    }

    static UUID decode(CrcUuid id) {
        return new UUID(id.getHigh(), id.getLow());
    }

    static CrcRef encode(ObjectRef ref) {
        CrcKind kind =
                switch (ref.kind()) {
                    case NAMESPACE -> CrcKind.CRC_NAMESPACE;
                    case STREAM -> CrcKind.CRC_STREAM;
                    case GROUP -> CrcKind.CRC_GROUP;
                    case PIPELINE -> CrcKind.CRC_PIPELINE;
                    case ROLE -> CrcKind.CRC_ROLE;
                    case ISSUER -> CrcKind.CRC_ISSUER;
                    case LINK -> CrcKind.CRC_LINK;
                    case SCHEDULE -> CrcKind.CRC_SCHEDULE;
                    case USER -> CrcKind.CRC_USER;
                    case TOKEN -> CrcKind.CRC_TOKEN;
                    case CONNECTOR -> CrcKind.CRC_CONNECTOR;
                    case JOB -> CrcKind.CRC_JOB;
                    case ACCOUNT -> CrcKind.CRC_ACCOUNT;
                    case PLUGIN -> CrcKind.CRC_PLUGIN;
                };
        return CrcRef.newBuilder()
                .setKind(kind)
                .setNamespace(ref.namespace())
                .setName(ref.name())
                .build();
    }

    static ObjectRef decode(CrcRef ref) {
        Kind kind =
                switch (ref.getKind()) {
                    case CRC_NAMESPACE -> Kind.NAMESPACE;
                    case CRC_STREAM -> Kind.STREAM;
                    case CRC_GROUP -> Kind.GROUP;
                    case CRC_PIPELINE -> Kind.PIPELINE;
                    case CRC_ROLE -> Kind.ROLE;
                    case CRC_ISSUER -> Kind.ISSUER;
                    case CRC_LINK -> Kind.LINK;
                    case CRC_SCHEDULE -> Kind.SCHEDULE;
                    case CRC_USER -> Kind.USER;
                    case CRC_TOKEN -> Kind.TOKEN;
                    case CRC_CONNECTOR -> Kind.CONNECTOR;
                    case CRC_JOB -> Kind.JOB;
                    case CRC_ACCOUNT -> Kind.ACCOUNT;
                    case CRC_PLUGIN -> Kind.PLUGIN;
                    case CRC_KIND_MISSING, UNRECOGNIZED -> throw unknown("kind", ref);
                };
        return new ObjectRef(kind, ref.getNamespace(), ref.getName());
    }

    static CrcKafkaGroup encode(KafkaGroupConfig config) {
        return CrcKafkaGroup.newBuilder()
                .setGroup(config.group())
                .addAllConfigs(encode(config.configs()))
                .build();
    }

    static KafkaGroupConfig decode(CrcKafkaGroup config) {
        return new KafkaGroupConfig(config.getGroup(), decode(config.getConfigsList()));
    }

    static List<CrcLabel> encode(Labels labels) {
        return labels.values().entrySet().stream()
                .map(label ->
                        CrcLabel.newBuilder()
                                .setKey(label.getKey())
                                .setValue(label.getValue())
                                .build())
                .toList();
    }

    static Labels decode(List<CrcLabel> labels) {
        if (labels.isEmpty()) {
            return Labels.NONE;
        }
        TreeMap<String, String> values = new TreeMap<>();
        labels.forEach(label -> values.put(label.getKey(), label.getValue()));
        return new Labels(values);
    }

    static CrcWorkSpec encode(WorkSpec spec) {
        CrcWorkSpec.Builder out = CrcWorkSpec.newBuilder();
        spec.fields()
                .forEach((path, value) ->
                        out.addFields(CrcLabel.newBuilder().setKey(path).setValue(value)));
        return out.build();
    }

    static WorkSpec decode(Kind kind, CrcWorkSpec spec) {
        TreeMap<String, String> fields = new TreeMap<>();
        spec.getFieldsList().forEach(field -> fields.put(field.getKey(), field.getValue()));
        return new WorkSpec(kind, fields);
    }

    static CrcManaged encode(Managed managed) {
        return CrcManaged.newBuilder()
                .setBranch(managed.branch())
                .setRevision(managed.revision())
                .build();
    }

    static Managed decode(CrcManaged managed) {
        return new Managed(managed.getBranch(), managed.getRevision());
    }

    static CrcPurge encode(Purge purge) {
        return CrcPurge.newBuilder()
                .setObject(purge.object().value())
                .setControlGroup(purge.controlGroup().value())
                .setNode(purge.node().value())
                .build();
    }

    static Purge decode(CrcPurge purge) {
        return new Purge(
                new ObjectId(purge.getObject()),
                new ControlGroupId(purge.getControlGroup()),
                new NodeId(purge.getNode()));
    }

    static List<Integer> numbers(List<NodeId> nodes) {
        return nodes.stream().map(NodeId::value).toList();
    }

    static List<NodeId> nodes(List<Integer> numbers) {
        NodeId[] nodes = new NodeId[numbers.size()];
        Arrays.setAll(nodes, i -> node(numbers.get(i)));
        return List.of(nodes);
    }

    static NodeId node(int number) {
        return number >= 0 && number < NODES.size() ? NODES.get(number) : new NodeId(number);
    }

    static CrcGroupTerm encode(GroupTerm group) {
        return CrcGroupTerm.newBuilder()
                .setGroup(group.group().value())
                .setTerm(group.term())
                .build();
    }

    static GroupTerm decode(CrcGroupTerm group) {
        return new GroupTerm(new ControlGroupId(group.getGroup()), group.getTerm());
    }

    static UnreadableEntryException unknown(String what, Object where) {
        return new UnreadableEntryException("unknown " + what + " in " + where);
    }
}
