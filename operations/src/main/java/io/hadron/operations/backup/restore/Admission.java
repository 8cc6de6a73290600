package io.hadron.operations.backup.restore;

import io.hadron.client.Fault;
import io.hadron.client.HadronException;
import io.hadron.client.admin.CallerDescription;
import io.hadron.client.admin.ClusterStatus;
import io.hadron.client.admin.ObjectRef;
import io.hadron.core.fields.RoleFields;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.RoleSpec;
import io.hadron.operations.Call;
import io.hadron.operations.DocumentViews;
import io.hadron.operations.FailureKind;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.backup.format.SavedPoint;
import io.hadron.operations.backup.inspect.NameList;
import io.hadron.operations.tier.TierSetup;
import io.hadron.proto.ErrorCode;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Refuses a restore that the cluster cannot take. Changes nothing. */
final class Admission {
    private Admission() {}

    /** The rights to import and to promote cannot be tried before the mirrors exist. */
    static void checkCaller(Call call) {
        CallerDescription caller = call.admin().access().whoAmI();
        if (caller.rolesApply()
                && caller.documents().stream()
                        .noneMatch(role ->
                                DocumentViews.of(role)
                                        .spec()
                                        .is(RoleFields.CLUSTER, RoleSpec.ClusterRight.ADMIN))) {
            throw HadronException.of(
                    Fault.of(
                                    ErrorCode.FORBIDDEN,
                                    caller.id()
                                            + " lacks the cluster right admin, which a restore needs")
                            .withAdvice("Use a token or a user with the role admin."));
        }
    }

    /** The batches and the state of a point may have any format of its level. */
    static void checkLevel(Call call, SavedPoint point, Consumer<String> warn) {
        int needed = point.manifest().coverage().featureLevel();
        ClusterStatus cluster = call.admin().status();
        if (point.hasState() && cluster.featureLevel() < needed) {
            throw OperationFailure.failed(
                    point.manifest().file()
                            + " is from a cluster at feature level "
                            + needed
                            + ", and this cluster is at level "
                            + cluster.featureLevel(),
                    (cluster.possibleLevel() < needed ? "upgrade all nodes, and " : "")
                            + "run hadron cluster upgrade");
        }
        if (cluster.featureLevel() < FeatureLevel.SURVIVAL
                && point.contents().streams().stream()
                        .flatMap(stream -> stream.partitions().stream())
                        .anyMatch(partition -> partition.continuity().lastOrigin() != 0)) {
            warn.accept(
                    "the restored records get new idempotency keys, since this cluster is below feature level "
                            + FeatureLevel.SURVIVAL);
        }
    }

    static void checkTier(Call call, List<Draft> drafts) {
        List<String> tiered = drafts.stream().filter(Draft::isTiered).map(Draft::name).toList();
        if (!tiered.isEmpty() && !TierSetup.isComplete(call.admin().status())) {
            throw OperationFailure.failed(
                    "this cluster has no tier, and the point has streams with retention.local: "
                            + NameList.of(tiered),
                    "set tier.url on every node, or add --no-tier to keep all records on the disks");
        }
    }

    /** Returns the staged documents of the objects that are still to be created. */
    static ChangeSets missing(Call call, Scope scope, ClusterObjects cluster, String tag) {
        List<Draft> drafts = scope.drafts();
        List<ObjectRef> refs = drafts.stream().filter(Draft::hasState).map(Draft::ref).toList();
        List<ObjectRef> taken =
                refs.stream()
                        .filter(ref -> cluster.find(ref) != null && !cluster.isStaged(ref))
                        .toList();
        // The last step can take several change sets, and leave some objects finished.
        boolean promoted = refs.stream().anyMatch(cluster::isPromoted);
        boolean lastStep =
                promoted
                        && refs.stream().anyMatch(cluster::isStaged)
                        && taken.stream()
                                .allMatch(ref ->
                                        !ref.kind().equals("Stream") || cluster.isPromoted(ref));
        if (!taken.isEmpty() && !lastStep) {
            throw cluster.conflict(taken);
        }
        ChangeSets missing =
                new ChangeSets(
                        drafts.stream().filter(draft -> cluster.find(draft.ref()) == null).toList(),
                        draft -> draft.staged(tag),
                        scope.quotas(cluster));
        missing.check(call.admin());
        return missing;
    }

    /** A Kafka group with members takes no offsets, and no later command could bring them back. */
    static void checkIdle(Call call, Set<String> kafkaGroups) {
        if (kafkaGroups.isEmpty()) {
            return;
        }
        List<String> busy =
                call.admin().kafkaGroups().list("").groups().stream()
                        .filter(group ->
                                kafkaGroups.contains(group.id()) && !group.members().isEmpty())
                        .map(group -> "kafka:" + group.id())
                        .toList();
        if (!busy.isEmpty()) {
            throw new OperationFailure(
                    FailureKind.CONFLICT,
                    "a group with members cannot get its saved offsets: " + NameList.of(busy),
                    "stop those consumers until the restore has ended, or restore only records with --as");
        }
    }
}
