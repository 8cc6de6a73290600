package io.hadron.raft.codec;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.WireFormat;
import io.hadron.core.cluster.AccessCommand;
import io.hadron.core.cluster.DormancyCommand;
import io.hadron.core.cluster.HealCommand;
import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataCommand.AllocateProducerIds;
import io.hadron.core.cluster.MetadataCommand.ApplyChangeSet;
import io.hadron.core.cluster.MetadataCommand.ConfirmPurges;
import io.hadron.core.cluster.MetadataCommand.ForceController;
import io.hadron.core.cluster.MetadataCommand.ForceRecovery;
import io.hadron.core.cluster.MetadataCommand.NodeReachable;
import io.hadron.core.cluster.MetadataCommand.NodeStarted;
import io.hadron.core.cluster.MetadataCommand.NodesLost;
import io.hadron.core.cluster.MetadataCommand.RaiseLevel;
import io.hadron.core.cluster.MetadataCommand.RegisterNode;
import io.hadron.core.cluster.MetadataCommand.RemoveNode;
import io.hadron.core.cluster.MetadataCommand.ReportCaughtUp;
import io.hadron.core.cluster.MetadataCommand.ReportEstablished;
import io.hadron.core.cluster.MetadataCommand.SetLearners;
import io.hadron.core.cluster.MetadataCommand.SetNodeMode;
import io.hadron.core.cluster.MetadataCommand.SetNodeProperties;
import io.hadron.core.cluster.MetadataCommand.StartTerms;
import io.hadron.core.cluster.MirrorCommand;
import io.hadron.core.cluster.RaiseStarts;
import io.hadron.core.cluster.ResizeStreams;
import io.hadron.core.cluster.TierCommand;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.model.Managed;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeMode;
import io.hadron.core.model.ObjectRef;
import io.hadron.proto.wire.CrcAllocateProducerIds;
import io.hadron.proto.wire.CrcApply;
import io.hadron.proto.wire.CrcCommand;
import io.hadron.proto.wire.CrcConfirmPurges;
import io.hadron.proto.wire.CrcDesired;
import io.hadron.proto.wire.CrcNodeReachable;
import io.hadron.proto.wire.CrcOptions;
import io.hadron.proto.wire.CrcRaiseLevel;
import io.hadron.proto.wire.CrcReportEstablished;
import io.hadron.proto.wire.CrcSetNodeMode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.UUID;

/**
 * Encodes commands for the log. Of each object's places in a document only the first line is kept:
 * enough for the rare problem that is found after the command was submitted.
 */
public final class CommandCodec {
    private CommandCodec() {}

    public static byte[] encode(MetadataCommand command) {
        CrcCommand.Builder out = CrcCommand.newBuilder();
        switch (command) {
            case NodeStarted started -> out.setNodeStarted(NodeCodec.encode(started));
            case RegisterNode request -> out.setRegisterNode(NodeCodec.encode(request));
            case NodesLost lost -> out.setNodesLost(MembershipCodec.encode(lost));
            case NodeReachable(NodeId node, long session) ->
                    out.setNodeReachable(
                            CrcNodeReachable.newBuilder()
                                    .setNode(node.value())
                                    .setSession(session));
            case SetNodeMode(NodeId node, NodeMode mode) ->
                    out.setSetNodeMode(
                            CrcSetNodeMode.newBuilder()
                                    .setNode(node.value())
                                    .setMode(NodeCodec.encode(mode)));
            case SetNodeProperties set -> out.setSetNodeProperties(NodeCodec.encode(set));
            case RemoveNode removal -> out.setRemoveNode(MembershipCodec.encode(removal));
            case StartTerms terms -> out.setStartTerms(MembershipCodec.encode(terms));
            case SetLearners learners -> out.setSetLearners(MembershipCodec.encode(learners));
            case ReportCaughtUp report -> out.setReportCaughtUp(MembershipCodec.encode(report));
            case ForceRecovery forced -> out.setForceRecovery(MembershipCodec.encode(forced));
            case ForceController forced -> out.setForceController(MembershipCodec.encode(forced));
            case AccessCommand access -> out.setAccess(AccessCommandCodec.encode(access));
            case MetadataCommand.ConfigureKafkaGroup(var changes) ->
                    out.setConfigureKafkaGroup(ValueCodec.encode(changes));
            case MirrorCommand.Report report -> out.setMirrorReport(MirrorCodec.encode(report));
            case DormancyCommand.MarkDormant mark -> out.setMarkDormant(DormancyCodec.encode(mark));
            case DormancyCommand.Wake wake -> out.setWake(DormancyCodec.encode(wake));
            case HealCommand heal -> out.setHeal(HealingCodec.encode(heal));
            case TierCommand tier -> out.setTier(TierCodec.encode(tier));
            case RaiseStarts starts -> out.setRaiseStarts(StartCodec.encode(starts));
            case ResizeStreams resize -> out.setResizeStreams(SpecCodec.encode(resize));
            case MetadataCommand.PauseSchedule pause ->
                    out.setPauseSchedule(ScheduleCodec.encode(pause));
            case MirrorCommand.Promote promote -> out.setPromote(MirrorCodec.encode(promote));
            case RaiseLevel raise -> out.setRaiseLevel(encode(raise));
            case ApplyChangeSet apply -> out.setApply(encode(apply));
            case ReportEstablished report -> out.setReportEstablished(encode(report));
            case AllocateProducerIds(int count) ->
                    out.setAllocateProducerIds(CrcAllocateProducerIds.newBuilder().setCount(count));
            case ConfirmPurges confirmed ->
                    out.setConfirmPurges(
                            CrcConfirmPurges.newBuilder()
                                    .addAllPurges(
                                            confirmed.purges().stream()
                                                    .map(ValueCodec::encode)
                                                    .toList()));
        }
        return out.build().toByteArray();
    }

    /** Whether this is a {@link RaiseLevel}, without reading a large command. */
    public static boolean raisesLevel(ByteBuffer bytes) {
        try {
            int tag = CodedInputStream.newInstance(bytes).readTag();
            return WireFormat.getTagFieldNumber(tag) == CrcCommand.RAISE_LEVEL_FIELD_NUMBER;
        } catch (IOException e) {
            return false; // decoding refuses the command later
        }
    }

    public static MetadataCommand decode(ByteBuffer bytes) {
        try {
            return decode(CrcCommand.parseFrom(bytes));
        } catch (UnreadableEntryException e) {
            throw e;
        } catch (InvalidProtocolBufferException | RuntimeException e) {
            throw new UnreadableEntryException("a command that cannot be read: " + e, e);
        }
    }

    private static MetadataCommand decode(CrcCommand command) {
        return switch (command.getCommandCase()) {
            case NODE_STARTED -> NodeCodec.decode(command.getNodeStarted());
            case REGISTER_NODE -> NodeCodec.decode(command.getRegisterNode());
            case NODES_LOST -> MembershipCodec.decode(command.getNodesLost());
            case NODE_REACHABLE ->
                    new NodeReachable(
                            new NodeId(command.getNodeReachable().getNode()),
                            command.getNodeReachable().getSession());
            case SET_NODE_MODE ->
                    new SetNodeMode(
                            new NodeId(command.getSetNodeMode().getNode()),
                            NodeCodec.decode(command.getSetNodeMode().getMode()));
            case SET_NODE_PROPERTIES -> NodeCodec.decode(command.getSetNodeProperties());
            case REMOVE_NODE -> MembershipCodec.decode(command.getRemoveNode());
            case START_TERMS -> MembershipCodec.decode(command.getStartTerms());
            case SET_LEARNERS -> MembershipCodec.decode(command.getSetLearners());
            case REPORT_CAUGHT_UP -> MembershipCodec.decode(command.getReportCaughtUp());
            case FORCE_RECOVERY -> MembershipCodec.decode(command.getForceRecovery());
            case FORCE_CONTROLLER -> MembershipCodec.decode(command.getForceController());
            case ACCESS -> AccessCommandCodec.decode(command.getAccess());
            case CONFIGURE_KAFKA_GROUP ->
                    new MetadataCommand.ConfigureKafkaGroup(
                            ValueCodec.decode(command.getConfigureKafkaGroup()));
            case MIRROR_REPORT -> MirrorCodec.decode(command.getMirrorReport());
            case MARK_DORMANT -> DormancyCodec.decode(command.getMarkDormant());
            case RAISE_STARTS -> StartCodec.decode(command.getRaiseStarts());
            case RESIZE_STREAMS -> SpecCodec.decode(command.getResizeStreams());
            case TIER -> TierCodec.decode(command.getTier());
            case WAKE -> DormancyCodec.decode(command.getWake());
            case HEAL -> HealingCodec.decode(command.getHeal());
            case PAUSE_SCHEDULE -> ScheduleCodec.decode(command.getPauseSchedule());
            case PROMOTE -> MirrorCodec.decode(command.getPromote());
            case RAISE_LEVEL -> decode(command.getRaiseLevel());
            case APPLY -> decode(command.getApply());
            case REPORT_ESTABLISHED -> decode(command.getReportEstablished());
            case ALLOCATE_PRODUCER_IDS ->
                    new AllocateProducerIds(command.getAllocateProducerIds().getCount());
            case CONFIRM_PURGES ->
                    new ConfirmPurges(
                            command.getConfirmPurges().getPurgesList().stream()
                                    .map(ValueCodec::decode)
                                    .toList());
            case COMMAND_NOT_SET ->
                    throw new UnreadableEntryException("a command of a newer version");
        };
    }

    private static CrcReportEstablished encode(ReportEstablished report) {
        CrcReportEstablished.Builder out =
                CrcReportEstablished.newBuilder().setLeader(report.leader().value());
        report.groups().forEach(group -> out.addGroups(ValueCodec.encode(group)));
        return out.build();
    }

    private static ReportEstablished decode(CrcReportEstablished report) {
        return new ReportEstablished(
                new NodeId(report.getLeader()),
                report.getGroupsList().stream().map(ValueCodec::decode).toList());
    }

    private static CrcRaiseLevel encode(RaiseLevel raise) {
        CrcRaiseLevel.Builder out =
                CrcRaiseLevel.newBuilder().setLevel(raise.level()).setTimeMs(raise.timeMs());
        UUID cluster = raise.clusterId();
        if (cluster != null) {
            out.setClusterId(ValueCodec.encode(cluster));
        }
        return out.build();
    }

    private static RaiseLevel decode(CrcRaiseLevel raise) {
        return new RaiseLevel(
                raise.hasClusterId() ? ValueCodec.decode(raise.getClusterId()) : null,
                raise.getLevel(),
                raise.getTimeMs());
    }

    private static CrcApply encode(ApplyChangeSet apply) {
        ChangeSet changes = apply.changes();
        Map<String, Integer> files = new LinkedHashMap<>();
        CrcApply.Builder out =
                CrcApply.newBuilder()
                        .setRequestId(changes.requestId())
                        .setOptions(encode(changes.options()))
                        .setFingerprint(apply.fingerprint())
                        .setTimeMs(apply.timeMs());
        changes.objects().forEach(object -> out.addObjects(ObjectCodec.encode(object, files)));
        changes.deletes().forEach(ref -> out.addDeletes(ValueCodec.encode(ref)));
        return out.addAllFiles(files.keySet()).build();
    }

    private static ApplyChangeSet decode(CrcApply apply) {
        List<DesiredObject> objects = new ArrayList<>();
        for (CrcDesired object : apply.getObjectsList()) {
            objects.add(ObjectCodec.decode(object, apply.getFilesList()));
        }
        List<ObjectRef> deletes = apply.getDeletesList().stream().map(ValueCodec::decode).toList();
        ChangeSet changes =
                new ChangeSet(apply.getRequestId(), objects, deletes, decode(apply.getOptions()));
        return new ApplyChangeSet(changes, apply.getFingerprint(), apply.getTimeMs());
    }

    private static CrcOptions encode(ChangeSet.Options options) {
        CrcOptions.Builder out =
                CrcOptions.newBuilder()
                        .setTakeOver(options.takeOver())
                        .setBaseSchemaVersion(options.baseSchemaVersion());
        Managed managed = options.managed();
        if (managed != null) {
            out.setManaged(ValueCodec.encode(managed));
        }
        options.allowDataLoss().forEach(ref -> out.addAllowDataLoss(ValueCodec.encode(ref)));
        return out.build();
    }

    private static ChangeSet.Options decode(CrcOptions options) {
        TreeSet<ObjectRef> allowed = new TreeSet<>();
        options.getAllowDataLossList().forEach(ref -> allowed.add(ValueCodec.decode(ref)));
        return new ChangeSet.Options(
                options.hasManaged() ? ValueCodec.decode(options.getManaged()) : null,
                options.getTakeOver(),
                allowed,
                options.getBaseSchemaVersion());
    }
}
