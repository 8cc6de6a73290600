package io.hadron.control.compaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.control.fetch.FetchReadAhead;
import io.hadron.control.fetch.MultiPartitionFetch;
import io.hadron.control.session.Reply;
import io.hadron.control.shard.ReadMemory;
import io.hadron.control.share.Shares;
import io.hadron.control.share.Team;
import io.hadron.control.stream.KafkaOffsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Many Kafka connections of one team read the tier. */
class TierFetchMemoryTest extends TieredTrio {
    private static final int LIMIT = 1 << 20;
    private static final Team LAB = new Team("role lab");
    private static final Team SHOP = new Team("role shop");

    private final ReadMemory diskMemory = new ReadMemory(LIMIT);
    private final Shares tierMemory = new Shares(LIMIT);
    private final List<Team> answered = new ArrayList<>();

    private void fetch(Team team, int waitMs) {
        var fetch =
                new MultiPartitionFetch(
                        new MultiPartitionFetch.Limits(1, LIMIT, waitMs, false),
                        new FetchReadAhead(diskMemory, tierMemory, () -> team),
                        () -> {});
        fetch.add(
                trio.leader(),
                new MultiPartitionFetch.Wanted(
                        trio.leader().log().group(), KafkaOffsets.ANY_TERM, 1, 150_000),
                Reply.of(_ -> answered.add(team), _ -> {}));
        fetch.start();
    }

    @Test
    void keptResultsLeaveMemoryForTheDiskAndForOtherTeams() {
        start(TIERED);
        bulk();
        pass();
        for (int i = 0; i < 30; i++) {
            fetch(LAB, 0);
            trio.pass(Duration.ofMillis(20));
        }
        assertThat(diskMemory.tryTake(LIMIT)).isTrue();
        assertThat(tierMemory.held(LAB)).isBetween(LIMIT / 2L, LIMIT / 8 * 7L);

        answered.clear();
        fetch(LAB, 60_000);
        fetch(SHOP, 60_000);
        trio.pass(Duration.ofMillis(500));
        assertThat(answered).containsExactly(SHOP);

        pass();
        assertThat(answered).containsExactly(SHOP, LAB);
        assertThat(tierMemory.used()).isZero();
    }

    @Test
    void runningReadsStayWithinTheShare() {
        start(TIERED);
        move("a");
        tier.bucket.outage = "no route";
        for (int i = 0; i < 30; i++) {
            fetch(LAB, 60_000);
        }
        pass();
        assertThat(tierMemory.held(LAB)).isBetween(LIMIT / 2L, LIMIT / 8 * 7L);

        tier.bucket.outage = null;
        pass();
        assertThat(answered).hasSize(30);
        assertThat(tierMemory.used()).isZero();
    }
}
