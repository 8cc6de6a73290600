package io.hadron.server.api.group;

import com.google.protobuf.CodedOutputStream;
import io.hadron.proto.wire.BacklogRequest;
import io.hadron.proto.wire.BacklogResponse;
import io.hadron.proto.wire.GroupPartition;
import java.io.IOException;
import java.util.List;

/**
 * Carries a group's figures between nodes in pages. Each partition lists all its members, and an
 * answer between nodes holds at most 1 MB.
 */
final class GroupStatusPages {
    private static final int PAGE_BYTES = 900_000;

    @FunctionalInterface
    interface Peer {
        BacklogResponse ask(BacklogRequest request) throws IOException;
    }

    private GroupStatusPages() {}

    /** Returns the requested page. The figures must be in the order of their partitions. */
    static BacklogResponse page(List<GroupPartition> figures, BacklogRequest request) {
        BacklogResponse.Builder page = BacklogResponse.newBuilder();
        long room = request.getPageBytes() > 0 ? request.getPageBytes() : Long.MAX_VALUE;
        for (GroupPartition partition : figures) {
            if (partition.getIndex() < request.getFromPartition()) {
                continue;
            }
            room -=
                    CodedOutputStream.computeMessageSize(
                            BacklogResponse.PARTITIONS_FIELD_NUMBER, partition);
            if (room < 0 && page.getPartitionsCount() > 0) {
                return page.setNextPartition(partition.getIndex()).build();
            }
            page.addPartitions(partition);
        }
        return page.build();
    }

    /** Joins all pages. A node of a version without pages sends everything in its first answer. */
    static BacklogResponse collect(Peer peer, BacklogRequest request) throws IOException {
        BacklogRequest.Builder next = request.toBuilder().setPageBytes(PAGE_BYTES);
        BacklogResponse page = peer.ask(next.build());
        BacklogResponse.Builder all = page.toBuilder().clearNextPartition();
        while (page.getNextPartition() > next.getFromPartition()) {
            page = peer.ask(next.setFromPartition(page.getNextPartition()).build());
            all.addAllPartitions(page.getPartitionsList());
        }
        return all.build();
    }
}
