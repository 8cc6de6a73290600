package io.hadron.server.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.control.share.Team;
import io.hadron.server.config.ConfigLoader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class PortSharesTest {
    private static final Team LAB = new Team("role lab");
    private static final List<Team> OTHERS = List.of(new Team("role shop"), Team.ADMINISTRATORS);

    private static InboundBudget.Account open(InboundBudget budget, Team team) {
        InboundBudget.Account account = budget.open(budget.limit());
        account.join(team);
        return account;
    }

    @Test
    void aLargeFrameIsNotStarvedByTheTeamThatHoldsMore() {
        InboundBudget budget = new InboundBudget(800_000);
        InboundBudget.Account lab = open(budget, LAB);
        List<String> granted = new ArrayList<>();
        assertThat(lab.tryReserve(700_000)).isTrue();
        open(budget, OTHERS.getFirst()).await(200_000, () -> granted.add("shop"));
        lab.release(100_000);
        assertThat(lab.tryReserve(10_000)).isFalse();
        assertThat(open(budget, Team.ADMINISTRATORS).tryReserve(10_000)).isTrue();
        lab.release(100_000);
        assertThat(granted).containsExactly("shop");
    }

    @Test
    void aFrameAboveEveryShareStillPasses() {
        assertThat(open(new InboundBudget(800_000), LAB).tryReserve(790_000)).isTrue();
    }

    @Test
    @DisplayName("open requests and channels")
    void theCallsOfOneTeamLeaveRoomForOthers() {
        NetworkContext context =
                new NetworkContext(
                        ConfigLoader.parse("test", "{}"),
                        new NodeGreeting("c", "n", "test"),
                        new EchoHandler(),
                        NetworkEvents.NONE);
        long limit = context.calls().limit();
        ClientShare lab = new ClientShare(context, null);
        int open = fill(lab, LAB, limit);
        assertThat((long) open).isBetween(limit / 8 * 7, limit / 10 * 9);
        while (open > 0) {
            lab.answered(0, --open);
        }
        assertThat(context.calls().used()).isZero();
        assertThat(fill(lab, LAB, limit)).isPositive();
        assertThat(fill(new ClientShare(context, null), LAB, 100)).isLessThan(10);
        assertThat(OTHERS).allMatch(team -> fill(new ClientShare(context, null), team, 100) == 100);
        lab.leave();
        assertThat(context.calls().held(LAB)).isZero();
    }

    private static int fill(ClientShare share, Team team, long most) {
        assertThat(share.join(team)).isNull();
        int open = 0;
        while (open < most && share.beginCall(open) == null) {
            open++;
        }
        return open;
    }

    @Test
    @DisplayName("unread answers")
    void onlyTheFullestTeamLosesConnections() {
        List<Team> closed = new ArrayList<>();
        UnreadOutput.shed(
                Stream.concat(OTHERS.stream(), Collections.nCopies(100, LAB).stream())
                        .map(team ->
                                new UnreadOutput.Backlog(
                                        team,
                                        team.equals(LAB) ? 4 << 20 : 16 << 20,
                                        _ -> closed.add(team)))
                        .toList(),
                160 << 20);
        assertThat(closed).hasSize(72).containsOnly(LAB);
    }
}
