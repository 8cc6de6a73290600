package io.hadron.operations.finding;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.internal.admin.MirrorRow;
import java.util.List;
import org.junit.jupiter.api.Test;

class MirrorFindingsTest {
    private static MirrorRow row(
            String stream, String state, long end, long lagMs, long lost, String problem) {
        return new MirrorRow(
                "shop/" + stream,
                0,
                "eu",
                "shop/orders",
                state,
                end,
                -1,
                lagMs,
                lost,
                problem,
                0,
                List.of(),
                List.of());
    }

    @Test
    void aShortOutageIsNoFinding() {
        assertThat(
                        MirrorFindings.of(
                                List.of(
                                        row("a", "unreachable", 4, 900, 0, "reset"),
                                        row("b", "copying", 4, 900, 0, ""))))
                .isEmpty();
    }

    @Test
    void eachTroubleIsNamedOnceAtItsCause() {
        var rows =
                List.of(
                        row("a", "unreachable", 4, 20_000, 0, "reset"),
                        row("b", "unreachable", 4, 20_000, 0, "reset"),
                        row("c", "stale", 4, 0, 0, "purged"),
                        row("d", "copying", 4, 90_000, 2, ""),
                        row("e", "unreachable", -1, 20_000, 0, "no leader"));
        assertThat(MirrorFindings.of(rows))
                .map(one -> one.kind() + " " + one.object())
                .containsExactlyInAnyOrder(
                        "broken-link Link/eu",
                        "stopped-mirror Stream/shop/c",
                        "lagging-mirror Stream/shop/d",
                        "lost-offsets Stream/shop/d",
                        "cannot-check Stream/shop/e");
    }
}
