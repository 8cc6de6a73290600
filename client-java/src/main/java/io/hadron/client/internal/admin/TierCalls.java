package io.hadron.client.internal.admin;

import io.hadron.client.internal.cluster.Lane;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.TierAcceptRequest;
import io.hadron.proto.wire.TierClaimRequest;
import io.hadron.proto.wire.TierDamagedFile;
import io.hadron.proto.wire.TierDone;
import io.hadron.proto.wire.TierLocalStatus;
import io.hadron.proto.wire.TierPartitionStatus;
import io.hadron.proto.wire.TierStatusRequest;
import io.hadron.proto.wire.TierStatusResponse;
import io.hadron.proto.wire.TierVerifyRequest;
import io.hadron.proto.wire.TierVerifyResponse;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Asks about tiered storage. Calls block, and may be repeated. An older node answers {@code
 * UNKNOWN_METHOD}.
 */
public final class TierCalls {

    /**
     * A partition that has {@code retention.local} or packs.
     *
     * @param local null if the leader has not answered
     * @param trouble behind, unreachable, damaged, conflict, unseen, owner or unknown; empty = none
     * @param lost the accepted losses, without files
     */
    public record Partition(
            long group,
            String stream,
            int index,
            long first,
            long tierEnd,
            long tierBytes,
            @Nullable Local local,
            String trouble,
            String problem,
            List<Damage> lost) {}

    /**
     * The log on the leader's disk.
     *
     * @param settled it holds nothing beyond {@code retention.local}
     */
    public record Local(long first, long end, long bytes, long pendingBytes, boolean settled) {}

    /** A step of a verification. All offsets below {@code next} are checked or deleted. */
    public record Step(long next, long tierEnd, long packs, long bytes, List<Damage> damaged) {}

    public record Damage(String file, long first, long end, String problem) {}

    private final BlockingCalls calls;

    public TierCalls(Lane lane) {
        this.calls = new BlockingCalls(lane);
    }

    /** Returns the partitions of a stream, or without one those of a namespace; empty = all. */
    public List<Partition> status(String namespace, String stream) {
        return pages(TierStatusRequest.newBuilder().setNamespace(namespace).setStream(stream));
    }

    /**
     * Returns only the partitions that have a trouble. A row without a stream is the trouble of a
     * node or of the cluster.
     */
    public List<Partition> troubled(String namespace) {
        return pages(TierStatusRequest.newBuilder().setNamespace(namespace).setOnlyProblems(true));
    }

    private List<Partition> pages(TierStatusRequest.Builder request) {
        List<Partition> all = new ArrayList<>();
        do {
            TierStatusResponse page =
                    calls.call(Method.TIER_STATUS, request.build(), TierStatusResponse.parser());
            page.getPartitionsList().forEach(row -> all.add(partition(row)));
            request.setAfter(page.getNext());
        } while (request.getAfter() != 0);
        all.sort(Comparator.comparing(Partition::stream).thenComparingInt(Partition::index));
        return all;
    }

    /** Lets a node download and check the next packs of a partition. */
    public Step verify(Partition partition, long from) {
        TierVerifyRequest request =
                TierVerifyRequest.newBuilder()
                        .setStream(partition.stream())
                        .setGroup(partition.group())
                        .setFrom(from)
                        .build();
        TierVerifyResponse step =
                calls.call(Method.TIER_VERIFY, request, TierVerifyResponse.parser());
        return new Step(
                step.getNext(),
                step.getTierEnd(),
                step.getPacks(),
                step.getBytes(),
                damage(step.getDamagedList()));
    }

    /** Lets readers pass the damage among these offsets. */
    public void acceptLoss(Partition partition, long first, long end) {
        var request =
                TierAcceptRequest.newBuilder()
                        .setStream(partition.stream())
                        .setGroup(partition.group())
                        .setFirst(first)
                        .setEnd(end);
        calls.call(Method.TIER_ACCEPT, request.build(), TierDone.parser());
    }

    /** Makes this cluster the owner of its tier. */
    public void claim() {
        calls.call(Method.TIER_CLAIM, TierClaimRequest.getDefaultInstance(), TierDone.parser());
    }

    private static List<Damage> damage(List<TierDamagedFile> files) {
        return files.stream()
                .map(bad ->
                        new Damage(bad.getFile(), bad.getFirst(), bad.getEnd(), bad.getProblem()))
                .toList();
    }

    private static Partition partition(TierPartitionStatus row) {
        return new Partition(
                row.getGroup(),
                row.getStream(),
                row.getPartition(),
                row.getFirst(),
                row.getTierEnd(),
                row.getTierBytes(),
                row.hasLocal() ? local(row.getLocal()) : null,
                row.getTrouble(),
                row.getProblem(),
                damage(row.getLostList()));
    }

    private static Local local(TierLocalStatus log) {
        return new Local(
                log.getFirst(),
                log.getEnd(),
                log.getBytes(),
                log.getPendingBytes(),
                log.getSettled());
    }
}
