package io.hadron.server.api.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.proto.wire.BacklogRequest;
import io.hadron.proto.wire.BacklogResponse;
import io.hadron.proto.wire.GroupPartition;
import io.hadron.proto.wire.MemberInfo;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class GroupStatusPagesTest {
    private static final BacklogRequest WHOLE = BacklogRequest.getDefaultInstance();
    private static final List<MemberInfo> MEMBERS =
            Collections.nCopies(10, MemberInfo.newBuilder().setName("m".repeat(60)).build());

    private final List<GroupPartition> figures =
            IntStream.range(0, 5_000)
                    .mapToObj(index ->
                            GroupPartition.newBuilder()
                                    .setIndex(2 * index)
                                    .addAllMemberList(MEMBERS)
                                    .build())
                    .toList();

    @Test
    void aLargeGroupArrivesInAnswersThatNodesCarry() throws IOException {
        GroupStatusPages.Peer peer =
                request -> {
                    BacklogResponse page = GroupStatusPages.page(figures, request);
                    assertThat(page.getSerializedSize()).isLessThan(1_000_000);
                    return page;
                };

        assertThat(GroupStatusPages.collect(peer, WHOLE).getPartitionsList()).isEqualTo(figures);
    }

    @Test
    void aNodeWithoutPagesGetsAndSendsEverythingAtOnce() throws IOException {
        BacklogResponse whole = GroupStatusPages.page(figures, WHOLE);

        assertThat(whole.getPartitionsList()).isEqualTo(figures);
        assertThat(GroupStatusPages.collect(_ -> whole, WHOLE)).isEqualTo(whole);
    }
}
