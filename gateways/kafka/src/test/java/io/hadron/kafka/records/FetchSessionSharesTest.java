package io.hadron.kafka.records;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.control.share.Team;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.common.errors.FetchSessionIdNotFoundException;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class FetchSessionSharesTest {

    private static final Team SHOP = new Team("role shop");
    private static final Team LAB = new Team("role lab");

    private long nowNanos;
    private final FetchSessions sessions =
            new FetchSessions(16 * FetchSession.bytesFor(naming(0, 100)), () -> nowNanos);

    private static FetchRequestData naming(int from, int to) {
        var partitions = IntStream.range(from, to).mapToObj(i -> RawTopic.readFrom(i, 0)).toList();
        return new FetchRequestData()
                .setTopics(List.of(new FetchTopic().setTopic("t").setPartitions(partitions)));
    }

    private @Nullable FetchSession open(String connection, Team team, int partitions) {
        return sessions.enter(connection, team, naming(0, partitions).setSessionEpoch(0), false);
    }

    private void go(String connection, FetchSession session, FetchRequestData request) {
        var _ =
                sessions.enter(
                        connection,
                        SHOP,
                        request.setSessionId(session.id).setSessionEpoch(1),
                        false);
    }

    private List<FetchSession> fill(Team team) {
        List<FetchSession> opened = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            FetchSession session = open(team.name() + i, team, 100);
            if (session != null) {
                opened.add(session);
            }
        }
        return opened;
    }

    @Test
    void aSecondTeamGetsHalfAndNeitherEvictsTheOtherAfterThat() {
        List<FetchSession> first = fill(SHOP);
        assertThat(first).hasSize(14);
        go(SHOP.name() + 0, first.get(0), naming(0, 0));

        assertThat(fill(LAB)).hasSize(7);
        assertThatThrownBy(() -> go(SHOP.name() + 1, first.get(1), naming(0, 0)))
                .isInstanceOf(FetchSessionIdNotFoundException.class);
        long evictions = sessions.evictions();
        assertThat(open("more", SHOP, 100)).isNull();
        assertThat(open("more", LAB, 100)).isNull();
        assertThat(sessions.evictions()).isEqualTo(evictions);
        sessions.end(SHOP.name() + 0);
        assertThat(sessions.count()).as("the one used last had stayed").isEqualTo(14);
    }

    @Test
    void anIdleSessionMakesRoomButNotForOneThatCanNeverFit() {
        assertThat(fill(Team.UNLIMITED)).hasSize(16);
        nowNanos += TimeUnit.MINUTES.toNanos(3);

        assertThat(open("huge", Team.UNLIMITED, 2_000)).isNull();
        assertThat(sessions.evictions()).isZero();
        assertThat(open("new", Team.UNLIMITED, 100)).isNotNull();
        assertThat(sessions.evictions()).isOne();
    }

    @Test
    void aSessionThatOutgrowsItsShareEndsAndReturnsItsMemory() {
        FetchSession session = Objects.requireNonNull(open("growing", SHOP, 100));

        assertThatThrownBy(() -> go("growing", session, naming(100, 2_000)))
                .isInstanceOf(FetchSessionIdNotFoundException.class);
        assertThat(fill(SHOP)).hasSize(14);
    }

    @Test
    void aConnectionHasOneSession() {
        for (int i = 0; i < 20; i++) {
            assertThat(open("same", SHOP, 100)).isNotNull();
        }
        assertThat(sessions.count()).isOne();
    }
}
