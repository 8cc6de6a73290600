package io.hadron.raft.codec;

import com.google.protobuf.InvalidProtocolBufferException;
import io.hadron.core.cluster.document.AppliedChange;
import io.hadron.core.cluster.document.AppliedChange.ChangeAction;
import io.hadron.core.cluster.document.CompletedRequest;
import io.hadron.core.cluster.state.AccessEntry;
import io.hadron.core.cluster.state.Counters;
import io.hadron.core.cluster.state.StateEntry;
import io.hadron.core.cluster.state.StateKey;
import io.hadron.core.model.AuditRecord;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.LogLoss;
import io.hadron.core.model.NodeInfo;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.Tombstone;
import io.hadron.proto.wire.CrcAction;
import io.hadron.proto.wire.CrcAudit;
import io.hadron.proto.wire.CrcAuditAction;
import io.hadron.proto.wire.CrcChange;
import io.hadron.proto.wire.CrcControlGroup;
import io.hadron.proto.wire.CrcControlGroupKind;
import io.hadron.proto.wire.CrcCounters;
import io.hadron.proto.wire.CrcEntry;
import io.hadron.proto.wire.CrcLogLoss;
import io.hadron.proto.wire.CrcRequest;
import io.hadron.proto.wire.CrcTombstone;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.UUID;

/** Encodes entries of the metadata state for the store. */
public final class EntryCodec {
    private EntryCodec() {}

    public static byte[] key(StateKey key) {
        byte[] text = key.key().getBytes(StandardCharsets.UTF_8);
        byte[] out = new byte[text.length + 1];
        out[0] = (byte) key.table().number();
        System.arraycopy(text, 0, out, 1, text.length);
        return out;
    }

    public static byte[] encode(StateEntry entry) {
        CrcEntry.Builder out = CrcEntry.newBuilder();
        switch (entry) {
            case StateEntry.CountersEntry(Counters counters) -> out.setCounters(encode(counters));
            case StateEntry.LevelEntry(int level) -> out.setFeatureLevel(level);
            case StateEntry.NodeEntry(NodeInfo node) -> out.setNode(NodeCodec.encode(node));
            case StateEntry.ObjectEntry(var object) -> out.setObject(ObjectCodec.encode(object));
            case StateEntry.ControlGroupEntry(ControlGroup group) ->
                    out.setControlGroup(encode(group));
            case StateEntry.TombstoneEntry(Tombstone tombstone) ->
                    out.setTombstone(encode(tombstone));
            case StateEntry.RequestEntry(CompletedRequest request) ->
                    out.setRequest(encode(request));
            case StateEntry.HealingEntry(var healing) ->
                    out.setHealing(HealingCodec.encode(healing));
            case StateEntry.TierIdentityEntry(UUID identity) ->
                    out.setTierIdentity(ValueCodec.encode(identity));
            case StateEntry.TierTokenEntry(var token) -> out.setTierToken(TierCodec.encode(token));
            case StateEntry.KafkaGroupEntry(var config) ->
                    out.setKafkaGroup(ValueCodec.encode(config));
            case StateEntry.BranchEntry(var branch, String namespace) ->
                    out.setBranch(ValueCodec.encode(branch).toBuilder().setNamespace(namespace));
            case StateEntry.AuditEntry(AuditRecord done) -> out.setAudit(encode(done));
            case AccessEntry access -> out.setAccess(AccessEntryCodec.encode(access));
        }
        return out.build().toByteArray();
    }

    public static StateEntry decode(byte[] bytes) {
        try {
            return decode(CrcEntry.parseFrom(bytes));
        } catch (UnreadableEntryException e) {
            throw e;
        } catch (InvalidProtocolBufferException | RuntimeException e) {
            throw new UnreadableEntryException("an entry that cannot be read: " + e, e);
        }
    }

    private static StateEntry decode(CrcEntry entry) {
        return switch (entry.getEntryCase()) {
            case COUNTERS -> new StateEntry.CountersEntry(decode(entry.getCounters()));
            case FEATURE_LEVEL -> new StateEntry.LevelEntry(entry.getFeatureLevel());
            case NODE -> new StateEntry.NodeEntry(NodeCodec.decode(entry.getNode()));
            case OBJECT -> new StateEntry.ObjectEntry(ObjectCodec.decode(entry.getObject()));
            case CONTROL_GROUP -> new StateEntry.ControlGroupEntry(decode(entry.getControlGroup()));
            case TOMBSTONE -> new StateEntry.TombstoneEntry(decode(entry.getTombstone()));
            case REQUEST -> new StateEntry.RequestEntry(decode(entry.getRequest()));
            case HEALING -> new StateEntry.HealingEntry(HealingCodec.decode(entry.getHealing()));
            case TIER_IDENTITY ->
                    new StateEntry.TierIdentityEntry(ValueCodec.decode(entry.getTierIdentity()));
            case TIER_TOKEN ->
                    new StateEntry.TierTokenEntry(TierCodec.decode(entry.getTierToken()));
            case KAFKA_GROUP ->
                    new StateEntry.KafkaGroupEntry(ValueCodec.decode(entry.getKafkaGroup()));
            case BRANCH ->
                    new StateEntry.BranchEntry(
                            ValueCodec.decode(entry.getBranch()), entry.getBranch().getNamespace());
            case AUDIT -> new StateEntry.AuditEntry(decode(entry.getAudit()));
            case ACCESS -> AccessEntryCodec.decode(entry.getAccess());
            case ENTRY_NOT_SET -> throw new UnreadableEntryException("an entry of a newer version");
        };
    }

    private static CrcCounters encode(Counters counters) {
        CrcCounters.Builder out =
                CrcCounters.newBuilder()
                        .setSchemaVersion(counters.schemaVersion())
                        .setNextId(counters.nextId())
                        .setNextProducerId(counters.nextProducerId())
                        .setNextNodeId(counters.nextNodeId());
        UUID clusterId = counters.clusterId();
        if (clusterId != null) {
            out.setClusterId(ValueCodec.encode(clusterId));
        }
        return out.build();
    }

    private static Counters decode(CrcCounters counters) {
        return new Counters(
                counters.hasClusterId() ? ValueCodec.decode(counters.getClusterId()) : null,
                counters.getSchemaVersion(),
                counters.getNextId(),
                counters.getNextProducerId(),
                Math.max(1, counters.getNextNodeId()));
    }

    private static CrcAudit encode(AuditRecord done) {
        return CrcAudit.newBuilder()
                .setVersion(done.version())
                .setTimeMs(done.timeMs())
                .setAction(
                        switch (done.action()) {
                            case FORCED_RECOVERY -> CrcAuditAction.CRC_FORCED_RECOVERY;
                            case NODE_REMOVED_WITH_LOSS ->
                                    CrcAuditAction.CRC_NODE_REMOVED_WITH_LOSS;
                            case RESUMED_WITHOUT_UNSYNCED ->
                                    CrcAuditAction.CRC_RESUMED_WITHOUT_UNSYNCED;
                            case FEATURE_LEVEL_RAISED -> CrcAuditAction.CRC_FEATURE_LEVEL_RAISED;
                            case MIRROR_INCOMPLETE -> CrcAuditAction.CRC_MIRROR_INCOMPLETE;
                            case PROMOTION -> CrcAuditAction.CRC_PROMOTION;
                            case FORCED_PROMOTION -> CrcAuditAction.CRC_FORCED_PROMOTION;
                            case HEALING_BEGAN -> CrcAuditAction.CRC_HEALING_BEGAN;
                            case HEALING_KEPT_NODE -> CrcAuditAction.CRC_HEALING_KEPT_NODE;
                            case HEALING_CALLED_OFF -> CrcAuditAction.CRC_HEALING_CALLED_OFF;
                            case HEALING_REMOVED_NODE -> CrcAuditAction.CRC_HEALING_REMOVED_NODE;
                            case MAINTENANCE -> CrcAuditAction.CRC_MAINTENANCE;
                            case RESUMED_AFTER_TORN_WRITE ->
                                    CrcAuditAction.CRC_RESUMED_AFTER_TORN_WRITE;
                            case TIER_LOSS_ACCEPTED -> CrcAuditAction.CRC_TIER_LOSS_ACCEPTED;
                        })
                .setText(done.text())
                .setReason(done.reason())
                .build();
    }

    private static AuditRecord decode(CrcAudit done) {
        AuditRecord.Action action =
                switch (done.getAction()) {
                    case CRC_FORCED_RECOVERY -> AuditRecord.Action.FORCED_RECOVERY;
                    case CRC_NODE_REMOVED_WITH_LOSS -> AuditRecord.Action.NODE_REMOVED_WITH_LOSS;
                    case CRC_RESUMED_WITHOUT_UNSYNCED ->
                            AuditRecord.Action.RESUMED_WITHOUT_UNSYNCED;
                    case CRC_FEATURE_LEVEL_RAISED -> AuditRecord.Action.FEATURE_LEVEL_RAISED;
                    case CRC_MIRROR_INCOMPLETE -> AuditRecord.Action.MIRROR_INCOMPLETE;
                    case CRC_PROMOTION -> AuditRecord.Action.PROMOTION;
                    case CRC_FORCED_PROMOTION -> AuditRecord.Action.FORCED_PROMOTION;
                    case CRC_HEALING_BEGAN -> AuditRecord.Action.HEALING_BEGAN;
                    case CRC_HEALING_KEPT_NODE -> AuditRecord.Action.HEALING_KEPT_NODE;
                    case CRC_HEALING_CALLED_OFF -> AuditRecord.Action.HEALING_CALLED_OFF;
                    case CRC_HEALING_REMOVED_NODE -> AuditRecord.Action.HEALING_REMOVED_NODE;
                    case CRC_MAINTENANCE -> AuditRecord.Action.MAINTENANCE;
                    case CRC_RESUMED_AFTER_TORN_WRITE ->
                            AuditRecord.Action.RESUMED_AFTER_TORN_WRITE;
                    case CRC_TIER_LOSS_ACCEPTED -> AuditRecord.Action.TIER_LOSS_ACCEPTED;
                    case CRC_AUDIT_MISSING, UNRECOGNIZED ->
                            throw ValueCodec.unknown("action", done);
                };
        return new AuditRecord(
                done.getVersion(), done.getTimeMs(), action, done.getText(), done.getReason());
    }

    private static CrcControlGroup encode(ControlGroup group) {
        CrcControlGroup.Builder out = CrcControlGroup.newBuilder();
        if (group.tier() != null) {
            out.setTier(TierCodec.encode(group.tier()));
        }
        if (group.dormant() != null) {
            out.setDormant(DormancyCodec.encode(group.dormant()));
        }
        return out.setId(group.id().value())
                .setKind(
                        switch (group.kind()) {
                            case SPC -> CrcControlGroupKind.CRC_SPC;
                            case SCC -> CrcControlGroupKind.CRC_SCC;
                        })
                .setStream(group.stream().value())
                .setPartition(group.partition())
                .addAllReplicas(ValueCodec.numbers(group.replicas()))
                .setLeader(group.leader().value())
                .setTerm(group.term())
                .setStart(group.start())
                .setEstablishedTerm(group.establishedTerm())
                .addAllEstablishedReplicas(ValueCodec.numbers(group.establishedReplicas()))
                .addAllLearners(ValueCodec.numbers(group.learners()))
                .addAllCaughtUp(ValueCodec.numbers(group.caughtUp()))
                .addAllLeaving(ValueCodec.numbers(group.leaving()))
                .addAllUnsure(ValueCodec.numbers(group.unsure()))
                .addAllLosses(
                        group.losses().stream()
                                .map(loss ->
                                        CrcLogLoss.newBuilder()
                                                .setNumber(loss.number())
                                                .setTerm(loss.term())
                                                .setTimeMs(loss.timeMs())
                                                .build())
                                .toList())
                .build();
    }

    private static ControlGroup decode(CrcControlGroup group) {
        ControlGroupKind kind =
                switch (group.getKind()) {
                    case CRC_SPC -> ControlGroupKind.SPC;
                    case CRC_SCC -> ControlGroupKind.SCC;
                    case CRC_CONTROL_GROUP_MISSING, UNRECOGNIZED ->
                            throw ValueCodec.unknown("control group kind", group);
                };
        return new ControlGroup(
                new ControlGroupId(group.getId()),
                kind,
                new ObjectId(group.getStream()),
                group.getPartition(),
                ValueCodec.nodes(group.getReplicasList()),
                ValueCodec.node(group.getLeader()),
                group.getTerm(),
                group.getEstablishedTerm(),
                ValueCodec.nodes(group.getEstablishedReplicasList()),
                ValueCodec.nodes(group.getLearnersList()),
                ValueCodec.nodes(group.getCaughtUpList()),
                ValueCodec.nodes(group.getLeavingList()),
                group.getLossesList().stream()
                        .map(loss ->
                                new LogLoss(loss.getNumber(), loss.getTerm(), loss.getTimeMs()))
                        .toList(),
                group.hasDormant() ? DormancyCodec.decode(group.getDormant()) : null,
                group.getStart(),
                group.hasTier() ? TierCodec.decode(group.getTier()) : null,
                ValueCodec.nodes(group.getUnsureList()));
    }

    private static CrcTombstone encode(Tombstone tombstone) {
        return CrcTombstone.newBuilder()
                .setId(tombstone.id().value())
                .setRef(ValueCodec.encode(tombstone.ref()))
                .setStream(tombstone.stream().value())
                .setDeletedMs(tombstone.deletedMs())
                .setTierPasses(tombstone.tierPasses())
                .setTierEmptiedMs(tombstone.tierEmptiedMs())
                .setTierTag(tombstone.tierTag())
                .addAllPending(tombstone.pending().stream().map(ValueCodec::encode).toList())
                .build();
    }

    private static Tombstone decode(CrcTombstone tombstone) {
        TreeSet<Tombstone.Purge> pending = new TreeSet<>();
        tombstone.getPendingList().forEach(purge -> pending.add(ValueCodec.decode(purge)));
        return new Tombstone(
                new ObjectId(tombstone.getId()),
                ValueCodec.decode(tombstone.getRef()),
                new ObjectId(tombstone.getStream()),
                tombstone.getDeletedMs(),
                pending,
                tombstone.getTierPasses(),
                tombstone.getTierEmptiedMs(),
                tombstone.getTierTag());
    }

    private static CrcRequest encode(CompletedRequest request) {
        CrcRequest.Builder out =
                CrcRequest.newBuilder()
                        .setVersion(request.version())
                        .setRequestId(request.requestId())
                        .setFingerprint(request.fingerprint())
                        .setTimeMs(request.timeMs())
                        .setPrevious(request.previous());
        request.changes().forEach(change -> out.addChanges(encode(change)));
        return out.build();
    }

    private static CompletedRequest decode(CrcRequest request) {
        List<AppliedChange> changes = decode(request.getChangesList());
        return new CompletedRequest(
                request.getVersion(),
                request.getRequestId(),
                request.getFingerprint(),
                changes,
                request.getTimeMs(),
                request.getPrevious());
    }

    static CrcChange encode(AppliedChange change) {
        return CrcChange.newBuilder()
                .setRef(ValueCodec.encode(change.ref()))
                .setAction(encode(change.action()))
                .setId(change.id())
                .setRevision(change.revision())
                .build();
    }

    static List<AppliedChange> decode(List<CrcChange> changes) {
        List<AppliedChange> applied = new ArrayList<>();
        for (CrcChange change : changes) {
            applied.add(
                    new AppliedChange(
                            ValueCodec.decode(change.getRef()),
                            decode(change.getAction()),
                            change.getId(),
                            change.getRevision()));
        }
        return applied;
    }

    private static CrcAction encode(ChangeAction action) {
        return switch (action) {
            case CREATE -> CrcAction.CRC_CREATE;
            case CHANGE -> CrcAction.CRC_CHANGE;
            case REPLACE -> CrcAction.CRC_REPLACE;
            case DELETE -> CrcAction.CRC_DELETE;
            case NONE -> CrcAction.CRC_NONE;
        };
    }

    private static ChangeAction decode(CrcAction action) {
        return switch (action) {
            case CRC_CREATE -> ChangeAction.CREATE;
            case CRC_CHANGE -> ChangeAction.CHANGE;
            case CRC_REPLACE -> ChangeAction.REPLACE;
            case CRC_DELETE -> ChangeAction.DELETE;
            case CRC_NONE -> ChangeAction.NONE;
            case CRC_ACTION_MISSING, UNRECOGNIZED -> throw ValueCodec.unknown("action", action);
        };
    }
}
