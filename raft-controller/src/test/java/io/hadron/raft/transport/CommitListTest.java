package io.hadron.raft.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.junit.jupiter.api.Test;

class CommitListTest {
    @Test
    void aHeartbeatDoesNotGrowWithALargeCluster() {
        assertThat(PromptAppender.withoutLongList(heartbeat(1_000))).isEqualTo(heartbeat(0));
        assertThat(PromptAppender.withoutLongList(heartbeat(16))).isEqualTo(heartbeat(16));
    }

    private static AppendEntriesRequestProto heartbeat(int members) {
        return AppendEntriesRequestProto.newBuilder()
                .setLeaderTerm(3)
                .setLeaderCommit(7)
                .addAllCommitInfos(
                        Collections.nCopies(
                                members, CommitInfoProto.newBuilder().setCommitIndex(7).build()))
                .build();
    }
}
