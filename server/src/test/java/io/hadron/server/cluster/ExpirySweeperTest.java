package io.hadron.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.AccessCommand.SweepExpired;
import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.state.AccessEntry.TokenEntry;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.model.ScramVerifier;
import io.hadron.core.model.TokenHash;
import io.hadron.core.model.TokenInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ExpirySweeperTest {
    private static final long DAY = 86_400_000;

    private final List<MetadataCommand> sent = new ArrayList<>();

    @Test
    void onlyALeaderThatIsSureOfTheTimeSweepsAndOnlyWhenItIsDue() {
        tick(false, 40 * DAY);
        tick(true, 2 * DAY);
        tick(true, Long.MIN_VALUE);
        assertThat(sent).isEmpty();
        tick(true, 40 * DAY);
        assertThat(sent).containsExactly(new SweepExpired(40 * DAY));
    }

    private void tick(boolean leading, long nowMs) {
        var token =
                new TokenInfo(
                        2,
                        "ci",
                        new TokenHash(1, 2, 3, 4),
                        List.of("viewer"),
                        "node",
                        0,
                        DAY,
                        0,
                        ScramVerifier.NONE);
        MetadataState state = MetadataState.load(List.of(new TokenEntry(token)), 1);
        new ExpirySweeper(
                        () -> leading,
                        () -> state,
                        ageMs -> nowMs == Long.MIN_VALUE ? nowMs : nowMs - ageMs,
                        command -> {
                            sent.add(command);
                            return new CompletableFuture<>();
                        })
                .tick();
    }
}
