package io.hadron.operations.finding;

import io.hadron.client.HadronException;
import io.hadron.client.admin.Admin;
import io.hadron.client.internal.ClientTools;
import io.hadron.client.internal.admin.TierCalls;
import io.hadron.operations.finding.Finding.Kind;
import io.hadron.proto.ErrorCode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;

/** The rules for tiered streams. The partitions of a stream share one finding of each kind. */
final class TierFindings {

    private TierFindings() {}

    static List<Finding> of(Admin admin, String namespace) {
        try {
            return of(ClientTools.of(admin).tier().troubled(namespace));
        } catch (HadronException e) {
            if (e.code() != ErrorCode.UNKNOWN_METHOD) {
                throw e;
            }
            // A cluster with such a node has no tiered streams.
            return List.of();
        }
    }

    static List<Finding> of(List<TierCalls.Partition> troubled) {
        return troubled.stream()
                .collect(
                        Collectors.groupingBy(
                                row ->
                                        List.of(
                                                row.stream(),
                                                row.trouble(),
                                                row.trouble().equals("unseen")
                                                        ? row.problem()
                                                        : ""),
                                LinkedHashMap::new,
                                Collectors.toList()))
                .values()
                .stream()
                .map(rows -> of(rows.getFirst(), rows.size()))
                .toList();
    }

    private static Finding ofCluster(TierCalls.Partition row) {
        return switch (row.trouble()) {
            case "unseen" ->
                    Kind.TIER_UNSEEN
                            .at(Finding.CLUSTER, row.problem() + ".")
                            .criticalIf(true)
                            .advise(
                                    "Give all nodes the same bucket, or mount the same shared directory. If only one node has the packs, copy its files there first.",
                                    "hadron tier status");
            case "owner" ->
                    Kind.TIER_OWNER
                            .at(
                                    Finding.CLUSTER,
                                    "The tier's owner is in doubt: " + row.problem() + ".")
                            .criticalIf(true)
                            .advise(
                                    "Give a copy of the cluster its own copy of the tier. Then claim the tier on each cluster that has one to itself. After a restore or a forced recovery, only claim it.",
                                    "hadron tier claim");
            default ->
                    Kind.TIER_UNREACHABLE
                            .at(Finding.CLUSTER, "A deletion has failed, so " + row.problem() + ".")
                            .advise(
                                    "Check the bucket, and that its keys may list and delete. The cluster keeps trying.",
                                    "");
        };
    }

    private static Finding of(TierCalls.Partition first, int count) {
        if (first.stream().isEmpty()) {
            return ofCluster(first);
        }
        String object = "Stream/" + first.stream();
        String subject = "The tier of " + first.stream();
        String cause =
                "partition "
                        + first.index()
                        + (count == 1 ? "" : " (and " + (count - 1) + " more)")
                        + ": "
                        + first.problem();
        String status = "hadron tier status " + first.stream();
        Finding finding =
                switch (first.trouble()) {
                    case "unreachable" ->
                            Kind.TIER_UNREACHABLE
                                    .at(object, subject + " is out of reach for " + cause + ".")
                                    .criticalIf(true)
                                    .advise(
                                            "Check the bucket, its keys and the nodes' tier settings. Meanwhile old reads wait, and the disks fill up.",
                                            status);
                    case "damaged" ->
                            Kind.TIER_DAMAGED
                                    .at(object, subject + " is damaged in " + cause + ".")
                                    .criticalIf(true)
                                    .advise(
                                            "Put the file back, from a copy or an older version in the bucket. Until then consumers and mirrors stop at its offsets, and full backups lack them. If it is lost, hadron tier accept-loss lets them pass it.",
                                            "hadron tier verify " + first.stream());
                    case "conflict" ->
                            Kind.TIER_CONFLICT
                                    .at(object, subject + " has a foreign pack in " + cause + ".")
                                    .criticalIf(true)
                                    .advise(
                                            "A copy of this cluster may use the same tier.url. Stop it, give it its own copy of the tier, and move its packs out of this one. After a recovery with loss, only move the named packs out.",
                                            status);
                    case "behind" ->
                            Kind.TIER_BEHIND
                                    .at(object, subject + " is behind in " + cause + ".")
                                    .advise(
                                            "Mend the named cause, or raise tier.rate if uploads are only slow. Records stay on the disks until they are uploaded.",
                                            status);
                    default -> Finding.unchecked(object, subject, cause);
                };
        return finding.withCount(count).with(FindingClue.ofPartition(first.index()));
    }
}
